/**
 * Remembers how long the Raft thread has recently been kept from its work, which tells a lack of CPU from a slow disk.
 *
 * Each sample of the event loop counts with its lateness, or with the thread's wait for a core if that is longer. A CPU
 * limit stops a process for less than the period of the samples, so lateness alone can miss it.
 *
 * The handlers of the typed state machine make the loop late too. Of each sample, those that have run since the
 * previous one get as much as all their calls took. If they get more than half of the time, the one with the largest
 * sum is named. On a busy host every call takes longer, so a call that has only waited for a core gets nothing, and the
 * waits for a core are named beside the handler.
 *
 * Many quick calls can fill the thread in short turns, which make no timer late. So a handler is also named if the
 * calls have taken as much of all the time as makes a shortage. If the loop is held up as well, they must have taken
 * more than half, so that they do not hide a greater cause.
 */
import { SLOW_SYNC_MS } from "../../raft/core/extensions/sync-time.ts";
import type { HandlerName } from "../../service/apply/handler-names.ts";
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
  readonly #msByName = { command: new Map<string, number>(), query: new Map<string, number>() };
  totalMs = 0;
  longestMs = 0;

  add({ kind, name }: HandlerName, ms: number): void {
    const sums = this.#msByName[kind];
    sums.set(name, ms + (sums.get(name) ?? 0));
    this.totalMs += ms;
    this.longestMs = Math.max(this.longestMs, ms);
  }

  addShareOf(other: HandlerTimes, share: number): void {
    for (const { handler, ms } of other.#sums()) this.add(handler, share * ms);
  }

  /** Returns the handler with the largest sum if all together have more than `ms`, and otherwise null. */
  largestIfAbove(ms: number): HandlerName | null {
    return this.totalMs > ms ? (this.#sums().sort((a, b) => b.ms - a.ms)[0]?.handler ?? null) : null;
  }

  #sums(): { readonly handler: HandlerName; readonly ms: number }[] {
    return (["command", "query"] as const).flatMap((kind) =>
      [...this.#msByName[kind]].map(([name, ms]) => ({ handler: { kind, name }, ms })),
    );
  }
}

interface Wait extends TimeSpan {
  /** The calls since the previous sample, unless they have only waited for a core. */
  readonly calls: HandlerTimes | null;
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
  /** The handler with the most time, if the handlers have taken more than half of the waits. */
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
    // Only the sum of the waits for a core is known. Many of them fall into calls only if calls fill the thread anyway,
    // but a single one may fall into any call.
    const { totalMs = 0, longestMs = 0 } = this.#calls ?? {};
    const calls = totalMs - Math.min(waitedMs, longestMs) >= WAIT_MS_MIN ? this.#calls : null;
    this.#calls = null;
    const ms = Math.max(lateMs, waitedMs);
    if (ms < WAIT_MS_MIN && calls === null) return;
    this.#waits.push({ fromMs: ms < WAIT_MS_MIN ? nowMs : nowMs - ms, untilMs: nowMs, calls, waitedMs });
    while ((this.#waits[0]?.untilMs ?? nowMs) < nowMs - KEPT_MS) this.#waits.shift();
  }

  /** Says what holds up the event loop, if it has lost much of the last seconds. */
  shortage(nowMs: number): { readonly cpuShortage?: CpuShortage; readonly slowHandler?: SlowHandler } {
    const time = { fromMs: nowMs - SHORTAGE_WINDOW_MS, untilMs: nowMs };
    const { percent, share, repeatedShare, coreShare, handler } = this.#within(time);
    const isHeldUp = repeatedShare >= SHORTAGE_SHARE;
    const shortage = { waitedPercent: percent, windowMs: SHORTAGE_WINDOW_MS };
    const filling = this.#fillingHandler(time, isHeldUp ? 1 / 2 : SHORTAGE_SHARE);
    const slowHandler = isHeldUp && handler !== null ? { ...handler, ...shortage } : filling;
    if (slowHandler === null) return isHeldUp ? { cpuShortage: shortage } : {};
    if (!isHeldUp || coreShare < SHORTAGE_SHARE * share) return { slowHandler };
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

  /** Returns the handler with the most time, if the calls have taken more than `share` of `time`. */
  #fillingHandler({ fromMs, untilMs }: TimeSpan, share: number): SlowHandler | null {
    const windowMs = untilMs - fromMs;
    const samples = this.#waits.flatMap((wait) => (wait.untilMs > fromMs ? (wait.calls ?? []) : []));
    const handlers = new HandlerTimes();
    for (const calls of samples) handlers.addShareOf(calls, 1);
    // The longest sample does not count towards the share, because a pause of the process may have fallen into a call.
    const longestMs = samples.reduce((ms, { totalMs }) => Math.max(ms, totalMs), 0);
    const handler = handlers.largestIfAbove(share * windowMs + longestMs);
    const waitedPercent = Math.round(100 * Math.min(1, handlers.totalMs / windowMs));
    return handler && { ...handler, waitedPercent, windowMs };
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
    for (const { fromMs, untilMs, calls, waitedMs } of this.#waits) {
      const ms = Math.max(0, Math.min(untilMs, time.untilMs) - Math.max(fromMs, time.fromMs));
      if (ms === 0) continue;
      const part = ms / (untilMs - fromMs);
      sumMs += ms;
      coreMs += part * waitedMs;
      longestMs = Math.max(longestMs, ms);
      if (calls !== null) handlers.addShareOf(calls, part * Math.min(1, (untilMs - fromMs) / calls.totalMs));
    }
    const spanMs = Math.max(1, time.untilMs - time.fromMs);
    const share = Math.min(1, sumMs / spanMs);
    const repeatedShare = (sumMs - longestMs) / spanMs;
    const coreShare = Math.min(1, coreMs / spanMs);
    const handler = handlers.largestIfAbove(sumMs / 2);
    return { percent: Math.round(100 * share), share, repeatedShare, coreShare, longestMs, handler };
  }
}
