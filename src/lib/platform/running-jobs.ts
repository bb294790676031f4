/**
 * The work that runs under the claims of a client or the lease of a node, and what `close` returns to such work.
 *
 * Invariant: nothing here ends a claim or a lease. A close waits for all work, regardless of its caller. Only the
 * promise that work itself awaits resolves sooner, because that work would otherwise wait for itself.
 */
import { reasonOf } from "../errors.ts";
import { awaitersAmong, type FrameName, newFrameName } from "./call-chain.ts";
import { emitWarning } from "./stderr.ts";
import { thrownText } from "./thrown-text.ts";

export interface RunningJob {
  readonly frame: FrameName;
  /** True for a tick or a `once`. A client stops its other work only after these have returned. */
  readonly isLeftToFinish?: boolean;
  /** Opens when work that is left to finish has used up its time for that. */
  readonly overdue?: { readonly opened: Promise<void> };
  /** Resolves when the work has returned, or has itself begun to await a close. */
  readonly yielded: Promise<void>;
  readonly onYield: () => void;
}

export function newRunningJob(): RunningJob {
  let onYield = (): void => {};
  const yielded = new Promise<void>((resolve) => (onYield = resolve));
  return { frame: newFrameName(), yielded, onYield };
}

/** Settles like `closed`. For a caller among the running jobs, it resolves as soon as the other jobs have returned. */
export async function closedForCaller(closed: Promise<void>, running: () => readonly RunningJob[]): Promise<void> {
  const callers = await awaitersAmong(running());
  if (callers.length === 0) return await closed;
  for (const caller of callers) caller.onYield();
  await Promise.race([closed, untilOthersYield(callers, running)]);
  closed.catch((error: unknown) =>
    emitWarning(`close has failed after the work that called it returned: ${reasonOf(error)}`, "GraftWarning"),
  );
}

/** A caller that is left to finish waits only for its own kind, because the other jobs go on until it has returned. */
async function untilOthersYield(callers: readonly RunningJob[], running: () => readonly RunningJob[]): Promise<void> {
  const finishing = running().filter(isLeftToFinish);
  await Promise.all(finishing.map(({ yielded, overdue }) => Promise.race([yielded, overdue?.opened])));
  // Further jobs may have begun meanwhile.
  if (!callers.some(isLeftToFinish)) await Promise.all(running().map(({ yielded }) => yielded));
}

const isLeftToFinish = (job: RunningJob): boolean => job.isLeftToFinish === true;

/**
 * The reason with which the signal of work aborts when the work has thrown, so that the parts which it has left running
 * stop too. If one of them ends the process, this message is all that the user sees. `claim` is a phrase such as
 * `the schedule "report"`.
 */
export const workFailure = (claim: string, cause: unknown): Error =>
  Object.assign(new DOMException(`the work of ${claim} threw: ${thrownText(cause)}`, "AbortError"), { cause });
