/**
 * Encodes and decodes client requests and responses (ClientRequest and ClientResponse in raft.proto).
 *
 * Decoding never throws, and checks the bounds first. A decoded command is a view of the input, because the log makes
 * its own copy. All other decoded bytes are copies.
 *
 * Missing information never means "not executed". An absent flag promises nothing, and a client treats an unreadable
 * response like a missing one.
 */
import { types } from "node:util";
import { GraftError, invalidOption } from "../errors.ts";
import {
  type ClientErrorCode,
  type ClientRequest,
  type ClientResponse,
  HOLD_MS_MAX,
  type Target,
  WINDOW_MAX,
} from "../raft/ports/client-listener.ts";
import type { DecodeProblem } from "../raft/ports/codec.ts";
import { boundsProblem } from "./bounds.ts";
import { checkedCount, isCount } from "./counts.ts";
import { isName } from "./names.ts";
import { ClientProposal } from "./proposal.ts";
import {
  bytesFrom,
  copyOf,
  ClientRequest as RequestSchema,
  ClientResponse as ResponseSchema,
  tryDecode,
  type WireRequest,
  type WireResponse,
} from "./schema.ts";
import { CLIENT_REQUEST, CLIENT_RESPONSE, TEXT_BYTES_MAX } from "./shapes.ts";

export interface ClientCodecOptions {
  /** The size limit of a command or query. The default is 256 KiB. */
  readonly commandBytesMax?: number;
  /**
   * The size limit of an encoded response. The default is 1 MiB minus 4 KiB, which fits the default limit of a NATS
   * server.
   */
  readonly responseBytesMax?: number;
}

export type DecodedRequest =
  | { readonly ok: true; readonly request: ClientRequest }
  | { readonly ok: false; readonly problem: DecodeProblem };

export type DecodedResponse =
  | { readonly ok: true; readonly response: ClientResponse }
  | { readonly ok: false; readonly problem: DecodeProblem };

export interface ClientCodec {
  /**
   * `resultBytesMax` replaces that of a read.
   * @throws GraftError TOO_LARGE, or INVALID_OPTION if the content is not bytes; RangeError if a number is not a count.
   */
  encodeRequest(request: ClientRequest, resultBytesMax?: number): Uint8Array;
  decodeRequest(bytes: Uint8Array): DecodedRequest;
  /** @throws RangeError if a number is not a count, or if the response is too large. */
  encodeResponse(response: ClientResponse): Uint8Array;
  decodeResponse(bytes: Uint8Array): DecodedResponse;
}

export const COMMAND_BYTES_MAX = 256 * 1024;
export const RESPONSE_BYTES_MAX = 1024 * 1024 - 4096;

/**
 * Covers the tags, the lengths, the client id and the sequence number, and leaves space for fields that later clients
 * add.
 */
const REQUEST_OVERHEAD_BYTES = 256;

export function createClientCodec(options: ClientCodecOptions = {}): ClientCodec {
  const commandBytesMax = options.commandBytesMax ?? COMMAND_BYTES_MAX;
  const responseBytesMax = options.responseBytesMax ?? RESPONSE_BYTES_MAX;
  return {
    encodeRequest: (request, resultBytesMax) => encodeRequest(request, commandBytesMax, resultBytesMax),
    decodeRequest: (bytes) => decodeRequest(bytes, commandBytesMax),
    encodeResponse: (response) => encodeResponse(response, responseBytesMax),
    decodeResponse: (bytes) => decodeResponse(bytes, responseBytesMax),
  };
}

const refused = (problem: DecodeProblem) => ({ ok: false, problem }) as const;

function encodeRequest(request: ClientRequest, commandBytesMax: number, acceptedBytes?: number): Uint8Array {
  if (request.type === "register") return RequestSchema.encode({ register: {} }).finish(true);
  if (request.type === "propose")
    return proposalOf(request.command, commandBytesMax).inSession(
      request.clientId,
      request.sequence,
      request.pipelining,
    );
  const query = bounded(checkedBytes("query", request.query), commandBytesMax);
  const stale = request.consistency === "stale";
  const resultBytesMax = checkedCount(acceptedBytes ?? request.resultBytesMax ?? 0, "resultBytesMax");
  if (request.store === undefined) return RequestSchema.encode({ read: { stale, query, resultBytesMax } }).finish(true);
  return RequestSchema.encode({
    storeRead: { stale, query, resultBytesMax, waitMs: checkedCount(request.store.waitMs, "waitMs") },
  }).finish(true);
}

/**
 * Copies `command` into a proposal.
 * @throws GraftError TOO_LARGE, or INVALID_OPTION if `command` is not bytes
 */
export const proposalOf = (command: Uint8Array, bytesMax = COMMAND_BYTES_MAX): ClientProposal =>
  new ClientProposal(copyOf(bounded(checkedBytes("command", command), bytesMax)));

/**
 * Works like `proposalOf`, without a copy, for a command that the library has encoded itself.
 * @throws GraftError TOO_LARGE
 */
export const ownProposalOf = (command: Uint8Array): ClientProposal =>
  new ClientProposal(bounded(command, COMMAND_BYTES_MAX));

/** @throws GraftError TOO_LARGE, or INVALID_OPTION if `query` is not bytes */
export const copiedQuery = (query: Uint8Array): Uint8Array =>
  copyOf(bounded(checkedBytes("query", query), COMMAND_BYTES_MAX));

function bounded(bytes: Uint8Array, bytesMax: number): Uint8Array {
  if (bytes.length > bytesMax) throw tooLarge(bytes.length, bytesMax);
  return bytes;
}

export const tooLarge = (bytes: number, allowedBytes: number): GraftError =>
  new GraftError("TOO_LARGE", `${bytes} bytes, but at most ${allowedBytes} are allowed`, { bytes, allowedBytes });

/**
 * Checks the type at run time, for JavaScript callers. protobufjs would read a string as base64, and a typed array
 * would read its digits as numbers, so the wrong bytes would be stored. A Uint8Array from another realm, such as a test
 * runner's, is accepted.
 * @throws GraftError INVALID_OPTION
 */
export function checkedBytes(option: string, value: unknown): Uint8Array {
  if (types.isUint8Array(value)) return value;
  const kind = Object.prototype.toString.call(value).slice("[object ".length, -1);
  throw invalidOption(option, kind, "Uint8Array, Buffer");
}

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
      return submitFrom(submitExtended, "extended");
    case "read":
      return readFrom(read);
    case "storeRead": {
      const waitMs = storeRead?.waitMs ?? 0;
      if (!isCount(waitMs) || waitMs > HOLD_MS_MAX) return "outOfRange";
      const request = readFrom(storeRead);
      request.store = { waitMs };
      return request;
    }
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

function submitFrom(wire: WireRequest["submitExtended"], target: Target): ClientRequest | DecodeProblem {
  const request = proposeFrom(wire);
  if (typeof request === "string") return request;
  const { clientId, sequence, command } = request;
  const floor = wire?.floor ?? 0;
  if ((floor === 0) !== (sequence === 0) || floor > sequence || sequence - floor >= WINDOW_MAX) return "outOfRange";
  return { type: "propose", clientId, sequence, command, pipelining: { floor, target } };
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

/** In the order of their numbers in raft.proto, which start at 1. */
const CODES: readonly ClientErrorCode[] = [
  "NOT_LEADER",
  "OVERLOADED",
  "TOO_LARGE",
  "SESSION_EXPIRED",
  "UNCERTAIN",
  "INVALID_REQUEST",
  "NODE_STOPPED",
  "FEATURE_NOT_ENABLED",
  "OUT_OF_ORDER",
  "UNKNOWN_NAMESPACE",
];

function encodeResponse(response: ClientResponse, responseBytesMax: number): Uint8Array {
  const bytes = ResponseSchema.encode(response.type === "ok" ? wireDone(response) : wireFailure(response)).finish(true);
  if (bytes.length > responseBytesMax) throw new RangeError(`${bytes.length} bytes: allowed are ${responseBytesMax}`);
  return bytes;
}

const wireDone = ({ index, result }: Extract<ClientResponse, { type: "ok" }>): WireResponse => ({
  done: { index: checkedCount(index, "index"), result },
});

const wireFailure = (response: Extract<ClientResponse, { type: "error" }>): WireResponse => ({
  failure: {
    code: CODES.indexOf(response.code) + 1,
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

function decodeResponse(bytes: Uint8Array, responseBytesMax: number): DecodedResponse {
  if (bytes.length > responseBytesMax) return refused("tooLarge");
  const response = parseResponse(bytes);
  return typeof response === "string" ? refused(response) : { ok: true, response };
}

function parseResponse(bytes: Uint8Array): ClientResponse | DecodeProblem {
  const problem = boundsProblem(bytes, CLIENT_RESPONSE);
  if (problem !== null) return problem;
  const wire = tryDecode(ResponseSchema, bytes);
  return wire === null ? "malformed" : responseFrom(wire);
}

function responseFrom({ body, done, failure }: WireResponse): ClientResponse | DecodeProblem {
  if (body === "done") {
    const index = done?.index ?? 0;
    return isCount(index) ? { type: "ok", index, result: copyOf(bytesFrom(done?.result)) } : "outOfRange";
  }
  if (body !== "failure") return "unknownBody";
  const mayHaveExecuted = failure?.notExecuted !== true;
  // For a code from a later version, only the flag matters: it says whether the request may have been executed.
  const code = CODES[(failure?.code ?? 0) - 1] ?? (mayHaveExecuted ? "UNCERTAIN" : "INVALID_REQUEST");
  const leader = isName(failure?.leader) ? failure.leader : null;
  const response = { type: "error", code, message: failure?.message ?? "", mayHaveExecuted, leader } as const;
  if (failure?.resultBytes) return { ...response, resultBytes: Math.min(failure.resultBytes, RESPONSE_BYTES_MAX) };
  if (!failure?.nodes) return response;
  return { ...response, nodes: failure.nodes, ...(failure.command ? { command: failure.command } : {}) };
}
