/**
 * The transport that a session client needs. It sends bytes to the leader, and returns the reply or the reason why
 * there is none.
 *
 * An outcome says that no node received a request only if that is certain: the server answered 503, or nothing was
 * sent.
 */
import type { GraftError } from "../../errors.ts";

export type RequestOutcome =
  /** `bytes` is an encoded ClientResponse. */
  | { readonly kind: "reply"; readonly bytes: Uint8Array }
  /** The subject has no subscriber, so no node received the request. */
  | { readonly kind: "noResponders" }
  /** Only a cluster for which the request may not be meant has answered, and it has not executed the request. */
  | { readonly kind: "otherCluster"; readonly error: GraftError }
  /** A node may have received the request. */
  | { readonly kind: "timedOut" }
  /** Another node listens now. The previous listener may have received the request. */
  | { readonly kind: "leaderChanged" }
  /** If `wasSent` is false, no node received the request. `refusal` is why the last reconnect was refused. */
  | { readonly kind: "disconnected"; readonly wasSent: boolean; readonly refusal?: string }
  /** The caller closed the requester. If `wasSent` is false, no node received the request. */
  | { readonly kind: "closed"; readonly wasSent: boolean };

export interface RequestOptions {
  /**
   * The time at which the request times out, however busy the connection is. Until then the request may wait longer
   * than `timeoutMs`, if the connection has been too busy to carry it and its reply.
   */
  readonly deadlineMs?: number;
  /**
   * Is called when the request is about to time out. If it returns a later time, the request waits until then, even
   * past `deadlineMs`.
   */
  readonly postponedToMs?: () => number;
  /** Sends the request at once, instead of batching it with the other requests of this event-loop turn. */
  readonly isUrgent?: boolean;
  /**
   * Is called with each reply. If it returns true, the reply was a push, and the request keeps waiting. The bytes are
   * valid only during the call.
   */
  readonly takePush?: ((bytes: Uint8Array) => boolean) | undefined;
}

/** Sends requests to the leader. If a method rejects, nothing was sent, and a retry would fail too. */
export interface ClientTransport {
  /** Sends a request to the `propose` subject of the transport's namespace. */
  propose(bytes: Uint8Array, timeoutMs: number, options?: RequestOptions): Promise<RequestOutcome>;
  /** Sends a request to the `read` subject of the transport's namespace. */
  read(bytes: Uint8Array, timeoutMs: number, options?: RequestOptions): Promise<RequestOutcome>;
  /**
   * Pings the leader, and resolves with its estimate of the time for a commit, in ms. Resolves with null if no
   * leader answers.
   */
  pingLeader?(): Promise<number | null>;
  /**
   * Calls `callback` once, when a node next announces that it listens or when the transport closes. Returns a cancel
   * function.
   */
  onLeader(callback: () => void): () => void;
  /** How many such announcements have arrived. */
  readonly leaderAnnouncements: number;
  /**
   * Present while two messages may reach the leader out of order. The commands of one event-loop turn then share one
   * message, as long as they have at most this many bytes together.
   */
  readonly orderedBytesMax?: number | undefined;
  /** The name of the cluster, for error messages. */
  readonly cluster?: string;
  /** The namespace whose subjects the transport uses. Absent for `default`. */
  readonly namespace?: string | undefined;
}
