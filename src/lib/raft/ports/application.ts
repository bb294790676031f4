/**
 * What the driver replicates for. Raft sees commands and snapshots only as bytes, and reaches whatever gives them a
 * meaning through these interfaces.
 */
import type { GraftError } from "../../errors.ts";
import type { Answer } from "../core/effect.ts";
import type { Entry } from "../core/entry.ts";
import type { Event } from "../core/event.ts";
import type { Message } from "../core/message.ts";
import type { Index, NodeId, TransferBy } from "../core/types.ts";
import type { LeaderChangeObserver } from "./leader-change.ts";
import type { PinnedSnapshot } from "./snapshots.ts";

/** The last applied index, and the bytes applied since the node started. */
export interface Applied {
  readonly index: Index;
  readonly bytes: number;
}

/** The chunks of a snapshot. A reader that stops early calls `return`. */
export interface SnapshotStream extends AsyncIterableIterator<Uint8Array> {
  return(): Promise<IteratorResult<Uint8Array>>;
}

/** The state machine of the paper: it receives the committed entries, and gives and takes snapshots. */
export interface ReplicatedState {
  readonly appliedIndex: Index;
  readonly applied: Applied;
  /** Applies the entries that wait and then `entries`, as far as the time of this batch allows. */
  apply(entries: readonly Entry[]): void;
  /** Whether `apply` has work left for a later batch. */
  readonly isBehind: boolean;
  /** While this is true, `snapshot` would first have to finish long work. */
  readonly hasBacklog: boolean;
  /** Returns the state as of `appliedIndex`. Entries that are applied while the stream is read do not affect it. */
  snapshot(): SnapshotStream;
  /** Holds back entries until the matching call of `restore` has finished. */
  awaitRestore(): void;
  /** Replaces the state with a snapshot that ends at `index`. */
  restore(index: Index, chunks: AsyncIterable<Uint8Array>): Promise<void>;
  /** While this is not null, the state is incomplete and must not be read. */
  readonly restoring: Promise<void> | null;
}

/** Proposes commands and reads, and receives the core's answers. The first members are in the order of a batch. */
export interface Application {
  /** Whether the coming batch counts as work for clients. */
  readonly isBusy: boolean;
  beginBatch(): void;
  /** Returns the proposals and reads that have come since the last batch. */
  takeEvents(nowMs: number): readonly Event[];
  /** Returns the proposals that follow from what this batch has applied. They are valid only in the current term. */
  takeLateEvent(nowMs: number): Event | null;
  endBatch(nowMs: number): void;
  /** When the application needs its next batch. */
  readonly wakeAtMs: number;
  /** The entries up to this index must leave the log as soon as a snapshot covers them. 0 if there are none. */
  readonly obsoleteIndex: Index;

  /** Receives every answer of the core, also to a request that is not the application's. */
  answer(requestId: number, answer: Answer): void;
  /** Called when this node begins or ceases to be the one that should be asked. */
  setServing(isServing: boolean): void;
  leadershipLost(leader: NodeId | null): void;

  /** Called with each message that arrives. */
  hear(message: Message): void;
  /** Returns a heartbeat or its acknowledgement with the application's own fields, which the core ignores. */
  withOwnFields(message: Message): Message;

  /** Called once the node can send and receive messages. */
  start(): void;
  close(): void;
  /** How much of its memory budget the node uses, or 0 if that is not measured. */
  readonly memoryPercent: number;
}

/** What the application may ask of the node's snapshots. `driver/snapshots/snapshot-manager.ts` describes each. */
export interface SnapshotControl {
  readonly sinceLatest: { readonly entries: number; readonly bytes: number };
  readonly latestBytes: number;
  readonly writtenBytes: number;
  readonly isOverdue: boolean;
  takeOverdue(nowMs: number): void;
  pinCovering(index: Index): Promise<PinnedSnapshot>;
}

/** What the driver offers to the application. */
export interface ApplicationHost {
  readonly snapshots: SnapshotControl;
  readonly leaderChanges: Pick<LeaderChangeObserver, "collected"> | null;
  isDiskFull(): boolean;
  isStopping(): boolean;
  announcedLeader(): NodeId | null;
  requestBatch(): void;
  /** Runs work for a client between two batches, and stops the node if it throws. */
  runGuarded(work: () => void): void;
  transferLeadership(to: NodeId, by: TransferBy): Promise<void>;
  /** Stops the node. */
  fail(error: GraftError): void;
}
