/**
 * Remembers how long the Raft thread has recently been kept from its work, which tells a lack of CPU from a slow disk.
 *
 * Each sample of the event loop counts with its lateness, or with the thread's wait for a core if that is longer. A CPU
 * limit stops a process for less than the period of the samples, so lateness alone can miss it.
 *
 * A handler of the typed state machine makes the loop late too. Of each sample, the handlers that have run since the
 * previous one get as much as they took. A handler that gets more than half of the time is named. On a busy host every
 * call takes longer, so quick calls that have only waited for a core get nothing, and the waits for a core are named
 * beside the handler.
 */
import { SLOW_SYNC_MS } from "../../raft/core/extensions/sync-time.ts";
import { COUNTED_MS_MIN, type HandlerName } from "../../service/apply/slow-calls.ts";
import type { CpuShortage, SlowHandler } from "../operator/node-status.ts";
import type { TimeSpan } from "./leader-change/stalls.ts";

const KEPT_MS = 60_000;
/** Timers are less late than this on an idle host, whose node thus stores nothing. */
const WAIT_MS_MIN = 5;

const SHORTAGE_WINDOW_MS = 10_000;
const SHORTAGE_SHARE = 1 / 3;

/** Slow syncs are put down to the disk below the first share of their time, and to the CPU from the second. */
const DISK_BELOW_SHARE = 0.1;
const CPU_FROM_SHARE = 0.25;
/** The samples miss a part of each stall, so from this share they understate what the waits explain. */
const STARVED_FROM_SHARE = 0.75;
/** A shorter time holds too few samples of the event loop. */
const JUDGED_MS_MIN = 1000;
/** A sync passes between threads a few times. If it takes longer than this many waits, the disk may be slow too. */
const WAITS_PER_SYNC_MAX = 10;

/** The values of an alarm during which a handler has held up the event loop. */
export interface HandlerCause {
  readonly handler: string;
  readonly handlerKind: HandlerName["kind"];
  readonly waitedPercent: number;
}

/** The values that an alarm `diskSlow` has besides `syncMs`. `cause` is absent if the figures do not decide it. */
export interface SyncCause extends Partial<HandlerCause> {
  readonly cause?: "disk" | "cpu";
}

/** Sums of time by handler. */
class HandlerTimes {
  readonly #times = new Map<string, { readonly handler: HandlerName; readonly ms: number }>();
  totalMs = 0;
  count = 0;

  add(handler: HandlerName, ms: number): void {
    const key = `${handler.kind} ${handler.name}`;
    this.#times.set(key, { handler, ms: ms + (this.#times.get(key)?.ms ?? 0) });
    this.totalMs += ms;
    this.count += 1;
  }

  addShareOf(other: HandlerTimes, share: number): void {
    for (const { handler, ms } of other.#times.values()) this.add(handler, share * ms);
  }

  /** Returns a handler with more than `ms`, or null. */
  above(ms: number): HandlerName | null {
    return [...this.#times.values()].find((time) => time.ms > ms)?.handler ?? null;
  }
}

interface Wait extends TimeSpan {
  /** The calls since the previous sample. */
  readonly calls: HandlerTimes | null;
  /** How much of the wait those calls explain. */
  readonly callsMs: number;
  /** How much of the wait was for a core. */
  readonly waitedMs: number;
}

interface Waits {
  readonly percent: number;
  readonly share: number;
  /** The share without the longest wait, because a single pause is no lack of CPU. */
  readonly repeatedShare: number;
  /** The share for which the thread has waited for a core. */
  readonly coreShare: number;
  readonly longestMs: number;
  /** The handler that has taken more than half of the waits. */
  readonly handler: HandlerName | null;
}

export class CpuWaits {
  readonly #waits: Wait[] = [];
  #calls: HandlerTimes | null = null;
  #isMeasured = false;

  noteHandler(handler: HandlerName, tookMs: number): void {
    this.#calls ??= new HandlerTimes();
    this.#calls.add(handler, tookMs);
  }

  note(nowMs: number, lateMs: number, waitedMs: number): void {
    this.#isMeasured = true;
    const calls = this.#calls;
    this.#calls = null;
    const ms = Math.max(lateMs, waitedMs);
    if (ms < WAIT_MS_MIN) return;
    const areCallsSlow = calls !== null && calls.totalMs - waitedMs >= calls.count * COUNTED_MS_MIN;
    const callsMs = areCallsSlow ? Math.min(ms, calls.totalMs) : 0;
    this.#waits.push({ fromMs: nowMs - ms, untilMs: nowMs, calls, callsMs, waitedMs });
    while ((this.#waits[0]?.untilMs ?? nowMs) < nowMs - KEPT_MS) this.#waits.shift();
  }

  /** Says what holds up the event loop, if it has lost much of the last seconds. */
  shortage(nowMs: number): { readonly cpuShortage?: CpuShortage; readonly slowHandler?: SlowHandler } {
    const time = { fromMs: nowMs - SHORTAGE_WINDOW_MS, untilMs: nowMs };
    const { percent, share, repeatedShare, coreShare, handler } = this.#within(time);
    if (repeatedShare < SHORTAGE_SHARE) return {};
    const shortage = { waitedPercent: percent, windowMs: SHORTAGE_WINDOW_MS };
    if (handler === null) return { cpuShortage: shortage };
    const slowHandler = { ...handler, ...shortage };
    if (coreShare < SHORTAGE_SHARE * share) return { slowHandler };
    return { slowHandler, cpuShortage: { ...shortage, waitedPercent: Math.round(100 * coreShare) } };
  }

  /** Returns the handler that has kept holding up the event loop during `time`, or null. */
  handlerDuring(time: TimeSpan): HandlerCause | null {
    const { handler, repeatedShare, percent } = this.#judged(time);
    if (handler === null || repeatedShare < CPU_FROM_SHARE) return null;
    return { handler: handler.name, handlerKind: handler.kind, waitedPercent: percent };
  }

  /** Says why syncs took up to `syncMs` during `time`. */
  causeOf(syncMs: number, time: TimeSpan): SyncCause {
    if (!this.#isMeasured) return {};
    const handler = this.handlerDuring(time);
    if (handler !== null) return handler;
    const waits = this.#judged(time);
    const waitedPercent = waits.percent;
    if (waits.share < DISK_BELOW_SHARE) return { cause: "disk", waitedPercent };
    // A busy host may have a slow disk too. More CPU ends the alarm only if the sync is fast without the waits.
    const isExplained = waits.share >= STARVED_FROM_SHARE || syncMs * (1 - waits.share) <= SLOW_SYNC_MS;
    const isCpu =
      isExplained && waits.repeatedShare >= CPU_FROM_SHARE && syncMs <= WAITS_PER_SYNC_MAX * waits.longestMs;
    return isCpu ? { cause: "cpu", waitedPercent } : { waitedPercent };
  }

  #judged({ fromMs, untilMs }: TimeSpan): Waits {
    const spanMs = Math.min(KEPT_MS, Math.max(JUDGED_MS_MIN, untilMs - fromMs));
    return this.#within({ fromMs: untilMs - spanMs, untilMs });
  }

  #within(time: TimeSpan): Waits {
    const handlers = new HandlerTimes();
    let sumMs = 0;
    let coreMs = 0;
    let longestMs = 0;
    for (const { fromMs, untilMs, calls, callsMs, waitedMs } of this.#waits) {
      const ms = Math.max(0, Math.min(untilMs, time.untilMs) - Math.max(fromMs, time.fromMs));
      const part = ms / (untilMs - fromMs);
      sumMs += ms;
      coreMs += part * waitedMs;
      longestMs = Math.max(longestMs, ms);
      if (calls !== null && ms > 0) handlers.addShareOf(calls, part * (callsMs / calls.totalMs));
    }
    const spanMs = Math.max(1, time.untilMs - time.fromMs);
    const share = Math.min(1, sumMs / spanMs);
    const repeatedShare = (sumMs - longestMs) / spanMs;
    const coreShare = Math.min(1, coreMs / spanMs);
    const handler = handlers.above(sumMs / 2);
    return { percent: Math.round(100 * share), share, repeatedShare, coreShare, longestMs, handler };
  }
}
