/**
 * Remembers how long the Raft thread has recently been kept from its work, which tells a lack of CPU from a slow disk.
 *
 * Each sample of the event loop counts with its lateness, or with the thread's wait for a core if that is longer. A CPU
 * limit stops a process for less than the period of the samples, so lateness alone can miss it.
 */
import { SLOW_SYNC_MS } from "../../raft/core/extensions/sync-time.ts";
import type { CpuShortage } from "../operator/node-status.ts";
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

/** The values that an alarm `diskSlow` has besides `syncMs`. `cause` is absent if the figures do not decide it. */
export interface SyncCause {
  readonly cause?: "disk" | "cpu";
  readonly waitedPercent?: number;
}

interface Waits {
  readonly percent: number;
  readonly share: number;
  /** The share without the longest wait, because a single pause is no lack of CPU. */
  readonly repeatedShare: number;
  readonly longestMs: number;
}

export class CpuWaits {
  readonly #waits: TimeSpan[] = [];
  #isMeasured = false;

  note(nowMs: number, lateMs: number, waitedMs: number): void {
    this.#isMeasured = true;
    const ms = Math.max(lateMs, waitedMs);
    if (ms < WAIT_MS_MIN) return;
    this.#waits.push({ fromMs: nowMs - ms, untilMs: nowMs });
    while ((this.#waits[0]?.untilMs ?? nowMs) < nowMs - KEPT_MS) this.#waits.shift();
  }

  /** Returns null unless the node is short of CPU. */
  shortage(nowMs: number): CpuShortage | null {
    const { percent, repeatedShare } = this.#within({ fromMs: nowMs - SHORTAGE_WINDOW_MS, untilMs: nowMs });
    return repeatedShare < SHORTAGE_SHARE ? null : { waitedPercent: percent, windowMs: SHORTAGE_WINDOW_MS };
  }

  /** Says why syncs took up to `syncMs` during `time`. */
  causeOf(syncMs: number, { fromMs, untilMs }: TimeSpan): SyncCause {
    if (!this.#isMeasured) return {};
    const spanMs = Math.min(KEPT_MS, Math.max(JUDGED_MS_MIN, untilMs - fromMs));
    const waits = this.#within({ fromMs: untilMs - spanMs, untilMs });
    const waitedPercent = waits.percent;
    if (waits.share < DISK_BELOW_SHARE) return { cause: "disk", waitedPercent };
    // A busy host may have a slow disk too. More CPU ends the alarm only if the sync is fast without the waits.
    const isExplained = waits.share >= STARVED_FROM_SHARE || syncMs * (1 - waits.share) <= SLOW_SYNC_MS;
    const isCpu =
      isExplained && waits.repeatedShare >= CPU_FROM_SHARE && syncMs <= WAITS_PER_SYNC_MAX * waits.longestMs;
    return isCpu ? { cause: "cpu", waitedPercent } : { waitedPercent };
  }

  #within(time: TimeSpan): Waits {
    let sumMs = 0;
    let longestMs = 0;
    for (const { fromMs, untilMs } of this.#waits) {
      const ms = Math.max(0, Math.min(untilMs, time.untilMs) - Math.max(fromMs, time.fromMs));
      sumMs += ms;
      longestMs = Math.max(longestMs, ms);
    }
    const spanMs = Math.max(1, time.untilMs - time.fromMs);
    const share = Math.min(1, sumMs / spanMs);
    return { percent: Math.round(100 * share), share, repeatedShare: (sumMs - longestMs) / spanMs, longestMs };
  }
}
