/**
 * A client's side of ClientRequest and ClientResponse in raft.proto: encodes requests and decodes responses.
 * `listener-codec.ts` has the leader's side. Decoding never throws, checks the bounds first, and copies all bytes.
 *
 * Missing information never means "not executed". An absent flag promises nothing, and a client treats an unreadable
 * response like a missing one.
 */

import { createHash } from "node:crypto";
import { types } from "node:util";
import { invalidOption } from "../errors.ts";
import { tooLarge } from "../limit-errors.ts";
import type { ClientErrorCode, ClientRequest, ClientResponse } from "../service/ports/client-listener.ts";
import type { LifetimeRule } from "../service/ports/lifetime-rule.ts";
import { boundsProblem } from "./bounds.ts";
import { requestEncoder, responseDecoder } from "./client-schema.ts";
import { CLUSTER_FIELD_BYTES_MAX } from "./cluster-ids.ts";
import type { DecodeProblem } from "./codec-types.ts";
import { checkedCount, isCount } from "./counts.ts";
import { isName } from "./names.ts";
import { ClientProposal, type ProposalHooks } from "./proposal.ts";
import { bytesFrom, copyOf, tryDecode } from "./protobuf.ts";
import type { WireResponse } from "./schema.ts";
import { CLIENT_RESPONSE } from "./shapes.ts";

export type DecodedResponse =
  | { readonly ok: true; readonly response: ClientResponse; readonly electionTimeoutMaxMs?: number }
  | { readonly ok: false; readonly problem: DecodeProblem };

export interface CallerCodec {
  /**
   * `resultBytesMax` replaces that of a read.
   * @throws GraftError TOO_LARGE, or INVALID_OPTION if the content is not bytes; RangeError if a number is not a count.
   */
  encodeRequest(request: ClientRequest, resultBytesMax?: number): Uint8Array;
  decodeResponse(bytes: Uint8Array): DecodedResponse;
}

export const COMMAND_BYTES_MAX = 256 * 1024;
export const RESPONSE_BYTES_MAX = 1024 * 1024 - 4096;

export const createCallerCodec = (
  commandBytesMax = COMMAND_BYTES_MAX,
  responseBytesMax = RESPONSE_BYTES_MAX,
): CallerCodec => ({
  encodeRequest: (request, resultBytesMax) => encodeRequest(request, commandBytesMax, resultBytesMax),
  decodeResponse: (bytes) => decodeResponse(bytes, responseBytesMax),
});

const refused = (problem: DecodeProblem) => ({ ok: false, problem }) as const;

function encodeRequest(request: ClientRequest, commandBytesMax: number, acceptedBytes?: number): Uint8Array {
  if (request.type === "register") return requestEncoder.encode({ register: {} }).finish(true);
  if (request.type === "propose")
    return proposalOf(request.command, commandBytesMax).inSession(
      request.clientId,
      request.sequence,
      request.pipelining,
    );
  const query = bounded("query", checkedBytes("query", request.query), commandBytesMax);
  const stale = request.consistency === "stale";
  const resultBytesMax = checkedCount(acceptedBytes ?? request.resultBytesMax ?? 0, "resultBytesMax");
  const { knownDigest = null } = request;
  if (request.store === undefined)
    return requestEncoder.encode({ read: { stale, query, resultBytesMax, knownDigest } }).finish(true);
  const waitMs = checkedCount(request.store.waitMs, "waitMs");
  const creditBytes = checkedCount(request.store.creditBytes ?? 0, "creditBytes");
  return requestEncoder.encode({ storeRead: { stale, query, resultBytesMax, waitMs, creditBytes } }).finish(true);
}

/**
 * Copies `command` into a proposal.
 * @throws GraftError TOO_LARGE, or INVALID_OPTION if `command` is not bytes
 */
export const proposalOf = (command: Uint8Array, bytesMax = COMMAND_BYTES_MAX): ClientProposal =>
  new ClientProposal(copyOf(bounded("command", checkedBytes("command", command), bytesMax)));

/**
 * Works like `proposalOf`, without a copy, for a command that the library has encoded itself.
 * @throws GraftError TOO_LARGE
 */
export const ownProposalOf = (command: Uint8Array, hooks?: ProposalHooks, rule?: LifetimeRule): ClientProposal =>
  new ClientProposal(bounded("command", command, COMMAND_BYTES_MAX), hooks, rule);

export const RESULT_DIGEST_BYTES = 32;

/** Returns the digest by which a read names a result that its client has (`Read.known_digest`). */
export const resultDigest = (result: Uint8Array): Uint8Array => createHash("sha256").update(result).digest();

/** @throws GraftError TOO_LARGE, or INVALID_OPTION if `query` is not bytes */
export const copiedQuery = (query: Uint8Array): Uint8Array =>
  copyOf(bounded("query", checkedBytes("query", query), COMMAND_BYTES_MAX));

function bounded(what: "command" | "query", bytes: Uint8Array, bytesMax: number): Uint8Array {
  if (bytes.length > bytesMax) throw tooLarge({ what }, bytes.length, bytesMax);
  return bytes;
}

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

/** In the order of their numbers in raft.proto, which start at 1. */
export const CLIENT_ERROR_CODES: readonly ClientErrorCode[] = [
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

function decodeResponse(bytes: Uint8Array, responseBytesMax: number): DecodedResponse {
  if (bytes.length > responseBytesMax + CLUSTER_FIELD_BYTES_MAX) return refused("tooLarge");
  const problem = boundsProblem(bytes, CLIENT_RESPONSE);
  if (problem !== null) return refused(problem);
  const wire = tryDecode(responseDecoder, bytes);
  const response = wire === null ? "malformed" : responseFrom(wire);
  if (typeof response === "string") return refused(response);
  const electionTimeoutMaxMs = wire?.done?.electionTimeoutMaxMs;
  return electionTimeoutMaxMs ? { ok: true, response, electionTimeoutMaxMs } : { ok: true, response };
}

function doneFrom(done: WireResponse["done"]): ClientResponse | DecodeProblem {
  const index = done?.index ?? 0;
  const follows = done?.follows ?? 0;
  if (!isCount(index) || !isCount(follows)) return "outOfRange";
  const result = copyOf(bytesFrom(done?.result));
  const more = done?.more === true;
  return more || follows !== 0 ? { type: "ok", index, result, follows, more } : { type: "ok", index, result };
}

function responseFrom({ body, done, failure }: WireResponse): ClientResponse | DecodeProblem {
  if (body === "done") return doneFrom(done);
  if (body !== "failure") return "unknownBody";
  const mayHaveExecuted = failure?.notExecuted !== true;
  // For a code from a later version, only the flag matters: it says whether the request may have been executed.
  const code = CLIENT_ERROR_CODES[(failure?.code ?? 0) - 1] ?? (mayHaveExecuted ? "UNCERTAIN" : "INVALID_REQUEST");
  const leader = isName(failure?.leader) ? failure.leader : null;
  const response = { type: "error", code, message: failure?.message ?? "", mayHaveExecuted, leader } as const;
  if (failure?.resultBytes) return { ...response, resultBytes: Math.min(failure.resultBytes, RESPONSE_BYTES_MAX) };
  if (!failure?.nodes) return response;
  return { ...response, nodes: failure.nodes, ...(failure.command ? { command: failure.command } : {}) };
}
