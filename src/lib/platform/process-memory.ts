/**
 * Measures the resident size of the process, and finds its limit.
 *
 * On Linux both are read from files, so the host refuses them while the process has no descriptor left. The last values
 * then stay in force: a node must not stop for that, and a higher limit could end a memory alarm.
 */
import { totalmem } from "node:os";
import { reasonOf } from "../errors.ts";
import type { Logger } from "../raft/ports/log.ts";
import type { MemoryReading } from "../raft/ports/memory.ts";

/** A container's limit can be changed while it runs, and reading it takes several system calls. */
const LIMIT_KEPT_MS = 5_000;

const UNMEASURED = "the resident size of the process cannot be measured, so only the heap counts for the memory alarm";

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
