import { expect, test } from "vitest";
import { untilReplayed } from "../../../src/lib/node/readiness.ts";
import type { RoleName } from "../../../src/lib/raft/core/effect.ts";
import type { NodeReport } from "../../../src/lib/raft/driver/report.ts";

/**
 * Feeds status reports, each a pair [commit index, applied index], to `untilReplayed`. Returns how many reports were
 * left when it stopped waiting.
 */
async function reportsLeft(role: RoleName, heartbeatMs: number, ...reports: [number, number][]): Promise<number> {
  const report = async () => {
    const [commitIndex, appliedIndex] = (reports.length > 1 ? reports.shift() : reports[0]) ?? [];
    return { role, snapshotIndex: 0, commitIndex, appliedIndex } as NodeReport;
  };
  await untilReplayed({ report, onWait: () => undefined, signal: undefined }, heartbeatMs);
  return reports.length;
}

test("a restarted node is ready when it has applied what was committed at its first contact with a leader", async () => {
  expect(await reportsLeft("follower", 60_000, [0, 0], [80, 1], [90, 40], [95, 80], [99, 90], [99, 99])).toBe(2);
});

test("a restarted node that leads at once is ready only when it has committed and applied its log", async () => {
  expect(await reportsLeft("leader", 60_000, [0, 0], [0, 0], [80, 1], [80, 40], [80, 80], [80, 80])).toBe(1);
});

test("a restarted node that reaches no leader becomes ready anyway", async () => {
  expect(await reportsLeft("follower", 1, [0, 0])).toBe(1);
});
