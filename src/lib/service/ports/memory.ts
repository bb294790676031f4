/** The ports of the memory guard: the meter of a node's memory, and the store as the guard sees it. */

import type { Logger } from "../../platform/log.ts";
import type { NodeId } from "../../raft/core/types.ts";

/** A node warns when it uses this much of its memory budget. At 100 the leader raises the alarm. */
export const MEMORY_WARNING_PERCENT = 80;

/** The least `memoryLimitBytes`. No node fits into less, so a smaller number is a mistake of units. */
export const MEMORY_LIMIT_BYTES_MIN = 16 * 2 ** 20;

/** The memory that a node uses, and its limits. */
export interface MemoryReading {
  /** The JavaScript heap of the Raft thread, with garbage that has not been collected yet. */
  readonly heapBytes: number;
  /** The size at which V8 ends the thread. */
  readonly heapLimitBytes: number;
  /** The resident size of the whole process. */
  readonly residentBytes: number;
  /** The memory limit of the container, or else the memory of the host. */
  readonly residentLimitBytes: number;
}

/** The memory of a node, and how near the node is to the memory alarm. */
export interface MemoryUsage extends MemoryReading {
  /** How much of its memory budget the node uses. It warns from 80, and the alarm is raised at 100. */
  readonly budgetPercent: number;
}

/** One run of the garbage collector. */
export interface Collection {
  /** The time since it began. */
  readonly agoMs: number;
  readonly forMs: number;
  /** The size of the heap after a full collection, or null if only the young generation was collected. */
  readonly liveBytes: number | null;
}

export interface MemoryMeter {
  /** Never throws. A value that the host refuses to give keeps its last reading. */
  read(): MemoryReading;
  close(): void;
}

/**
 * Starts measuring the calling thread. `onCollection` is called soon after each collection. `limitBytes`
 * replaces the process's limit.
 */
export type OpenMemoryMeter = (
  onCollection: (collection: Collection) => void,
  log: Logger,
  limitBytes?: number,
) => MemoryMeter;

/** An estimate of the memory that some data takes. */
export interface Footprint {
  /** The total, inside and outside the heap. */
  readonly bytes: number;
  readonly heapBytes: number;
}

export interface GuardedStore {
  footprint(): Footprint;
  /** The node that the applied memory alarm names, or null if the alarm is not raised. */
  readonly memoryAlarm: NodeId | null;
  /** Returns the LoggedCommand that raises the alarm for `node`, or ends it if `node` is null. */
  memoryAlarmCommand(node: NodeId | null): Uint8Array;
}
