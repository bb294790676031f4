/**
 * Decides whether a client's message is meant for this cluster.
 *
 * Invariant: a message that names another cluster is never served, and neither is one that names no cluster while a
 * rival leads too. NATS would give such messages to either leader at random.
 */
import { type ClientResponse, failureResponse } from "../../service/ports/client-listener.ts";

/** `expectedId` is the id that the message names, and null or empty if it names none. */
export const isMeantFor = (ownId: string, expectedId: string | null, rivalId: string | null): boolean =>
  expectedId ? expectedId === ownId : rivalId === null;

/**
 * Returns the refusal of a message that names `expectedId`, or null if it may be served. Its code makes every client
 * try again, because the right cluster may get the next attempt.
 */
export function clusterRefusal(
  expectedId: string | null,
  ownId: string,
  rivalId: string | null,
): ClientResponse | null {
  if (isMeantFor(ownId, expectedId, rivalId)) return null;
  if (expectedId) return failureResponse("NOT_LEADER", `this node belongs to the cluster ${ownId}, not ${expectedId}`);
  const reason = `two clusters of this name have a leader (${ownId} and ${rivalId}), and the request names neither`;
  return failureResponse("NOT_LEADER", reason);
}
