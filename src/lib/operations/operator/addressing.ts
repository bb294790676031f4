/**
 * Directs an operator's request to one process. The subject names only an id, and a replaced node or a node of an
 * earlier cluster may run under the same id. Its answer would pass for the member's, and its refusal would hide a
 * change that the member has made (docs/internals/architecture.md, rule 10).
 *
 * So a request names the incarnation that it is for, and other processes stay silent. Before version 0.11 a node
 * ignores that field and answers anyway, so the addressee also marks each reply with a leading "@".
 */
import type { NodeId } from "../../raft/core/types.ts";
import { objectIn } from "../../wire/json.ts";
import type { NodeStatus } from "./node-status.ts";

const MARK = Buffer.from("@");
export const REPLY_MARK_BYTES = MARK.length;

export interface Addressee {
  readonly id: NodeId;
  /** Without it, every process with the id may answer. */
  readonly incarnation?: string | undefined;
  /** True if the process runs version 0.11 or later, so that an unmarked reply comes from another process. */
  readonly marksReplies?: boolean;
}

/** Returns the address of the process that has sent `status`. */
export const addresseeOf = ({ id, incarnation, report }: NodeStatus): Addressee => ({
  id,
  incarnation: incarnation ?? report?.incarnation,
  marksReplies: incarnation !== undefined,
});

/** `request` is a JSON object, or empty. */
export const addressed = (request: Uint8Array, { incarnation }: Addressee): Uint8Array =>
  incarnation === undefined ? request : Buffer.from(JSON.stringify({ ...objectIn(request), incarnation }));

/** Returns the incarnation that a request names, or undefined if the request is for every process that receives it. */
export const incarnationIn = (request: Uint8Array, bytesMax: number): unknown =>
  objectIn(request, bytesMax)?.incarnation;

export const marked = (reply: Uint8Array): Uint8Array => Buffer.concat([MARK, reply]);

/** Returns a reply without its mark, or null if it comes from another process than the addressee. */
export function replyOf({ marksReplies }: Addressee, reply: Uint8Array): Uint8Array | null {
  if (reply[0] === MARK[0]) return reply.subarray(REPLY_MARK_BYTES);
  return marksReplies === true ? null : reply;
}
