/** The memory budget of a node, and the store as the memory guard sees it. */

import type { MemoryReading } from "../../platform/memory-reading.ts";
import type { NodeId } from "../../raft/core/types.ts";

/** A node warns when it uses this much of its memory budget. At 100 the leader raises the alarm. */
export const MEMORY_WARNING_PERCENT = 80;

/** The least `memoryLimitBytes`. No node fits into less, so a smaller number is a mistake of units. */
export const MEMORY_LIMIT_BYTES_MIN = 16 * 2 ** 20;

/** The memory of a node, and how near the node is to the memory alarm. */
export interface MemoryUsage extends MemoryReading {
  /** How much of its memory budget the node uses. It warns from 80, and the alarm is raised at 100. */
  readonly budgetPercent: number;
}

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
