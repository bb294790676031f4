/**
 * A scenario's view of a live cluster. Roles and terms come from the nodes' events, and everything else from polled
 * reports. An unresponsive node is shown as it was last seen, and a stopped node as down. A report that an event has
 * overtaken is discarded.
 *
 * The view also checks that no two nodes hold the lease at once, by reading the shared lease cells directly.
 */
import { within } from "../../../lib/platform/deadline.ts";
import type { RoleName } from "../../../lib/raft/core/effect.ts";
import type { Index, NodeId, Term } from "../../../lib/raft/core/types.ts";
import type { NodeReport } from "../../../lib/raft/driver/report.ts";
import { LeaseWatch } from "../../checkers/lease-watch.ts";
import type { ClusterEvent } from "../../cluster/events.ts";
import type { ClusterView, Finding, GrantedVote, ScenarioNode } from "../backend.ts";
import { CommittedMembers } from "./members.ts";

/** The subset of a node that the view needs. */
export interface SeenNode {
  readonly id: NodeId;
  isLeader(): boolean;
  report(): Promise<NodeReport>;
}

interface ObservedNode {
  isRunning: boolean;
  role: RoleName;
  term: Term;
  report: NodeReport | null;
  stopCode: string | null;
  /** Counts the node's events, to detect a report that an event has overtaken. */
  eventCount: number;
  pendingReports: number;
  /** A refresh has waited for the node in vain, and the node has not responded since. */
  isUnresponsive: boolean;
}

const POLL_MS = 20;
/** A refresh waits at most this long for a node that hangs. */
const FRESH_MS = 100;

export class LiveView {
  readonly found: Finding[] = [];
  readonly #nodes: () => readonly SeenNode[];
  /** Includes the nodes that are available to be added. */
  readonly #ids: readonly NodeId[];
  readonly #onChange: () => void;
  readonly #observedNodes = new Map<NodeId, ObservedNode>();
  readonly #votes = new Map<string, GrantedVote>();
  readonly #members = new CommittedMembers();
  readonly #leases = new LeaseWatch((what) => this.found.push({ checker: "leases", what }));
  #committedIndex: Index = 0;
  #timer: NodeJS.Timeout | null = null;

  constructor(nodes: () => readonly SeenNode[], ids: readonly NodeId[], onChange: () => void) {
    this.#nodes = nodes;
    this.#ids = ids;
    this.#onChange = onChange;
  }

  start(): void {
    this.#timer = setInterval(() => void this.poll(), POLL_MS);
  }

  stop(): void {
    if (this.#timer !== null) clearInterval(this.#timer);
    this.#timer = null;
  }

  handle(event: ClusterEvent): void {
    if (event.type === "nodeStarted") this.#started(event.node);
    if (event.type === "nodeStopped") this.#gone(event.node, event.error?.code ?? null);
    if (event.type === "nodeGivenUp") this.#gone(event.node, event.error.code);
    if (event.type === "stateChange") this.#setRole(event.node, event.to, event.term);
    this.#leases.poll(this.#nodes());
    this.#onChange();
  }

  /** Records that the node refused to start with `code`. */
  refused(node: NodeId, code: string): void {
    this.#gone(node, code);
    this.#onChange();
  }

  /** Records that the node is starting, and clears its previous stop code. */
  starting(node: NodeId): void {
    this.#observed(node).stopCode = null;
  }

  isRunning(node: NodeId): boolean {
    return this.#observedNodes.get(node)?.isRunning === true;
  }

  /** Returns the report of the node's current or latest instance. */
  report(node: NodeId): NodeReport | null {
    return this.#observedNodes.get(node)?.report ?? null;
  }

  /** Requests a report from each running node that has no request pending. Resolves when all have responded. */
  async poll(): Promise<void> {
    this.#leases.poll(this.#nodes());
    const due = this.#nodes().filter(({ id }) => this.isRunning(id) && this.#observed(id).pendingReports === 0);
    await Promise.all(due.map((node) => this.#pollNode(node)));
  }

  /**
   * Updates the view from the nodes that respond in time. A leader with a pending request is asked again, because the
   * commit index in that report may predate the last write. Other nodes are not, so that a slow follower does not hold
   * up every statement.
   */
  async refresh(): Promise<void> {
    this.#leases.poll(this.#nodes());
    const isDue = ({ isRunning, role, pendingReports, isUnresponsive }: ObservedNode): boolean =>
      isRunning && !isUnresponsive && (pendingReports === 0 || role === "leader");
    const due = this.#nodes().filter(({ id }) => isDue(this.#observed(id)));
    await Promise.all(due.map((node) => this.#refreshNode(node)));
  }

  view(): ClusterView {
    const known = this.#nodes().map(({ id }) => id);
    const ids = [...known, ...this.#ids.filter((id) => !known.includes(id))];
    return {
      nodes: ids.map((id) => this.#viewOf(id)),
      committedIndex: this.#committedIndex,
      votes: [...this.#votes.values()],
      held: [],
    };
  }

  #viewOf(id: NodeId): ScenarioNode {
    const { isRunning, role, term, report, stopCode } = this.#observed(id);
    const node = this.#nodes().find((one) => one.id === id);
    return {
      id,
      isRunning,
      role: isRunning ? role : null,
      term,
      commitIndex: report?.commitIndex ?? 0,
      appliedIndex: report?.appliedIndex ?? 0,
      snapshotIndex: report?.snapshotIndex ?? 0,
      hasLease: isRunning && node?.isLeader() === true,
      isReserve: node === undefined,
      stopCode,
      membership: this.#members.membershipOf(id, report?.incarnation),
      isCrossed: (report?.traffic.otherCluster ?? 0) > 0,
      waitsFor: [],
      boundTo: null,
    };
  }

  /** Returns the report of the running node with the highest term. It prefers a leader, and then the longest log. */
  #bestInformed(): NodeReport | undefined {
    const reports = [...this.#observedNodes.values()].flatMap(({ isRunning, report }) => (isRunning && report) || []);
    const rank = ({ role, term }: NodeReport): number => 2 * term + (role === "leader" ? 1 : 0);
    return reports.sort((a, b) => rank(b) - rank(a) || b.lastIndex - a.lastIndex)[0];
  }

  #observed(node: NodeId): ObservedNode {
    const known = this.#observedNodes.get(node);
    if (known !== undefined) return known;
    const observed: ObservedNode = {
      isRunning: false,
      role: "follower",
      term: 0,
      report: null,
      stopCode: null,
      eventCount: 0,
      pendingReports: 0,
      isUnresponsive: false,
    };
    this.#observedNodes.set(node, observed);
    return observed;
  }

  #started(node: NodeId): void {
    const observed = this.#observed(node);
    Object.assign(observed, {
      isRunning: true,
      role: "follower",
      stopCode: null,
      report: null,
      eventCount: observed.eventCount + 1,
    });
    void this.poll();
  }

  #gone(node: NodeId, code: string | null): void {
    const observed = this.#observed(node);
    Object.assign(observed, { isRunning: false, stopCode: code, eventCount: observed.eventCount + 1 });
  }

  #setRole(node: NodeId, role: RoleName, term: Term): void {
    const observed = this.#observed(node);
    Object.assign(observed, { role, term, eventCount: observed.eventCount + 1 });
    if (role === "candidate" || role === "leader") this.#noteVote(node, node, term);
  }

  async #refreshNode(node: SeenNode): Promise<void> {
    const outcome = await within(this.#pollNode(node), FRESH_MS);
    if (outcome === "late") this.#observed(node.id).isUnresponsive = true;
  }

  async #pollNode(node: SeenNode): Promise<void> {
    const observed = this.#observed(node.id);
    const { eventCount } = observed;
    observed.pendingReports += 1;
    const report = await node.report().catch(() => null);
    observed.pendingReports -= 1;
    observed.isUnresponsive = false;
    if (report === null || observed.eventCount !== eventCount || !observed.isRunning) return;
    Object.assign(observed, { role: report.role, term: report.term, report });
    this.#learn(report);
    this.#onChange();
  }

  #learn(report: NodeReport): void {
    const { id, term, votedFor, commitIndex } = report;
    this.#committedIndex = Math.max(this.#committedIndex, commitIndex);
    this.#members.learn(this.#bestInformed() ?? report, this.#committedIndex);
    if (votedFor !== null) this.#noteVote(id, votedFor.id, term);
  }

  #noteVote(voter: NodeId, candidate: NodeId, term: Term): void {
    this.#votes.set(`${voter} ${candidate} ${term}`, { voter, candidate, term });
  }
}
