/**
 * A node of an in-process cluster: a `NodeHandle` with methods that inject faults.
 *
 * Each fault method is a shorthand for `Cluster.inject`, with the same errors and lifetimes. Durations are
 * milliseconds, or strings such as "500ms", "3s" and "2m".
 */

import type { KvClient } from "../../lib/client/session/kv-client.ts";
import type { Value } from "../../lib/client/values/kv-arguments.ts";
import type { StoredEntry } from "../../lib/client/values/kv-entry.ts";
import { GraftError, invalidOption, isGraftError, isRecord } from "../../lib/errors.ts";
import { checkedMachineUrl } from "../../lib/node/options.ts";
import { NodeHandle, type NodeHooks } from "../../lib/node/worker/node-handle.ts";
import type { NodeWorkerOptions } from "../../lib/node/worker/node-worker.ts";
import type { OutputReaders } from "../../lib/node/worker/start-worker.ts";
import type { NodeTrace, TraceRequest } from "../../lib/operations/diagnostics/trace/node-tracer.ts";
import type { NodeInspection } from "../../lib/operations/diagnostics/trace/tracing.ts";
import type { EntryView } from "../../lib/operations/diagnostics/trace/views.ts";
import { within } from "../../lib/platform/deadline.ts";
import { optionalOptions } from "../../lib/platform/optional-options.ts";
import { checkOptionNames } from "../../lib/platform/unknown-options.ts";
import type { Index, NodeId } from "../../lib/raft/core/types.ts";
import type { ClientResponse, Consistency } from "../../lib/service/ports/client-listener.ts";
import type { StateDigest } from "../../lib/service/ports/divergence.ts";
import { byteStringOf } from "../../lib/store/keys/bytes.ts";
import { encodeQuery } from "../../lib/store/keys/format.ts";
import type { InjectOptions } from "../faults/active-fault.ts";
import type { Fault } from "../faults/fault.ts";
import type { Distance, NodeFaults } from "../faults/node-faults.ts";
import { NO_FAULTS } from "../faults/node-plan.ts";
import {
  asOptions,
  type Duration,
  durationOf,
  type FaultOptions,
  injectOptions,
  mergedOptions,
  refuseBareNumber,
  signedDurationOf,
} from "./faults/fault-api.ts";
import type { FaultyNode } from "./faults/faulty-cluster.ts";
import type { HandlerError } from "./lab-protocol.ts";
import { LabWorker, type LabWorkerHooks } from "./lab-worker.ts";
import { storeClientAt } from "./node-store.ts";

export type Inject = (fault: Fault<NodeId>, options?: InjectOptions) => Promise<void>;

/** The faults that `ClusterNode.disk` injects. */
export type DiskFaultKind = "slow" | "stuck" | "full" | "failsFsync" | "well";

/** The drift and the jump of a node's clock. */
export interface ClockFaultOptions extends FaultOptions {
  /** The clock's speed: 1.01 runs 1% fast. Leases tolerate 0.99 to 1.01, and other values need `force`. */
  readonly rate?: number;
  /** How far the wall clock jumps ahead. A negative value jumps back. */
  readonly jumpMs?: Duration;
}

/** The end of a node's log at one moment. */
export interface NodeLog {
  /** The last 16 entries, oldest first. Those that a snapshot has replaced are missing. */
  readonly entries: readonly EntryView[];
  /** The entries up to this index are committed, as far as the node knows. */
  readonly commitIndex: Index;
  readonly appliedIndex: Index;
}

const SLOW_DISK_MS = 50;
/** A healthy worker answers a call within this time, even when it is busy. */
const ACKNOWLEDGE_MS = 2_000;

export interface ClusterNodeHooks extends Omit<NodeHooks, "spawn"> {
  readonly inject: Inject;
  readonly heal: (id: NodeId) => Promise<void>;
  readonly isDiskFull: (id: NodeId) => Promise<boolean>;
  readonly watchRestart: (id: NodeId, restart: Promise<void>) => Promise<void>;
  readonly onMachineChanged: (stateMachine: string) => void;
  readonly onCrashed: (id: NodeId) => void;
  /** Called when the node's worker is about to exit in the middle of a write. */
  readonly onTorn: (id: NodeId) => void;
  readonly onSnapshotInstalled: (id: NodeId, index: Index) => void;
  readonly onHandlerError: (id: NodeId, error: HandlerError) => void;
  readonly output: OutputReaders | undefined;
}

/**
 * A node of a `Cluster`, with methods that inject faults. A fault is refused if it would break the quorum.
 * @example
 * const leader = cluster.node(await cluster.waitForLeader());
 * await leader.isolate("5s");
 */
export class ClusterNode extends NodeHandle<LabWorker> implements FaultyNode {
  readonly #hooks: ClusterNodeHooks;
  readonly #store: KvClient;
  #faults: NodeFaults = NO_FAULTS;
  #distance: Distance | null = null;
  #announcedByAll = "";
  /** The latest worker that was sent a disk fault. */
  #workerWithDiskFault: LabWorker | null = null;

  /** @internal */
  constructor(options: NodeWorkerOptions, natsServers: () => Promise<readonly string[]>, hooks: ClusterNodeHooks) {
    const workerHooks: LabWorkerHooks = {
      onTorn: () => hooks.onTorn(options.nodeId),
      onSnapshotInstalled: (index) => hooks.onSnapshotInstalled(options.nodeId, index),
      onHandlerError: (error) => hooks.onHandlerError(options.nodeId, error),
      output: hooks.output,
    };
    super(options, natsServers, {
      ...hooks,
      spawn: (settings, onEvent) => new LabWorker(settings, onEvent, workerHooks),
    });
    this.#hooks = hooks;
    this.#store = storeClientAt({
      id: options.nodeId,
      isRunning: () => this.running,
      request: (request) => this.worker.call<ClientResponse>(async (api) => api.request(request)),
    });
  }

  /**
   * Writes a key through this node alone, and resolves to its revision. The write is sent once and is not forwarded.
   * @throws GraftError NOT_LEADER or NODE_STOPPED if the write was not made; UNCERTAIN if it may still be made
   * @example await cluster.node(await cluster.waitForLeader()).put("color", "red");
   */
  put(key: string, value: Value): Promise<number> {
    return this.#store.put(key, value);
  }

  /**
   * Reads a key from this node alone, and resolves to null if the key is absent. A linearizable read, which is the
   * default, needs a leader that a majority confirms. A stale read returns whatever the node has applied, once
   * that includes the log with which the node started.
   * @throws GraftError NOT_LEADER, NODE_STOPPED
   * @example const color = (await cluster.node("n2").get("color", "stale"))?.string();
   */
  get(key: string, consistency: Consistency = "linearizable"): Promise<StoredEntry | null> {
    return this.#store.get(key, consistency);
  }

  /**
   * Returns the latest entries of the node's log and its commit index, as the prompt's `log` shows them.
   * @throws GraftError NODE_STOPPED; TIMED_OUT after 2 s if the node is paused
   * @example const { entries, commitIndex } = await cluster.node("n1").log();
   */
  async log(): Promise<NodeLog> {
    const { id: node, worker } = this;
    const answer = this.inspect();
    if ((await within(answer, ACKNOWLEDGE_MS)) === "late" && worker.isFrozen)
      throw new GraftError("TIMED_OUT", `${node} is paused, so its log cannot be read`, {
        node,
        timeoutMs: ACKNOWLEDGE_MS,
      });
    const inspection = await answer;
    if (inspection === null) throw new GraftError("NODE_STOPPED", `${node} has not started yet`, { node });
    const { entries, view } = inspection;
    return { entries, commitIndex: view.commit, appliedIndex: view.applied };
  }

  /**
   * See `NodeHandle.transferLeadership`. If the successor's disk is full, the TIMED_OUT error says so. `Cluster.leader`
   * may still be null when the call resolves, so wait for the successor with `waitForLeader`.
   * @example
   * await cluster.node(leader).transferLeadership();
   * const successor = await cluster.waitForLeader({ not: leader });
   */
  override async transferLeadership(to: NodeId | null = null): Promise<void> {
    try {
      await super.transferLeadership(to);
    } catch (error) {
      const isLate = isGraftError(error) && error.code === "TIMED_OUT";
      if (to === null || !isLate || !(await this.#hooks.isDiskFull(to))) throw error;
      const values = { ...error.values, node: to, reason: "diskFull" };
      throw new GraftError("TIMED_OUT", `${to} did not take over leadership, because its disk is full`, values);
    }
  }

  /**
   * Terminates the worker without flushing its writes or notifying its peers. The node stays down until `restart`,
   * `Cluster.heal` or the end of `forMs`. Unlike other faults, a crash may break the quorum unless `force` is false.
   * @example await cluster.node("n1").crash({ forMs: "2s" });
   */
  override async crash(forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    const given = mergedOptions(forMs, options);
    const namesOption = [given, forMs, options].some((one) => isRecord(one) && Object.keys(one).length > 0);
    if (namesOption) return this.#do({ type: "crash", nodes: [this.id] }, { force: true, ...given });
    // Without arguments, a crash of a node that is already down lists no fault and changes nothing.
    if (this.running) this.#hooks.onCrashed(this.id);
    await this.terminate();
  }

  /**
   * See `NodeHandle.restart`. With `stateMachine`, the node loads that module from now on, and a running node is closed
   * first. A restart that a fault prevents is repeated when that fault ends.
   * @throws GraftError INVALID_OPTION, MACHINE_UNUSABLE, and the errors of `NodeHandle.restart`
   * @example
   * for (const id of cluster.nodeIds) {
   *   await cluster.node(id).restart({ stateMachine: "./machine-v2.js" });
   *   await cluster.waitForSync();
   * }
   */
  override async restart(options?: { readonly stateMachine?: string | URL | undefined }): Promise<void> {
    const given = optionalOptions("options", options, "an object with stateMachine");
    checkOptionNames("restart", given, ["stateMachine"], ["stateMachine"]);
    if (given.stateMachine !== undefined) {
      const stateMachine = checkedMachineUrl(given.stateMachine);
      this.changeMachine(stateMachine);
      this.#hooks.onMachineChanged(stateMachine);
      if (this.running) await this.shutDown();
    }
    await this.#hooks.watchRestart(this.id, super.restart());
  }

  /** Like `crash`, but lists no fault, so `Cluster.heal` leaves the node down. @internal */
  terminate(): Promise<void> {
    return super.crash();
  }

  /**
   * Freezes the node's thread, including its timers. Its sockets stay open. Default: 60 s.
   * @example await cluster.node("n1").pause("3s");
   */
  pause(forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    return this.#do({ type: "pause", nodes: [this.id], forMs: null }, asOptions(forMs), options);
  }

  /**
   * Ends all pauses of this node.
   * @example await cluster.node("n1").resume();
   */
  resume(): Promise<void> {
    return this.#hooks.inject({ type: "resume", nodes: [this.id] });
  }

  /**
   * Blocks the node's event loop for `busyMs` out of every `everyMs`. Defaults: 50 out of 100 ms, for 60 s.
   * @example await cluster.node("n1").slow({ busyMs: 80, everyMs: 100, forMs: "10s" });
   */
  async slow(
    load?: string | (FaultOptions & { readonly busyMs?: Duration; readonly everyMs?: Duration }),
    forMs?: string | FaultOptions,
    options?: FaultOptions,
  ): Promise<void> {
    refuseBareNumber("busyMs", load, forMs);
    const { busyMs = 50, everyMs = 100, ...all } = mergedOptions<Extract<typeof load, object>>(load, forMs, options);
    const times = { busyMs: durationOf("busyMs", busyMs), everyMs: durationOf("everyMs", everyMs) };
    await this.#do({ type: "slowLoop", nodes: [this.id], ...times, forMs: null }, all);
  }

  /**
   * Injects a disk fault.
   * - `slow`: each sync takes `ms` longer (default 50).
   * - `stuck`: no disk operation completes.
   * - `full`: the disk has no free space.
   * - `failsFsync`: a sync fails, which stops the node. The node is restarted when the fault ends.
   * - `well`: ends all disk faults.
   * @example await cluster.node("n1").disk("slow", { ms: 200, forMs: "10s" });
   */
  async disk(
    how: DiskFaultKind,
    forMs?: Duration | (FaultOptions & { readonly ms?: Duration }),
    options?: FaultOptions & { readonly ms?: Duration },
  ): Promise<void> {
    const given = mergedOptions(forMs, options);
    if (how !== "slow") return this.#do({ type: "disk", nodes: [this.id], how: { type: how } }, given);
    refuseBareNumber("ms", forMs, options);
    const { ms, ...others } = given;
    const slow = { type: how, ms: durationOf("ms", ms ?? SLOW_DISK_MS) };
    await this.#do({ type: "disk", nodes: [this.id], how: slow }, others);
  }

  /**
   * Makes the node's clock drift, its wall clock jump, or both. When the fault ends, the drift stops without setting
   * the clock back, and a jump is reversed.
   * @example await cluster.node("n1").clock({ rate: 1.01, jumpMs: "2m" });
   */
  async clock(fault: ClockFaultOptions, forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    if (!isRecord(fault)) throw invalidOption("clock", fault, "an object with rate, jumpMs or both");
    const { rate, jumpMs, ...own }: ClockFaultOptions = fault;
    const all = mergedOptions(own, forMs, options);
    // The jump is checked first, so that a refused call has not changed the rate.
    const ms = jumpMs === undefined ? null : signedDurationOf("jumpMs", jumpMs);
    if (ms !== null && !Number.isFinite(ms)) throw invalidOption("jumpMs", jumpMs, "a number of ms");
    if (rate !== undefined) await this.#do({ type: "drift", node: this.id, rate }, all);
    if (ms !== null) await this.#do({ type: "jump", node: this.id, ms }, all);
  }

  /**
   * Closes the node's NATS connection and prevents reconnects. Default: 60 s.
   * @example await cluster.node("n1").disconnect("5s");
   */
  disconnect(forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    return this.#do({ type: "disconnect", nodes: [this.id], forMs: null }, asOptions(forMs), options);
  }

  /**
   * Holds back all traffic between the node and NATS, and delivers it at once when the fault ends. Default: 60 s.
   * @example await cluster.node("n1").clog("2s");
   */
  clog(forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    return this.#do({ type: "clog", nodes: [this.id], forMs: null }, asOptions(forMs), options);
  }

  /**
   * Drops all messages between this node and the other nodes. Clients still reach the node. Default: 60 s.
   * @example await cluster.node("n1").isolate("5s");
   */
  isolate(forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    return this.#do({ type: "isolate", nodes: [this.id] }, asOptions(forMs), options);
  }

  /**
   * Crashes the node in the middle of its next log write. The node is restarted when the fault ends.
   * @example await cluster.node("n1").tearNextWrite({ forMs: "5s" });
   */
  tearNextWrite(forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    return this.#do({ type: "tornWrite", nodes: [this.id] }, forMs, options);
  }

  /**
   * Crashes the node and discards its data. `Cluster.replace`, or the end of the fault, brings the node back with an
   * empty folder.
   * @example await cluster.node("n1").wipe({ forMs: "5s" });
   */
  wipe(forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    return this.#do({ type: "wipe", nodes: [this.id] }, forMs, options);
  }

  /**
   * Flips a bit in the middle of the node's log or snapshot. The node must be down.
   * @example await cluster.node("n1").crash(); await cluster.node("n1").corrupt("log");
   */
  corrupt(file: "log" | "snapshot", options?: Pick<FaultOptions, "force">): Promise<void> {
    return this.#do({ type: "corrupt", nodes: [this.id], file }, undefined, options);
  }

  /**
   * Ends this node's own faults, such as an isolation or a crash, and restarts the node if they stopped it. Partitions
   * and the faults of links stay.
   * @throws the error of the node, if it cannot be restarted
   * @example await cluster.node("n1").heal();
   */
  heal(): Promise<void> {
    return this.#hooks.heal(this.id);
  }

  /** For the prompt. @internal */
  inspect(): Promise<NodeInspection | null> {
    return this.worker.call((api) => api.inspect());
  }

  /** For the dashboard. @internal */
  trace(request: TraceRequest): Promise<NodeTrace | null> {
    return this.worker.call((api) => api.trace(request));
  }

  /** @internal */
  stopTrace(): void {
    this.worker.call((api) => api.stopTrace()).catch(() => undefined);
  }

  /** Submits a command for the built-in store to this node only, without a session and without retries. @internal */
  submitToStore(command: Uint8Array): Promise<ClientResponse> {
    const pipelining = { floor: 0, target: "store" } as const;
    return this.worker.call<ClientResponse>(async (api) =>
      api.request({ type: "propose", clientId: 0, sequence: 0, command, pipelining }),
    );
  }

  /** Returns an index that covers all earlier commits, or null if this node cannot confirm that it leads. @internal */
  async readIndex(): Promise<Index | null> {
    const query = encodeQuery({ type: "get", key: byteStringOf("sync") });
    const response = await this.worker.call<ClientResponse>(async (api) =>
      api.request({ type: "read", consistency: "linearizable", query, store: { waitMs: 0 } }),
    );
    return response.type === "ok" ? response.index : null;
  }

  /** See `ReplicaApi`. @internal */
  digests(withinMs: number): Promise<StateDigest[]> {
    return this.worker.call((api) => api.digests(withinMs));
  }

  /** @internal */
  announcement(): Promise<string> {
    return this.worker.call((api) => api.announcement());
  }

  /** Also applies to the node's later workers. @internal */
  async setAnnouncedByAll(announcement: string): Promise<void> {
    this.#announcedByAll = announcement;
    await this.worker.call((api) => api.setAnnouncedByAll(announcement)).catch(() => undefined);
  }

  /** Whether the node has had a disk fault since it last started, even one that has ended. For chaos. @internal */
  get hasHadDiskFault(): boolean {
    return this.#workerWithDiskFault === this.worker;
  }

  /** For the fault injector. @internal */
  freeze(forMs: number | null): Promise<void> {
    return this.worker.freeze(forMs);
  }

  /** @internal */
  thaw(): void {
    this.worker.thaw();
  }

  /** @internal */
  async setFaults(faults: NodeFaults): Promise<void> {
    if (JSON.stringify(faults) === JSON.stringify(this.#faults)) return;
    this.#faults = faults;
    await this.#sendFaults();
  }

  /** Moves the node away from NATS, once and for good. No fault lists this, so `heal` does not end it. @internal */
  async setDistance(distance: Distance): Promise<void> {
    this.#distance = distance;
    await this.#sendFaults();
  }

  /** A new worker receives the active faults before any other call. @internal */
  protected override onRespawn(): void {
    if (this.#faults !== NO_FAULTS || this.#distance !== null) void this.#sendFaults();
    if (this.#announcedByAll !== "") void this.setAnnouncedByAll(this.#announcedByAll);
  }

  /** The wait is bounded. A worker that hangs receives the faults as soon as it resumes. */
  async #sendFaults(): Promise<void> {
    const faults = this.#distance === null ? this.#faults : { ...this.#faults, distance: this.#distance };
    if (!this.running) return;
    if (Object.values(faults.disk).some(Boolean)) this.#workerWithDiskFault = this.worker;
    this.worker.limitBusyLoop(faults.busy);
    const sent = this.worker.call((api) => api.setFaults(faults)).catch(() => undefined);
    await within(sent, ACKNOWLEDGE_MS);
  }

  async #do(fault: Fault<NodeId>, forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    await this.#hooks.inject(fault, injectOptions(forMs, options));
  }
}
