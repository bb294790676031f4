/**
 * The ports of the built-in store: its replicated state, and the coordinator that does the leader's work for it. The
 * driver passes commands and queries on as bytes (proto/store.proto).
 */
import {
  type ClientResponse,
  type Enqueue,
  failureResponse,
  type ReadSender,
  type Respond,
} from "./client-listener.ts";
import type { LifetimeRule } from "./lifetime-rule.ts";
import type { StateMachine } from "./state-machine.ts";

/** Whether a command or query for the store begins with a field from 10 up, and so is an extended one. */
export const hasExtendedBody = (bytes: Uint8Array): boolean => (bytes[0] ?? 0) >= 10 << 3;

/** Whether a command or query for the store is in the compact format. No protobuf message begins with this byte. */
export const isKvFormat = (bytes: Uint8Array): boolean => bytes[0] === 1;

/** The namespace of all clients that name none, and of all data from the feature levels below 3. */
export const DEFAULT_NAMESPACE = "default";

/** The response to a request for a namespace that does not exist or is being deleted. */
export const unknownNamespace = (name: string): ClientResponse =>
  failureResponse("UNKNOWN_NAMESPACE", `the namespace ${name} does not exist, or is being deleted`);

/** Why a node that has only the built-in store cannot answer a call for the user's state machine. */
export const NO_STATE_MACHINE =
  "the node that answered has no state machine: every node needs the option stateMachine (--state-machine FILE)";

/** The limits for the sessions of one namespace. */
export interface SessionLimits {
  readonly sessions: number;
  /** The total size of the results that the sessions keep. */
  readonly resultBytes: number;
}

/** The work that applied entries have left, such as removing the keys of a lease that has ended. */
export interface StoreBacklog {
  isEmpty(): boolean;
  has(namespace: string): boolean;
  /** Does a small part of the work. */
  runSlice(): void;
}

/** As a `StateMachine`, the store executes commands and queries in `default`. Its snapshot holds all namespaces. */
export interface ReplicatedStore extends StateMachine {
  /**
   * The keys alone, with commands in the compact format and snapshots of version 1. It is the state machine of a
   * cluster that has none of its own.
   */
  readonly kv: StateMachine;
  /** Works like `apply`, for a client's ExtendedCommand. `sessionLimits` must not be null for `namespace`. */
  applyExtendedCommand(command: Uint8Array, index: number, namespace?: string, rule?: LifetimeRule): Uint8Array;
  /**
   * Returns null if the namespace does not exist or is being deleted. Only `applyLoggedCommand` and a
   * restore change the result.
   */
  sessionLimits(namespace: string): SessionLimits | null;
  /** Applies a command that the coordinator of a leader has issued for `default`. */
  applyLeaderCommand(command: Uint8Array, index: number): void;
  /**
   * Applies a LoggedCommand that the leader has issued. Returns a StoreResult, which is empty unless the
   * command is the operator's.
   */
  applyLoggedCommand(command: Uint8Array, index: number): Uint8Array;
  /**
   * From now on, entries leave long work to the caller. A command, query or snapshot that depends on
   * that work first finishes it.
   */
  deferLongWork?(): StoreBacklog;
  /** Empties the store. */
  clear(): void;
}

export interface StoreReadOptions {
  /** The default is `DEFAULT_NAMESPACE`. */
  readonly namespace?: string;
  readonly waitMs: number;
  /** The credit of a stream. */
  readonly creditBytes?: number;
  readonly isLinearizable: boolean;
  /** A query that was held is answered through this. */
  readonly enqueue: Enqueue;
  readonly sender?: ReadSender | undefined;
}

export interface StoreRead {
  /** If false, the read is served without a quorum's confirmation of the leader. */
  readonly needsQuorum: boolean;
  /** `serve` may hold the read instead of answering it. */
  readonly mayBeHeld?: boolean;
  /** Answers the read, now or when what it waits for has happened. */
  serve(): void;
}

export interface LeaderCommand {
  readonly command: Uint8Array;
  /** The command is a LoggedCommand. Without this, a coordinator's command is a LeaderCommand of proto/store.proto. */
  readonly isLogged?: boolean;
  /** Receives the outcome, as a client would. */
  readonly respond: Respond;
}

export interface Coordinator {
  /** Receives a query when it arrives. The driver calls `serve` once the applied state is recent enough for it. */
  open(query: Uint8Array, options: StoreReadOptions, respond: Respond): StoreRead;
  /**
   * Answers held queries, and returns the commands that are due. The driver calls this after it has applied entries,
   * and must append the commands in the current term or refuse them.
   */
  poll(): readonly LeaderCommand[];
  /** The time at which `poll` next has work to do, or Infinity. */
  readonly wakeAtMs: number;
}

/** What the driver offers to a coordinator. */
export interface CoordinatorHost {
  /** Returns the term if this node is the leader and has applied an entry of that term, and otherwise null. */
  leadingTerm(): number | null;
  /** The index of the last applied entry. */
  appliedIndex(): number;
  /** Returns whether the applied state is the cluster's present one. It is not while the node replays old entries. */
  isCaughtUp(): boolean;
  /** Asks for a call of `poll` soon. */
  requestPoll(): void;
}

/** What the driver offers to the operator's requests. Only the leader serves them. */
export interface OperatorHost {
  /** Responds once this node is confirmed as the leader, and has applied every write that was acknowledged before. */
  confirmLeader(respond: Respond): void;
  /** Appends a LoggedCommand, and responds with its result. */
  logCommand(command: Uint8Array, respond: Respond): void;
}
