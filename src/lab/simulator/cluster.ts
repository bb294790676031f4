/**
 * The simulated cluster and those who run it. Law: the operator does what one of flesh would: forms the cluster once, starts
 * what has died, and replaces a member whose disk is gone by a change of members, never in another way.
 */
import type { MemberChange } from "../../lib/core/event.ts";
import {
  type Configuration,
  configurationOfVoters,
  FEATURE_LEVEL_MAX,
  type Member,
  sameMember,
} from "../../lib/core/types.ts";
import type { Formation } from "../../lib/ports/storage.ts";
import type { Rng } from "../scenario/rng.ts";
import { type NodeSurroundings, SimulatedNode } from "./node.ts";

const CLUSTER_ID_BYTES = 16;

export class SimulatedCluster {
  readonly nodes: readonly SimulatedNode[];
  readonly #around: NodeSurroundings;
  readonly #rng: Rng;
  #formation: Formation | null = null;
  readonly #restarting = new Set<SimulatedNode>();
  /** Nodes that got a new disk, and are not members by it yet. */
  readonly #replaced = new Set<SimulatedNode>();
  /** The lives that were asked for a change of members, and have not answered: one that sleeps may yet begin with it. */
  readonly #pendingChanges = new Map<SimulatedNode, string>();
  /** What its processes form themselves; null: the operator forms it. */
  #selfFormed: { readonly size: number; readonly leaseMs: number } | null = null;
  /** Who has had a turn since the last look: an event is of one process. */
  readonly #touched: SimulatedNode[] = [];

  /** `nameOf`: of the process of an id; the id itself, unless somebody else has that name. */
  constructor(
    ids: readonly string[],
    rng: Rng,
    around: NodeSurroundings,
    syncMs: readonly [number, number],
    nameOf: (id: string, at: number) => string = (id) => id,
  ) {
    this.#around = around;
    this.#rng = rng.fork("operator");
    this.nodes = ids.map((id, at) => {
      const name = nameOf(id, at);
      return new SimulatedNode(id, rng.fork(name), around, { syncMs, stuckUntilMs: 0 }, name);
    });
    for (const node of this.nodes) node.onTurn = () => this.#touched.push(node);
  }

  get isFormed(): boolean {
    return this.#formation !== null;
  }

  get leader(): SimulatedNode | null {
    const leaders = this.nodes.filter(({ isLeader, driver }) => isLeader && driver !== null);
    return leaders.sort((a, b) => (b.state?.term ?? 0) - (a.state?.term ?? 0))[0] ?? null;
  }

  /** The first `voters` of the nodes become the cluster; the rest wait to be asked in. The nodes raise a lower `featureLevel`. */
  async form(voters: number, leaseMs: number, featureLevel = FEATURE_LEVEL_MAX): Promise<void> {
    this.preferLease(leaseMs);
    const first = this.nodes.slice(0, voters);
    const opened = await Promise.all(first.map((node) => node.open()));
    const members = opened.map(({ identity: { nodeId, incarnation } }) => ({ id: nodeId, incarnation }));
    const formation = {
      clusterId: this.#rng.hex().slice(0, 2 * CLUSTER_ID_BYTES),
      configuration: configurationOfVoters(members, leaseMs, featureLevel),
    };
    await Promise.all(opened.map((node) => node.form(formation)));
    this.#formation = formation;
    await Promise.all(first.map((node, at) => node.join(opened[at] ?? unopened())));
  }

  /** All start at once, and agree on being a cluster of `size`; who is started later asks the same. */
  formThemselves(size: number, leaseMs: number): void {
    this.preferLease(leaseMs);
    this.#selfFormed = { size, leaseMs };
    for (const node of this.nodes) this.start(node);
  }

  /** Makes all nodes ask for this lease duration. */
  preferLease(leaseMs: number): void {
    for (const node of this.nodes) node.preferLease(leaseMs);
  }

  #formed(node: SimulatedNode, formation: Formation): void {
    this.#formation ??= formation;
    const { clusterId } = this.#formation;
    if (clusterId === formation.clusterId) return;
    this.#around.checkers.report("formation", `${node.name} is of ${formation.clusterId}, and others of ${clusterId}`);
  }

  /** After every event: what the nodes that did something look like now. */
  check(): void {
    while (this.#touched.length > 0) this.#touched.pop()?.check();
  }

  /** Looks after what has died, or lost its disk; `soon`: now rather than when there is time. */
  tend(soon: boolean): void {
    if (!this.isFormed) return;
    for (const node of this.nodes) if (!node.isUp) this.#restartLater(node, soon);
    for (const node of this.#replaced) this.#admit(node);
  }

  #restartLater(node: SimulatedNode, soon: boolean): void {
    if (this.#restarting.has(node)) return;
    this.#restarting.add(node);
    this.#around.loop.after(soon ? 1 : this.#rng.scaled(5, 4_000), () => {
      this.#restarting.delete(node);
      if (node.isUp) return;
      if (node.hasRefused) this.replaceDisk(node);
      void node.start(this.#formationNow());
    });
  }

  /** Starts a node that is down, at once. */
  restart(node: SimulatedNode): void {
    if (node.isUp || node.hasRefused) return;
    void node.start(this.#formationNow());
  }

  /** At once, with whatever is on its disk. */
  start(node: SimulatedNode): void {
    if (node.isUp) return;
    if (this.#selfFormed === null) return void node.start(this.#formationNow());
    const { size, leaseMs } = this.#selfFormed;
    void node.startAmongOthers(size, leaseMs, (formation) => this.#formed(node, formation));
  }

  /** What a new folder is told: the cluster as it began, or as its leader knows it now. */
  #formationNow(): Formation | null {
    const now = this.#rng.chance(0.5) ? this.leader?.driver?.formation() : undefined;
    return now ?? this.#formation;
  }

  /** What was on the disk of `node` is lost. It is down. */
  replaceDisk(node: SimulatedNode): void {
    this.#around.trace.write(`${node.id} gets a new disk`);
    node.replaceDisk();
    this.#replaced.add(node);
  }

  #admit(node: SimulatedNode): void {
    const member = this.memberOf(node);
    if (member === null || node.driver === null) return;
    if (this.configuration().voters.some((voter) => sameMember(voter, member))) this.#replaced.delete(node);
    else this.change({ type: "add", member });
  }

  memberOf(node: SimulatedNode): Member | null {
    const { identity } = node;
    return identity === null ? null : { id: identity.nodeId, incarnation: identity.incarnation };
  }

  /** Asks the leader, if there is one; it may refuse. */
  change(change: MemberChange): void {
    const { leader } = this;
    if (leader === null) return;
    const { instance } = leader;
    this.#pendingChanges.set(leader, instance);
    const answered = (): void => {
      if (this.#pendingChanges.get(leader) === instance) this.#pendingChanges.delete(leader);
    };
    leader.host?.input(() => void leader.driver?.changeMembers(change).then(answered, answered));
  }

  /** The latest that is known to be committed. */
  configuration(): Configuration {
    const { ledger } = this.#around.checkers;
    return ledger.configurationAt(ledger.lastIndex) ?? this.#formation?.configuration ?? configurationOfVoters([]);
  }

  /** Those of the nodes that are voters now, by this very incarnation. */
  voters(): SimulatedNode[] {
    const { voters } = this.configuration();
    return this.nodes.filter((node) => {
      const member = this.memberOf(node);
      return member !== null && voters.some((voter) => sameMember(voter, member));
    });
  }

  /**
   * Whether a disk may be lost now without more being lost than the rest can make good: every voter runs and has its disk,
   * three or more, and no change of members is under way anywhere.
   */
  canSpareADisk(): boolean {
    const { voters, outgoing, learners } = this.configuration();
    if (outgoing.length > 0 || learners.length > 0 || voters.length < 3 || this.#replaced.size > 0) return false;
    if (this.nodes.some((node) => node.isDamaged || this.#pendingChanges.get(node) === node.instance)) return false;
    const running = this.voters();
    if (running.length < voters.length) return false;
    const { lastIndex } = this.#around.checkers.ledger;
    return running.every(({ state, driver }) => {
      const latest = state?.log.configurations.at(-1);
      if (driver === null || latest === undefined || latest.index > lastIndex) return false;
      return latest.configuration.outgoing.length === 0 && latest.configuration.voters.length === voters.length;
    });
  }

  get isReplacing(): boolean {
    return this.#replaced.size > 0 || this.nodes.some(({ isDamaged }) => isDamaged);
  }
}

function unopened(): never {
  throw new RangeError("a node that was not opened cannot take part");
}
