/**
 * What is said on `graft.<cluster>.members`: JSON, so that any tool for NATS will do.
 *
 *     asked      {"type":"list"}, or nothing at all
 *                {"type":"remove","id":"n1"}
 *                {"type":"lead","id":"n2"}, or without an id
 *     answered   {"type":"members","cluster":...,"term":...,"members":[{"id":...,"role":...,"silentMs":...,"behind":...}]}
 *                {"type":"done"}
 *                {"type":"error","code":...,"message":...,"values":{...}}
 *
 * Law: what is none of these is null, and does nothing.
 */
import { type ErrorCode, type ErrorValues, GraftError, isGraftError, reasonOf } from "../errors.ts";
import type { MembersReport, MembersRequest } from "../ports/members.ts";
import { objectIn } from "./json.ts";
import { isName } from "./names.ts";

export type MembersAnswer =
  | ({ readonly type: "members" } & MembersReport)
  | { readonly type: "done" }
  | { readonly type: "error"; readonly code: ErrorCode; readonly message: string; readonly values: ErrorValues };

/** More than a request takes. */
const REQUEST_BYTES_MAX = 1024;

const LIST: MembersRequest = { type: "list" };

export const encodeMembersMessage = (message: MembersRequest | MembersAnswer): Uint8Array =>
  new TextEncoder().encode(JSON.stringify(message));

export function requestFrom(bytes: Uint8Array): MembersRequest | null {
  if (bytes.length === 0) return LIST;
  const message = objectIn(bytes, REQUEST_BYTES_MAX);
  if (message === null) return null;
  const { type, id = null } = message;
  if (type === "list") return LIST;
  if (type === "remove" && isName(id)) return { type, id };
  return type === "lead" && (id === null || isName(id)) ? { type, id } : null;
}

/** Of whoever was asked: its form is taken on trust. */
export function answerFrom(bytes: Uint8Array): MembersAnswer | null {
  const message = objectIn(bytes);
  return message !== null && (message.type === "members" || message.type === "done" || message.type === "error")
    ? (message as unknown as MembersAnswer)
    : null;
}

/** What a request has come to that threw `error`. */
export function errorAnswer(error: unknown): MembersAnswer {
  if (isGraftError(error)) return { type: "error", code: error.code, message: error.message, values: error.values };
  const message = reasonOf(error);
  return { type: "error", code: "INVARIANT_BROKEN", message, values: { reason: message } };
}

export const errorOf = ({ code, message, values }: Extract<MembersAnswer, { type: "error" }>): GraftError =>
  new GraftError(code, message, values);
