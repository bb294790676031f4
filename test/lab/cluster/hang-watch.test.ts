/** When a worker is probed for a hang and when the hang is reported, on a fake clock. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { HangWatch } from "../../../src/lab/cluster/hang-watch.ts";

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval", "performance"] });
});
afterEach(() => {
  vi.useRealTimers();
});

/** Waits until pending promises have settled. */
const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

function watch() {
  const reported: string[] = [];
  let answer = (): void => undefined;
  const node = {
    id: "n1",
    running: true,
    idleMs: 0,
    report: vi.fn(
      () =>
        new Promise<void>((resolve) => {
          answer = resolve;
        }),
    ),
  };
  const hangs = new HangWatch(2_000, () => [node], {
    onHung: (id, silentMs) => reported.push(`${id} hangs for ${silentMs}`),
    onAnswers: (id, hungMs) => reported.push(`${id} answers after ${hungMs}`),
  });
  const rests = (times: number): void => {
    for (let check = 0; check < times; check += 1) {
      node.idleMs += 400;
      vi.advanceTimersByTime(500);
    }
  };
  return { node, hangs, reported, rests, answer: () => answer() };
}

test("the hang detector sends no probe to a node whose event loop has been idle", () => {
  const { node, hangs, reported, rests } = watch();
  rests(100);
  expect(node.report).not.toHaveBeenCalled();
  expect(reported).toEqual([]);
  hangs.close();
});

test("a constantly busy node that does not answer a probe is reported as hung, and as recovered once it answers", async () => {
  const { node, hangs, reported, rests, answer } = watch();
  rests(3);
  vi.advanceTimersByTime(1_500);
  expect([node.report.mock.calls.length, hangs.isHung("n1")]).toEqual([1, false]);
  vi.advanceTimersByTime(500);
  expect([reported, hangs.isHung("n1")]).toEqual([["n1 hangs for 2000"], true]);
  vi.advanceTimersByTime(1_000);
  answer();
  await settled();
  expect([reported[1], node.report.mock.calls.length]).toEqual(["n1 answers after 3000", 1]);
  hangs.close();
});

test("a busy node that answers its probes is not reported as hung", async () => {
  const { node, hangs, reported, rests, answer } = watch();
  rests(1);
  for (let check = 0; check < 20; check += 1) {
    vi.advanceTimersByTime(700);
    answer();
    await settled();
  }
  expect(node.report.mock.calls.length).toBeGreaterThan(5);
  expect(reported).toEqual([]);
  hangs.close();
});
