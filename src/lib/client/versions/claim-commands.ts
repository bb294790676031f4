/**
 * Chooses the command that requests a claim.
 *
 * `Acquire` works at feature level 2, but has one name, and its limit must agree with that of every other `Acquire` on
 * the lock. `AcquireLocks` has neither restriction, and needs level 3. Both carry the claim's number, so sending both
 * makes at most one claim.
 */
import { GraftError, isGraftError } from "../../errors.ts";
import type { Clock } from "../../raft/ports/clock.ts";
import { EXTENDED_LEVEL } from "../../raft/ports/store.ts";
import type { Acquire, ExtendedCommand, LeaseRef, LockKind } from "../../wire/store-messages.ts";
import type { Result } from "../calls/store-access.ts";
import { extendedCall, isLevelRefusal } from "./refusals.ts";

export interface ClaimRequest extends Pick<Acquire, "ifAvailable" | "value"> {
  readonly kind: LockKind;
  readonly name: string;
  /** The further names of a lock on several names. */
  readonly otherNames?: readonly string[];
  /** Absent for an exclusive claim. */
  readonly limit?: number | undefined;
  /** Present if only feature level 3 can serve the request. A refusal names the call with this text. */
  readonly extendedCall?: string | undefined;
}

/** Builds a command for the claim with the given lease and number. */
export type ClaimCommand = (lease: LeaseRef, claim: number) => ExtendedCommand;

/** After the cluster has refused feature level 3, semaphores do not try that level first for this long. */
const REFUSAL_KEPT_MS = 10_000;

export class ClaimCommands {
  readonly #clock: Clock;
  #refusedAtMs = Number.NEGATIVE_INFINITY;
  /** The latest `AcquireLocks` of a semaphore, until it is answered. */
  #unanswered: Promise<Result> | null = null;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  request(request: ClaimRequest, send: (command: ClaimCommand) => Promise<Result>): Promise<Result> {
    const { kind, name, otherNames = [], limit = 0, ifAvailable = false, value = null } = request;
    const names = [name, ...otherNames];
    const strict = (): Promise<Result> =>
      send((lease, claim) => ({ acquire: { lease, claim, kind, name, limit, ifAvailable, value } }));
    const extended = (): Promise<Result> =>
      send((lease, claim) => ({ acquireLocks: { lease, claim, names, limit, ifAvailable } }));
    if (request.extendedCall !== undefined) return extendedCall(request.extendedCall, extended());
    if (request.limit === undefined) return strictFirst(strict, extended);
    return this.#requestSemaphore(strict, extended);
  }

  /**
   * A semaphore prefers `AcquireLocks`, because its `Acquire` would lock out released clients that give another limit.
   */
  async #requestSemaphore(strict: () => Promise<Result>, extended: () => Promise<Result>): Promise<Result> {
    if (this.#clock.nowMs() - this.#refusedAtMs < REFUSAL_KEPT_MS) {
      // This request must not overtake earlier ones that are about to be refused and sent again.
      if (this.#unanswered !== null) await this.#unanswered.catch(() => undefined);
      return strictFirst(strict, extended);
    }
    const sent = extended();
    this.#unanswered = sent;
    try {
      return await sent;
    } catch (error) {
      if (!isLevelRefusal(error)) throw error;
      this.#refusedAtMs = this.#clock.nowMs();
      return strictFirst(strict, () => sent);
    } finally {
      if (this.#unanswered === sent) this.#unanswered = null;
    }
  }
}

/** Sends `AcquireLocks` only if the limits disagree. Below feature level 3, that disagreement remains the error. */
function strictFirst(strict: () => Promise<Result>, extended: () => Promise<Result>): Promise<Result> {
  return strict().catch((error: unknown) => {
    if (!isGraftError(error) || error.code !== "INVALID_OPTION" || error.values.option !== "limit") throw error;
    return extended().catch((cause: unknown) => {
      if (!isLevelRefusal(cause)) throw cause;
      const message = `${error.message} (different limits need feature level ${EXTENDED_LEVEL})`;
      throw new GraftError(error.code, message, error.values, { cause });
    });
  });
}
