/**
 * Runs attempts that overlap, as "Happy Eyeballs" (RFC 8305) does: a slow attempt neither delays the
 * next one nor is cut short.
 */

import type { Clock, Timer } from "../platform/clock.ts";
import { onAbort } from "../platform/signals.ts";

export interface RaceOptions<Candidate, Result> {
  readonly clock: Clock;
  /** The next attempt starts after this time, or as soon as the one before it fails or calls `startNext`. */
  readonly staggerMs: number;
  readonly signal: AbortSignal;
  /** `signal` aborts when the race is over, also for the winner. */
  attempt(candidate: Candidate, signal: AbortSignal, startNext: () => void): Promise<Result>;
  /** Receives a result that came after the race was over. */
  discard(result: Result): void;
}

/** Resolves with the first result. Rejects with the last error if all attempts fail, or with the signal's reason. */
export function staggeredRace<Candidate, Result>(
  candidates: readonly Candidate[],
  { clock, staggerMs, signal, attempt, discard }: RaceOptions<Candidate, Result>,
): Promise<Result> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const attempts: AbortController[] = [];
    let failures = 0;
    let isOver = false;
    let timer: Timer | undefined;
    const end = (): void => {
      isOver = true;
      timer?.cancel();
      signal.removeEventListener("abort", abort);
      for (const controller of attempts) controller.abort(signal.reason);
    };
    const abort = (): void => {
      end();
      reject(signal.reason);
    };
    const start = (index: number): void => {
      const candidate = candidates[index];
      if (isOver || candidate === undefined || index < attempts.length) return;
      const controller = new AbortController();
      attempts.push(controller);
      const startNext = (): void => start(index + 1);
      timer?.cancel();
      timer = clock.at(clock.nowMs() + staggerMs, startNext);
      attempt(candidate, controller.signal, startNext).then(
        (result) => {
          if (isOver) return discard(result);
          end();
          resolve(result);
        },
        (error: unknown) => {
          failures += 1;
          if (failures < candidates.length) return startNext();
          end();
          reject(error);
        },
      );
    };
    signal.addEventListener("abort", abort);
    start(0);
  });
}

interface TimeoutOptions {
  readonly clock: Clock;
  readonly timeoutMs: number;
  readonly parent?: AbortSignal | undefined;
}

/** Runs `work` with a signal that aborts after `timeoutMs`, or when `parent` does. */
export async function withTimeout<T>(
  { clock, timeoutMs, parent }: TimeoutOptions,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  parent?.throwIfAborted();
  const controller = new AbortController();
  const timer = clock.at(clock.nowMs() + timeoutMs, () => controller.abort(new Error(`no answer in ${timeoutMs} ms`)));
  const unlink = onAbort(parent, (reason) => controller.abort(reason));
  try {
    return await work(controller.signal);
  } finally {
    timer.cancel();
    unlink();
  }
}
