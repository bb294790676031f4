/**
 * The transport and the storage that protocol `graft` needs, as interfaces.
 *
 * A transport delivers only messages that have passed the codec's checks, and may lose any message. A saved ballot
 * survives a power failure.
 */
import type { NodeId, Term } from "../../raft/core/types.ts";

/** The term and vote, which a node must not forget. */
export interface Ballot {
  readonly term: Term;
  /** Once set, the vote never changes within the term. */
  readonly votedFor: NodeId | null;
}

/** The three messages of nats-io/graft. Each names its sender, except the vote of a Go node. */
export type ElectionMessage =
  /** `position` describes the progress of the candidate's application, and is opaque here. */
  | { readonly type: "voteRequest"; readonly term: Term; readonly candidate: NodeId; readonly position: Uint8Array }
  /** `candidate` is the recipient. `voter` is null in an anonymous vote. */
  | {
      readonly type: "voteResponse";
      readonly term: Term;
      readonly candidate: NodeId;
      readonly granted: boolean;
      readonly voter: NodeId | null;
    }
  | { readonly type: "heartbeat"; readonly term: Term; readonly leader: NodeId };

export interface ElectionHandlers {
  onMessage(message: ElectionMessage): void;
  onConnected(): void;
  onDisconnected(reason: string): void;
  /** The connection is permanently lost, and no further handler is called. */
  onEnded(error: Error): void;
}

/** Totals since the node started. */
export interface ElectionCounters {
  sent: number;
  received: number;
  /** Messages that were not sent because NATS was disconnected. */
  droppedDisconnected: number;
  /** Messages that were undecodable, too large, or had an invalid number or name. */
  malformed: number;
  /** The number of times that the connection was restored. */
  reconnects: number;
}

export interface ElectionTransport {
  /** Subscribes, waits for the server's confirmation, and calls `onConnected`. Call this once. */
  start(handlers: ElectionHandlers): Promise<void>;
  /** While disconnected, the message is dropped and counted. */
  send(message: ElectionMessage): void;
  readonly counters: Readonly<ElectionCounters>;
  /** True if our own messages may come back to us, as they can on a connection that the application provided. */
  readonly echoes: boolean;
  /** Flushes buffered messages and closes the link. No handler is called afterwards. */
  close(): Promise<void>;
}

/** The durable storage of a node's ballot. */
export interface BallotStore {
  /**
   * Resolves once the ballot is durable. Calls must not overlap. Rejects with STATE_NOT_SAVED if the ballot was
   * certainly not saved and another save may be tried. Rejects with STORAGE_FAILED if the outcome is unknown and no
   * further save is allowed.
   */
  save(ballot: Ballot): Promise<void>;
  /** Calls `listener` once, with DATA_FOLDER_LOST, if a restart would no longer find the ballot. Takes one listener. */
  onLost?(listener: (error: Error) => void): void;
  /** Releases the lock. Nothing is deleted. */
  close(): Promise<void>;
}
