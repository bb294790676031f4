/**
 * A client's side of the cluster ids in ClientRequest and ClientResponse (raft.proto), and of its own name. They
 * concern a whole NATS message, and are appended to it after it has been encoded, which protobuf reads as one message.
 */
import { boundsProblem } from "./bounds.ts";
import { requestEncoder, responseDecoder } from "./client-schema.ts";
import { isName } from "./names.ts";
import { copyOf, tryDecode } from "./protobuf.ts";
import { CLIENT_ANSWERS } from "./shapes.ts";

/** An upper bound for what the id of one cluster adds to a message. */
export const CLUSTER_FIELD_BYTES_MAX = 66;

/** Who has sent a response. */
export interface Responder {
  readonly clusterId: string;
  /** Another cluster of the same name that has a leader. Only a refusal names one. */
  readonly rivalId: string | null;
}

/** Who has sent a response, and whether the response is a failure. */
export interface ResponseOrigin extends Responder {
  readonly isFailure: boolean;
}

/** Returns the bytes that name `clusterId` in a request. Those for null ask the cluster for its id. */
export const encodeExpectedCluster = (clusterId: string | null): Uint8Array =>
  copyOf(requestEncoder.encode({ clusterId: clusterId ?? "" }).finish(true));

/** Returns the bytes that name the client in a request. */
export const encodeClientName = (name: string): Uint8Array =>
  copyOf(requestEncoder.encode({ clientName: Buffer.from(name) }).finish(true));

/** Returns null unless `bytes` are a response that names its cluster. */
export function responderIn(bytes: Uint8Array): ResponseOrigin | null {
  const wire = boundsProblem(bytes, CLIENT_ANSWERS) === null ? tryDecode(responseDecoder, bytes) : null;
  if (wire === null || !isName(wire.clusterId)) return null;
  const rivalId = isName(wire.rivalId) ? wire.rivalId : null;
  return { clusterId: wire.clusterId, rivalId, isFailure: wire.body === "failure" };
}
