/**
 * A node of a cluster in this process: its handle, and what can be done to it on purpose. Law: all of that is `Cluster.inject`
 * in fewer words, with the same refusals and lifetimes.
 *
 * Times are in ms, or as `parseDuration` reads them ("500ms", "3s", "2m").
 */
import type { NodeId } from "../../lib/core/types.ts";
import { GraftError, invalidOption, isGraftError, isRecord, optionalOptions } from "../../lib/errors.ts";
import { NodeHandle, type NodeHooks } from "../../lib/node/worker/node-handle.ts";
import type { NodeWorkerOptions } from "../../lib/node/worker/node-worker.ts";
import { withinMs } from "../../lib/platform/within.ts";
import type { NodeFaults } from "../faults/node-faults.ts";
import type { Fault } from "../scenario/language/syntax.ts";
import type { InjectOptions } from "./faults/active-fault.ts";
import { type Duration, durationOf, type FaultOptions, injectOptions, signedDurationOf } from "./faults/fault-api.ts";
import type { FaultyNode } from "./faults/faulty-cluster.ts";
import { NO_FAULTS } from "./faults/node-plan.ts";

export type Inject = (fault: Fault<NodeId>, options?: InjectOptions) => Promise<void>;

export type DiskFaultKind = "slow" | "stuck" | "full" | "failsFsync" | "well";

export interface ClockFaultOptions extends FaultOptions {
  /** How fast it runs: 1.01 gains a hundredth. Beyond 0.99 to 1.01, which leases allow for, by `force` only. */
  readonly rate?: number;
  /** By so much its calendar leaps ahead, or back where it is below 0. */
  readonly jumpMs?: Duration;
}

const SLOW_DISK_MS = 50;
/** Longer than a node that works takes, however busy it is. */
const ACKNOWLEDGE_MS = 2_000;

export class ClusterNode extends NodeHandle implements FaultyNode {
  readonly #inject: Inject;
  readonly #isDiskFull: (id: NodeId) => Promise<boolean>;
  #faults: NodeFaults = NO_FAULTS;

  constructor(
    options: NodeWorkerOptions,
    natsServers: () => Promise<readonly string[]>,
    hooks: NodeHooks & { readonly inject: Inject; readonly isDiskFull: (id: NodeId) => Promise<boolean> },
  ) {
    super(options, natsServers, hooks);
    this.#inject = hooks.inject;
    this.#isDiskFull = hooks.isDiskFull;
  }

  /** As of any node; and where the heir has no room on its disk, the TIMED_OUT says so. */
  override async transferLeadership(to: NodeId | null = null): Promise<void> {
    try {
      await super.transferLeadership(to);
    } catch (error) {
      const isLate = isGraftError(error) && error.code === "TIMED_OUT";
      if (to === null || !isLate || !(await this.#isDiskFull(to))) throw error;
      const values = { ...error.values, node: to, reason: "diskFull" };
      throw new GraftError("TIMED_OUT", `${to} has not taken the lead over: its disk is full`, values);
    }
  }

  /** Its thread stands still, with its sockets open; not even its timers run. Default 60 s. */
  pause(forMs?: Duration, options?: FaultOptions): Promise<void> {
    return this.#do({ type: "pause", nodes: [this.id], forMs: null }, options, forMs);
  }

  /** Ends its pauses. */
  resume(): Promise<void> {
    return this.#inject({ type: "resume", nodes: [this.id] });
  }

  /** Its event loop is busy for `busyMs` out of every `everyMs`. Defaults: 50 of 100, 60 s. */
  async slow(
    load?: FaultOptions & { readonly busyMs?: Duration; readonly everyMs?: Duration },
    options?: FaultOptions,
  ): Promise<void> {
    const { busyMs = 50, everyMs = 100, ...own } = optionalOptions("load", load, "an object with busyMs and everyMs");
    const all = { ...own, ...optionalOptions("options", options, "an object with forMs and force") };
    const times = { busyMs: durationOf("busyMs", busyMs), everyMs: durationOf("everyMs", everyMs) };
    await this.#do({ type: "slowLoop", nodes: [this.id], ...times, forMs: null }, all);
  }

  /**
   * slow: a sync takes `ms` longer (default 50); stuck: nothing is answered any more; full: there is no room for more; failsFsync:
   * a sync is an error, and so the end of the node, which comes back when the fault ends; well: ends them all.
   */
  async disk(how: DiskFaultKind, options?: FaultOptions & { readonly ms?: Duration }): Promise<void> {
    const fault = how === "slow" ? { type: how, ms: durationOf("ms", options?.ms ?? SLOW_DISK_MS) } : { type: how };
    await this.#do({ type: "disk", nodes: [this.id], how: fault }, options);
  }

  /** Both can be given; what ends is that it gains or loses: no clock is put back. A calendar that has leapt leaps back. */
  async clock(fault: ClockFaultOptions): Promise<void> {
    if (!isRecord(fault)) throw invalidOption("clock", fault, "an object with rate, jumpMs or both");
    const { rate, jumpMs, ...options }: ClockFaultOptions = fault;
    // The jump is checked first, so that a refused call has not changed the rate.
    const ms = jumpMs === undefined ? null : signedDurationOf("jumpMs", jumpMs);
    if (ms !== null && !Number.isFinite(ms)) throw invalidOption("jumpMs", jumpMs, "a number of ms");
    if (rate !== undefined) await this.#do({ type: "drift", node: this.id, rate }, options);
    if (ms !== null) await this.#do({ type: "jump", node: this.id, ms }, options);
  }

  /** Its connection to NATS is ended, and it gets none. Default 60 s. */
  disconnect(forMs?: Duration, options?: FaultOptions): Promise<void> {
    return this.#do({ type: "disconnect", nodes: [this.id], forMs: null }, options, forMs);
  }

  /** Nothing passes between it and NATS; then all of it does, at once. Default 60 s. */
  clog(forMs?: Duration, options?: FaultOptions): Promise<void> {
    return this.#do({ type: "clog", nodes: [this.id], forMs: null }, options, forMs);
  }

  /** No message passes between it and any other node; clients still reach it. Default 60 s. */
  isolate(forMs?: Duration, options?: FaultOptions): Promise<void> {
    return this.#do({ type: "isolate", nodes: [this.id] }, options, forMs);
  }

  /** It crashes in the middle of its next write to the log, and is started again when the fault ends. */
  tearNextWrite(options?: FaultOptions): Promise<void> {
    return this.#do({ type: "tornWrite", nodes: [this.id] }, options);
  }

  /** It crashes, and its disk is lost; `Cluster.replace`, or the end of the fault, brings it back with an empty one. */
  wipe(options?: FaultOptions): Promise<void> {
    return this.#do({ type: "wipe", nodes: [this.id] }, options);
  }

  /** Flips a bit in the middle of its log, or of its snapshot, while it is down. */
  corrupt(file: "log" | "snapshot", options?: Pick<FaultOptions, "force">): Promise<void> {
    return this.#do({ type: "corrupt", nodes: [this.id], file }, options);
  }

  /** For the desk. @internal */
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

  /** A worker hears of them before it is asked for anything else. */
  protected override onRespawn(): void {
    if (this.#faults !== NO_FAULTS) void this.#sendFaults();
  }

  /** One that hangs hears of them as soon as it hears anything. */
  async #sendFaults(): Promise<void> {
    const faults = this.#faults;
    if (!this.running) return;
    const sent = this.worker.call((api) => api.setFaults(faults)).catch(() => undefined);
    await withinMs(ACKNOWLEDGE_MS, sent);
  }

  async #do(fault: Fault<NodeId>, options?: FaultOptions, forMs?: Duration): Promise<void> {
    await this.#inject(fault, injectOptions(options, forMs));
  }
}
