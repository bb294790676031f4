/**
 * Runs a whole cluster in one process. Each node has a worker thread, and the nodes communicate only over NATS.
 *
 * The supervisor takes no part in Raft: it starts, monitors and stops the nodes. It removes the workers, broker and
 * temporary folder that it created, even if a start fails half-way.
 */

import { join } from "node:path";
import { LANGUAGES } from "../../i18n/language.ts";
import { type ConnectOptions, connectWith } from "../../lib/client/connect.ts";
import { Graft, graftDepsOver } from "../../lib/client/graft.ts";
import { checkFunction } from "../../lib/client/values/arguments.ts";
import { GraftError, invalidOption } from "../../lib/errors.ts";
import { preferencesOf } from "../../lib/node/options.ts";
import { toStderr } from "../../lib/node/stderr-log.ts";
import type { WorkerExit } from "../../lib/node/worker/node-worker.ts";
import type { NodeEvent, PlainError } from "../../lib/node/worker/protocol.ts";
import { isFirstPreVote } from "../../lib/operations/diagnostics/first-pre-vote.ts";
import type { Why } from "../../lib/operations/diagnostics/leader-change/explain.ts";
import { within } from "../../lib/platform/deadline.ts";
import { callIsolated } from "../../lib/platform/isolated-callback.ts";
import { optionalOptions } from "../../lib/platform/optional-options.ts";
import { closedForCaller } from "../../lib/platform/running-jobs.ts";
import { checkAbortSignals } from "../../lib/platform/signals.ts";
import { checkOptionNames, warnOfIgnored } from "../../lib/platform/unknown-options.ts";
import type { Cause } from "../../lib/raft/core/effect.ts";
import type { Index, NodeId } from "../../lib/raft/core/types.ts";
import type { ActiveFault, InjectOptions } from "../faults/active-fault.ts";
import type { Fault } from "../faults/fault.ts";
import type { Places } from "../faults/sites.ts";
import { faultText } from "../faults/write-fault.ts";
import type { ClusterAccess } from "./access.ts";
import { type BrokerHandle, openBroker, serversAt } from "./broker-handle.ts";
import { ClusterClient } from "./clients/cluster-client.ts";
import { ClusterClients, LAB_OPTIONS } from "./clients/cluster-clients.ts";
import { OwnedClients } from "./clients/owned-clients.ts";
import { ClusterNode } from "./cluster-node.ts";
import { ClusterNodes, firstIds } from "./cluster-nodes.ts";
import { ClusterSite, ClusterSites } from "./cluster-sites.ts";
import { type DataFolder, openDataFolder } from "./data-folder.ts";
import type { ClusterEvent } from "./events.ts";
import {
  BrokerFaults,
  type Duration,
  type FaultOptions,
  injectOptions,
  isLifetime,
  LinkFaults,
  mergedOptions,
} from "./faults/fault-api.ts";
import { FaultInjector } from "./faults/fault-injector.ts";
import { faultyCluster } from "./faults/faulty-cluster.ts";
import { byNumber } from "./formation.ts";
import { HandlerStacks } from "./handler-stacks.ts";
import type { HandlerError } from "./lab-protocol.ts";
import { LeaderWatch } from "./leader-watch.ts";
import { MembershipManager } from "./membership.ts";
import { type CheckedOptions, type ClusterOptions, checkOptions, SIZE_DEFAULT } from "./options.ts";
import { ReturnedNodes } from "./returned-nodes.ts";
import { startNodes } from "./start-up.ts";
import { RunTimeline } from "./text/run-timeline.ts";
import { ClusterWaits } from "./waits.ts";
import { WorkerMonitor } from "./worker-monitor.ts";

export type { ClusterAccess } from "./access.ts";
export type { ClusterOptions } from "./options.ts";

/** A healthy node returns its report within this time. */
const REPORT_MS = 500;

/**
 * A cluster whose nodes run in worker threads of this process. `startCluster` creates one.
 * @example
 * const cluster = await startCluster({ size: 3 });
 * await cluster.node(await cluster.waitForLeader()).crash();
 * console.log(await cluster.waitForLeader());
 * await cluster.close();
 */
export class Cluster {
  readonly name: string;
  readonly #options: CheckedOptions;
  /** The module that was given last. A new node loads it. */
  #stateMachine: string | null;
  readonly #data: DataFolder;
  readonly #broker: Promise<BrokerHandle>;
  readonly #nodes: ClusterNodes;
  readonly #sites: ClusterSites;
  readonly #leaders = new LeaderWatch();
  readonly #monitor: WorkerMonitor;
  readonly #clients = new OwnedClients();
  readonly #namedClients: ClusterClients;
  readonly #listeners = new Set<(event: ClusterEvent) => void>();
  /** The cause of each node's latest announcement since it started. */
  readonly #lastCauses = new Map<NodeId, Cause>();
  readonly #faults: FaultInjector;
  readonly #membership: MembershipManager;
  readonly #waits: ClusterWaits;
  readonly #returned = new ReturnedNodes();
  readonly #timeline = new RunTimeline();
  readonly #handlerStacks = new HandlerStacks();
  #closing: Promise<void> | null = null;
  /** Aborted when the cluster starts to close. No node is started and no leader is awaited after that. */
  readonly #ending = new AbortController();

  /** Use `startCluster`. @internal */
  constructor(options: CheckedOptions, data: DataFolder) {
    this.name = options.name;
    this.#options = options;
    this.#stateMachine = options.stateMachine ?? null;
    this.#data = data;
    this.#sites = new ClusterSites(options.layout);
    const emit = this.#emit;
    const nodes = new ClusterNodes((id) => this.#make(id));
    this.#nodes = nodes;
    this.#monitor = new WorkerMonitor(options, (id) => nodes.find(id), emit);
    const onBrokerDied = (reason: string): void => emit({ type: "brokerDied", reason });
    const clients = new ClusterClients(options, this.#ending.signal);
    this.#namedClients = clients;
    clients.failingWrites.onHit = (...hit) => this.#timeline.writeFailed(...hit);
    clients.brokerLinks.onBroken = (link) => emit({ type: "lineBroke", ...link });
    this.#broker = openBroker(
      options.nats,
      options.broker,
      onBrokerDied,
      options.port,
      clients.brokerLinks,
      options.layout,
    );
    this.#broker.catch(() => undefined);
    const faults = new FaultInjector(faultyCluster(this, data, this.#broker, options, emit, clients));
    this.#faults = faults;
    this.#waits = new ClusterWaits({
      clusterName: options.name,
      timeline: this.#timeline,
      nodes,
      leaders: this.#leaders,
      returned: this.#returned,
      faults: () => faults.faults,
      ending: this.#ending.signal,
    });
    const { drainMs } = options;
    this.#membership = new MembershipManager({
      nodes,
      leaders: this,
      data,
      faults,
      emit,
      drainMs,
      ending: this.#ending.signal,
    });
  }

  get nodeIds(): readonly NodeId[] {
    return this.#nodes.ids;
  }

  /**
   * Returns the handle of a node.
   * @throws GraftError UNKNOWN_NODE
   * @example await cluster.node("n1").crash();
   */
  node(id: NodeId): ClusterNode {
    return this.#nodes.get(id);
  }

  /**
   * Returns the handle of a site.
   * @throws GraftError INVALID_OPTION, with the names that exist
   * @example await cluster.site("eu").isolate();
   */
  site(name: string): ClusterSite {
    const sites = this.#sites;
    sites.check(name);
    return new ClusterSite(name, {
      nodeIds: () => this.nodeIds.filter((id) => sites.of(id) === name),
      access: () => this.#accessAt(name),
      isolate: (options) => this.#faults.isolateSite(name, options),
    });
  }

  /** What a partition can name. @internal */
  get places(): Places {
    const nodeSites = new Map(this.nodeIds.map((id) => [id, this.#sites.of(id)]));
    return { nodeSites, sites: this.#sites.names, clients: this.#namedClients.names };
  }

  /**
   * Returns the fault methods for the clients of this name. On the embedded broker, `isolate` and `delay` also reach a
   * client that another process has connected.
   * @throws GraftError INVALID_OPTION, with the names that exist
   * @example await cluster.client("worker").expire();
   */
  client(name: string): ClusterClient {
    const clients = this.#namedClients;
    clients.check(name, "link");
    return new ClusterClient(name, {
      inject: (fault, options) => this.inject(fault, options),
      expire: async () => {
        clients.check(name, "session");
        this.#timeline.faultHit(`expire client ${name}`);
        await clients.expire(name);
      },
      failNextWrite: (fault) => {
        clients.check(name, "session");
        clients.failingWrites.add(name, fault);
        const to = fault.key === null ? "" : ` to ${fault.key}`;
        this.#timeline.faultHit(`fail next write of client ${name}${to} (executed: ${fault.executed})`);
      },
    });
  }

  /**
   * The node that leads in the highest term that any node has announced, or null. It is null for a moment during each
   * leader change, even after `transferLeadership` has resolved. `waitForLeader` waits for that moment to pass.
   */
  get leader(): NodeId | null {
    return this.#leaders.leader;
  }

  /**
   * The explanations of the last 32 leader changes, newest first. An explanation that is not `final` may still be
   * refined.
   */
  get whys(): readonly Why[] {
    return this.#monitor.whys;
  }

  /**
   * Returns the newest of `whys`, or null if there is none yet. An explanation follows its election a moment later, so
   * right after `waitForLeader` this may still explain the election before. Wait for the event `why` instead.
   * @example
   * const explained = new Promise((resolve) =>
   *   cluster.observe((event) => event.type === "why" && event.why.previous === leader && resolve(event.why)),
   * );
   * await cluster.node(leader).crash();
   * console.log(await explained);
   */
  why(): Why | null {
    return this.#monitor.whys[0] ?? null;
  }

  /** The nodes whose workers are alive but do not answer. */
  get hungNodes(): readonly NodeId[] {
    return this.nodeIds.filter((id) => this.#monitor.isHung(id));
  }

  /**
   * Resolves to the leader's id, at once if there is a leader. An isolated or paused leader still counts until it steps
   * down or is replaced, so name it in `not` to wait for its successor. `timeoutMs` defaults to 10,000. The explanation
   * of the election follows a moment later: wait for the event `why` before you call `why()`.
   * @throws GraftError TIMED_OUT, CLUSTER_STOPPED, UNKNOWN_NODE
   * @example const successor = await cluster.waitForLeader({ not: "n1", timeoutMs: 5_000 });
   */
  waitForLeader(
    options: { readonly not?: NodeId | readonly NodeId[] | null; readonly timeoutMs?: Duration } = {},
  ): Promise<NodeId> {
    return this.#waits.forLeader(options);
  }

  /**
   * Resolves once all running nodes have applied what was committed at the call. It needs a leader, and also waits for
   * nodes that are isolated or paused. It then compares the states of the nodes that are at the same index, if the time
   * allows: the store, and a state machine with canonical snapshots. `timeoutMs` defaults to 10,000.
   * @throws GraftError TIMED_OUT, STATE_DIVERGED, CLUSTER_STOPPED; APPLY_FAILED, SNAPSHOT_UNREADABLE or
   * MACHINE_UNUSABLE if a node that was brought back has since stopped with that error
   * @example await cluster.heal(); await cluster.waitForSync();
   */
  waitForSync(options: { readonly timeoutMs?: Duration } = {}): Promise<void> {
    return this.#waits.forSync(options);
  }

  /**
   * Returns what has happened, as lines of text: faults and their ends, leader changes with their causes, failed
   * elections, installed snapshots, nodes that started and stopped, errors of the state machine, the claims that the
   * clients of `connect` lost, and the waits that are pending. It keeps the last 1000 entries, and also works after
   * `close`. `language` defaults to "en".
   * @throws GraftError INVALID_OPTION
   * @example console.log(cluster.timeline());
   */
  timeline(options?: { readonly language?: "en" | "zh" }): string {
    const given = optionalOptions("options", options, "an object with language");
    checkOptionNames("timeline", given, ["language"]);
    const { language = "en" } = given;
    if (!LANGUAGES.includes(language)) throw invalidOption("language", language, LANGUAGES.join(" or "));
    return this.#timeline.text(language);
  }

  /** Opens all nodes, forms a new cluster or finds the existing one, and starts its members. @internal */
  async start(): Promise<void> {
    // All workers are spawned while the broker starts. If the system runs out of threads, `close` ends those that
    // exist.
    const known = this.#data.nodeNames().sort(byNumber);
    for (const id of known.length > 0 ? known : firstIds(this.#options.size ?? SIZE_DEFAULT)) this.#nodes.spawn(id);
    const broker = await this.#broker;
    const { path: folder, isTemporary } = this.#data;
    const wiped = await startNodes({
      nodes: this.#nodes,
      folder,
      isTemporary,
      options: this.#options,
      servers: broker.servers,
      siteServers: new Map(this.#sites.names.map((site) => [site, serversAt(broker, site)])),
      emit: this.#emit,
    });
    void this.#membership.readmit(wiped);
  }

  /** The id of the next node to be added. */
  get nextId(): NodeId {
    return this.#nodes.nextId;
  }

  /**
   * Adds a node with an empty folder and the next unused id. Resolves to that id once the node votes. In a cluster
   * with sites, the node joins `site`, or else the first of the sites that have the fewest nodes. It avoids a site that
   * a partition cuts off.
   * @throws GraftError CHANGE_UNDER_WAY, TIMED_OUT (no leader) or INVALID_OPTION (99 nodes already, or an unknown
   * site) if nothing was changed; UNCERTAIN if the node runs and may still become a voter; the node's own error if it
   * stops for good
   * @example const id = await cluster.add(); // "n4"
   */
  async add(options?: { readonly site?: string }): Promise<NodeId> {
    const given = optionalOptions("options", options, "an object with site");
    checkOptionNames("add", given, ["site"]);
    const { site } = given;
    if (site !== undefined) this.#sites.check(site);
    return this.#membership.add((id) => this.#sites.place(id, site, this));
  }

  /**
   * Removes a member from the cluster, then stops its worker. Its folder is kept. A leader first drains its `lead()`
   * work.
   * @throws GraftError UNKNOWN_NODE, LAST_VOTER, TOO_FEW_VOTERS, CHANGE_UNDER_WAY or TIMED_OUT (no leader) if nothing
   * was changed; UNCERTAIN if the node still runs and may still be removed
   * @example await cluster.remove("n3");
   */
  remove(id: NodeId): Promise<void> {
    return this.#membership.remove(id);
  }

  /**
   * Brings back a stopped node whose data is lost or damaged. The old folder is moved aside, and the node returns as a
   * new incarnation with an empty folder. Resolves once the node has caught up and votes.
   * @throws GraftError UNKNOWN_NODE, NODE_RUNNING, CHANGE_UNDER_WAY, LAST_VOTER or TIMED_OUT (no leader) if nothing was
   * changed; UNCERTAIN if the node runs and may still become a voter
   * @example await cluster.node("n2").wipe(); await cluster.replace("n2");
   */
  replace(id: NodeId): Promise<void> {
    return this.#membership.replace(id);
  }

  /**
   * Injects a fault that lasts for `forMs`, and resolves once the fault is in effect. `docs/reference/scenarios.md`
   * lists the faults, which are the same as in the simulator.
   * @throws GraftError INVALID_OPTION, UNKNOWN_NODE, NODE_RUNNING, CLUSTER_STOPPED; FAULT_BREAKS_QUORUM if no working
   * majority would remain and `force` is not set. Nothing was changed in these cases.
   * @example await cluster.inject({ type: "isolate", nodes: ["n1"] }, { forMs: 5_000 });
   */
  async inject(fault: Fault<NodeId>, forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    this.#ending.signal.throwIfAborted();
    if (fault?.type === "ofClient")
      this.#namedClients.check(fault.client, fault.how?.type === "pause" ? "session" : "link");
    await this.#faults.inject(fault, injectOptions(forMs, options));
    if (fault.type === "corrupt") this.#timeline.faultHit(faultText(fault));
  }

  /**
   * Ends all faults, and restarts the nodes that they stopped.
   * @throws the error of a node that cannot be restarted, after all nodes were tried
   * @example await cluster.heal();
   */
  heal(): Promise<void> {
    this.#namedClients.failingWrites.clear();
    return this.#faults.heal();
  }

  /**
   * Ends one entry of `faults`, while the other faults go on. A node that only this fault kept down is restarted. An
   * entry that has already ended is ignored.
   * @throws GraftError INVALID_OPTION if `entry` is not a fault of this cluster; the error of a node that cannot be
   * restarted
   * @example for (const active of cluster.faults) if (active.fault.type === "link") await cluster.endFault(active);
   */
  endFault(entry: ActiveFault): Promise<void> {
    return this.#faults.endFault(entry);
  }

  /**
   * The faults that are in effect, oldest first. A slow disk, a slow event loop or a drift is not listed while a later
   * one on the same node hides it.
   */
  get faults(): readonly ActiveFault[] {
    return this.#faults.faults;
  }

  /**
   * Separates the sides for 60 s. A side names nodes, sites and clients, and whatever is on no side reaches all sides.
   * A partition of nodes alone drops their messages. One that names a site or a client holds what is sent until it
   * ends.
   * @example await cluster.partition(["n1", "web"], ["n2", "n3"]);
   */
  partition(...sides: readonly (readonly NodeId[])[]): Promise<void>;
  /**
   * Takes `forMs` and `force` after the sides.
   * @example await cluster.partition(["n1"], ["n2"], ["n3"], { forMs: "2s", force: true });
   */
  partition(
    ...sidesAndOptions:
      | readonly [...(readonly NodeId[])[], Duration | FaultOptions]
      | readonly [...(readonly NodeId[])[], Duration | FaultOptions, FaultOptions]
  ): Promise<void>;
  async partition(...given: readonly unknown[]): Promise<void> {
    const count = given.findLastIndex((argument) => !isLifetime(argument)) + 1;
    // `inject` checks the shape of the sides.
    const sides = given.slice(0, count) as readonly NodeId[][];
    await this.inject(
      { type: "partition", sides },
      injectOptions(mergedOptions(...given.slice(count).filter(isLifetime))),
    );
  }

  /**
   * Returns the fault methods for messages from one node to another. Null stands for any node.
   * @example await cluster.link("n1", "n2").drop(0.5);
   */
  link(from: NodeId | null, to: NodeId | null): LinkFaults {
    return new LinkFaults((fault, options) => this.inject(fault, options), from, to);
  }

  /**
   * Returns the fault methods for messages between two nodes, in both directions.
   * @example await cluster.links("n1", "n2").delay("50ms");
   */
  links(one: NodeId | null, other: NodeId | null): LinkFaults {
    return new LinkFaults((fault, options) => this.inject(fault, options), one, other, true);
  }

  /** The fault methods for the broker that this cluster started. */
  get broker(): BrokerFaults {
    return new BrokerFaults((fault, options) => this.inject(fault, options));
  }

  /**
   * Calls `listener` for every event from now on, and does not wait for a promise that it returns. Returns a function
   * that removes the listener.
   * @example const stop = cluster.observe((event) => console.log(event.type));
   */
  observe(listener: (event: ClusterEvent) => void): () => void {
    checkFunction("listener", listener);
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * Returns the servers, credentials and settings with which a client can reach the cluster.
   * @example
   * const { nats } = await cluster.access();
   * const graft = await connect({ ...nats, cluster: cluster.name });
   */
  access(): Promise<ClusterAccess> {
    return this.#accessAt(null);
  }

  async #accessAt(site: string | null): Promise<ClusterAccess> {
    const servers = serversAt(await this.#broker, site);
    const { security, clusterKeyFile = null, fullTiming } = this.#options;
    return { nats: { ...security, servers }, clusterKeyFile, timing: fullTiming, stateMachine: this.#stateMachine };
  }

  /**
   * Connects a coordination client to this cluster. The client is closed with the cluster, unless
   * it has been closed before. With `site`, the client stands in that site. Otherwise it is near to all sites.
   * @throws the errors of `connect`; GraftError CLUSTER_STOPPED if the cluster is closed before or during the call
   * @example const graft = await cluster.connect({ ttlMs: 2000 });
   */
  async connect(
    options?: Omit<ConnectOptions, "cluster" | "servers" | "connection"> & { readonly site?: string | undefined },
  ): Promise<Graft> {
    const { site, ...given } = optionalOptions("options", options, "the options of connect");
    if (site !== undefined) this.#sites.check(site);
    if ((Reflect.get(given, "cluster") ?? this.name) !== this.name)
      warnOfIgnored("cluster", `the cluster's name is ${this.name}`);
    const all = { ...(await this.#accessAt(site ?? null)).nats, ...given, cluster: this.name };
    const { servers: nearServers } = await this.#broker;
    const { name } = all;
    const onRejection = this.#handlerStacks.addCause;
    const graft = await this.#clients.add((closed) =>
      name === undefined
        ? connectWith(all, (deps) => new Graft({ ...graftDepsOver(deps), onRejection }), closed, LAB_OPTIONS)
        : this.#namedClients.connect({ ...all, name }, nearServers, onRejection, closed),
    );
    const label = name ?? `#${this.#clients.all.indexOf(graft) + 1}`;
    graft.on("claimLost", (loss) => this.#timeline.claimLost(label, loss));
    return graft;
  }

  /**
   * Drains all `lead()` work, stops the nodes and then the broker, and removes the temporary folder. May be called more
   * than once.
   * @example await cluster.close();
   */
  close(): Promise<void> {
    for (const client of this.#clients.all) client.beginDrain();
    const drained = Promise.all(this.#nodes.all.map((node) => node.drain()));
    this.#closing ??= this.#close(drained);
    return closedForCaller(this.#closing, () => [...this.#clients.all, ...this.#nodes.all].flatMap(({ jobs }) => jobs));
  }

  /** Calls `close`. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /**
   * Ends the cluster at once, by terminating its workers. Running work is aborted, and is not waited for.
   * @example for (const name of ["SIGINT", "SIGTERM"]) process.on(name, () => cluster.kill());
   */
  kill(): void {
    this.#clients.kill(this.#beginEnd());
    for (const node of this.#nodes.all) node.guard.abandonWork();
    const ended = this.#nodes.all.map((node) => node.terminate());
    void this.#broker.then((broker) => broker.kill()).catch(() => undefined);
    // A folder that cannot be removed yet is removed when the process exits.
    void Promise.allSettled(ended)
      .then(() => this.#data.remove())
      .catch(() => undefined);
  }

  /** Followers are stopped first, so that the leader's stop causes no election. */
  async #close(drained: Promise<unknown>): Promise<void> {
    const reason = this.#beginEnd();
    // The leader needs its followers for its lease and its writes until the work has returned.
    await drained;
    await this.#clients.close(reason);
    const { leader } = this;
    await Promise.all(this.#nodes.all.filter(({ id }) => id !== leader).map((node) => node.drainAndStop()));
    if (leader !== null) await this.#nodes.find(leader)?.drainAndStop();
    await this.#membership.settled();
    await this.#broker.then((broker) => broker.close()).catch(() => undefined);
    await this.#data.remove();
    this.#emit({ type: "clusterStopped" });
  }

  /** Rejects all current and future attempts to start a node or to wait for a leader, and returns their error. */
  #beginEnd(): GraftError {
    const { name } = this;
    const reason = new GraftError("CLUSTER_STOPPED", `the cluster ${name} has been closed`, { name });
    this.#timeline.close();
    this.#ending.abort(reason);
    this.#leaders.close(reason);
    this.#monitor.close();
    this.#faults.close(reason);
    this.#abandonUnanswerableCalls();
    return reason;
  }

  /** A closing cluster never regains a majority that it has lost, so its clients need not wait for one. */
  #abandonUnanswerableCalls(): void {
    if (!this.#ending.signal.aborted || this.#faults.hasQuorumLeft) return;
    for (const client of this.#clients.all) client.abandonCalls();
  }

  #make(nodeId: NodeId): ClusterNode {
    this.#ending.signal.throwIfAborted();
    const { name, fullTiming: timing, snapshotEvery, sizes, priorities, recording, logLevel, security } = this.#options;
    const hints = this.#options.hints === undefined ? {} : { hints: this.#options.hints };
    const folder = join(this.#data.path, nodeId);
    const priority = priorities[nodeId] ?? 0;
    const { clusterKeyFile = null, drainMs } = this.#options;
    const stateMachine = this.#stateMachine;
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
    const options = { ...own, ...wanted, ...hints };
    const servers = async (): Promise<readonly string[]> => serversAt(await this.#broker, this.#sites.of(nodeId));
    const hooks = {
      onEvent: (id: NodeId, event: NodeEvent) => this.#handleNodeEvent(id, event),
      onStopped: (id: NodeId, error: PlainError | null, end: WorkerExit) => this.#stopped(id, error, end),
      inject: (fault: Fault<NodeId>, options?: InjectOptions) => this.inject(fault, options),
      heal: (id: NodeId) => this.#faults.healNode(id),
      isDiskFull: (id: NodeId) => this.#isDiskFull(id),
      watchRestart: (id: NodeId, restart: Promise<void>) => this.#faults.nodeRestarts(id, restart),
      onMachineChanged: (module: string) => {
        this.#stateMachine = module;
        for (const node of this.#nodes.all) void node.setAnnouncedByAll("");
      },
      onCrashed: (id: NodeId) => this.#faults.nodeCrashed(id),
      onTorn: (id: NodeId) => this.#faults.writeTorn(id),
      onSnapshotInstalled: (id: NodeId, index: Index) => {
        this.#returned.snapshotInstalled(id);
        this.#timeline.snapshotInstalled(id, index);
      },
      onHandlerError: (id: NodeId, error: HandlerError) => {
        this.#handlerStacks.remember(error);
        this.#timeline.handlerThrew(id, error);
      },
      output: this.#options.output,
      ending: this.#ending.signal,
    };
    return new ClusterNode(options, servers, hooks);
  }

  /** Returns false if the node does not answer in time. */
  async #isDiskFull(id: NodeId): Promise<boolean> {
    const report = this.#nodes.find(id)?.report();
    const answer = await within(report ?? Promise.resolve(null), REPORT_MS).catch(() => null);
    return answer !== null && answer !== "late" && answer.diskFull;
  }

  #handleNodeEvent(node: NodeId, event: NodeEvent): void {
    if (event.type === "log") callIsolated(() => (this.#options.onLog ?? toStderr)(event.line));
    if (event.type === "observation") this.#monitor.handleObservation(event.observation);
    if (event.type === "started") {
      this.#monitor.started(node);
      // The injector is updated before the event is emitted, because a listener may inject a fault at once. A node that
      // is being stopped does not count as started.
      if (this.#nodes.find(node)?.isDismissed !== true) this.#faults.nodeStarted(node);
      const site = this.#sites.of(node);
      this.#emit({ type: "nodeStarted", node, ...(site !== null && { site }) });
    }
    if (event.type !== "announce") return;
    const { from, to, cause } = event.announcement;
    this.#leaders.update(node, to);
    const first = isFirstPreVote(cause, this.#lastCauses.get(node) ?? null) ? ({ isFirstPreVote: true } as const) : {};
    this.#lastCauses.set(node, cause);
    if (from.role !== to.role)
      this.#emit({ type: "stateChange", node, from: from.role, to: to.role, term: to.term, cause, ...first });
    if (to.role === "leader") this.#emit({ type: "leaderChange", node, term: to.term });
  }

  #stopped(node: NodeId, error: PlainError | null, end: WorkerExit): void {
    this.#leaders.forget(node);
    this.#lastCauses.delete(node);
    this.#emit({ type: "nodeStopped", node, error: error && this.#handlerStacks.withStack(error) });
    // A node that a fault keeps down is restarted when the fault ends, and not by the monitor.
    this.#monitor.ended(node, error, this.#faults.holdsDown(node) ? { ...end, how: "terminated" } : end);
    const returns = end.how === "died" || this.#faults.bringsBack(node);
    if (error !== null && !returns) this.#membership.nodeFailed(node, error);
    this.#abandonUnanswerableCalls();
  }

  readonly #emit = (event: ClusterEvent): void => {
    this.#timeline.observe(event);
    this.#returned.observe(event);
    callIsolated(() => this.#options.onEvent?.(event));
    for (const listener of this.#listeners) callIsolated(() => listener(event));
  };
}

/**
 * Starts a cluster of `size` nodes in this process, and resolves once all nodes are connected. `waitForLeader`
 * waits for the first election.
 * @throws GraftError INVALID_OPTION, NATS_*, DATA_FOLDER_*, LOG_DAMAGED; CLUSTER_EXISTS if the cluster would be
 * new and another cluster of that name answers on the given servers. A failed start leaves no worker and no
 * temporary folder behind.
 * @example
 * const cluster = await startCluster({ size: 3 });
 * console.log(await cluster.waitForLeader());
 * await cluster.close();
 */
export const startCluster = async (options: ClusterOptions = {}): Promise<Cluster> =>
  startChecked(checkOptions(options));

/** Starts a cluster from checked options. Scenarios use this to set limits below those that users may set. */
export async function startChecked(checked: CheckedOptions): Promise<Cluster> {
  checkAbortSignals();
  const cluster = new Cluster(checked, await openDataFolder(checked.dataDir));
  try {
    await cluster.start();
    return cluster;
  } catch (error) {
    await cluster.close();
    throw error;
  }
}
