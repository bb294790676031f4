/**
 * The port for a node's snapshots. A snapshot counts only when it is complete, verified, and durable under its final
 * name. The previous snapshot is kept until then.
 *
 * After a STORAGE_FAILED error, the state on disk is unknown. After DISK_FULL, the caller only has to abort the
 * snapshot that it was writing.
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

export interface SnapshotStore {
  /** The newest complete snapshot, or null. */
  readonly latest: SnapshotMeta | null;
  /** Begins a new snapshot, and discards any unfinished one. */
  begin(last: LogPosition, configuration: Configuration): Promise<SnapshotSink>;
  /**
   * Returns up to `length` bytes of the latest snapshot's data, starting at `offset`. The result is empty at the end.
   */
  read(offset: number, length: number): Promise<Uint8Array>;
}
