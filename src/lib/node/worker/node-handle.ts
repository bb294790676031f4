/**
 * Controls a node that runs in a worker thread, across restarts of that worker.
 *
 * Invariant: a handle has at most one running worker. A call to a node that is down is rejected with NODE_STOPPED and
 * never hangs.
 */

import { readdirSync } from "node:fs";
import { codeOf, GraftError } from "../../errors.ts";
import { shownValue } from "../../given-value.ts";
import type { NodeSample } from "../../operations/probes/sample.ts";
import { within } from "../../platform/deadline.ts";
import { closedForCaller, type RunningJob } from "../../platform/running-jobs.ts";
import { namingCluster } from "../../platform/timeouts.ts";
import { checkOptionNames } from "../../platform/unknown-options.ts";
import type { MemberChange } from "../../raft/core/event.ts";
import type { Member, NodeId } from "../../raft/core/types.ts";
import type { NodeReport } from "../../raft/driver/report.ts";
import type { Formation } from "../../raft/ports/storage.ts";
import type { StateHash } from "../../service/apply/state-hash.ts";
import type { ClientRequest, ClientResponse } from "../../service/ports/client-listener.ts";
import type { FormationRequest } from "../../wire/formation-types.ts";
import { checkedChange, checkedRequest, checkFile, checkTarget, checkTransferable } from "../arguments.ts";
import type { LeadOptions, LeaseGuard, RunOptions, Work } from "../lease-guard.ts";
import type { NodeWorker, NodeWorkerOptions, WorkerExit } from "./node-worker.ts";
import type { NodeEvent, OpenedNode, PlainError } from "./protocol.ts";

export interface NodeHooks<Worker extends NodeWorker = NodeWorker> {
  /** Creates the worker for each run of the node. */
  spawn(options: NodeWorkerOptions, onEvent: (event: NodeEvent) => void): Worker;
  /** Receives the node's events in the order in which they were sent. */
  onEvent(node: NodeId, event: NodeEvent): void;
  /** Called when the worker of a node that had started has exited. */
  onStopped(node: NodeId, error: PlainError | null, end: WorkerExit): void;
  /** Once this signal has aborted, no worker is spawned, and attempts throw the signal's reason. */
  readonly ending?: AbortSignal;
}

const CLOSE_MS = 5_000;

/**
 * A node that runs in a worker thread of this process. `Cluster.node` returns one, with further methods for faults.
 * @example
 * const node: NodeHandle = cluster.node("n1");
 * await node.crash();
 * await node.restart();
 */
export class NodeHandle<Worker extends NodeWorker = NodeWorker> {
  readonly id: NodeId;
  #options: NodeWorkerOptions;
  readonly #natsServers: () => Promise<readonly string[]>;
  readonly #hooks: NodeHooks<Worker>;
  #worker: Worker;
  /** The worker that a caller has asked to stop. */
  #dismissed: NodeWorker | null = null;
  #dismissals = 0;
  /** The error that every further attempt to spawn a worker throws. */
  #retiredFor: GraftError | null = null;
  /** The latest start. A second caller of `restart` waits for the same start. */
  #starting: Promise<unknown> = Promise.resolve();

  /** The running worker, or the last one. @internal */
  protected get worker(): Worker {
    return this.#worker;
  }

  /** Spawns the first worker at once. @internal */
  constructor(options: NodeWorkerOptions, natsServers: () => Promise<readonly string[]>, hooks: NodeHooks<Worker>) {
    checkTransferable("nats", options.security);
    this.id = options.nodeId;
    this.#options = options;
    this.#natsServers = natsServers;
    this.#hooks = hooks;
    this.#worker = this.#spawn();
  }

  /** Whether the node's worker is alive. */
  get running(): boolean {
    return !this.#worker.hasExited;
  }

  /** The number of stop requests so far. A stop request cancels the starts that were requested before it. @internal */
  get dismissals(): number {
    return this.#dismissals;
  }

  /** Whether the node is stopping or has stopped on request. Such a node is not restarted automatically. @internal */
  get isDismissed(): boolean {
    return this.#dismissed === this.#worker;
  }

  /**
   * Reports whether this node holds the lease at this moment. If it does, no other node does, provided that clocks
   * drift by less than 1%, or by 8.3% on one host. The answer comes from shared memory, and becomes false if the worker
   * hangs.
   * @example const holders = cluster.nodeIds.filter((id) => cluster.node(id).isLeader());
   */
  isLeader(): boolean {
    return this.#worker.guard.isLeader();
  }

  /**
   * Waits until this node holds the lease, then calls `work` once. See `RaftNode.lead`.
   * @throws GraftError INVALID_OPTION; NODE_STOPPED if the node stops before it leads; the reason of `signal` if that
   * aborts first
   * @example const token = await cluster.node("n1").lead(({ fencingToken }) => fencingToken);
   */
  lead<T>(work: Work<T>, options?: LeadOptions): Promise<T> {
    return this.#worker.guard.lead(work, options);
  }

  /**
   * Calls `work` whenever this node holds the lease, until `signal` aborts or the node stops. See `RaftNode.run`. After
   * a restart of the node, call it again.
   * @example await cluster.node("n1").run(({ signal }) => sendInvoices(signal));
   */
  run(work: Work<unknown>, options?: RunOptions): Promise<void> {
    return this.#worker.guard.run(work, options);
  }

  /** The total idle time of the worker's event loop. Reading it does not wake the worker. @internal */
  get idleMs(): number {
    return this.#worker.idleMs;
  }

  /**
   * Returns the node's role, log positions, members and counters.
   * @throws GraftError NODE_STOPPED
   * @example const { role, term } = await cluster.node("n1").report();
   */
  report(): Promise<NodeReport> {
    return this.#worker.call((api) => api.report());
  }

  /**
   * Sends a client request to this node directly, whether or not it leads.
   * @throws GraftError NODE_STOPPED, in which case the request may still be executed
   * @example const response = await cluster.node("n2").ask({ type: "read", consistency: "stale", query });
   */
  async ask(request: ClientRequest): Promise<ClientResponse> {
    const checked = checkedRequest(request);
    return this.#worker.call<ClientResponse>(async (api) => api.request(checked));
  }

  /**
   * Starts a snapshot of the applied state. `snapshotIndex` in the report grows once the snapshot is durable.
   * @throws GraftError NODE_STOPPED
   * @example await cluster.node("n1").takeSnapshot();
   */
  takeSnapshot(): Promise<void> {
    return this.#worker.call((api) => api.takeSnapshot());
  }

  /**
   * Drains the `lead()` work, then hands leadership to `to` or to the best-placed voter. See
   * `RaftNode.transferLeadership`.
   * @throws GraftError INVALID_OPTION, NOT_LEADER, UNKNOWN_NODE, NOT_A_VOTER, NODE_STOPPED; TIMED_OUT if no node took
   * over, in which case this node may still lead
   * @example await cluster.node(await cluster.waitForLeader()).transferLeadership();
   */
  async transferLeadership(to: NodeId | null = null): Promise<void> {
    checkTarget(to);
    const worker = this.#worker;
    return worker.guard
      .exemptingCaller(() => worker.call((api) => api.transferLeadership(to, "request")))
      .catch(namingCluster(this.#options.clusterName));
  }

  /**
   * Changes the members of the cluster that this node leads. A change adds a running node, removes a member, or
   * replaces a member (an `add` of its id with another incarnation). Resolves once the change is committed and an added
   * member votes. `timeoutMs` defaults to 60,000. `Cluster.add`, `remove` and `replace` also start and stop the nodes.
   * @throws GraftError NOT_LEADER, CHANGE_UNDER_WAY, ALREADY_MEMBER, UNKNOWN_NODE, LAST_VOTER, TOO_FEW_VOTERS,
   * TIMED_OUT or INVALID_OPTION if nothing was changed; UNCERTAIN or NODE_STOPPED if the change may still commit
   * @example await cluster.node(leader).changeMembers({ type: "remove", id: "n3" });
   */
  async changeMembers(change: MemberChange, timeoutMs = 60_000): Promise<void> {
    const checked = checkedChange(change, timeoutMs);
    const worker = this.#worker;
    return worker.guard
      .changingMembers(checked, () => worker.call((api) => api.changeMembers(checked, timeoutMs)))
      .catch(namingCluster(this.#options.clusterName));
  }

  /**
   * Returns the cluster's id and the latest configuration that this node knows.
   * @throws GraftError NODE_STOPPED
   * @example const { clusterId, configuration } = await cluster.node("n1").formation();
   */
  formation(): Promise<Formation> {
    return this.#worker.call((api) => api.formation());
  }

  /**
   * Returns a hash of the state machine's content. Nodes that have applied the same entries return the same hash.
   * @throws GraftError NODE_STOPPED
   * @example const hashes = await Promise.all(cluster.nodeIds.map((id) => cluster.node(id).stateHash()));
   */
  stateHash(): Promise<StateHash> {
    return this.#worker.call((api) => api.stateHash());
  }

  /**
   * Writes the node's recent events to `file`, which must not exist yet, and resolves to the path. Without `file`, the
   * node chooses a name in `record.folder` or in its data folder.
   * @throws GraftError NOT_RECORDING, RECORDING_NOT_WRITTEN, NODE_STOPPED
   * @example const path = await cluster.node("n1").dumpRecording();
   */
  async dumpRecording(file: string | null = null): Promise<string> {
    checkFile(file);
    return this.#worker.call((api) => api.dumpRecording(file));
  }

  /**
   * Terminates the worker without flushing its writes or notifying its peers. Has no effect on a node that is down.
   * @example await cluster.node(await cluster.waitForLeader()).crash();
   */
  async crash(): Promise<void> {
    await this.#dismiss().terminate();
  }

  /**
   * Starts a stopped node again on its data, and resolves once it runs. If the node is still stopping, the call waits
   * for the stop first. Has no effect on a running node.
   * @throws GraftError DATA_FOLDER_*, LOG_DAMAGED, NATS_*; NODE_STOPPED if the node is stopped again meanwhile
   * @example await cluster.node("n1").restart();
   */
  async restart(): Promise<void> {
    const dismissals = this.#dismissals;
    if (this.isDismissed) await this.#worker.ended;
    else if (this.#worker.isStopping) await stopped(this.#worker);
    if (dismissals !== this.#dismissals) throw stoppedAgain(this.id);
    if (!this.running) {
      // A node that may not start any more reports that instead.
      if (this.#retiredFor === null && this.#hooks.ending?.aborted !== true) requireLog(this.#options.folder);
      this.#respawn();
      this.#starting = this.#orTerminate(async () => {
        await this.open();
        await this.start();
      });
    }
    await this.#starting;
  }

  /** Starts the node on an empty folder. The node then belongs to the cluster, but is not yet a member. @internal */
  async join(formation: Formation): Promise<Member> {
    if (!this.running) this.#respawn();
    const joining = this.#orTerminate(async () => {
      const { incarnation } = await this.open();
      await this.form(formation);
      await this.start();
      return { id: this.id, incarnation };
    });
    this.#starting = joining;
    return joining;
  }

  /** Removes a node that was started by `startNode` from its cluster. See `RaftNode.close`. @internal */
  async leave(timeoutMs: number): Promise<void> {
    const worker = this.#worker;
    const left = worker.call((api) => api.leave(timeoutMs));
    await Promise.race([worker.guard.drain(), left]);
    if ((await within(left, timeoutMs + CLOSE_MS)) !== "late") return;
    const reason = "its worker does not answer";
    throw new GraftError("UNCERTAIN", `${this.id} may still be a member: ${reason}`, { node: this.id, reason });
  }

  /**
   * Stops the node gracefully: it drains its `lead()` work, and a leader then hands over. Has no effect on a node that
   * is down.
   * @throws GraftError CLUSTER_SUPERVISED for `leave`, and the node keeps running: use `Cluster.remove`
   * @example await cluster.node("n1").close();
   */
  async close(options?: { readonly leave?: boolean }): Promise<void> {
    checkOptionNames("close", options, ["leave"]);
    if (options?.leave) {
      const { clusterName: cluster } = this.#options;
      const message = `one program runs all nodes of the cluster ${cluster}: call cluster.remove("${this.id}")`;
      throw new GraftError("CLUSTER_SUPERVISED", message, { cluster });
    }
    await closedForCaller(this.shutDown(), () => this.jobs);
  }

  /** Works like `close`, but resolves only when the node has stopped, for every caller. @internal */
  async shutDown(): Promise<void> {
    const worker = this.#dismiss();
    const drained = worker.guard.drain();
    // The request is sent at once and the worker times the drain itself, so the hand-over is on time even if this
    // thread blocks.
    const handedOver = worker.call((api) => api.transferLeadership(null, "shutdown")).catch(() => undefined);
    await drained;
    await within(handedOver, CLOSE_MS);
    // `this.#worker` may be a newer worker by now, if the node was crashed and restarted meanwhile.
    await stopped(worker);
  }

  /**
   * Drains the `lead()` work, then stops the node without a hand-over.
   * @example await cluster.node("n1").stop();
   */
  stop(): Promise<void> {
    return closedForCaller(this.drainAndStop(), () => this.jobs);
  }

  /** The work that a stop would wait for. @internal */
  get jobs(): RunningJob[] {
    return this.#worker.guard.jobs;
  }

  /** Works like `stop`, but resolves only when the node has stopped, for every caller. @internal */
  async drainAndStop(): Promise<void> {
    const worker = this.#dismiss();
    await worker.guard.drain();
    await stopped(worker);
  }

  /** The first step of a stop. See `LeaseGuard.drain`. @internal */
  drain(): Promise<void> {
    return this.guard.drain();
  }

  /** The guard of the running worker, or of the last one. @internal */
  get guard(): LeaseGuard {
    return this.#worker.guard;
  }

  /** Makes every further attempt to spawn a worker throw `reason`. @internal */
  retire(reason: GraftError): void {
    this.#retiredFor = reason;
  }

  /** This method and the following ones are the steps of a start. See `NodeApi`. @internal */
  async open(): Promise<OpenedNode> {
    const servers = await this.#natsServers();
    return this.#worker.call((api) => api.open(servers));
  }

  /** @internal */
  form(formation: Formation): Promise<void> {
    return this.#worker.call((api) => api.form(formation));
  }

  /** @internal */
  reserveName(formation: Formation): Promise<void> {
    return this.#worker.call((api) => api.reserveName(formation));
  }

  /** @internal */
  formAmongOthers(request: FormationRequest): Promise<Formation> {
    return this.#worker.call((api) => api.formAmongOthers(request));
  }

  /** @internal */
  sample(): Promise<NodeSample | null> {
    return this.#worker.call<NodeSample | null>(async (api) => api.sample());
  }

  /** Has no effect on a running node. @internal */
  start(): Promise<void> {
    return this.#worker.call((api) => api.start());
  }

  #dismiss(): NodeWorker {
    this.#dismissals += 1;
    this.#dismissed = this.#worker;
    return this.#worker;
  }

  /**
   * Terminates the worker if `begin` fails. The worker is captured first, because a crash and a restart may replace it
   * meanwhile.
   */
  async #orTerminate<T>(begin: () => Promise<T>): Promise<T> {
    const worker = this.#worker;
    try {
      return await begin();
    } catch (error) {
      await worker.terminate();
      throw error;
    }
  }

  /** Sets the module that later workers load. @internal */
  protected changeMachine(stateMachine: string): void {
    this.#options = { ...this.#options, stateMachine };
  }

  /** Called after a new worker has replaced the previous one. @internal */
  protected onRespawn(): void {}

  #respawn(): void {
    this.#hooks.ending?.throwIfAborted();
    if (this.#retiredFor !== null) throw this.#retiredFor;
    this.#worker = this.#spawn();
    this.onRespawn();
  }

  #spawn(): Worker {
    let hasStarted = false;
    const worker = this.#hooks.spawn(this.#options, (event) => {
      if (event.type === "started") hasStarted = true;
      this.#hooks.onEvent(this.id, event);
    });
    void worker.ended.then((error) => {
      if (hasStarted) this.#hooks.onStopped(this.id, error, worker.end);
    });
    return worker;
  }
}

async function stopped(worker: NodeWorker): Promise<void> {
  if (worker.hasExited) return;
  const closed = worker.call((api) => api.close()).catch(() => undefined);
  const ended = closed.then(() => worker.ended);
  if ((await within(ended, CLOSE_MS)) === "late") await worker.terminate();
}

const stoppedAgain = (node: string): GraftError =>
  new GraftError("NODE_STOPPED", `${node} was stopped again before it could start`, { node });

export const unknownNode = (node: string, known: readonly string[]): GraftError =>
  new GraftError("UNKNOWN_NODE", `there is no node ${shownValue("id", node)}: this cluster has ${known.join(", ")}`, {
    node: String(shownValue("id", node)),
    known: known.join(", "),
  });

const SEGMENT_NAME = /^segment-\d+\.log$/;

/**
 * Checks that a node which has run before still has its log. Opening a missing or empty folder would make a new log in
 * it, for instance on a bare mount point, and the node could not start on that.
 * @throws GraftError DATA_FOLDER_LOST
 */
function requireLog(folder: string): void {
  try {
    if (readdirSync(folder).some((name) => SEGMENT_NAME.test(name))) return;
  } catch (error) {
    // Opening the folder reports any other problem.
    if (codeOf(error) !== "ENOENT") return;
  }
  const message = `${folder} holds no log any more: put the folder back, or replace the node`;
  throw new GraftError("DATA_FOLDER_LOST", message, { folder, file: folder });
}
