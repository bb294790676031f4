/**
 * Remembers the outcomes of slow commands. A command that outlasts the election timeout deposes the leader that runs
 * it, and its outcome is lost with that leader's uncommitted entries. If the node leads again when the client retries,
 * it logs the remembered outcome without another run.
 *
 * That works only while the state stays the same. Under other clients' commands each leader would run the command and
 * lose leadership, for ever. So such a command is rejected once its outcome is stale, but never for its duration alone.
 */
import type { Timing } from "../../../raft/core/types.ts";
import type { SessionPlace } from "../../apply/envelope.ts";
import type { CommandOutcome, OutcomeRun } from "../outcomes.ts";

/** The oldest outcome is forgotten when the count or the total size exceeds these, and its command may run again. */
const COUNT_MAX = 256;
const BYTES_MAX = 64 * 1024 * 1024;

interface SlowOutcome extends SessionPlace {
  readonly outcome: CommandOutcome;
  readonly handler: string;
  readonly tookMs: number;
}

const isSameCommand = (one: SessionPlace, other: SessionPlace): boolean =>
  one.clientId === other.clientId && one.sequence === other.sequence;

export class SlowOutcomes {
  readonly #timing: Timing;
  /** The oldest comes first. */
  #outcomes: SlowOutcome[] = [];

  constructor(timing: Timing) {
    this.#timing = timing;
  }

  /** A command without a session is not remembered, because its retry cannot be recognized. */
  remember({ clientId, sequence }: SessionPlace, outcome: CommandOutcome, handler: string, tookMs: number): void {
    if (clientId === 0) return;
    const slow = { clientId, sequence, outcome, handler, tookMs };
    const kept = [...this.#outcomes.filter((other) => !isSameCommand(other, slow)), slow];
    const bytes = (): number => kept.reduce((sum, one) => sum + one.outcome.change.length, 0);
    while (kept.length > COUNT_MAX || bytes() > BYTES_MAX) kept.shift();
    this.#outcomes = kept;
  }

  /** Returns the outcome to log for a command that has run here before, or null if the command should run. */
  recall(command: SessionPlace, run: OutcomeRun): CommandOutcome | null {
    const slow = this.#outcomes.find((one) => isSameCommand(one, command));
    if (slow === undefined) return null;
    if (run.fits(slow.outcome)) return slow.outcome;
    const timeoutMs = this.#timing.electionTimeoutMinMs;
    if (slow.tookMs <= timeoutMs) return null;
    return run.rejectAsSlow(
      `the handler ${slow.handler} took ${Math.ceil(slow.tookMs)} ms, which is longer than the election timeout of ${timeoutMs} ms, and the state changed before its outcome was committed. Split the command, or raise the election timeout`,
    );
  }

  forget(isExecuted: (command: SessionPlace) => boolean): void {
    if (this.#outcomes.length > 0) this.#outcomes = this.#outcomes.filter((one) => !isExecuted(one));
  }
}
