/**
 * Checks the arguments of client methods at run time, for JavaScript callers. An invalid argument is rejected before
 * anything is sent.
 */
import { invalidOption, isRecord } from "../../errors.ts";
import type { Consistency } from "../../raft/ports/client-listener.ts";

/**
 * Returns the consistency that a read asks for, by default "linearizable". `{ consistency }`, the form that `list` takes, is
 * understood too.
 * @throws GraftError INVALID_OPTION
 */
export function checkedConsistency(given: unknown): Consistency {
  const isWrapped = isRecord(given) && Object.keys(given).every((name) => name === "consistency");
  const consistency = (isWrapped ? given.consistency : given) ?? "linearizable";
  if (consistency === "linearizable" || consistency === "stale") return consistency;
  throw invalidOption("consistency", consistency, "linearizable, stale");
}
