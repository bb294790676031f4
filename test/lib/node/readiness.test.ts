import { expect, test } from "vitest";
import { untilReplayed, untilVoter } from "../../../src/lib/node/readiness.ts";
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
  await untilReplayed({ report, onWait: () => undefined, onProgress: () => undefined, signal: undefined }, heartbeatMs);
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

const SELF = { id: "n2", incarnation: "a" };
const LEARNER = { ...SELF, voters: [], outgoing: [], lastIndex: 5, appliedIndex: 5, snapshotIndex: 0, logBytes: 100 };

/** Lets `until` see `reports`, and returns how often it has noted progress. */
async function progressIn(until: typeof untilVoter, reports: object[]): Promise<number> {
  let count = 0;
  const report = async () => reports.shift() as NodeReport;
  await until({ report, onWait: () => undefined, onProgress: () => count++, signal: undefined });
  return count;
}

test.each([
  ["advances while entries arrive", { lastIndex: 6 }, 1],
  ["advances while entries are applied", { appliedIndex: 6 }, 1],
  ["advances while a snapshot arrives", { logBytes: 200 }, 1],
  ["advances while a snapshot is restored", { snapshotIndex: 9 }, 1],
  ["does not advance by heartbeats alone", { heartbeats: 9 }, 0],
])("a catch-up %s", async (_, change, count) => {
  const reports = [LEARNER, { ...LEARNER, ...change }, { ...LEARNER, voters: [SELF] }];
  expect(await progressIn(untilVoter, reports)).toBe(count);
});

test("a replay advances whenever its applied index has grown", async () => {
  const reports = [1, 2, 2, 3, 9].map((appliedIndex) => ({ ...LEARNER, commitIndex: 9, appliedIndex }));
  expect(await progressIn((node) => untilReplayed(node, 100), reports)).toBe(2);
});
