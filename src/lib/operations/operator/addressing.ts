/**
 * Directs an operator's request to one process. The subject names only an id, and a replaced node or a node of an
 * earlier cluster may run under the same id. Its answer would pass for the member's, and its refusal would hide a
 * change that the member has made (docs/internals/architecture.md, rule 10).
 *
 * So a request names the incarnation that it is for, and other processes stay silent.
 */
import type { NodeId } from "../../raft/core/types.ts";
import { objectIn } from "../../wire/json.ts";
import type { NodeStatus } from "./node-status.ts";

export interface Addressee {
  readonly id: NodeId;
  readonly incarnation: string;
}

/** Returns the address of the process that has sent `status`. */
export const addresseeOf = ({ id, incarnation }: NodeStatus): Addressee => ({ id, incarnation });

/** `request` is a JSON object, or empty. */
export const addressed = (request: Uint8Array, { incarnation }: Addressee): Uint8Array =>
  Buffer.from(JSON.stringify({ ...objectIn(request), incarnation }));

/** Returns the incarnation that a request names, or undefined if the request is for every process that receives it. */
export const incarnationIn = (request: Uint8Array, bytesMax: number): unknown =>
  objectIn(request, bytesMax)?.incarnation;
