/**
 * The leader's side of ClientRequest and ClientResponse in raft.proto: decodes requests and batches,
 * and encodes their answers.
 *
 * Decoding never throws, and checks the bounds first. A decoded command is a view of the input, because the log makes
 * its own copy. A decoded query is a copy.
 */

import {
  type ClientRequest,
  type ClientResponse,
  CREDIT_BYTES_MAX,
  HOLD_MS_MAX,
  type Target,
  WINDOW_MAX,
} from "../service/ports/client-listener.ts";
import { isLifetimeRule } from "../service/ports/lifetime-rule.ts";
import { boundsProblem } from "./bounds.ts";
import type { BatchAnswer } from "./client-batches.ts";
import {
  type CallerCodec,
  CLIENT_ERROR_CODES,
  COMMAND_BYTES_MAX,
  createCallerCodec,
  RESPONSE_BYTES_MAX,
  RESULT_DIGEST_BYTES,
} from "./client-codec.ts";
import type { Responder } from "./cluster-ids.ts";
import type { DecodeProblem } from "./codec-types.ts";
import { checkedCount, isCount } from "./counts.ts";
import { bytesFrom, copyOf, tryDecode, writerFor } from "./protobuf.ts";
import {
  ClientRequest as RequestSchema,
  ClientResponse as ResponseSchema,
  type WireRequest,
  type WireResponse,
} from "./schema.ts";
import { CLIENT_BATCH, CLIENT_REQUEST, TEXT_BYTES_MAX } from "./shapes.ts";

export interface ClientCodecOptions {
  /** The size limit of a command or query. The default is 256 KiB. */
  readonly commandBytesMax?: number;
  /**
   * The size limit of an encoded response. The default is 1 MiB minus 4 KiB, which fits the default limit of a NATS
   * server.
   */
  readonly responseBytesMax?: number;
  /** Is stated in each successful response. */
  readonly electionTimeoutMaxMs?: number | undefined;
}

export type DecodedRequest =
  | { readonly ok: true; readonly request: ClientRequest }
  | { readonly ok: false; readonly problem: DecodeProblem };

export interface ClientCodec extends CallerCodec {
  decodeRequest(bytes: Uint8Array): DecodedRequest;
  /** @throws RangeError if a number is not a count, or if the response is too large. */
  encodeResponse(response: ClientResponse): Uint8Array;
}

/**
 * Covers the tags, the lengths, the client id and the sequence number, and leaves space for fields that later clients
 * add.
 */
const REQUEST_OVERHEAD_BYTES = 256;

/** An upper bound for the tags, the lengths and the index in a response. */
export const RESPONSE_OVERHEAD_BYTES = 64;

/** An upper bound for the tags, lengths and position that a batch adds to one response. */
export const ANSWER_OVERHEAD_BYTES = 16;

export function createClientCodec(options: ClientCodecOptions = {}): ClientCodec {
  const commandBytesMax = options.commandBytesMax ?? COMMAND_BYTES_MAX;
  const responseBytesMax = options.responseBytesMax ?? RESPONSE_BYTES_MAX;
  const timeoutMs = Math.ceil(options.electionTimeoutMaxMs ?? 0);
  return {
    ...createCallerCodec(commandBytesMax, responseBytesMax),
    decodeRequest: (bytes) => decodeRequest(bytes, commandBytesMax),
    encodeResponse: (response) =>
      encodeResponse(response.type === "ok" ? wireDone(response, timeoutMs) : wireFailure(response), responseBytesMax),
  };
}

const refused = (problem: DecodeProblem): DecodedRequest => ({ ok: false, problem });

const NOTHING = new Uint8Array();

function contentOf(request: ClientRequest): Uint8Array {
  if (request.type === "register") return NOTHING;
  return request.type === "propose" ? request.command : request.query;
}

function decodeRequest(bytes: Uint8Array, commandBytesMax: number): DecodedRequest {
  if (bytes.length > commandBytesMax + REQUEST_OVERHEAD_BYTES) return refused("tooLarge");
  const request = parseRequest(bytes);
  if (typeof request === "string") return refused(request);
  return contentOf(request).length > commandBytesMax ? refused("tooLarge") : { ok: true, request };
}

function parseRequest(bytes: Uint8Array): ClientRequest | DecodeProblem {
  const problem = boundsProblem(bytes, CLIENT_REQUEST);
  if (problem !== null) return problem;
  const wire = tryDecode(RequestSchema, bytes);
  return wire === null ? "malformed" : requestFrom(wire);
}

function requestFrom(wire: WireRequest): ClientRequest | DecodeProblem {
  const { body, propose, read, submit, submitExtended, storeRead } = wire;
  switch (body) {
    case "register":
      return { type: "register" };
    case "propose":
      return proposeFrom(propose);
    case "submit":
      return submitFrom(submit, submit?.store ? "store" : "machine");
    case "submitExtended":
      return submitFrom(submitExtended, "extended", submitExtended?.lifetimeRule ?? 0);
    case "read":
      return machineReadFrom(read);
    case "storeRead":
      return storeReadFrom(storeRead);
    default:
      return "unknownBody";
  }
}

function proposeFrom(wire: WireRequest["propose"]): Extract<ClientRequest, { type: "propose" }> | DecodeProblem {
  const clientId = wire?.clientId ?? 0;
  const sequence = wire?.sequence ?? 0;
  if (!isCount(clientId) || !isCount(sequence)) return "outOfRange";
  // Commands in a session are numbered from 1. Without a session, a sequence number would promise deduplication
  // that never happens.
  if ((clientId === 0) !== (sequence === 0)) return "outOfRange";
  return { type: "propose", clientId, sequence, command: bytesFrom(wire?.command) };
}

function submitFrom(
  wire: WireRequest["submit" | "submitExtended"],
  target: Target,
  lifetimeRule = 0,
): ClientRequest | DecodeProblem {
  const request = proposeFrom(wire);
  if (typeof request === "string") return request;
  const { clientId, sequence, command } = request;
  const floor = wire?.floor ?? 0;
  if ((floor === 0) !== (sequence === 0) || floor > sequence || sequence - floor >= WINDOW_MAX) return "outOfRange";
  if (lifetimeRule === 0) return { type: "propose", clientId, sequence, command, pipelining: { floor, target } };
  if (!isLifetimeRule(lifetimeRule)) return "outOfRange";
  return { type: "propose", clientId, sequence, command, pipelining: { floor, target, lifetimeRule } };
}

/** Optional fields are assigned, because V8 is slow at spreading an object and adding a field. */
type ReadRequest = { -readonly [Field in keyof Read]: Read[Field] };
type Read = Extract<ClientRequest, { type: "read" }>;

function readFrom(wire: WireRequest["read"]): ReadRequest {
  const consistency = wire?.stale === true ? "stale" : "linearizable";
  const request: ReadRequest = { type: "read", consistency, query: copyOf(bytesFrom(wire?.query)) };
  if (wire?.resultBytesMax) request.resultBytesMax = wire.resultBytesMax;
  return request;
}

function machineReadFrom(wire: WireRequest["read"]): ReadRequest | DecodeProblem {
  const request = readFrom(wire);
  const knownDigest = bytesFrom(wire?.knownDigest);
  if (knownDigest.length === 0) return request;
  if (knownDigest.length !== RESULT_DIGEST_BYTES) return "outOfRange";
  request.knownDigest = copyOf(knownDigest);
  return request;
}

function storeReadFrom(wire: WireRequest["storeRead"]): ReadRequest | DecodeProblem {
  const waitMs = wire?.waitMs ?? 0;
  const creditBytes = wire?.creditBytes ?? 0;
  if (!isCount(waitMs) || waitMs > HOLD_MS_MAX) return "outOfRange";
  if (!isCount(creditBytes) || creditBytes > CREDIT_BYTES_MAX) return "outOfRange";
  const request = readFrom(wire);
  request.store = creditBytes === 0 ? { waitMs } : { waitMs, creditBytes };
  return request;
}

function encodeResponse(response: WireResponse, responseBytesMax: number): Uint8Array {
  const writer = writerFor((response.done?.result?.length ?? 0) + RESPONSE_OVERHEAD_BYTES);
  const bytes = ResponseSchema.encode(response, writer).finish(true);
  if (bytes.length > responseBytesMax) throw new RangeError(`${bytes.length} bytes: allowed are ${responseBytesMax}`);
  return bytes;
}

const wireDone = (
  { index, result, follows = 0, more = false }: Extract<ClientResponse, { type: "ok" }>,
  electionTimeoutMaxMs: number,
): WireResponse => ({
  done: { index: checkedCount(index, "index"), result, follows, more, electionTimeoutMaxMs },
});

const wireFailure = (response: Extract<ClientResponse, { type: "error" }>): WireResponse => ({
  failure: {
    code: CLIENT_ERROR_CODES.indexOf(response.code) + 1,
    message: cut(response.message),
    notExecuted: !response.mayHaveExecuted,
    leader: response.leader ?? "",
    nodes: cut(response.nodes ?? ""),
    command: cut(response.command ?? ""),
    resultBytes: response.resultBytes ?? 0,
  },
});

/** Truncates a text to TEXT_BYTES_MAX bytes of UTF-8. A UTF-16 code unit takes at most three bytes. */
const cut = (text: string): string => (text.length * 3 <= TEXT_BYTES_MAX ? text : text.slice(0, TEXT_BYTES_MAX / 3));

/** What a client's NATS message says apart from its requests. */
export interface ClientMessage {
  /** The encoded requests, or null if the message is not a valid batch. */
  readonly batch: readonly Uint8Array[] | null;
  /** The cluster that the message is meant for. It is "" if the sender asks for the id, and null if it does not. */
  readonly clusterId: string | null;
  /** The sender's name as UTF-8, or null. It is a view of the message. */
  readonly clientName: Uint8Array | null;
}

export function clientMessageFrom(bytes: Uint8Array): ClientMessage {
  const wire = boundsProblem(bytes, CLIENT_BATCH) === null ? tryDecode(RequestSchema, bytes) : null;
  const requests = wire?.batch?.requests ?? [];
  const clientName = wire?.clientName?.length ? wire.clientName : null;
  return { batch: requests.length === 0 ? null : requests, clusterId: wire?.clusterId ?? null, clientName };
}

/** Returns the bytes that are appended to a response to name its cluster (`cluster-ids.ts`). */
export const encodeResponder = ({ clusterId, rivalId }: Responder): Uint8Array =>
  copyOf(ResponseSchema.encode({ clusterId, rivalId }).finish(true));

export function encodeAnswers(answers: readonly BatchAnswer[]): Uint8Array {
  const bytes = answers.reduce(
    (sum, { response }) => sum + response.length + ANSWER_OVERHEAD_BYTES,
    ANSWER_OVERHEAD_BYTES,
  );
  return ResponseSchema.encode({ answers: { answers: [...answers] } }, writerFor(bytes)).finish(true);
}
