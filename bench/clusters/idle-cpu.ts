/** Measures the CPU use of processes that are left alone. */
import { pause } from "./waits.ts";

/** Waits for `forMs`, and returns the CPU use meanwhile in percent of a core. `usedUs` reads the CPU time so far. */
export async function idleCorePercent(forMs: number, usedUs: () => number): Promise<number> {
  const beforeUs = usedUs();
  const startedMs = performance.now();
  await pause(forMs);
  const usedMs = (usedUs() - beforeUs) / 1000;
  return (100 * usedMs) / (performance.now() - startedMs);
}
