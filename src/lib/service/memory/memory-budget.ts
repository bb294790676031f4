/**
 * Estimates how much of its memory budget a node uses. The budget is a share of the heap limit and a share of the
 * container's limit, and the one that is more used counts. The rest is left for garbage, for a snapshot, and for the
 * writes that precede the alarm.
 *
 * Neither reading shows by itself what is in use. The heap holds garbage until the next full collection, and the
 * allocator keeps freed memory for later. Both are therefore corrected by the change in what the node is known to hold:
 * its store and its log. So deleting keys counts at once, even if the node is then too idle to collect them.
 */

import type { MemoryReading } from "../../platform/memory-reading.ts";
import type { Footprint } from "../ports/memory.ts";

/** From 80% on, V8 ends a thread whose collections free too little. */
const HEAP_SHARE = 0.7;
const RESIDENT_SHARE = 0.8;
/**
 * Freed memory may be too fragmented to be used again, so at this share the budget is used up whatever has been freed.
 */
const RESIDENT_SHARE_MAX = 0.92;

export class MemoryBudget {
  /** The part of the live heap that was neither store nor log at the last full collection. */
  #otherHeapBytes = Number.POSITIVE_INFINITY;
  /** The sizes at the last moment at which the process had no freed memory to use again. */
  #peak = { heldBytes: 0, residentBytes: 0 };

  collected(liveBytes: number, held: Footprint): void {
    this.#otherHeapBytes = liveBytes - held.heapBytes;
  }

  percent({ heapBytes, heapLimitBytes, residentBytes, residentLimitBytes }: MemoryReading, held: Footprint): number {
    const heap = Math.min(heapBytes, this.#otherHeapBytes + held.heapBytes) / (HEAP_SHARE * heapLimitBytes);
    const resident =
      (residentBytes - this.#reusableBytes(residentBytes, held.bytes)) / (RESIDENT_SHARE * residentLimitBytes);
    const least = residentBytes >= RESIDENT_SHARE_MAX * residentLimitBytes ? 1 : 0;
    return Math.floor(100 * Math.max(heap, resident, least));
  }

  /** What the store and the log have freed, less what the process has returned to the operating system. */
  #reusableBytes(residentBytes: number, heldBytes: number): number {
    const bytes = this.#peak.heldBytes - heldBytes - Math.max(0, this.#peak.residentBytes - residentBytes);
    if (bytes > 0) return bytes;
    this.#peak = { heldBytes, residentBytes };
    return 0;
  }
}
