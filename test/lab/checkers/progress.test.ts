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
