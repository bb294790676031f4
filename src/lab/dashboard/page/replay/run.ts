/** Answers what a replay's cluster looked like at any moment of its run. */
import type { NodeView, TraceRecord } from "../../../../lib/operations/diagnostics/trace/views.ts";
import { DashboardHistory } from "../../history.ts";
import type { AppliedState, Membership, ScenarioReplay, SentRequest, ShownEntry } from "../../replay/format.ts";
import { fitsNarrowColumn } from "../applied-state.ts";
import { isActiveAt, type Moment } from "../model.ts";

/** Without its pre-votes, a pre-candidate is what the paper would call it: still a follower, or still a candidate. */
function withoutPreCandidates(records: readonly TraceRecord[]): TraceRecord[] {
  const earlier = new Map<string, NodeView>();
  return records.map((record) => {
    const { node, view } = record;
    if (view === undefined) return record;
    if (view.role !== "preCandidate") earlier.set(node, view);
    const { role = "follower", votes = [] } = earlier.get(node) ?? {};
    return { ...record, view: { ...view, role, votes } };
  });
}

function historyOf(records: readonly TraceRecord[]): DashboardHistory {
  const history = new DashboardHistory();
  history.add(records);
  return history;
}

export class RecordedRun {
  readonly replay: ScenarioReplay;
  /** The highest index that any log reaches. */
  readonly lastIndex: number;
  readonly hasSnapshots: boolean;
  readonly hasLeases: boolean;
  readonly changesMembers: boolean;
  /** Whether every state of the run fits into a narrow column beside the logs. */
  readonly hasSmallStates: boolean;
  readonly #complete: DashboardHistory;
  readonly #plain: DashboardHistory;
  readonly #entries: ReadonlyMap<string, ShownEntry>;

  constructor(replay: ScenarioReplay) {
    this.replay = replay;
    this.lastIndex = replay.records.reduce((last, { view }) => Math.max(last, view?.last ?? 0), 0);
    this.hasSnapshots = replay.records.some(({ view }) => view !== undefined && view.base > 0);
    this.hasLeases = replay.records.some(({ view }) => view !== undefined && view.fullLeaseMs > 0);
    this.changesMembers = replay.memberships.length > 1;
    this.hasSmallStates = replay.states.every(({ keys }) => keys === null || fitsNarrowColumn(keys));
    this.#complete = historyOf(replay.records);
    this.#plain = historyOf(withoutPreCandidates(replay.records));
    this.#entries = new Map(replay.entries.map((entry) => [`${entry.term}.${entry.index}`, entry]));
  }

  momentAt(atMs: number, withPreVotes: boolean): Moment {
    const removed = this.membershipAt(atMs)?.removed ?? [];
    const history = withPreVotes ? this.#complete : this.#plain;
    const nodes = history.nodesAt(atMs).map((node) => ({ ...node, isRemoved: removed.includes(node.id) }));
    return { atMs, isLive: false, nodes, faults: this.replay.faults.filter((fault) => isActiveAt(fault, atMs)) };
  }

  /** Returns undefined before the first leader. */
  membershipAt(atMs: number): Membership | undefined {
    return this.replay.memberships.findLast((membership) => membership.atMs <= atMs);
  }

  /** Returns undefined before the node's first start. */
  stateAt(node: string, atMs: number): AppliedState | undefined {
    return this.replay.states.findLast((state) => state.node === node && state.atMs <= atMs);
  }

  entry(index: number, term: number): ShownEntry | undefined {
    return this.#entries.get(`${term}.${index}`);
  }

  /** Returns the requests that were sent from the first step up to `atMs`. */
  requestsUpTo(atMs: number): SentRequest[] {
    const { requests, steps } = this.replay;
    return requests.filter(({ sentMs }) => sentMs > (steps[0]?.fromMs ?? 0) && sentMs <= atMs);
  }
}
