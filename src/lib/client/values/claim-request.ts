/** A request for a claim, and the command that makes it. */
import type { Acquire, ExtendedCommand, LeaseRef, LockKind } from "../../wire/store-messages.ts";

export interface ClaimRequest extends Pick<Acquire, "ifAvailable" | "value"> {
  readonly kind: LockKind;
  readonly name: string;
  /** The further names of a lock on several names. */
  readonly otherNames?: readonly string[];
  /** Absent for an exclusive claim. */
  readonly limit?: number | undefined;
}

/**
 * Returns the command that requests the claim with the number `claim`. `Acquire` serves an exclusive claim on one name.
 * A claim with a limit needs `AcquireLocks`, because an `Acquire` is refused if its limit differs from that of another.
 */
export function acquireCommandFor(request: ClaimRequest, lease: LeaseRef, claim: number): ExtendedCommand {
  const { kind, name, otherNames = [], limit = 0, ifAvailable = false, value = null } = request;
  if (limit === 0 && otherNames.length === 0)
    return { acquire: { lease, claim, kind, name, limit, ifAvailable, value } };
  return { acquireLocks: { lease, claim, names: [name, ...otherNames], limit, ifAvailable } };
}
