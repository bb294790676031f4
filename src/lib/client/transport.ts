/**
 * The transport that a session client needs. It sends bytes to the leader, and returns the reply or the reason why
 * there is none.
 *
 * An outcome says that no node received a request only if that is certain: the server answered 503, or nothing was
 * sent.
 */

import type { ClientCodec as WholeCodec } from "../wire/client-codec.ts";
import type { RequestOutcome } from "./requester.ts";

export type Reply = RequestOutcome;

/** If a method rejects, nothing was sent, and a retry would fail too. */
export interface ClientTransport {
  /** Sends a request to `graft.<cluster>.propose`. */
  propose(bytes: Uint8Array, timeoutMs: number): Promise<Reply>;
  /** Sends a request to `graft.<cluster>.read`. */
  read(bytes: Uint8Array, timeoutMs: number): Promise<Reply>;
  /**
   * Calls `callback` once, when a node next announces that it listens or when the transport closes. Returns a cancel
   * function.
   */
  onLeader(callback: () => void): () => void;
  /** How many such announcements have arrived. */
  readonly leaderAnnouncements: number;
  /** The node that requests go to, if it is known. */
  readonly listener?: string | null;
}

export type SessionCodec = Pick<WholeCodec, "encodeRequest" | "decodeResponse">;
