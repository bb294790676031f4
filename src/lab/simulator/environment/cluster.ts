/**
 * The simulated cluster and its operator. The operator acts as a human one would: it forms the cluster once, restarts
 * dead nodes, and replaces a member that has lost its disk, always through a membership change. If the nodes form the
 * cluster themselves, they also ask to join by themselves, and the operator only starts them.
 */
import type { MemberChange } from "../../../lib/raft/core/event.ts";
import {
  type Configuration,
  configurationOfVoters,
  FEATURE_LEVEL_MAX,
  featureLevelOf,
  type Member,
} from "../../../lib/raft/core/types.ts";
import type { Formation } from "../../../lib/raft/ports/storage.ts";
import type { FormationRequest } from "../../../lib/wire/formation-types.ts";
import type { Rng } from "../../rng.ts";
import { type NodeSurroundings, SimulatedNode } from "./node.ts";

const CLUSTER_ID_BYTES = 16;

export class SimulatedCluster {
  readonly nodes: readonly SimulatedNode[];
  /** The replaced nodes whose disks are intact. The operator does not know of them, but the checkers do. */
  readonly oldHosts: SimulatedNode[] = [];
  readonly #surroundings: NodeSurroundings;
  readonly #rng: Rng;
  #formation: Formation | null = null;
  readonly #restarting = new Set<SimulatedNode>();
  /** The nodes that have a new disk and whose new incarnation is not a voter yet. */
  readonly #replaced = new Set<SimulatedNode>();
  /**
   * The unanswered requests to change the members, each with the node and the name of the instance (one start of the
   * node) that was asked. A request stays pending for as long as that instance lives, because a suspended instance
   * may start the change when it resumes.
   */
  readonly #pendingChanges = new Set<{ readonly node: SimulatedNode; readonly instance: string }>();
  /** The settings with which the nodes form the cluster themselves, or null if the operator forms it. */
  #selfFormed: FormationRequest | null = null;
  /** The nodes that have run since the previous check. Only they need checking, which is usually one node. */
  readonly #touched: SimulatedNode[] = [];

  /**
   * `nameOf` returns the name of the process that runs a node. The default is the node's id. A rival cluster needs
   * other names, because it has the same ids.
   */
  constructor(
    ids: readonly string[],
    rng: Rng,
    surroundings: NodeSurroundings,
    syncMs: readonly [number, number],
    nameOf: (id: string, at: number) => string = (id) => id,
  ) {
    this.#surroundings = surroundings;
    this.#rng = rng.fork("operator");
    this.nodes = ids.map((id, at) => {
      const name = nameOf(id, at);
      return new SimulatedNode(id, rng.fork(name), surroundings, { syncMs, stuckUntilMs: 0 }, name);
    });
    for (const node of this.nodes) node.onTurn = () => this.#touched.push(node);
  }

  get leader(): SimulatedNode | null {
    const leaders = this.nodes.filter(({ isLeader, driver }) => isLeader && driver !== null);
    return leaders.sort((a, b) => (b.state?.term ?? 0) - (a.state?.term ?? 0))[0] ?? null;
  }

  /**
   * Forms the cluster from the first `voters` nodes. The other nodes wait to be added. If `featureLevel` is below the
   * level that all nodes support, the cluster raises it later.
   */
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
    await Promise.all(opened.map((node, at) => first[at]?.join(node)));
  }

  /**
   * Starts all nodes, which run the formation protocol for a cluster of `size`. Nodes that start later use the same
   * settings, until `endFounding`.
   */
  formThemselves(size: number, leaseMs: number): void {
    this.preferLease(leaseMs);
    this.#selfFormed = { aim: "form", size, leaseMs };
    for (const node of this.nodes) this.start(node);
  }

  get clusterId(): string | undefined {
    return this.#formation?.clusterId;
  }

  get isSelfFormed(): boolean {
    return this.#selfFormed !== null;
  }

  /** Whether the cluster exists, and all its voters run. */
  get isFounded(): boolean {
    return this.#formation !== null && this.voters().every(({ driver }) => driver !== null);
  }

  /** From now on a node without a cluster asks to join. That includes the nodes that the founders have left out. */
  endFounding(): void {
    if (this.#selfFormed === null) return;
    this.#selfFormed = { ...this.#selfFormed, aim: "join" };
    const founders = this.voters();
    for (const node of this.nodes) if (!founders.includes(node)) this.#replaced.add(node);
  }

  /** Sets the lease duration that all nodes request. */
  preferLease(leaseMs: number): void {
    for (const node of this.nodes) node.preferLease(leaseMs);
  }

  #formed(node: SimulatedNode, formation: Formation): void {
    this.#formation ??= formation;
    const { clusterId } = this.#formation;
    if (clusterId === formation.clusterId) return;
    this.#surroundings.checkers.report(
      "formation",
      `${node.name} belongs to cluster ${formation.clusterId}, but other nodes belong to ${clusterId}`,
    );
  }

  /** Checks the nodes that have run. Called after every event. */
  check(): void {
    while (this.#touched.length > 0) this.#touched.pop()?.check();
  }

  /**
   * Restarts dead nodes and re-adds those with new disks. A node that has stopped as removed gets a new disk. Once the
   * faults have ended (`isCalm`), restarts happen without a random delay, and a removed voter stays away.
   */
  tend(isCalm: boolean): void {
    for (const node of this.nodes) {
      const staysAway = isCalm && node.stopCode === "NODE_REMOVED" && !this.#replaced.has(node);
      if (!node.isUp && !staysAway) this.#restartLater(node, isCalm);
    }
    for (const node of this.#replaced) this.#admit(node);
  }

  #restartLater(node: SimulatedNode, soon: boolean): void {
    if (this.#restarting.has(node)) return;
    this.#restarting.add(node);
    this.#surroundings.loop.after(soon ? 1 : this.#rng.scaled(5, 4_000), () => {
      this.#restarting.delete(node);
      if (node.isUp || node.staysDown) return;
      if (node.hasRefused || node.stopCode === "NODE_REMOVED") this.replaceDisk(node);
      this.start(node);
    });
  }

  /** Starts a stopped node immediately, unless it has refused to start before. */
  restart(node: SimulatedNode): void {
    if (!node.hasRefused) this.start(node);
  }

  /** Starts a stopped node immediately on its current disk. */
  start(node: SimulatedNode): void {
    if (node.isUp) return;
    if (this.#selfFormed === null) void node.start(this.oldHosts.includes(node) ? null : this.#formationNow());
    else void node.startAmongOthers(this.#selfFormed, (formation) => this.#formed(node, formation));
  }

  /** Returns the formation for a new data folder: at random either the initial one or the leader's current one. */
  #formationNow(): Formation | null {
    const now = this.#rng.chance(0.5) ? this.leader?.driver?.formation() : undefined;
    return now ?? this.#formation;
  }

  /** Gives `node` an empty disk. The node must be down. */
  replaceDisk(node: SimulatedNode): void {
    this.#surroundings.trace.write(`${node.id} gets a new disk`);
    node.replaceDisk();
    this.#replaced.add(node);
  }

  /** Replaces `node` as `replaceDisk` does, and keeps its disk on a stopped host of its own. */
  replaceHost(node: SimulatedNode): void {
    const name = `${node.id}-old${this.oldHosts.length + 1}`;
    const disk = { syncMs: node.disk.syncMs, stuckUntilMs: 0 };
    const old = new SimulatedNode(node.id, this.#rng.fork(name), this.#surroundings, disk, name);
    old.files = node.files;
    old.createStateMachine = node.createStateMachine;
    old.onTurn = () => this.#touched.push(old);
    old.preferLease(this.configuration().leaseMs);
    this.oldHosts.push(old);
    this.replaceDisk(node);
  }

  #admit(node: SimulatedNode): void {
    const { member } = node;
    if (member === null || node.driver === null) return;
    if (node.isAmong(this.configuration().voters)) this.#replaced.delete(node);
    else if (!this.isSelfFormed) this.change({ type: "add", member });
  }

  /** Requests the change from the leader, if there is one. The leader may refuse. */
  change(change: MemberChange, timeoutMs?: number): void {
    const { leader } = this;
    if (leader === null) return;
    const request = { node: leader, instance: leader.instance };
    this.#pendingChanges.add(request);
    const answered = (): void => void this.#pendingChanges.delete(request);
    leader.host?.input(() => void leader.driver?.changeMembers(change, timeoutMs).then(answered, answered));
  }

  /** Returns the latest committed configuration. */
  configuration(): Configuration {
    const { ledger } = this.#surroundings.checkers;
    return ledger.configurationAt(ledger.lastIndex) ?? this.#formation?.configuration ?? configurationOfVoters([]);
  }

  /** Returns the nodes whose current incarnations are voters. */
  voters(): SimulatedNode[] {
    const { voters } = this.configuration();
    return this.nodes.filter((node) => node.isAmong(voters));
  }

  /**
   * Returns whether the cluster can survive losing a disk now: there are at least three voters, all of them run with
   * intact disks, and no membership change is in progress on any node.
   */
  canSpareADisk(): boolean {
    const { voters, outgoing, learners } = this.configuration();
    if (outgoing.length > 0 || learners.length > 0 || voters.length < 3 || this.#replaced.size > 0) return false;
    if (this.nodes.some((node) => node.isDamaged) || this.#hasPendingChange) return false;
    const running = this.voters();
    if (running.length < voters.length) return false;
    const { lastIndex } = this.#surroundings.checkers.ledger;
    return running.every(({ state, driver }) => {
      const latest = state?.log.configurations.at(-1);
      if (driver === null || latest === undefined || latest.index > lastIndex) return false;
      return latest.configuration.outgoing.length === 0 && latest.configuration.voters.length === voters.length;
    });
  }

  /**
   * Returns whether the cluster can serve every request without the nodes in `absent`. The remaining undamaged nodes
   * must be a majority of each configuration that may be in force, and the feature level must be the highest.
   */
  worksWithout(absent: readonly SimulatedNode[]): boolean {
    const sound = this.nodes.filter((node) => !absent.includes(node) && !node.isDamaged);
    const hasMajority = (voters: readonly Member[]): boolean =>
      voters.length === 0 || 2 * sound.filter((node) => node.isAmong(voters)).length > voters.length;
    const latest = this.nodes.flatMap(({ state }) => state?.log.configurations.at(-1)?.configuration ?? []);
    const committed = this.configuration();
    if (featureLevelOf(committed) < FEATURE_LEVEL_MAX) return false;
    return [committed, ...latest].every(({ voters, outgoing }) => hasMajority(voters) && hasMajority(outgoing));
  }

  /** Describes what has not recovered yet, or returns null. */
  unsettled(): string | null {
    if (this.leader === null) return "nobody leads";
    const voters = this.voters();
    const { lastIndex } = this.#surroundings.checkers.ledger;
    const behind = voters.find(({ state }) => state === null || state.appliedIndex < lastIndex);
    if (behind !== undefined) return `${behind.id} has not caught up`;
    return voters.length < this.configuration().voters.length ? "a voter has not been replaced" : null;
  }

  get term(): number {
    return Math.max(...this.nodes.map(({ state }) => state?.term ?? 0));
  }

  /** Whether the members may still change without a further request. */
  get isChanging(): boolean {
    const { outgoing, learners } = this.configuration();
    const { lastIndex } = this.#surroundings.checkers.ledger;
    if (outgoing.length > 0 || learners.length > 0 || this.isReplacing || this.#hasPendingChange) return true;
    return this.nodes.some(({ state }) => (state?.log.configurations.at(-1)?.index ?? 0) > lastIndex);
  }

  get #hasPendingChange(): boolean {
    return [...this.#pendingChanges].some(({ node, instance }) => node.instance === instance);
  }

  get isReplacing(): boolean {
    return this.#replaced.size > 0 || this.nodes.some(({ isDamaged }) => isDamaged);
  }
}
