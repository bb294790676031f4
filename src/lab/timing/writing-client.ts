/**
 * A client that writes one value after another, across any fault. Only acknowledged writes count. After a write with an
 * unknown outcome, the client moves on to the next one.
 */
import { isGraftError } from "../../lib/errors.ts";
import { atShare } from "./percentile.ts";
import type { TrialTime } from "./trial-time.ts";

const AGAIN_AFTER_MS = 1;

/** The time between two responses. */
export interface Gap {
  readonly beganMs: number;
  readonly endedMs: number;
}

/**
 * Returns the longest gap in the ascending times `responsesMs` that ends after `fromMs` and begins before `untilMs`, or
 * null. A later gap, such as a slow sync, is unrelated to the fault.
 */
export function longestGap(responsesMs: readonly number[], fromMs: number, untilMs: number): Gap | null {
  let longest: Gap | null = null;
  for (const [place, endedMs] of responsesMs.entries()) {
    const beganMs = responsesMs[place - 1];
    if (beganMs === undefined || endedMs < fromMs || beganMs > untilMs) continue;
    if (longest === null || endedMs - beganMs > longest.endedMs - longest.beganMs) longest = { beganMs, endedMs };
  }
  return longest;
}

/** Returns the median gap between the responses before `untilMs`. */
export function usualGapMs(responsesMs: readonly number[], untilMs: number): number {
  const before = responsesMs.filter((atMs) => atMs < untilMs);
  const gapsMs = before.slice(1).map((atMs, place) => atMs - (before[place] ?? atMs));
  return atShare(
    gapsMs.sort((a, b) => a - b),
    0.5,
  );
}

export class WritingClient {
  readonly #put: () => Promise<unknown>;
  readonly #time: TrialTime;
  #responsesMs: number[] = [];
  #isStarted = false;
  #isPending = false;
  #failure: { readonly error: unknown } | null = null;

  constructor(put: () => Promise<unknown>, time: TrialTime) {
    this.#put = put;
    this.#time = time;
  }

  get isStarted(): boolean {
    return this.#isStarted;
  }

  /**
   * The times of the responses since `forget`.
   * @throws the error of a write that has failed with anything but a GraftError
   */
  get responsesMs(): readonly number[] {
    if (this.#failure !== null) throw this.#failure.error;
    return this.#responsesMs;
  }

  forget(): void {
    this.#responsesMs = [];
  }

  start(): void {
    this.#isStarted = true;
    this.#write();
  }

  /** A write that has begun goes on. */
  stop(): void {
    this.#isStarted = false;
  }

  #write(): void {
    if (this.#isPending || !this.#isStarted) return;
    this.#isPending = true;
    const again = (): void => {
      this.#isPending = false;
      this.#write();
    };
    this.#put().then(
      () => {
        this.#responsesMs.push(this.#time.nowMs);
        again();
      },
      (error: unknown) => {
        if (isGraftError(error)) this.#time.after(AGAIN_AFTER_MS, again);
        else this.#failure = { error };
      },
    );
  }
}
