import { expect, test, vi } from "vitest";
import { StepLimit } from "../../../../src/lib/client/jobs/step-limit.ts";
import { VirtualClock } from "../../raft/driver/virtual-clock.ts";

test.each([
  [10, 32],
  [2000, 1024],
])("of 3,000 writes that take %i ms each, %i are under way at once", async (writeMs, expected) => {
  const clock = new VirtualClock();
  const { signal } = new AbortController();
  const limit = new StepLimit(clock, signal);
  let [running, most, ended] = [0, 0, 0];
  const write = async () => {
    most = Math.max(most, ++running);
    await new Promise((resolve) => clock.at(clock.nowMs() + writeMs, resolve));
    running -= 1;
  };
  for (let at = 0; at < 3000; at++) void limit.run("other", signal, write).then(() => ended++);
  for (; ended < 3000; await new Promise(setImmediate)) clock.pass(10);
  expect(most).toBe(expected);
});

test("while many runs begin and for a moment after that, the watch and the other writes wait, in that order", async () => {
  const clock = new VirtualClock();
  const { signal } = new AbortController();
  const limit = new StepLimit(clock, signal);
  const begun = [];
  const kinds = [...Array(200).fill("start"), "other", "watch", "start"];
  const ended = Promise.all(kinds.map((kind) => limit.run(kind, signal, async () => begun.push(kind))));
  await new Promise(setImmediate);
  expect(begun).toEqual(Array(201).fill("start"));
  clock.pass(50);
  await ended;
  expect(begun.slice(200)).toEqual(["start", "watch", "other"]);
});

test("the pause after a burst of starts ends with the schedules", async () => {
  const [ended, { signal }] = [new AbortController(), new AbortController()];
  const limit = new StepLimit(new VirtualClock(), ended.signal);
  await Promise.all(Array.from({ length: 200 }, () => limit.run("start", signal, async () => {})));
  const step = vi.fn();
  void limit.run("other", signal, step);
  await new Promise(setImmediate);
  expect(step).not.toHaveBeenCalled();
  ended.abort();
  await new Promise(setImmediate);
  expect(step).toHaveBeenCalled();
});
