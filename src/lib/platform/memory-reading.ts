/** What a meter of memory reports. `memory-meter.ts` is the real one, and the simulator has its own. */
import type { Logger } from "./log.ts";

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
