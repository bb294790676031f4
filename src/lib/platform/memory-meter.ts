/** Measures the heap of the calling thread and the resident size of the process, and finds the limit of each. */
import { totalmem } from "node:os";
import { constants, type PerformanceEntry, PerformanceObserver } from "node:perf_hooks";
import { getHeapSpaceStatistics, getHeapStatistics } from "node:v8";
import { resourceLimits } from "node:worker_threads";
import { reasonOf } from "../errors.ts";
import { cgroupLimitBytes } from "./cgroup-limit.ts";
import type { Logger } from "./log.ts";
import type { MemoryReading, OpenMemoryMeter } from "./memory-reading.ts";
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

/** A container's limit can be changed while it runs, and reading it takes several system calls. */
const LIMIT_KEPT_MS = 5_000;

const UNMEASURED = "the resident size of the process cannot be measured, so only the heap counts for the memory alarm";

/**
 * Measures the resident size of the process, and finds its limit.
 *
 * On Linux both are read from files, so the host refuses them while the process has no descriptor left. The last values
 * then stay in force: a node must not stop for that, and a higher limit could end a memory alarm.
 */
export class ProcessMemory {
  readonly #findLimitBytes: () => number;
  readonly #log: Pick<Logger, "warn">;
  /** Null before the first attempt, and 0 while no attempt has succeeded. */
  #residentBytes: number | null = null;
  #limit = { bytes: totalmem(), untilMs: Number.NEGATIVE_INFINITY };

  /** `findLimitBytes` throws if the limit cannot be read at the moment. */
  constructor(findLimitBytes: () => number, log: Pick<Logger, "warn">) {
    this.#findLimitBytes = findLimitBytes;
    this.#log = log;
  }

  read(nowMs: number): Pick<MemoryReading, "residentBytes" | "residentLimitBytes"> {
    return { residentBytes: this.#measure(), residentLimitBytes: this.#limitBytes(nowMs) };
  }

  #measure(): number {
    try {
      this.#residentBytes = process.memoryUsage.rss();
    } catch (error) {
      if (this.#residentBytes === null) this.#log.warn({ reason: reasonOf(error) }, UNMEASURED);
      this.#residentBytes ??= 0;
    }
    return this.#residentBytes;
  }

  #limitBytes(nowMs: number): number {
    if (nowMs < this.#limit.untilMs) return this.#limit.bytes;
    try {
      this.#limit = { bytes: this.#findLimitBytes(), untilMs: nowMs + LIMIT_KEPT_MS };
    } catch {
      // The next reading tries again.
    }
    return this.#limit.bytes;
  }
}
