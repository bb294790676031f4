/** Builds the errors with which the driver stops or refuses a request. */

import { GraftError, isGraftError, reasonError, reasonOf } from "../../errors.ts";
import type { NodeId } from "../core/types.ts";

/** Returns a GraftError unchanged, and wraps any other error as the cause of a GraftError with `code`. */
export function withErrorCode(
  error: unknown,
  code: "STORAGE_FAILED" | "INVARIANT_BROKEN" | "HOOK_FAILED" | "STATE_NOT_SAVED",
): GraftError {
  if (isGraftError(error)) return error;
  return reasonError(code, reasonOf(error), { cause: error });
}

export const duplicateId = (node: NodeId): GraftError =>
  new GraftError(
    "DUPLICATE_ID",
    `another process runs as ${node} on a copy of its data folder: restart only one of them, and let the other \`join\` with an empty folder and its own id`,
    { node },
  );

export const notRecording = (node: NodeId): GraftError =>
  new GraftError("NOT_RECORDING", `${node} keeps no recording: start it with \`record\``, { node });

export const notLeader = (node: NodeId): GraftError =>
  new GraftError("NOT_LEADER", `${node} is not the leader`, { node });

export function supervised(cluster: string): GraftError {
  const message = `one program runs all nodes of the cluster ${cluster}, and only that program can add or remove them`;
  return new GraftError("CLUSTER_SUPERVISED", message, { cluster });
}
