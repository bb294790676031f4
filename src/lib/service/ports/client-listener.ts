/**
 * The port through which client requests arrive, on `graft.<cluster>.propose` and `.read`, and on those of namespaces.
 *
 * The leader listens, and so does a candidate. Each subject has a queue group, so only one of an old and a new leader
 * gets a request. A request is size-checked and validated before use, and gets at most one response, unless it is a
 * stream. A client that times out must assume that its command may still commit.
 */
import type { LifetimeRule } from "./lifetime-rule.ts";

/**
 * A "linearizable" read reflects every write that completed before the read began. A "stale" read skips the
 * confirmation by a majority, so it is faster but may return older data.
 */
export type Consistency = "linearizable" | "stale";

/**
 * A command is for the application's state machine, or for the built-in store. Without a state machine, both reach the
 * store. An "extended" command is for the store too, and needs feature level 3.
 */
export type Target = "machine" | "store" | "extended";

/** The most commands that a session may have in flight. */
export const WINDOW_MAX = 1024;

/** The longest time for which the leader holds a query. */
export const HOLD_MS_MAX = 30_000;

/** The most credit that a stream may have. */
export const CREDIT_BYTES_MAX = 1024 * 1024;

export interface Pipelining {
  /** The lowest sequence that the client still waits for. */
  readonly floor: number;
  readonly target: Target;
  /** Only for the target "extended". */
  readonly lifetimeRule?: LifetimeRule;
}

/** The client that has sent a read, as the listener knows it. */
export interface ReadSender {
  /** The prefix of the client's reply subjects. */
  readonly id: string;
  /** The lease that the client has taken or renewed most recently, or null. */
  readonly leaseId: string | null;
  /** What its reads with a `knownDigest` have cost since `costMs` was reset, and when the last one was served. */
  readonly repeatedReads: { costMs: number; lastAtMs: number };
}

export type ClientRequest = RequestBody & {
  /**
   * The namespace that the request's subject names. It is absent for `default`, and is never taken from the message.
   */
  readonly namespace?: string;
};

type RequestBody =
  /** Creates a session. The response's `index` is the client's id. */
  | { readonly type: "register" }
  /**
   * With `clientId` 0 there is no session, and the command is executed at most once each time it is sent. Otherwise
   * (`clientId`, `sequence`) is executed once, however often it is sent. Sequences count from 1, and a higher one
   * confirms that the client has the responses to all lower ones, unless `pipelining` (feature level 2) says otherwise.
   */
  | {
      readonly type: "propose";
      readonly clientId: number;
      readonly sequence: number;
      readonly command: Uint8Array;
      readonly pipelining?: Pipelining;
    }
  /** With `store`, the query is for the built-in store, and may be held for `waitMs` while it waits for a change. */
  | {
      readonly type: "read";
      readonly consistency: Consistency;
      readonly query: Uint8Array;
      /**
       * With `creditBytes`, the query is a stream, to which results of that total size may be pushed while it is held.
       */
      readonly store?: { readonly waitMs: number; readonly creditBytes?: number };
      /**
       * A larger result is refused with OVERLOADED and its `resultBytes`, because the client has no room for it now.
       */
      readonly resultBytesMax?: number;
      /** The digest of a result that the client has. In place of that result, an empty one may be sent. */
      readonly knownDigest?: Uint8Array | undefined;
      /** The listener adds this to a read that may be held. It is never taken from the message. */
      readonly sender?: ReadSender;
    };

export type ClientErrorCode =
  | "NOT_LEADER"
  | "OVERLOADED"
  | "TOO_LARGE"
  | "SESSION_EXPIRED"
  | "UNCERTAIN"
  | "INVALID_REQUEST"
  | "NODE_STOPPED"
  | "FEATURE_NOT_ENABLED"
  | "OUT_OF_ORDER"
  | "UNKNOWN_NAMESPACE";

export type ClientResponse =
  /** `index` is the executed entry, or the last applied entry that a read saw. For `register` it is the client's id. */
  | {
      readonly type: "ok";
      readonly index: number;
      readonly result: Uint8Array;
      /** In a stream: the index of the previous response, or 0. */
      readonly follows?: number;
      /** In a stream: further responses will come. */
      readonly more?: boolean;
    }
  /** If `mayHaveExecuted` is false, the request was not executed and never will be. */
  | {
      readonly type: "error";
      readonly code: ClientErrorCode;
      readonly message: string;
      readonly mayHaveExecuted: boolean;
      /** The current leader, if known. */
      readonly leader: string | null;
      /** For FEATURE_NOT_ENABLED: the ids of the nodes that lack the feature, separated by ", ". */
      readonly nodes?: string;
      /**
       * For FEATURE_NOT_ENABLED: the command of a typed state machine that `nodes` lack. Absent if
       * they lack the feature level.
       */
      readonly command?: string;
      /** For OVERLOADED: the size of a result that exceeded the read's `resultBytesMax`. */
      readonly resultBytes?: number;
    };

export const failureResponse = (
  code: ClientErrorCode,
  message: string,
  mayHaveExecuted = false,
  leader: string | null = null,
): Extract<ClientResponse, { type: "error" }> => ({ type: "error", code, message, mayHaveExecuted, leader });

export const NOT_LEADER: ClientResponse = failureResponse("NOT_LEADER", "this node does not lead");

export const isLastResponse = (response: ClientResponse): boolean => response.type === "error" || !response.more;

export type Respond = (response: ClientResponse) => void;

/**
 * Calls `serve` when a read is first in the fair queue and an answer can be sent, possibly at once. If the read waits
 * too long, `respond` gets a refusal instead. `expectedBytes` is the size of the answer, as far as it is known.
 */
export type Enqueue = (serve: () => void, respond: Respond, expectedBytes?: number) => void;

/** The `Enqueue` of a request that does not compete with others. */
export const atOnce: Enqueue = (serve) => serve();

export type OnRequest = (request: ClientRequest, respond: Respond, enqueue: Enqueue) => void;

/**
 * Receives client requests. While the listener is closed it has no subscriptions, so NATS answers clients with a 503.
 */
export interface ClientListener {
  /**
   * Calls `onRequest` for each request that can be decoded, and responds to the others with INVALID_REQUEST. A
   * command's bytes are valid only during that call, so the handler must copy them to keep them.
   * `commitLatencyMs` estimates the time for the commit of an empty entry, which flow control uses.
   */
  open(onRequest: OnRequest, commitLatencyMs?: () => number): void;
  close(): void;
}

/** Clients recognize this message of an UNCERTAIN response, so its text must not change. */
export const MISSED_REQUEST = "NATS gave the request to a subscriber that does not answer";
