/** A setup file that notes the CPU time of each test file, for the reporter in `file-costs.ts`. */
import { readFileSync } from "node:fs";
import { afterAll } from "vitest";

declare module "vitest" {
  interface TaskMeta {
    cpuSeconds?: number;
  }
}

const TICKS_PER_SECOND = 100;

/** Returns the CPU time of this process with its threads, and of the child processes that have ended. */
function cpuSeconds(): number {
  const stat = readFileSync("/proc/self/stat", "utf8");
  // After the program's name in parentheses, these fields are utime, stime, cutime and cstime.
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks), 0) / TICKS_PER_SECOND;
}

// Only the gate sets this variable, and the gate runs on Linux.
if (process.env.GRAFT_COSTS !== undefined) {
  const before = cpuSeconds();
  // biome-ignore lint/correctness/noEmptyPattern: Vitest reads the names of fixtures from this pattern.
  afterAll(({}, file) => {
    file.meta.cpuSeconds = cpuSeconds() - before;
  });
}
