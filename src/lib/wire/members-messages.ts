/**
 * Encodes and decodes the administration messages on `graft.<cluster>.members`. They are JSON, so any NATS tool can
 * send them.
 *
 *     request    {"type":"list"}, or an empty message
 *                {"type":"remove","id":"n1","timeoutMs":20000}, where the timeout is optional
 *                {"type":"lead","id":"n2"}, where the id is optional
 *     answer     {"type":"members","cluster":...,"term":...,
 *                 "members":[{"id":...,"role":...,"silentMs":...,"behind":...}]}
 *                {"type":"done"}
 *                {"type":"error","code":...,"message":...,"values":{...}}
 *
 * A request may name a `clusterId`, and the list of members states one, with a `rivalId` if there is a rival. A leader
 * for whose cluster a request may not be meant answers {"type":"otherCluster","clusterId":...,"rivalId":...}, and
 * executes nothing.
 *
 * The decoders return null for anything else.
 */
import { type ErrorCode, type ErrorValues, GraftError, isGraftError, reasonOf } from "../errors.ts";
import type { MemberReport, MembersReport, MembersRequest } from "../raft/ports/members.ts";
import type { Responder } from "./cluster-ids.ts";
import { isCount } from "./counts.ts";
import { objectIn } from "./json.ts";
import {
  isFlag,
  isKnownOrLater,
  isNumber,
  isText,
  isValues,
  listOf,
  optional,
  orNull,
  shaped,
  tagged,
} from "./json-checks.ts";
import { isName } from "./names.ts";

export type MembersAnswer =
  | ({ readonly type: "members"; readonly clusterId: string; readonly rivalId?: string } & MembersReport)
  | ({ readonly type: "otherCluster" } & Responder)
  | { readonly type: "done" }
  | { readonly type: "error"; readonly code: ErrorCode; readonly message: string; readonly values: ErrorValues };

/** No valid request is this large. */
const REQUEST_BYTES_MAX = 1024;

/** The leader keeps no request for longer than this. */
export const REMOVAL_TIMEOUT_MS_MAX = 3_600_000;

const LIST: MembersRequest = { type: "list" };

/** A request, and the cluster that it is meant for. */
export type AddressedRequest = MembersRequest & { readonly clusterId?: string | undefined };

export const encodeMembersMessage = (message: AddressedRequest | MembersAnswer): Uint8Array =>
  new TextEncoder().encode(JSON.stringify(message));

export function requestFrom(bytes: Uint8Array): AddressedRequest | null {
  if (bytes.length === 0) return LIST;
  const message = objectIn(bytes, REQUEST_BYTES_MAX);
  if (message === null) return null;
  const { clusterId } = message;
  const request = requestIn(message);
  if (request === null || clusterId === undefined) return request;
  return isName(clusterId) ? { ...request, clusterId } : null;
}

function requestIn({ type, id = null, timeoutMs }: Readonly<Record<string, unknown>>): MembersRequest | null {
  if (type === "list") return LIST;
  if (type === "remove" && isName(id)) {
    if (timeoutMs === undefined) return { type, id };
    return isCount(timeoutMs) ? { type, id, timeoutMs: Math.min(timeoutMs, REMOVAL_TIMEOUT_MS_MAX) } : null;
  }
  return type === "lead" && (id === null || isName(id)) ? { type, id } : null;
}

const isMemberReport = shaped<MemberReport>({
  id: isName,
  role: isKnownOrLater,
  silentMs: isNumber,
  behind: orNull(isNumber),
  replaying: isFlag,
  appliedIndex: optional(isCount),
  featureLevel: optional(isCount),
});

const isAnswer = tagged<MembersAnswer>({
  members: {
    cluster: isText,
    clusterId: isName,
    rivalId: optional(isName),
    term: isCount,
    featureLevel: isCount,
    leaseMs: isNumber,
    members: listOf(isMemberReport),
    drainLeftMs: optional(isNumber),
  },
  done: {},
  otherCluster: { clusterId: isName, rivalId: orNull(isName) },
  error: { code: isKnownOrLater, message: isText, values: isValues },
});

export function answerFrom(bytes: Uint8Array): MembersAnswer | null {
  const message = objectIn(bytes);
  return isAnswer(message) ? message : null;
}

/** Converts an error that a request threw to an answer. */
export function errorAnswer(error: unknown): MembersAnswer {
  if (isGraftError(error)) return { type: "error", code: error.code, message: error.message, values: error.values };
  const message = reasonOf(error);
  return { type: "error", code: "INVARIANT_BROKEN", message, values: { reason: message } };
}

export const membersErrorOf = ({ code, message, values }: Extract<MembersAnswer, { type: "error" }>): GraftError =>
  new GraftError(code, message, values);
