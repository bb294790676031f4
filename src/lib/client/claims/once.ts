/** Lets one of all replicas run the work for a name. It is a lock whose holder records that the work is complete. */
import { type GraftError, reasonError } from "../../errors.ts";
import { abortable, untilAborted } from "../../platform/signals.ts";
import { KEY_TTL_MS_MAX } from "../../store/limits.ts";
import { LockKind } from "../../wire/store-messages.ts";
import type { ClientContext } from "../context.ts";
import { checkedClaimName, checkedOptions, checkedSignal, checkedWhole, checkFunction } from "../values/arguments.ts";
import { acquire } from "./claim.ts";
import type { FinishingPhase } from "./finishing-phase.ts";
import { performTask } from "./lazy-result.ts";
import { checkedDrainMs, type GrantedWork, type WorkRunner } from "./work.ts";

/** The options of `Graft.once`. */
export interface OnceOptions {
  /** For how long after the work's completion the name is remembered. The default is one day. */
  readonly keepMs?: number;
  /** Ends the waiting. It has no effect once the work runs. */
  readonly signal?: AbortSignal | undefined;
  /**
   * How long a shutdown waits for the work to finish, and then for it to stop, in ms from 0 to 3,600,000. The default
   * is 10,000.
   */
  readonly drainMs?: number;
}

const KEEP_MS = 86_400_000;

interface OnceDeps {
  readonly context: ClientContext;
  readonly runner: WorkRunner;
  readonly finishingPhase: FinishingPhase;
}

export async function once(
  { context, runner, finishingPhase }: OnceDeps,
  name: string,
  work: GrantedWork<unknown>,
  options?: OnceOptions,
): Promise<{ readonly ran: boolean }> {
  const request = { kind: LockKind.ONCE, name: checkedClaimName(name) };
  checkFunction("work", work);
  const given = checkedOptions("options", options, ["keepMs", "signal", "drainMs"]);
  const drainMs = checkedDrainMs(given.drainMs);
  const keepMs = checkedWhole("keepMs", given.keepMs ?? KEEP_MS, 1, KEY_TTL_MS_MAX);
  const { closing } = context;
  const signal = checkedSignal(given.signal);
  const claim = await acquire(context, request, closing, signal);
  if (claim === null) return { ran: false };
  if (finishingPhase.isWindingDown && (!(await finishingPhase.mayDependOnCaller()) || closing.aborted)) {
    await claim.release();
    // The refusal waits for the second phase, because work that could still complete might catch it.
    await abortable(untilAborted(closing), signal);
    throw closing.reason;
  }
  const complete = (): Promise<void> => claim.complete(keepMs);
  const perform: GrantedWork<void> = (grant) => finishingPhase.perform(claim, () => performTask(work, grant));
  const running = runner.start(claim, perform, { stop: closing, drainMs, interruptedBy: closing, complete });
  if (finishingPhase.isWindingDown) finishingPhase.include(running);
  let thrown: ErrorOptions | undefined;
  try {
    await running.result;
    if (!running.isInterrupted) return { ran: true };
  } catch (error) {
    thrown = { cause: error };
    if (running.isInterrupted) context.monitor.simulator.onDroppedError?.(error, running.signal.signal);
  }
  await claim.release();
  throw running.isInterrupted ? interrupted(name, thrown) : thrown?.cause;
}

function interrupted(name: string, options: ErrorOptions | undefined): GraftError {
  const reason = `the client was closed before the work of ${name} was complete, so the next caller runs it again`;
  return reasonError("CLIENT_CLOSED", reason, options);
}
