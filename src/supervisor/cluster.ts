/**
 * A cluster in one process: each node in its own worker thread, talking over NATS and nothing else. Law: the supervisor
 * takes no part in Raft; it starts, watches and ends. What it made (workers, a broker, a temporary folder) it removes, also
 * where a start fails half-way.
 */
import { join } from "node:path";
import type { NodeId, Timing } from "../core/types.ts";
import { GraftError, invalidOption } from "../errors.ts";
import type { NatsAccess } from "../ports/nats.ts";
import type { Fault } from "../scenario/language/syntax.ts";
import type { Why } from "../why/explain.ts";
import { apart } from "./apart.ts";
import { checkFunction, isObject } from "./arguments.ts";
import { type BrokerHandle, openBroker } from "./broker-handle.ts";
import { ClusterNode } from "./cluster-node.ts";
import { ClusterNodes, firstIds } from "./cluster-nodes.ts";
import { type DataFolder, openDataFolder } from "./data-folder.ts";
import type { ClusterEvent } from "./events.ts";
import type { ActiveFault, InjectOptions } from "./faults/active-fault.ts";
import { FaultDesk } from "./faults/fault-desk.ts";
import { BrokerFaults, LinkFaults } from "./faults/fault-words.ts";
import { faultyCluster } from "./faults/faulty-cluster.ts";
import { byNumber } from "./formation.ts";
import { toStderr } from "./json-log.ts";
import { LeaderWatch } from "./leader-watch.ts";
import { Membership } from "./membership.ts";
import type { LifeEnd } from "./node-life.ts";
import type { NodeEvent, PlainError } from "./node-protocol.ts";
import { type CheckedOptions, type ClusterOptions, checkOptions, preferencesOf, SIZE_DEFAULT } from "./options.ts";
import { startNodes } from "./start-up.ts";
import { Warden } from "./warden.ts";
import { withinMs } from "./within.ts";

export type { ClusterOptions } from "./options.ts";

const WAIT_FOR_LEADER_MS = 10_000;
/** Longer than a node that works takes. */
const REPORT_MS = 500;

export interface ClusterAccess {
  readonly nats: NatsAccess & { readonly servers: readonly string[] };
  /** null: frames are not signed. */
  readonly clusterKeyFile: string | null;
  readonly timing: Timing;
  /** Its URL. null: the key-value store; another may take that store's commands for nonsense, and stop its nodes. */
  readonly stateMachine: string | null;
}

export class Cluster {
  readonly name: string;
  readonly #options: CheckedOptions;
  readonly #data: DataFolder;
  readonly #broker: Promise<BrokerHandle>;
  readonly #nodes: ClusterNodes;
  readonly #leaders = new LeaderWatch();
  readonly #warden: Warden;
  readonly #listeners = new Set<(event: ClusterEvent) => void>();
  readonly #faults: FaultDesk;
  readonly #membership: Membership;
  #closing: Promise<void> | null = null;
  /** Aborted when the end begins: from then on nobody is started, nor waited for. */
  readonly #ending = new AbortController();

  /** Use `startCluster`. */
  constructor(options: CheckedOptions, data: DataFolder) {
    this.name = options.name;
    this.#options = options;
    this.#data = data;
    const tell = this.#tell;
    const nodes = new ClusterNodes((id) => this.#make(id));
    this.#nodes = nodes;
    this.#warden = new Warden(options, (id) => nodes.find(id), tell);
    this.#broker = openBroker(options.nats, options.broker, (reason) => tell({ type: "brokerDied", reason }));
    this.#broker.catch(() => undefined);
    const faults = new FaultDesk(faultyCluster(this, data, this.#broker, options, tell));
    this.#faults = faults;
    const { drainMs } = options;
    this.#membership = new Membership({
      nodes,
      leaders: this,
      data,
      faults,
      tell,
      drainMs,
      ending: this.#ending.signal,
    });
  }

  get nodeIds(): readonly NodeId[] {
    return this.#nodes.ids;
  }

  /** @throws GraftError UNKNOWN_NODE */
  node(id: NodeId): ClusterNode {
    return this.#nodes.get(id);
  }

  /** The node that leads in the newest term that any node has told of, or null. */
  get leader(): NodeId | null {
    return this.#leaders.leader;
  }

  /** Why the lead has passed on since the start; latest first, 32 at most. A record that is not `final` may yet say more. */
  get whys(): readonly Why[] {
    return this.#warden.whys;
  }

  /** The latest of `whys`; null: nobody has led yet. */
  why(): Why | null {
    return this.#warden.whys[0] ?? null;
  }

  /** Those that live and do not answer. */
  get hungNodes(): readonly NodeId[] {
    return this.nodeIds.filter((id) => this.#warden.isHung(id));
  }

  /**
   * Resolves to the leader's id, at once where there is one. `timeoutMs`: default 10,000.
   * @throws GraftError TIMED_OUT, CLUSTER_STOPPED
   */
  async waitForLeader(options: { readonly timeoutMs?: number } = {}): Promise<NodeId> {
    // JavaScript callers also pass the time by itself, or as a string from the environment.
    const given: unknown = isObject(options) && !Array.isArray(options) ? options.timeoutMs : options;
    const timeoutMs = typeof given === "string" ? Number(given) : (given ?? WAIT_FOR_LEADER_MS);
    if (typeof timeoutMs !== "number" || Number.isNaN(timeoutMs)) throw invalidOption("timeoutMs", given, "ms");
    return this.#leaders.wait(timeoutMs);
  }

  /** Opens all nodes; forms a new cluster, or finds out which one they are; starts its members. `startCluster` does it. @internal */
  async start(): Promise<void> {
    // All workers at once, while the broker comes up. Where the system allows no more threads, `close` ends those that there are.
    const known = this.#data.nodeNames().sort(byNumber);
    for (const id of known.length > 0 ? known : firstIds(this.#options.size ?? SIZE_DEFAULT)) this.#nodes.spawn(id);
    const { servers } = await this.#broker;
    const { path: folder } = this.#data;
    const strayed = await startNodes({ nodes: this.#nodes, folder, options: this.#options, servers, tell: this.#tell });
    void this.#membership.readmit(strayed);
  }

  /** Of the node that would be added next. */
  get nextId(): NodeId {
    return this.#nodes.nextId;
  }

  /**
   * Adds a node with an empty folder, under the next id that no node has had; resolves to that id once it votes.
   * @throws GraftError CHANGE_UNDER_WAY, TIMED_OUT where nobody leads, INVALID_OPTION where there are 99 nodes already:
   * nothing was changed; UNCERTAIN: the node runs, and may yet become a voter.
   */
  add(): Promise<NodeId> {
    return this.#membership.add();
  }

  /**
   * Takes a member out of the cluster, then ends its worker; its folder is kept. A leader first drains its `lead()` work.
   * @throws GraftError UNKNOWN_NODE, LAST_VOTER, TOO_FEW_VOTERS, CHANGE_UNDER_WAY, TIMED_OUT where nobody leads: nothing was
   * changed; UNCERTAIN: it runs still, and may yet be removed.
   */
  remove(id: NodeId): Promise<void> {
    return this.#membership.remove(id);
  }

  /**
   * Brings back a node that is down and whose disk is lost or damaged: what is left of its folder is moved aside, and it
   * returns with an empty one as another incarnation. Resolves once that has caught up and votes.
   * @throws GraftError UNKNOWN_NODE, NODE_RUNNING, CHANGE_UNDER_WAY, LAST_VOTER, TIMED_OUT where nobody leads: nothing was
   * changed; UNCERTAIN: the node runs, and may yet become a voter.
   */
  replace(id: NodeId): Promise<void> {
    return this.#membership.replace(id);
  }

  /**
   * Does harm on purpose, for as long as `forMs` says; resolves once it is done. `docs/faults.md` lists what there is; the
   * simulator takes the same faults.
   * @throws GraftError INVALID_OPTION, UNKNOWN_NODE, NODE_RUNNING, CLUSTER_STOPPED; FAULT_BREAKS_QUORUM where it would leave no
   * majority that works together, and is not forced: nothing was changed
   */
  async inject(fault: Fault<NodeId>, options: InjectOptions = {}): Promise<void> {
    this.#ending.signal.throwIfAborted();
    await this.#faults.inject(fault, options);
  }

  /** Ends all faults; nodes that they took down are started again. @throws what one of those has to say, after all was tried */
  heal(): Promise<void> {
    return this.#faults.heal();
  }

  /** Those that have not ended. */
  get faults(): readonly ActiveFault[] {
    return this.#faults.faults;
  }

  /** No message passes between nodes of different sides; those that are on none talk to all. Default 60 s. */
  partition(...sides: readonly (readonly NodeId[])[]): Promise<void> {
    return this.inject({ type: "partition", sides });
  }

  /** The messages from one node to another, one way. null: anybody. */
  link(from: NodeId | null, to: NodeId | null): LinkFaults {
    return new LinkFaults((fault, options) => this.inject(fault, options), from, to);
  }

  /** The messages between two nodes, both ways. */
  links(one: NodeId | null, other: NodeId | null): LinkFaults {
    return new LinkFaults((fault, options) => this.inject(fault, options), one, other, true);
  }

  /** The broker that this cluster has started. */
  get broker(): BrokerFaults {
    return new BrokerFaults((fault, options) => this.inject(fault, options));
  }

  /** Tells `listener` of everything from now on, until what is returned is called. */
  observe(listener: (event: ClusterEvent) => void): () => void {
    checkFunction("listener", listener);
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** How others reach it, as the nodes do. */
  async access(): Promise<ClusterAccess> {
    const { servers } = await this.#broker;
    const { security, clusterKeyFile = null, fullTiming, stateMachine = null } = this.#options;
    return { nats: { ...security, servers }, clusterKeyFile, timing: fullTiming, stateMachine };
  }

  /** Drains all `lead()` work, stops the nodes and then the broker, and removes the temporary folder. May be called more than once. */
  close(): Promise<void> {
    // On every call, because the caller may be work that an earlier call is waiting for.
    const drained = Promise.all(this.#nodes.all.map((node) => node.drain()));
    this.#closing ??= this.#close(drained);
    return this.#closing;
  }

  /** The same at once: workers are terminated where they stand. */
  kill(): void {
    this.#beginEnd();
    const ended = this.#nodes.all.map((node) => node.crash());
    void this.#broker.then((broker) => broker.kill()).catch(() => undefined);
    // What cannot be removed yet is when the process ends.
    void Promise.allSettled(ended)
      .then(() => this.#data.remove())
      .catch(() => undefined);
  }

  /** Those who follow go first, so that none of them starts an election that the leader's end would call for. */
  async #close(drained: Promise<unknown>): Promise<void> {
    this.#beginEnd();
    // The leader needs its followers for its lease and its writes until the work has returned.
    await drained;
    const { leader } = this;
    await Promise.all(this.#nodes.all.filter(({ id }) => id !== leader).map((node) => node.stop()));
    if (leader !== null) await this.#nodes.find(leader)?.stop();
    await this.#membership.settled();
    await this.#broker.then((broker) => broker.close()).catch(() => undefined);
    await this.#data.remove();
    this.#tell({ type: "clusterStopped" });
  }

  /** Whoever is about to start a node, or waits for a leader, is told so at once, and so is who comes later. */
  #beginEnd(): void {
    const { name } = this;
    const reason = new GraftError("CLUSTER_STOPPED", `the cluster ${name} has been closed`, { name });
    this.#ending.abort(reason);
    this.#leaders.close(reason);
    this.#warden.close();
    this.#faults.close(reason);
  }

  #make(nodeId: NodeId): ClusterNode {
    this.#ending.signal.throwIfAborted();
    const { name, fullTiming: timing, snapshotEvery, sizes, priorities, recording, logLevel, security } = this.#options;
    const hints = this.#options.hints === undefined ? {} : { hints: this.#options.hints };
    const folder = join(this.#data.path, nodeId);
    const priority = priorities[nodeId] ?? 0;
    const { stateMachine = null, clusterKeyFile = null, drainMs } = this.#options;
    const own = {
      nodeId,
      folder,
      priority,
      preferences: preferencesOf(this.#options),
      clusterKeyFile,
      recording,
      drainMs,
    };
    const wanted = { clusterName: name, timing, snapshotEvery, sizes, stateMachine, logLevel, security };
    const options = { ...own, ...wanted, ...hints, faulty: true };
    const servers = async (): Promise<readonly string[]> => (await this.#broker).servers;
    const hooks = {
      onEvent: (id: NodeId, event: NodeEvent) => this.#hear(id, event),
      onStopped: (id: NodeId, error: PlainError | null, end: LifeEnd) => this.#stopped(id, error, end),
      inject: (fault: Fault<NodeId>, options?: InjectOptions) => this.inject(fault, options),
      isDiskFull: (id: NodeId) => this.#isDiskFull(id),
      ending: this.#ending.signal,
    };
    return new ClusterNode(options, servers, hooks);
  }

  /** As far as it says so soon. */
  async #isDiskFull(id: NodeId): Promise<boolean> {
    const report = this.#nodes.find(id)?.report();
    const told = await withinMs(REPORT_MS, report ?? Promise.resolve(null)).catch(() => null);
    return told !== null && told !== "late" && told.diskFull;
  }

  #hear(node: NodeId, event: NodeEvent): void {
    if (event.type === "log") apart(() => (this.#options.onLog ?? toStderr)(event.line));
    if (event.type === "testimony") this.#warden.hear(event.testimony);
    if (event.type === "torn") this.#faults.writeTorn(node);
    if (event.type === "started") {
      this.#warden.started(node);
      // Before it is told: whoever hears of the start may do harm to the node at once. Who is being taken down is not up for that.
      if (this.#nodes.find(node)?.isDismissed !== true) this.#faults.nodeStarted(node);
      this.#tell({ type: "nodeStarted", node });
    }
    if (event.type !== "announce") return;
    const { from, to, cause } = event.announcement;
    this.#leaders.tell(node, to);
    if (from.role !== to.role)
      this.#tell({ type: "stateChange", node, from: from.role, to: to.role, term: to.term, cause });
    if (to.role === "leader") this.#tell({ type: "leaderChange", node, term: to.term });
  }

  #stopped(node: NodeId, error: PlainError | null, end: LifeEnd): void {
    this.#leaders.forget(node);
    this.#tell({ type: "nodeStopped", node, error });
    // Whom a fault holds down comes back when that ends, and not before.
    this.#warden.ended(node, error, this.#faults.holdsDown(node) ? { ...end, how: "terminated" } : end);
  }

  readonly #tell = (event: ClusterEvent): void => {
    apart(() => this.#options.onEvent?.(event));
    for (const listener of this.#listeners) apart(() => listener(event));
  };
}

/**
 * Starts a cluster of `size` nodes in this process and resolves once all of them hear each other; `waitForLeader` tells when
 * they have elected one.
 * @throws GraftError INVALID_OPTION, NATS_*, DATA_FOLDER_*, LOG_DAMAGED; CLUSTER_EXISTS where it would be new, and another of its
 * name answers on the servers given: then nothing is left running or lying about.
 */
export const startCluster = async (options: ClusterOptions = {}): Promise<Cluster> =>
  startChecked(checkOptions(options));

/** The same of options that are understood already; a story makes some of them smaller than a user may. */
export async function startChecked(checked: CheckedOptions): Promise<Cluster> {
  const cluster = new Cluster(checked, await openDataFolder(checked.dataDir));
  try {
    await cluster.start();
    return cluster;
  } catch (error) {
    await cluster.close();
    throw error;
  }
}
