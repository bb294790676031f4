/** Recognises how an old cluster refuses what it does not know. */
import { GraftError, isGraftError } from "../../errors.ts";
import { EXTENDED_LEVEL } from "../../raft/ports/store.ts";
import { HOLD_MS, hasCode } from "../calls/store-access.ts";

/**
 * After a leader has not understood a query for many watches or claims, each of them has its own
 * held read for this long.
 */
export const OLD_LEADER_MS = 10 * HOLD_MS;

/**
 * Waits for a command or query of feature level 3. If the cluster refuses it for its level or its version, rejects with
 * FEATURE_NOT_ENABLED that names `call`, such as "kv.increment".
 */
export async function extendedCall<T>(call: string, outcome: Promise<T>): Promise<T> {
  try {
    return await outcome;
  } catch (error) {
    if (!isGraftError(error) || !(error.code === "FEATURE_NOT_ENABLED" || isUnknownQuery(error))) throw error;
    const nodes = String(error.values.nodes ?? "the leader");
    const reason = `${call} needs feature level ${EXTENDED_LEVEL}, which these nodes have not announced: ${nodes}`;
    throw new GraftError("FEATURE_NOT_ENABLED", reason, { call, nodes, reason }, { cause: error });
  }
}

/** A node of version 0.2 refuses a StoreQuery in this way if it does not know the body. */
const isUnknownQuery = ({ code, values }: GraftError): boolean =>
  code === "INVALID_OPTION" && values.option === "query";

/** A command is uncertain if one copy of it went unanswered, even if the next copy was refused for its level. */
export const isLevelRefusal = (error: unknown): boolean =>
  hasCode(isGraftError(error) && error.code === "UNCERTAIN" ? error.cause : error, "FEATURE_NOT_ENABLED");
