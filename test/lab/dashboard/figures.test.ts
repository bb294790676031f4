/** Compares the rates and times that the dashboard shows with the values that the tests give. */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { Feed } from "../../../src/lab/dashboard/feed.ts";
import { messageLabel } from "../../../src/lab/dashboard/page/ring-messages.ts";
import { entriesOf } from "../../../src/lab/dashboard/page/steps.ts";
import { clockTime, exactSeconds, seconds } from "../../../src/lab/dashboard/page/text.ts";
import type { PageMessage } from "../../../src/lab/dashboard/protocol.ts";
import { sharedClockMs } from "../../../src/lab/dashboard/shared-clock.ts";
import { noMeasurements } from "../../../src/lib/operations/diagnostics/trace/sampling.ts";

test("a sample has the commits per second of its own interval, and the mean over all nodes' measurements", () => {
  const sent: PageMessage[] = [];
  const feed = new Feed((message) => sent.push(message));
  feed.observed(0, Number.POSITIVE_INFINITY);
  const tickWith = (atMs: number, commit: number): void => {
    feed.record([{ atMs, node: "n1", view: { role: "leader", term: 1, commit, last: commit } as never }]);
    feed.tick(atMs);
  };
  tickWith(3000, 100);
  feed.measure({
    ...noMeasurements(),
    commit: { count: 2, sumMs: 9, maxMs: 7 },
    sync: { count: 1, sumMs: 4, maxMs: 4 },
  });
  feed.measure({ ...noMeasurements(), sync: { count: 3, sumMs: 1, maxMs: 0.5 } });
  tickWith(4250, 600);
  expect(sent.filter(({ type }) => type === "sample")).toMatchObject([
    { commitsPerSecond: 400, commit: [4.5, 7], sync: [1.25, 4], heartbeatGap: null },
  ]);
});

test("the indexes that a restore skips are not counted as commits", () => {
  const sent: PageMessage[] = [];
  const feed = new Feed((message) => sent.push(message));
  feed.observed(0, Number.POSITIVE_INFINITY);
  for (const [second, commit] of [100, 1_799_075_533_012_001, 1_799_075_533_012_021].entries()) {
    feed.record([
      { atMs: 1000 * second, node: "n1", view: { role: "leader", term: 1, commit, last: commit } as never },
    ]);
    feed.tick(1000 * second);
  }
  expect(sent.filter(({ type }) => type === "sample")).toMatchObject([{ commitsPerSecond: 20 }]);
});

test.each([
  ["was silent", { silenceMs: 640, quorumSilenceMs: null }, null, 8348],
  ["was seen to end soon after its last message", { silenceMs: 640, quorumSilenceMs: null }, 8400, 8400],
  ["stepped down without a quorum", { silenceMs: null, quorumSilenceMs: 1500 }, 8400, 6900],
])("the time without writes begins when the old leader last worked, if it %s", (_, silences, lostMs, outageFromMs) => {
  const feed = new Feed(() => {});
  feed.observed(0, Number.POSITIVE_INFINITY);
  feed.leaderElected("n1", 1, 1000);
  if (lostMs !== null) feed.leaderLost("n1", lostMs);
  feed.leaderElected("n2", 2, 9000);
  const evidence = { ...silences, askedMs: 12, steppedDown: null, stops: [], missedBy: [] };
  feed.explain(
    { leader: "n2", term: 2, previous: "n1", cause: "unknown", blamed: [], forMs: null, evidence } as never,
    50,
  );
  expect(feed.leaderships[1]).toMatchObject({ fromMs: 9000, outageFromMs });
});

describe("the first commit of a leader that wins at 9000 ms with entry 5", () => {
  const campaign = [8990, "candidate", 4, 4] as const;
  const win = [9000, "leader", 5, 4] as const;

  test.each([
    ["is that of its own entry", [campaign, win, [9100, "leader", 7, 4], [9326, "leader", 8, 5]], [9326, true]],
    ["is not moved by later commits", [campaign, win, [9326, "leader", 8, 5], [9400, "leader", 8, 8]], [9326, true]],
    ["is open while the leader waits", [campaign, win, [9100, "leader", 7, 4]], [9100, false]],
    ["stays open after a break in the records", [campaign, win, [60_000, "leader", 8, 8]], [9000, false]],
    ["is unknown if the election was not recorded", [[60_000, "leader", 9, 8]], null],
  ] as const)("%s", (_, states, expected) => {
    const records = states.map(([atMs, role, last, commit]) => ({
      atMs,
      node: "n2",
      view: { role, term: 2, last, commit } as never,
    }));
    // The report of the election may arrive before or after the records.
    for (const before of [0, records.length]) {
      const feed = new Feed(() => {});
      feed.record(records.slice(0, before));
      feed.leaderElected("n2", 2, 9000);
      feed.record(records.slice(before));
      expect(feed.leaderships[0]?.firstCommit).toEqual(expected && { atMs: expected[0], isDone: expected[1] });
    }
  });
});

test("the page shows a moment in seconds, and on an axis in minutes and hours", () => {
  expect([seconds(7185.101), exactSeconds(7185.101)]).toEqual(["7.185", "7.185101"]);
  expect([5000, 125_000, 7_384_000].map(clockTime)).toEqual(["0:05", "2:05", "2:03:04"]);
});

test("the label of a message has the last digits of a large index, and the caption has all of them", () => {
  const index = 1_799_075_533_012_030;
  const append = { kind: "appendEntries", from: "n1", to: "n2", term: 1, index, count: 2 } as const;
  const messages = [append, { ...append, count: 0 }, { ...append, kind: "appendAck" } as const];
  expect(messages.map(messageLabel)).toEqual(["entries …2031–…2032", "check …2030", "stored …2030"]);
  expect(entriesOf(append)).toBe("entries 1799075533012031–1799075533012032");
});

test("the clock of the traces counts ms", () => {
  const ns = vi.spyOn(process.hrtime, "bigint").mockReturnValue(7_185_101_999n);
  onTestFinished(() => ns.mockRestore());
  expect(sharedClockMs()).toBe(7185.101);
});
