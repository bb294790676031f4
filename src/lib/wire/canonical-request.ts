/**
 * Gives a request for the built-in store one meaning, before anything else reads it.
 *
 * Protobuf has many encodings of one message: unknown fields may come first, a tag may be padded, and the last member
 * of a oneof counts. A query is therefore decoded here, and replaced by the encoding of what was decoded.
 *
 * Invariant: a canonical query is in the compact format, is empty, or is one body that begins with its tag. So its
 * priority, its permission and its feature level, which follow from that tag, are those of the body that is executed.
 */
import type { ClientRequest } from "../service/ports/client-listener.ts";
import { isKvFormat } from "../service/ports/store.ts";
import { boundsProblem } from "./bounds.ts";
import { STORE_REQUEST } from "./shapes.ts";
import { type StoreQuery, storeQueries } from "./store-codec.ts";

/** The store refuses a message without a body as invalid. */
const NO_BODY = new Uint8Array();

const isWithinBounds = (bytes: Uint8Array): boolean => boundsProblem(bytes, STORE_REQUEST) === null;

export function canonicalRequest(request: ClientRequest): ClientRequest {
  if (request.type === "read" && request.store !== undefined)
    return { ...request, query: canonicalQuery(request.query) };
  if (request.type !== "propose" || (request.pipelining?.target ?? "machine") === "machine") return request;
  // Only the store decodes a command, so it needs no more than the bounds.
  return isKvFormat(request.command) || isWithinBounds(request.command) ? request : { ...request, command: NO_BODY };
}

function canonicalQuery(bytes: Uint8Array): Uint8Array {
  if (isKvFormat(bytes)) return bytes;
  const query = isWithinBounds(bytes) ? storeQueries.decode(bytes) : null;
  return query === null ? NO_BODY : storeQueries.encode(query as StoreQuery);
}
