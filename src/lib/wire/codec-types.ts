/**
 * The port that converts frames to bytes and back. `decode` never throws. It checks the size and range of all input, so
 * the core can trust every value that it returns.
 */
import type { Message } from "../raft/core/message.ts";
import type { Member } from "../raft/core/types.ts";

export interface Frame {
  readonly clusterId: string;
  /**
   * A random value for each run of the sender's process. It lets a node tell its own delayed frames from those of a
   * duplicate node.
   */
  readonly boot: string;
  readonly from: Member;
  /** null in a presence frame, which only announces the sender. Otherwise `message.from` equals `from`. */
  readonly message: Message | null;
  /** In a presence frame that responds to a frame with the sender's own id: the `boot` of that frame. */
  readonly answers?: string;
}

export type DecodeProblem =
  | "tooLarge"
  | "malformed"
  | "unknownVersion"
  | "unknownBody"
  | "outOfRange"
  /** The cluster has a key, and the frame was not signed with a known key or was altered afterwards. */
  | "unauthenticated"
  /** This node has no key, and the frame has a signature. */
  | "unexpectedSignature";

export type DecodedFrame =
  | { readonly ok: true; readonly frame: Frame }
  | { readonly ok: false; readonly problem: DecodeProblem };

export interface Codec {
  encode(frame: Frame): Uint8Array;
  decode(bytes: Uint8Array): DecodedFrame;
}
