/**
 * The recorder of lock events must not report a violation only because a busy thread ran a timer late. It must still
 * report a holder that really learns of its loss too late.
 */
import { expect, test } from "vitest";
import { Recorder } from "../../../../src/lab/workload/clients/recorder.ts";
import type { Clock } from "../../../../src/lib/platform/clock.ts";

/**
 * A fake clock of a busy thread: no timer fires until `runTimers` is called. Each reading advances the time by 1 µs.
 */
function busyClock() {
  let nowMs = 0;
  const timers: { readonly atMs: number; readonly callback: () => void }[] = [];
  const clock: Clock = {
    nowMs: () => (nowMs += 0.001),
    at: (atMs, callback) => {
      timers.push({ atMs, callback });
      return { cancel: () => undefined };
    },
    afterInput: (callback) => callback(),
  };
  const passTo = (atMs: number): void => {
    nowMs = atMs;
  };
  const runTimers = (): void => {
    for (const { callback } of timers.splice(0).sort((a, b) => a.atMs - b.atMs)) callback();
  };
  return { clock, passTo, runTimers };
}

function grant(recorder: Recorder, claim: string, token: number): void {
  recorder.record({ type: "requested", claim, client: claim, lock: "x" });
  recorder.record({ type: "granted", claim, token });
}

test.each([
  [900, []],
  [1_100, ["one holder"]],
])(
  "when a lock's expiry timer fires late, the check for overlapping holders uses the time it was due (%d ms)",
  (deadlineMs, found) => {
    const { clock, passTo, runTimers } = busyClock();
    const recorder = new Recorder(clock, 0);
    grant(recorder, "a", 1);
    runTimers();
    clock.at(deadlineMs, () => recorder.record({ type: "ended", claim: "a" }));
    passTo(1_000);
    grant(recorder, "b", 2);
    passTo(2_000);
    runTimers();
    expect(recorder.finish().map(({ checker }) => checker)).toEqual(found);
  },
);

test.each([
  [["a", "b"], ["grant order"]],
  [["b"], []],
])(
  "a lock granted out of order is a violation only if the overtaken client was still in the queue (still queued: %j)",
  (kept, found) => {
    const { clock, runTimers } = busyClock();
    const recorder = new Recorder(clock, 0);
    recorder.sawQueue(["a", "b"]);
    for (const [at, claim] of ["b", "a"].entries()) {
      grant(recorder, claim, at + 1);
      runTimers();
      recorder.record({ type: "ended", claim });
    }
    for (const claim of kept) recorder.keptPlace(claim);
    expect(recorder.finish().map(({ checker }) => checker)).toEqual(found);
  },
);
