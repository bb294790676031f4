/**
 * Chooses the indexes at which a member hashes its state. Digests can be compared only at the same index, so all
 * members must choose alike, although they agree on nothing but the log. There are three occasions:
 *
 * - `stride`: the index is a multiple of a power of two that grows with the size of the state. This bounds the cost for
 *   each entry under a heavy load. Members that choose different powers still share the multiples of the larger one.
 * - `slow`: the index is a multiple of a smaller power of two, and so many entries have just taken a whole pause. With
 *   one entry a second and a pause of 10 s, that is every 16th index. The members see about the same times, so they
 *   find the same power or a neighbouring one. In a burst or a replay, no smaller power takes that long.
 * - `idle`: the log stands still, and the index is its last. The other members follow the first that reports it.
 *
 * The pause grows with the size of the state, and bounds the cost for each second. `slow` gets only what the other two
 * leave of that budget, so it never delays an idle digest. But a log that has only short gaps does not count as idle:
 * the peers could not follow in time, and would each spend the pause on a different index.
 */

import type { Clock } from "../../../platform/clock.ts";
import type { Index } from "../../../raft/core/types.ts";
import type { ComparedState } from "./compared-state.ts";

/** The shortest time between two reports of digests. */
export const INTERVAL_MS = 2000;

const STRIDE_MIN = 1024;
/** Under a heavy load, at most this many bytes of state are hashed for each entry. */
const BYTES_PER_ENTRY = 64;
/** Otherwise, at most this many bytes of state are hashed for each millisecond. */
const BYTES_PER_MS = 100;
/** A low estimate of how fast a state is hashed. */
const HASHED_BYTES_PER_MS = 5000;

export type Occasion = "stride" | "slow" | "idle";

type StateSize = Pick<ComparedState, "bytes" | "isWrittenInChunks">;

export class DigestSchedule {
  readonly #state: StateSize;
  readonly #clock: Pick<Clock, "nowMs">;
  /** At `power`, the time when the last multiple of `2 ** power` was applied. */
  readonly #multipleAtMs: number[] = [];
  #lastEntryAtMs: number;
  /** When the last long gap between two entries ended. The start counts as one. */
  #longGapEndedMs: number;
  #lastDigest: { readonly index: Index; readonly atMs: number; readonly occasion?: Occasion };
  /** When the pause before the next idle digest began, and the one before the next slow digest. */
  readonly #pauseFromMs: Record<"idle" | "slow", number>;

  constructor(state: StateSize, clock: Pick<Clock, "nowMs">) {
    this.#state = state;
    this.#clock = clock;
    this.#lastEntryAtMs = clock.nowMs();
    this.#longGapEndedMs = this.#lastEntryAtMs;
    this.#lastDigest = { index: 0, atMs: this.#lastEntryAtMs };
    this.#pauseFromMs = { idle: this.#lastEntryAtMs, slow: this.#lastEntryAtMs };
  }

  /** Must be called after each entry. Returns the reason to hash the state now, or null. */
  applied(index: Index): Occasion | null {
    const nowMs = this.#clock.nowMs();
    if (this.#isInLongGap(nowMs)) this.#longGapEndedMs = nowMs;
    this.#lastEntryAtMs = nowMs;
    const tookMs = nowMs - Math.max(this.#passMultiple(index, nowMs), this.#longGapEndedMs);
    if (index % STRIDE_MIN === 0 && index % this.#stride === 0) return "stride";
    if (tookMs < INTERVAL_MS || !this.#state.isWrittenInChunks) return null;
    // A burst reaches one larger power after another, and each of them looks back on the slow time before the burst.
    const isPauseOver = nowMs - this.#pauseFromMs.slow >= Math.max(INTERVAL_MS / 2, this.#pauseMs);
    return tookMs >= this.#pauseMs && isPauseOver ? "slow" : null;
  }

  /** A member that follows a peer's example waits for only half a pause, which brings the members into phase. */
  isDueWhenIdle(index: Index, by: "self" | "peer"): boolean {
    const nowMs = this.#clock.nowMs();
    const { index: lastIndex, atMs } = this.#lastDigest;
    if (index === lastIndex) return false;
    const pausedMs = nowMs - this.#pauseFromMs.idle;
    if (by === "peer") return pausedMs >= this.#pauseMs / 2;
    const hasLongGaps = this.#longGapEndedMs >= atMs || this.#isInLongGap(nowMs);
    const wouldDisplaceSlow = this.#state.isWrittenInChunks && !this.#isSmall && !hasLongGaps;
    return pausedMs >= this.#pauseMs && !wouldDisplaceSlow;
  }

  /** Begins a pause. */
  hashing(index: Index, occasion: Occasion): void {
    const nowMs = this.#clock.nowMs();
    const before = this.#lastDigest;
    this.#lastDigest = { index, atMs: nowMs, occasion };
    if (occasion !== "slow") this.#pauseFromMs.idle = nowMs;
    if (occasion !== "idle") this.#pauseFromMs.slow = nowMs;
    else if (!this.#isSmall) {
      // An idle digest may cut the pause after a slow one short. The next slow digest then waits for both pauses.
      const owedUntilMs = before.occasion === "slow" ? before.atMs + this.#pauseMs : nowMs;
      this.#pauseFromMs.slow = Math.max(nowMs, owedUntilMs);
    }
  }

  /** Finds the largest power of two that divides `index`, and returns when its previous multiple was applied. */
  #passMultiple(index: Index, nowMs: number): number {
    let previousMs = nowMs;
    for (let power = 0, rest = index; rest >= 1 && Number.isInteger(rest); power += 1, rest /= 2) {
      previousMs = this.#multipleAtMs[power] ?? Number.NEGATIVE_INFINITY;
      this.#multipleAtMs[power] = nowMs;
    }
    return previousMs;
  }

  /**
   * A gap is long if the peers can follow an idle digest within it. A member needs up to two intervals to notice the
   * gap, and then the time to hash.
   */
  #isInLongGap(nowMs: number): boolean {
    const leftMs = nowMs - this.#lastEntryAtMs - 2 * INTERVAL_MS;
    return leftMs >= 0 && leftMs >= this.#state.bytes() / HASHED_BYTES_PER_MS;
  }

  /** A small state can be hashed in each interval, so it has room for both slow and idle digests. */
  get #isSmall(): boolean {
    return this.#pauseMs <= INTERVAL_MS;
  }

  get #stride(): number {
    return 2 ** Math.ceil(Math.log2(Math.max(STRIDE_MIN, this.#state.bytes() / BYTES_PER_ENTRY)));
  }

  get #pauseMs(): number {
    return this.#state.bytes() / BYTES_PER_MS;
  }
}
