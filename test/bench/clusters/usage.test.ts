/** The CPU time and the memory that the benchmarks read from /proc agree with what Node.js reports of this process. */
import { describe, expect, test } from "vitest";
import { cpuUsOf, cpuUsOfOther, residentMibOf } from "../../../bench/clusters/scratch.ts";
import { cpuMsOf, mibOf } from "../../../bench/throughput/processes.mjs";

describe.skipIf(process.platform !== "linux")("on Linux", () => {
  const usedUs = (): number => Object.values(process.cpuUsage()).reduce((user, system) => user + system);

  test.each([
    ["cpuUsOfOther", () => cpuUsOfOther(process.pid)],
    ["cpuUsOf", () => cpuUsOf([])],
    ["cpuMsOf", () => 1000 * cpuMsOf(process)],
  ])("%s lies between two readings of the process's own CPU time", (_, readUs) => {
    const beforeUs = usedUs();
    const foundUs = readUs();
    // Both the user time and the system time are rounded down to ticks of 10 ms.
    expect(foundUs).toBeGreaterThanOrEqual(beforeUs - 20_000);
    expect(foundUs).toBeLessThanOrEqual(usedUs());
  });

  test.each([
    ["residentMibOf", () => residentMibOf(process.pid)],
    ["mibOf", () => mibOf(process, "VmRSS")],
  ])("%s is within a factor of 2 of the process's own resident memory", (_, readMib) => {
    const ratio = (readMib() * 1024 * 1024) / process.memoryUsage.rss();
    expect(Math.max(ratio, 1 / ratio)).toBeLessThan(2);
  });
});
