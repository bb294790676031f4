/**
 * The transport that a session client needs. It sends bytes to the leader, and returns the reply or the reason why
 * there is none.
 *
 * An outcome says that no node received a request only if that is certain: the server answered 503, or nothing was
 * sent.
 */

export type RequestOutcome =
  /** `bytes` is an encoded ClientResponse. */
  | { readonly kind: "reply"; readonly bytes: Uint8Array }
  /** The subject has no subscriber, so no node received the request. */
  | { readonly kind: "noResponders" }
  /** A node may have received the request. */
  | { readonly kind: "timedOut" }
  /** Another node listens now. The previous listener may have received the request. */
  | { readonly kind: "leaderChanged" }
  /** If `wasSent` is false, no node received the request. */
  | { readonly kind: "disconnected"; readonly wasSent: boolean }
  /** The caller closed the requester. If `wasSent` is false, no node received the request. */
  | { readonly kind: "closed"; readonly wasSent: boolean };

export interface RequestOptions {
  /** The request may wait until this time instead of its timeout, while the line is too busy to have carried it and its reply. */
  readonly deadlineMs?: number;
  /** Called when the request's time is over. A later time replaces the timeout, and `deadlineMs` if that is earlier. */
  readonly postponedToMs?: () => number;
  /** The request does not wait for others to share its message. */
  readonly isUrgent?: boolean;
  /** Sees each reply first. If it returns true, the request keeps waiting. The bytes are valid only during the call. */
  readonly takePush?: ((bytes: Uint8Array) => boolean) | undefined;
}

export type Reply = RequestOutcome;

/** If a method rejects, nothing was sent, and a retry would fail too. */
export interface ClientTransport {
  /** Sends a request to `graft.<cluster>.propose`. */
  propose(bytes: Uint8Array, timeoutMs: number, options?: RequestOptions): Promise<Reply>;
  /** Sends a request to `graft.<cluster>.read`. */
  read(bytes: Uint8Array, timeoutMs: number, options?: RequestOptions): Promise<Reply>;
  /** Resolves with the leader's estimate of the time for a commit, which is 0 before version 0.4, or with null if no leader answers. */
  pingLeader?(): Promise<number | null>;
  /**
   * Calls `callback` once, when a node next announces that it listens or when the transport closes. Returns a cancel
   * function.
   */
  onLeader(callback: () => void): () => void;
  /** How many such announcements have arrived. */
  readonly leaderAnnouncements: number;
  /** The node that requests go to, if it is known. */
  readonly listener?: string | null;
  /** The name of the cluster, for error messages. */
  readonly cluster?: string;
  /** The namespace whose subjects the transport uses. Absent for `default`. */
  readonly namespace?: string | undefined;
}
