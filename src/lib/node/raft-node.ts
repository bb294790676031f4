/**
 * `RaftNode`, the object that `startNode` returns for protocol `raft`.
 *
 * `state`, `leader` and `term` repeat the node's last announcement, so they may be out of date. `isLeader()` reads the
 * lease itself and fails closed. A `NodeEngine` hides whether Raft runs in a worker or in this thread, and a
 * `NodeClient` sends the commands and reads.
 */

import { resolve } from "node:path";
import type { Graft } from "../client/graft.ts";
import type { Outcome } from "../client/session/session-client.ts";
import { checkFunction } from "../client/values/arguments.ts";
import { GraftError, invalidOption } from "../errors.ts";
import type { Why } from "../operations/diagnostics/leader-change/explain.ts";
import type { WhyUpdate } from "../operations/diagnostics/leader-change/history.ts";
import { nodeHealth, nodeMetrics, ProbedNode } from "../operations/probes/probes.ts";
import type { Health, NodeSample } from "../operations/probes/sample.ts";
import { nodeErrorCopy } from "../platform/error-copy.ts";
import { type Listener, Listeners, type ListenersOf, listenersFor } from "../platform/listeners.ts";
import { realClock } from "../platform/real-clock.ts";
import { closedForCaller } from "../platform/running-jobs.ts";
import { emitWarning } from "../platform/stderr.ts";
import { explainTimeout, namingCluster } from "../platform/timeouts.ts";
import { checkOptionNames } from "../platform/unknown-options.ts";
import type { Cause, RoleName, RoleStatus } from "../raft/core/effect.ts";
import type { MemberChange } from "../raft/core/event.ts";
import { type Configuration, type NodeId, type Term, WAIT_MS_MAX } from "../raft/core/types.ts";
import type { NodeReport } from "../raft/driver/report.ts";
import { REMOVAL_TIMEOUT_MS } from "../raft/ports/members.ts";
import type { Formation } from "../raft/ports/storage.ts";
import type { StateHash } from "../service/apply/state-hash.ts";
import type { Consistency } from "../service/ports/client-listener.ts";
import type { FormationRequest } from "../wire/formation-types.ts";
import { signalOf } from "./arguments.ts";
import type { GraftNodeEvents } from "./compat/graft-node.ts";
import type { LeadOptions, LeaseGuard, RunOptions, Work } from "./lease-guard.ts";
import { nodeListenerOwner } from "./listener-owner.ts";
import type { NodeClient } from "./node-client.ts";

/** Controls the node's runtime, in a worker (`NodeHandle`) or in the caller's thread (`SameThreadEngine`). */
export interface NodeEngine {
  /**
   * Opens the folder and the connection. `latest` holds the newest configuration in the log.
   * @throws GraftError DATA_FOLDER_*, LOG_DAMAGED, NATS_*
   */
  open(): Promise<{
    readonly formation: Formation | null;
    readonly latest: { readonly configuration: Configuration };
  }>;
  formAmongOthers(request: FormationRequest): Promise<Formation>;
  start(): Promise<void>;
  /** Runs the work that only the leader may do. */
  readonly guard: LeaseGuard;
  report(): Promise<NodeReport>;
  sample(): Promise<NodeSample | null>;
  transferLeadership(to: NodeId | null): Promise<void>;
  changeMembers(change: MemberChange, timeoutMs?: number): Promise<void>;
  stateHash(): Promise<StateHash>;
  dumpRecording(file: string | null): Promise<string>;
  /** Drains, then removes this node from its cluster. The node keeps running until `close`. */
  leave(timeoutMs: number): Promise<void>;
  /** Stops the node. A leader hands over first. */
  shutDown(): Promise<void>;
  /** Stops the node without a hand-over, even if it never started. */
  stop(): Promise<void>;
}

/** The events of a `RaftNode`. */
export interface RaftNodeEvents extends GraftNodeEvents {
  /**
   * Explains a leader change. The event is repeated with `refined: true` if later observations improve the explanation.
   */
  readonly why: { readonly why: Why; readonly refined: boolean };
}

/** The options of `RaftNode.close`. */
export interface CloseOptions {
  /** Also remove this node from the cluster, so that it does not count towards the majority. Default false. */
  readonly leave?: boolean;
  /** How long to wait for that removal after the drain, in ms from 1 to 3,600,000. Default 20,000. */
  readonly timeoutMs?: number;
}

const WHYS_MAX = 32;

export interface RaftNodeDeps {
  readonly id: NodeId;
  readonly clusterName: string;
  readonly engine: NodeEngine;
  /** Null in `graft node`, whose main thread then loads neither the client nor NATS. */
  readonly client: NodeClient | null;
}

/**
 * One node of a Raft cluster. `startNode` creates it.
 * @example
 * const node = await startNode({ cluster: { name: "billing", size: 3 }, nats: { servers }, dataDir: "data/n1" });
 * node.on("leaderChange", ({ leader }) => console.log(leader));
 * await node.close();
 */
export class RaftNode {
  readonly protocol = "raft";
  readonly id: NodeId;
  /** @internal */
  readonly probed = new ProbedNode(() => this.#deps.engine.sample());
  readonly #deps: RaftNodeDeps;
  #status: RoleStatus = { role: "follower", term: 0, leader: null };
  #isStopped = false;
  #whys: readonly Why[] = [];
  /** The error that stopped the node. */
  #failure: GraftError | null = null;
  #closing: Promise<void> | null = null;
  /** The removal that the first `close` requested. */
  #leaving: Promise<void> | null = null;
  #clientClosed: Promise<void> | undefined;
  readonly #listeners: ListenersOf<RaftNodeEvents>;

  /** Use `startNode`. @internal */
  constructor(deps: RaftNodeDeps) {
    this.id = deps.id;
    this.#deps = deps;
    const owner = nodeListenerOwner(deps.id, deps.clusterName, realClock, () => this.#closing !== null);
    this.#listeners = {
      stateChange: new Listeners(owner, { event: "stateChange" }),
      leaderChange: new Listeners(owner, { event: "leaderChange" }),
      why: new Listeners(owner, { event: "why" }),
      error: new Listeners(owner, { event: "error" }),
      stopped: new Listeners(owner, { event: "stopped" }),
    };
  }

  get state(): RoleName {
    return this.#status.role;
  }

  /** The id of the leader, or null if this node knows none. */
  get leader(): NodeId | null {
    return this.#status.leader;
  }

  get term(): Term {
    return this.#status.term;
  }

  /**
   * Reports whether this node holds the lease at this moment. If it does, no other node does.
   * @example if (node.isLeader()) showLeaderBadge();
   */
  isLeader(): boolean {
    return this.#deps.engine.guard.isLeader();
  }

  /**
   * The coordination client of this process, as `connect` would return it. `close` drains and closes
   * it before the node stops.
   * @example await node.client.locks.request("invoice/42", () => pay(42));
   */
  get client(): Graft {
    return this.#client.graft;
  }

  /** The explanations of the last 32 leader changes that this node has seen since its start, newest first. */
  get whys(): readonly Why[] {
    return this.#whys;
  }

  /**
   * Returns the newest of `whys`, or null if the leader has not changed since this node started.
   * @example console.log(node.why()?.cause);
   */
  why(): Why | null {
    return this.#whys[0] ?? null;
  }

  /**
   * Waits until this node holds the lease, then calls `work` once and settles as it does. The work's `signal` aborts
   * before a planned hand-over, which then waits up to `drainMs` for the work to return. Both `signal` and `lost`
   * abort when the lease is lost.
   * @throws GraftError INVALID_OPTION; NODE_STOPPED if the node stops before it leads; the reason of
   * `options.signal` if that aborts first
   * @example
   * await node.lead(({ lost, fencingToken }) => migrate({ signal: lost, fencingToken }));
   */
  async lead<T>(work: Work<T>, options?: LeadOptions): Promise<T> {
    checkFunction("work", work);
    const signal = signalOf("lead", options);
    let hasStarted = false;
    try {
      return await this.#deps.engine.guard.lead((lead) => {
        hasStarted = true;
        return work(lead);
      }, signal && { signal });
    } catch (error) {
      const wait = `${this.id} to lead the cluster ${this.#deps.clusterName}`;
      if (!hasStarted)
        explainTimeout(error, signal, wait, `its role is ${this.state}, and the leader is ${this.leader ?? "unknown"}`);
      throw error;
    }
  }

  /**
   * Calls `work` as `lead()` does, and again each time it returns, whenever this node holds the lease. An error that
   * the work throws after its `signal` has aborted is ignored. Resolves when the node has been closed.
   *
   * When `options.signal` aborts, `run` aborts the work, waits up to `drainMs` for it and resolves.
   * The node keeps its lease.
   * @throws GraftError INVALID_OPTION; the error that stopped the node; what `work` throws while
   * its `signal` is not aborted
   * @example
   * for (const name of ["SIGINT", "SIGTERM"]) process.on(name, () => node.close());
   * await node.run(async ({ signal, fencingToken }) => {
   *   while (!signal.aborted) await sendNextInvoice(fencingToken);
   * });
   */
  run(work: Work<unknown>, options?: RunOptions): Promise<void> {
    return this.#deps.engine.guard.run(work, options);
  }

  /**
   * Executes a command exactly once, whichever node leads. The commands of one node are executed in the order of the
   * calls. The bytes are copied, so the caller may reuse them at once.
   * @throws GraftError UNCERTAIN if the command may have been executed. Any other code means that it was not.
   * @example const { result } = await node.propose(Buffer.from("5"));
   */
  propose(command: Uint8Array): Promise<Outcome> {
    return this.#client.propose(command);
  }

  /**
   * Queries the state machine. A linearizable read sees every write that completed before the call. A stale read may
   * not.
   * @throws GraftError NO_LEADER, OVERLOADED, TIMED_OUT, TOO_LARGE, INVALID_REQUEST, INVALID_OPTION; NATS_* if the
   * client cannot connect; NODE_STOPPED or CLIENT_CLOSED if the node is closed before or during the call
   * @example const { result } = await node.read(Buffer.from("sum"));
   */
  read(query: Uint8Array, consistency: Consistency = "linearizable"): Promise<Outcome> {
    return this.#client.read(query, consistency);
  }

  /**
   * Drains the `lead()` work for up to `drainMs`, then hands leadership to `to`, or to the best-placed voter. Resolves
   * once this node has stepped down. A transfer that is refused does not abort the work, and work can start again after
   * one that fails.
   * @throws GraftError INVALID_OPTION, NOT_LEADER, UNKNOWN_NODE, NOT_A_VOTER, NODE_STOPPED; TIMED_OUT if no node took
   * over, in which case this node may still lead
   * @example if (node.state === "leader") await node.transferLeadership("n2");
   */
  transferLeadership(to: NodeId | null = null): Promise<void> {
    return this.#deps.engine.transferLeadership(to).catch(namingCluster(this.#deps.clusterName));
  }

  /**
   * Changes the members of the cluster that this node leads. A leader that removes itself drains its `lead()` work
   * first. That drain does not count towards `timeoutMs` (default 60,000).
   * @throws GraftError NOT_LEADER, CHANGE_UNDER_WAY, ALREADY_MEMBER, UNKNOWN_NODE, LAST_VOTER, TOO_FEW_VOTERS,
   * TIMED_OUT or INVALID_OPTION if nothing was changed; UNCERTAIN or NODE_STOPPED if the change may still commit
   * @example await node.changeMembers({ type: "remove", id: "n3" });
   */
  changeMembers(change: MemberChange, timeoutMs?: number): Promise<void> {
    return this.#deps.engine.changeMembers(change, timeoutMs).catch(namingCluster(this.#deps.clusterName));
  }

  /**
   * Returns the node's role, log positions, members and counters.
   * @throws GraftError NODE_STOPPED
   * @example const { commitIndex, appliedIndex } = await node.report();
   */
  report(): Promise<NodeReport> {
    return this.#deps.engine.report();
  }

  /**
   * Reports whether the node is live and ready, and if not, why. It never rejects, and a worker that hangs delays it by
   * two seconds at most. `createProbes` offers the same before `startNode` has resolved.
   * @example app.get("/readyz", async (_, response) => response.sendStatus((await node.health()).ready ? 200 : 503));
   */
  health(): Promise<Health> {
    return nodeHealth(this.probed);
  }

  /**
   * Returns the node's metrics in the text format of Prometheus. A node that has stopped or
   * hangs reports `graft_live 0`.
   * @example app.get("/metrics", async (_, response) => response.type("text/plain").send(await node.metrics()));
   */
  metrics(): Promise<string> {
    return nodeMetrics(this.probed);
  }

  /**
   * Returns a hash of the state machine's content. Nodes that have applied the same entries return the same hash.
   * @throws GraftError NODE_STOPPED
   * @example console.log(await node.stateHash());
   */
  stateHash(): Promise<StateHash> {
    return this.#deps.engine.stateHash();
  }

  /**
   * Writes the node's recent events to `file`, which must not exist yet, and resolves to the path. Without `file`, the
   * node chooses a name in `record.folder` or in its data folder. The node must have been started with the option
   * `record`.
   * @throws GraftError NOT_RECORDING, RECORDING_NOT_WRITTEN, NODE_STOPPED
   * @example const path = await node.dumpRecording();
   */
  dumpRecording(file: string | null = null): Promise<string> {
    return this.#deps.engine.dumpRecording(typeof file === "string" && file !== "" ? resolve(file) : file);
  }

  /**
   * Adds a listener. Listeners are called in order after the event, and cannot delay the node. If a listener returns a
   * promise, its next call waits for that promise, for up to 10 s. Put work that depends on leadership into `lead` or
   * `run`. An `error` event without a listener becomes a process warning.
   * @example node.on("leaderChange", ({ leader, term }) => console.log(`${leader} leads in term ${term}`));
   */
  on<Type extends keyof RaftNodeEvents>(type: Type, listener: Listener<RaftNodeEvents[Type]>): this {
    listenersFor(this.#listeners, type).add(listener);
    return this;
  }

  /**
   * Removes a listener.
   * @example
   * node.off("stateChange", listener);
   */
  off<Type extends keyof RaftNodeEvents>(type: Type, listener: Listener<RaftNodeEvents[Type]>): this {
    listenersFor(this.#listeners, type).remove(listener);
    return this;
  }

  /**
   * Stops the node gracefully. It aborts the `lead()` work and waits up to `drainMs` for it to return. Work that
   * awaits this continues before the node stops. A leader keeps its lease meanwhile, and then hands over. Commands
   * and reads work until the node has stopped. A borrowed connection stays open, and the data stays on disk. May
   * be called more than once.
   *
   * With `leave`, the node also removes itself from the cluster, and needs an empty folder to join again. It
   * stops even if that fails.
   * @throws GraftError INVALID_OPTION, and the node keeps running. With `leave`: LAST_VOTER, TOO_FEW_VOTERS, NO_LEADER
   * or CLUSTER_SUPERVISED if it is still a member; UNCERTAIN or NODE_STOPPED if it may be
   * @example
   * await node.close({ leave: true }); // this node will not come back
   */
  close(options?: CloseOptions): Promise<void> {
    const { engine, client } = this.#deps;
    return closedForCaller(this.#shutDown(options), () => [...engine.guard.jobs, ...(client?.usedGraft?.jobs ?? [])]);
  }

  async #shutDown(options: CloseOptions | undefined): Promise<void> {
    const { leave, timeoutMs } = checkedClose(options);
    const { engine } = this.#deps;
    this.probed.isStopping = true;
    const drained = engine.guard.drain();
    this.#deps.client?.usedGraft?.beginDrain();
    if (leave && this.#closing === null) this.#leaving = engine.leave(timeoutMs);
    this.#closing ??= this.#close(drained);
    await this.#closing;
    if (!leave || this.#failure?.code === "NODE_REMOVED") return;
    if (this.#leaving !== null) return this.#leaving.catch(namingCluster(this.#deps.clusterName));
    throw new GraftError("NODE_STOPPED", `${this.id} was closed without leaving, so it is still a member`, {
      node: this.id,
    });
  }

  /** Receives a change of role, term or leader from the engine. @internal */
  hear(from: RoleStatus, to: RoleStatus, cause: Cause): void {
    this.#status = to;
    const { stateChange, leaderChange } = this.#listeners;
    if (from.role !== to.role) stateChange.emit({ from: from.role, to: to.role, term: to.term, cause });
    if (from.leader !== to.leader) leaderChange.emit({ leader: to.leader, term: to.term, cause });
  }

  /** Receives the explanation of a leader change from the engine. @internal */
  hearWhy({ why, refined }: WhyUpdate): void {
    const others = this.#whys.filter(({ term }) => term !== why.term);
    this.#whys = [why, ...others].sort((a, b) => b.term - a.term).slice(0, WHYS_MAX);
    this.#listeners.why.emit({ why, refined });
  }

  /** Receives the node's stop from the engine. @internal */
  stopped(error: GraftError | null): void {
    if (this.#isStopped) return;
    this.#isStopped = true;
    this.#deps.client?.stop();
    this.#failure = error;
    this.probed.ended(error);
    // A worker that dies has not announced that it no longer leads.
    const { role, term } = this.#status;
    if (role !== "stopped") this.hear(this.#status, { role: "stopped", term, leader: null }, "closed");
    if (error !== null && this.#listeners.error.count === 0) emitWarning(nodeErrorCopy(error));
    else if (error !== null) this.#listeners.error.emit(error);
    this.#listeners.stopped.emit({ error });
    // The client's open connection would keep the process alive after the node has stopped by itself.
    this.#clientClosed = this.#deps.client?.close();
  }

  /** The client is closed last, because `lead()` work may use it for as long as the node leads. */
  async #close(drained: Promise<void>): Promise<void> {
    // The removal may fail during the drain. `#shutDown` reports that afterwards.
    const left = this.#leaving?.catch(() => undefined);
    const graft = this.#deps.client?.usedGraft;
    if (graft) await drained.then(() => graft.shutDown());
    if (left !== undefined) await left;
    await this.#deps.engine.shutDown();
    this.stopped(null);
    await this.#clientClosed;
  }

  get #client(): NodeClient {
    const { client } = this.#deps;
    if (client === null) throw new Error("this node was started without a client");
    return client;
  }
}

/**
 * Anything but an object counts as no options, because `close` is also used as a listener, which
 * receives a signal's name.
 */
function checkedClose(options: CloseOptions | undefined): Required<CloseOptions> {
  checkOptionNames("close", options, ["leave", "timeoutMs"], ["leave"]);
  const { leave = false, timeoutMs = REMOVAL_TIMEOUT_MS } =
    typeof options === "object" && options !== null ? options : {};
  if (typeof leave !== "boolean") throw invalidOption("leave", leave, "true, false");
  if (typeof timeoutMs !== "number" || !(timeoutMs >= 1 && timeoutMs <= WAIT_MS_MAX))
    throw invalidOption("timeoutMs", timeoutMs, `ms from 1 to ${WAIT_MS_MAX}`);
  return { leave, timeoutMs };
}
