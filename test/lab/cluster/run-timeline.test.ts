/** The timeline of a run stays short and readable, whatever the run repeats. */
import { expect, onTestFinished, test, vi } from "vitest";
import { RunTimeline } from "../../../src/lab/cluster/text/run-timeline.ts";
import { lockLost } from "../../../src/lib/client/values/lock-lost.ts";

/** Returns the lines without their times. */
const linesOf = (timeline: RunTimeline, count?: number): string[] =>
  timeline
    .text("en", count)
    .split("\n")
    .map((line) => line.slice(10));

test("the timeline shows the time since the run began, and how long a pending wait has lasted", () => {
  const now = vi.spyOn(performance, "now").mockReturnValue(5000);
  onTestFinished(() => now.mockRestore());
  const timeline = new RunTimeline();
  now.mockReturnValue(6500);
  timeline.observe({ type: "leaderChange", node: "n1", term: 1 });
  void timeline.waiting((translate, time) => translate("timeline.waitsLeader", { time }), new Promise(() => {}));
  now.mockReturnValue(9200);
  expect(timeline.text("en")).toBe("   1.500  n1 leads term 1\n   4.200  waitForLeader has waited 2.7 s for a leader");
});

test("the timeline keeps the last 1000 entries, and says how many it has left out", () => {
  const timeline = new RunTimeline();
  for (let term = 1; term <= 1005; term++) timeline.observe({ type: "leaderChange", node: "n1", term });
  expect(linesOf(timeline).slice(0, 2)).toEqual(["(5 earlier entries are left out)", "n1 leads term 6"]);
  expect(linesOf(timeline, 1)).toEqual(["(1004 earlier entries are left out)", "n1 leads term 1005"]);
});

test("the timeline shows that a leader steps down, but leaves out that a follower becomes a candidate", () => {
  const timeline = new RunTimeline();
  const change = { type: "stateChange", node: "n1", term: 1 } as const;
  timeline.observe({ ...change, from: "leader", to: "follower", cause: "lostQuorum" });
  timeline.observe({ ...change, from: "follower", to: "candidate", cause: "electionTimeout" });
  expect(linesOf(timeline)).toEqual([expect.stringContaining("n1 leader → follower, term 1")]);
});

const timesOut = (node: string, term: number) =>
  ({ type: "stateChange", node, term, from: "candidate", to: "preCandidate", cause: "electionTimeout" }) as const;

test("the timeline shows all elections that fail between two leaders in one line", () => {
  const timeline = new RunTimeline();
  for (const event of [timesOut("n2", 2), timesOut("n3", 2), timesOut("n2", 3)]) timeline.observe(event);
  timeline.observe({ type: "leaderChange", node: "n1", term: 4 });
  timeline.observe(timesOut("n3", 5));
  expect(linesOf(timeline)).toEqual([
    "2 elections failed: n2, n3 did not get enough votes",
    "n1 leads term 4",
    "1 election failed: n3 did not get enough votes",
  ]);
});

test("the timeline does not show an election as failed if some node has won it", () => {
  const timeline = new RunTimeline();
  timeline.observe(timesOut("n2", 2));
  timeline.observe({ type: "leaderChange", node: "n1", term: 2 });
  timeline.observe(timesOut("n3", 2));
  expect(linesOf(timeline)).toEqual(["n1 leads term 2"]);
});

test("the timeline shows the locks that a client loses together in one line, even if a lock's name contains a newline", () => {
  const timeline = new RunTimeline();
  const lose = (client: string, name: string) =>
    timeline.claimLost(client, { kind: "lock", name, cause: lockLost(name, "notRenewed") });
  for (const name of "abcdefg") lose("alice", name);
  lose("bob", "two\nlines");
  expect(linesOf(timeline)).toEqual([
    "client alice lost 7 claims (a, b, c, d, e, …): its lease was not renewed in time",
    expect.stringMatching(/^client bob lost two.+lines: /),
  ]);
});

test("if a state machine throws repeatedly from the same source line, the timeline shows only the first error", () => {
  const timeline = new RunTimeline();
  for (const [message, line] of [
    ["one", 3],
    ["two", 3],
    ["three", 4],
  ] as const) {
    const stack = `Error: ${message}\n    at take (stock.js:${line}:1)`;
    timeline.handlerThrew("n1", { handler: "take", name: "Error", message, stack });
  }
  expect(linesOf(timeline).filter((line) => line.startsWith("Error"))).toEqual(["Error: one", "Error: three"]);
});
