/** Measures the heap of the calling thread and the resident size of the process, and finds the limit of each. */
import { totalmem } from "node:os";
import { constants, type PerformanceEntry, PerformanceObserver } from "node:perf_hooks";
import { getHeapSpaceStatistics, getHeapStatistics } from "node:v8";
import { resourceLimits } from "node:worker_threads";
import type { OpenMemoryMeter } from "../raft/ports/memory.ts";
import { cgroupLimitBytes } from "./cgroup-limit.ts";
import { ProcessMemory } from "./process-memory.ts";
import { hostNowMs } from "./timers.ts";

const MIB = 2 ** 20;

export const openMemoryMeter: OpenMemoryMeter = (onCollection, log, limitBytes) => {
  const flags = [process.env.NODE_OPTIONS ?? "", ...process.execArgv].join(" ");
  const heapLimitBytes = oldSpaceLimit(
    getHeapStatistics().heap_size_limit,
    resourceLimits.maxYoungGenerationSizeMb,
    flags,
  );
  const processMemory = new ProcessMemory(() => limitBytes ?? Math.min(cgroupLimitBytes(), totalmem()), log);
  const observer = new PerformanceObserver((list) => {
    for (const entry of list.getEntries())
      onCollection({
        agoMs: hostNowMs() - entry.startTime,
        forMs: entry.duration,
        liveBytes: isFull(entry) ? oldSpaceBytes() : null,
      });
  });
  observer.observe({ entryTypes: ["gc"] });
  return {
    read: () => ({ heapBytes: oldSpaceBytes(), heapLimitBytes, ...processMemory.read(hostNowMs()) }),
    close: () => observer.disconnect(),
  };
};

const isFull = ({ detail }: PerformanceEntry & { readonly detail?: unknown }): boolean =>
  (detail as { readonly kind: number }).kind === constants.NODE_PERFORMANCE_GC_MAJOR;

/** V8's limit applies to the old generation. The young one has a fixed size of its own. */
const oldSpaceBytes = (): number =>
  getHeapSpaceStatistics().reduce(
    (sum, space) => sum + (space.space_name.startsWith("new_") ? 0 : space.space_used_size),
    0,
  );

/**
 * V8 reports only the sum of the limits of both generations. The young one is a few percent of that, unless a flag or
 * the options of a worker set one of the two.
 */
export function oldSpaceLimit(bothBytes: number, youngMb: number | undefined, flags: string): number {
  const oldMb = spaceFlagMb(flags, "old");
  const semiMb = spaceFlagMb(flags, "semi");
  if (oldMb > 0) return Math.min(bothBytes, oldMb * MIB);
  // The flag overrides a worker's options. V8 rounds it up to a power of two, and counts three such spaces.
  const actualYoungMb = semiMb > 0 ? 3 * 2 ** Math.ceil(Math.log2(semiMb)) : (youngMb ?? 0);
  const oldBytes = bothBytes - actualYoungMb * MIB;
  return oldBytes > 0 ? oldBytes : bothBytes;
}

/** Returns the last value of `--max-SPACE-space-size`, or 0. */
const spaceFlagMb = (flags: string, space: "old" | "semi"): number =>
  Number([...flags.matchAll(new RegExp(`--max[-_]${space}[-_]space[-_]size=(\\d+)`, "g"))].at(-1)?.[1] ?? 0);
