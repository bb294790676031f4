/** The recorder must not mistake a busy thread for a violation, nor excuse a holder that really is notified late. */
import { expect, test } from "vitest";
import { Recorder } from "../../../../src/lab/workload/clients/recorder.ts";
import type { Clock } from "../../../../src/lib/raft/ports/clock.ts";

/** Time passes without any timer firing, until `runTimers`. Each reading takes a moment. */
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
  "a holder whose timer is due at %d ms but fires at 2,000 ms is judged by the due time against a grant at 1,000 ms",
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
  "when b overtakes a and %j kept their places, the grant order is violated only if a kept its place",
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
