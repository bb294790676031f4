/**
 * The port for a node's snapshots. A snapshot counts only when it is complete, verified, and durable under its final
 * name. The previous snapshot is kept until then.
 *
 * After a STORAGE_FAILED error, the state on disk is unknown. After DISK_FULL, the caller only has to abort the
 * snapshot that it was writing.
 *
 * A read returns the bytes that were written, or rejects with LOG_DAMAGED.
 */
import type { Configuration, LogPosition, SnapshotMeta } from "../core/types.ts";

export type { SnapshotMeta } from "../core/types.ts";

/** A snapshot that is being written, one chunk at a time. */
export interface SnapshotSink {
  /** The number of bytes written so far, which is where an interrupted transfer resumes. */
  readonly offset: number;
  write(chunk: Uint8Array): Promise<void>;
  /** Makes this snapshot durable, and the latest one. */
  commit(): Promise<SnapshotMeta>;
  abort(): Promise<void>;
}

/** A snapshot that stays readable until it is released, even if a newer one replaces it. */
export interface PinnedSnapshot {
  /** This is the same object as the store's `latest`, until the snapshot is replaced. */
  readonly meta: SnapshotMeta;
  /** The CRC-32 of the data, as it was when it was written. */
  readonly dataCrc: number;
  read(offset: number, length: number): Promise<Uint8Array>;
  release(): Promise<void>;
}

/** What a running node offers to a backup. */
export interface SnapshotSupplier {
  /** The size so far of the snapshot that is being written. */
  readonly writtenBytes: number;
  /**
   * Pins a snapshot that holds every write that was acknowledged before the call, and takes one if necessary.
   * @throws GraftError NOT_LEADER if no leader confirms this node's state; DISK_FULL, SNAPSHOT_FAILED,
   * OVERLOADED, NODE_STOPPED
   */
  pinCurrent(): Promise<PinnedSnapshot>;
}

export interface SnapshotStore {
  /** The newest complete snapshot, or null. */
  readonly latest: SnapshotMeta | null;
  /** Begins a new snapshot, and discards any unfinished one. */
  begin(last: LogPosition, configuration: Configuration): Promise<SnapshotSink>;
  /** Finds out whether the snapshot would fit beside the latest one. Like `begin`, it discards an unfinished one. */
  hasSpaceFor(snapshot: SnapshotMeta): Promise<boolean>;
  /**
   * Returns up to `length` bytes of the latest snapshot's data, starting at `offset`. The result is empty at the end.
   */
  read(offset: number, length: number): Promise<Uint8Array>;
  /** Pins the latest snapshot, which must exist. Closing the storage releases all pins. */
  pin(): PinnedSnapshot;
}
