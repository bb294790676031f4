/**
 * A client's side of batches: several client requests in one NATS message, and their answers (`ClientRequest.batch` and
 * `ClientResponse.answers` in raft.proto).
 *
 * The requests and answers stay encoded here. `client-codec.ts` decodes each one separately, so that a bad one does not
 * affect the others. Decoding returns views of the input.
 */
import { boundsProblem } from "./bounds.ts";
import { requestEncoder, responseDecoder } from "./client-schema.ts";
import { bytesFrom, tryDecode } from "./protobuf.ts";
import { BATCH_REQUESTS_MAX, CLIENT_ANSWERS } from "./shapes.ts";

export { BATCH_REQUESTS_MAX };

export interface BatchAnswer {
  /** The position of the request in its batch, starting at 0. */
  readonly position: number;
  /** An encoded ClientResponse. */
  readonly response: Uint8Array;
}

/** @throws RangeError if there are no requests, or more than BATCH_REQUESTS_MAX. */
export function encodeBatch(requests: readonly Uint8Array[]): Uint8Array {
  if (requests.length < 1 || requests.length > BATCH_REQUESTS_MAX)
    throw new RangeError(`${requests.length} requests: allowed are 1 to ${BATCH_REQUESTS_MAX}`);
  return requestEncoder.encode({ batch: { requests: [...requests] } }).finish(true);
}

/** Returns the answers to a batch, or null if `bytes` are not a valid list of answers. */
export function answersFrom(bytes: Uint8Array): readonly BatchAnswer[] | null {
  if (boundsProblem(bytes, CLIENT_ANSWERS) !== null) return null;
  const answers = tryDecode(responseDecoder, bytes)?.answers?.answers;
  return answers?.map(({ position, response }) => ({ position: position ?? 0, response: bytesFrom(response) })) ?? null;
}

/**
 * Whether `bytes` are a ClientResponse of any kind. Other subscribers of a subject, such as a
 * JetStream stream, reply too.
 */
export const isClientResponse = (bytes: Uint8Array): boolean =>
  boundsProblem(bytes, CLIENT_ANSWERS) === null && tryDecode(responseDecoder, bytes)?.body !== undefined;
