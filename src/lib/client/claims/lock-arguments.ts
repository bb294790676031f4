/** Checks the names and the options of a request for a lock, and turns them into the request for a claim. */
import { invalidOption } from "../../errors.ts";
import { CLAIM_NAMES_MAX, SEMAPHORE_LIMIT_MAX } from "../../store/limits.ts";
import { LockKind } from "../../wire/store-messages.ts";
import { checkedClaimName, checkedFlag, checkedOptions, checkedSignal, checkedWhole } from "../values/arguments.ts";
import type { ClaimRequest } from "../values/claim-request.ts";
import { checkedDrainMs } from "./work.ts";

/**
 * An exclusive lock has one holder at a time. A shared lock can have many, but none of them beside an exclusive one.
 */
export type LockMode = "exclusive" | "shared";

/** The options of `Locks.request` and `Locks.acquire`. */
export interface LockOptions {
  /** Ends the waiting. It has no effect once the lock is granted. */
  readonly signal?: AbortSignal | undefined;
  /** Gives null instead of waiting, if the lock is busy or has a waiter. */
  readonly ifAvailable?: boolean;
  /** The default is "exclusive". Both modes wait in one queue. It cannot be combined with `limit`. */
  readonly mode?: LockMode | undefined;
  /**
   * Makes the lock a semaphore with at most this many holders, from 1 to 10,000. If callers differ, the smallest limit
   * among the holders applies.
   */
  readonly limit?: number | undefined;
  /** How long a shutdown waits for the work to return, in ms from 0 to 3,600,000. The default is 10,000. */
  readonly drainMs?: number;
}

export interface LockRequest {
  readonly claim: ClaimRequest;
  readonly names: readonly string[];
  readonly mode: LockMode;
  readonly signal: AbortSignal | undefined;
  readonly drainMs: number;
}

/** The store knows only limits. A claim that tolerates other holders is shared, so the claim of a semaphore is too. */
export const modeOfLimit = (limit: number): LockMode => (limit > 1 ? "shared" : "exclusive");

export function checkedLockRequest(
  given: string | readonly string[],
  givenOptions: LockOptions | undefined,
): LockRequest {
  const options = checkedOptions("options", givenOptions, ["signal", "ifAvailable", "mode", "limit", "drainMs"]);
  const drainMs = checkedDrainMs(options.drainMs);
  const names = checkedLockNames(given);
  const [name, ...otherNames] = names;
  const limit = checkedLimit(options);
  const claim = {
    kind: LockKind.LOCK,
    name,
    otherNames,
    limit,
    ifAvailable: checkedFlag("ifAvailable", options.ifAvailable),
  };
  return { claim, names, mode: modeOfLimit(limit ?? 1), signal: checkedSignal(options.signal), drainMs };
}

function checkedLockNames(given: string | readonly string[]): [string, ...string[]] {
  if (!Array.isArray(given)) return [checkedClaimName(given as string)];
  if (given.length === 0 || given.length > CLAIM_NAMES_MAX)
    throw invalidOption("names", `${given.length} names`, `a list of 1 to ${CLAIM_NAMES_MAX} names`);
  const [first, ...others] = given;
  const names: [string, ...string[]] = [checkedClaimName(first), ...others.map(checkedClaimName)];
  const repeated = names.find((name, at) => names.indexOf(name) < at);
  if (repeated !== undefined) throw invalidOption("name", repeated, "each name at most once");
  return names;
}

/** Returns undefined for an exclusive lock. */
function checkedLimit({ mode, limit }: LockOptions): number | undefined {
  if (mode !== undefined && mode !== "exclusive" && mode !== "shared")
    throw invalidOption("mode", mode, "exclusive, shared");
  if (limit === undefined || limit === null) return mode === "shared" ? SEMAPHORE_LIMIT_MAX : undefined;
  if (mode !== undefined) throw invalidOption("mode", mode, "either mode or limit, not both");
  return checkedWhole("limit", limit, 1, SEMAPHORE_LIMIT_MAX);
}
