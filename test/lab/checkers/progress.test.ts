/** Tests the progress checker, which requires each call of a client to succeed within a time limit. */
import { expect, test } from "vitest";
import { ProgressChecker, waitBounds } from "../../../src/lab/checkers/progress.ts";

const LIMITS = { median: 20, longest: 100 };
const BOUNDS = { put: LIMITS, get: LIMITS, watch: LIMITS, renewal: LIMITS };

test.each([
  [[900, 10, 10, 100], null],
  [[10, 10, 10, 101], "the put of c at 30 ms has not succeeded within 100 ms"],
  [[10, 10, null], "the put of c at 20 ms has not succeeded within 100 ms"],
  [[10, 10, 30, 30], "the median put of c took 30 ms, and the limit is 20 ms"],
])(
  "given one warm-up put and three measured puts that take %j ms, the progress checker reports: %s",
  (waits, problem) => {
    let nowMs = 0;
    const progress = new ProgressChecker(() => nowMs);
    for (const [at, tookMs] of waits.entries()) {
      if (at === 1) progress.restart(true);
      const succeeded = progress.begin("c", "put");
      nowMs += tookMs ?? 101;
      if (tookMs !== null) succeeded();
    }
    expect(progress.late(BOUNDS) ?? progress.slow(BOUNDS)).toBe(problem);
  },
);

test("after the progress checker is restarted, a client counts as served only once a new call of each kind has succeeded", () => {
  const progress = new ProgressChecker(() => 0);
  const earlier = progress.begin("c", "get");
  progress.restart(false);
  earlier();
  progress.begin("other", "get")();
  for (const kind of ["put", "watch", "renewal"] as const) progress.begin("c", kind)();
  expect(progress.unserved("c")).toBe("get");
  progress.begin("c", "get")();
  expect(progress.unserved("c")).toBeNull();
});

test("the progress checker reports a client that has lost its lock", () => {
  const progress = new ProgressChecker(() => 0);
  progress.lost("the lock was lost");
  expect(progress.late(BOUNDS)).toBe("the lock was lost");
});

test("a slow disk raises the progress checker's time limit for puts, but not for other calls", () => {
  const [fast, slow] = [1, 5000].map((syncMs) => waitBounds({ networkMs: 1, syncMs, spikeMs: 0, loadMs: 0 }));
  expect({ ...slow, put: fast?.put }).toEqual(fast);
  expect(slow?.put.longest).toBeGreaterThan(5000);
});

/** Returns a checker, and a function that sets its clock. */
function checkerWithClock(): { progress: ProgressChecker; at: (ms: number) => ProgressChecker } {
  let nowMs = 0;
  const progress = new ProgressChecker(() => nowMs);
  const at = (ms: number): ProgressChecker => {
    nowMs = ms;
    return progress;
  };
  return { progress, at };
}

test.each([
  ["refused behind an expiry", "get", "expiry refusal", 600],
  ["refused twice, each time behind an expiry", "get", "expiry refusal expiry refusal", 1100],
  ["refused twice, but behind an expiry only once", "get", "expiry refusal refusal", 600],
  ["behind an expiry, but not refused", "get", "expiry", 100],
  ["refused before an expiry began", "get", "refusal expiry", 100],
  ["under way while a get is refused behind an expiry", "put", "expiry refusal", 100],
] as const)("a call that is %s (a %s; %s) may take %d ms, and no longer", (_, kind, events, limitMs) => {
  const { progress, at } = checkerWithClock();
  progress.begin("c", kind);
  for (const [index, event] of events.split(" ").entries())
    if (event === "expiry") at(index + 1).leaderWorksOnExpiry();
    else at(index + 1).getRefusedAsLate("c");
  expect(at(limitMs).late(BOUNDS)).toBeNull();
  expect(at(limitMs + 1).late(BOUNDS)).toBe(`the ${kind} of c at 0 ms has not succeeded within ${limitMs} ms`);
});

test("an expiry that ended before a get began does not excuse its refusal, and neither does an earlier get's", () => {
  const { progress, at } = checkerWithClock();
  const succeeded = progress.begin("c", "get");
  at(1).leaderWorksOnExpiry();
  at(2).getRefusedAsLate("c");
  succeeded();
  at(10).begin("c", "get");
  at(20).getRefusedAsLate("c");
  expect(at(111).late(BOUNDS)).toBe("the get of c at 10 ms has not succeeded within 100 ms");
});

// The offer lasts from 1,000 to 3,000 ms, and a client may pause until 3,500 ms.
test.each([
  ["put", 950, 3550],
  ["put", 2000, 3600],
  ["put", 3500, 3600],
  ["get", 2000, 2100],
] as const)("beside an offer to a failed node, a %s at %d ms must succeed by %d ms", (kind, startMs, endMs) => {
  const { at } = checkerWithClock();
  at(1000).offeredToFailedNode(2000);
  at(startMs).begin("c", kind);
  expect(at(endMs).late(BOUNDS)).toBeNull();
  expect(at(endMs + 1).late(BOUNDS)).toContain(`the ${kind} of c at ${startMs} ms has not succeeded`);
});

test("an offer to a failed node does not excuse a put that was late before it", () => {
  const { progress, at } = checkerWithClock();
  progress.begin("c", "put");
  at(101).offeredToFailedNode(2000);
  expect(at(200).late(BOUNDS)).toContain("the put of c at 0 ms has not succeeded");
});
