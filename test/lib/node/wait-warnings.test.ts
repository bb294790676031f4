/** The warnings of a start that has no `onWait`. */
import { expect, test } from "vitest";
import { WaitWarnings } from "../../../src/lib/node/start-raft-node.ts";
import { VirtualClock } from "../../support/virtual-clock.ts";

const ALONE = { type: "members", known: ["n1"], size: 3 } as const;
const UNLIKE = { type: "unlike", node: "n2", size: 5, leaseMs: 300 } as const;

function setUp() {
  const clock = new VirtualClock();
  const logged: [object, string][] = [];
  const ignore = () => {};
  const log = { debug: ignore, info: ignore, warn: (...line: [object, string]) => logged.push(line), error: ignore };
  const warnings = new WaitWarnings(log, clock);
  const wait = (on: Parameters<WaitWarnings["onWait"]>[0], ms: number): void => {
    warnings.onWait(on);
    clock.pass(ms);
  };
  return { clock, logged, warnings, wait };
}

test("a wait is logged after 10 s with its latest details, and each kind only once", () => {
  const { logged, wait } = setUp();
  const two = { ...ALONE, known: ["n1", "n2"] };
  wait(ALONE, 5000);
  wait(two, 4900);
  expect(logged).toEqual([]);
  wait(two, 100);
  expect(logged).toEqual([[{ waitingFor: two }, "the node is still waiting to start: it has seen only 2 of 3 nodes"]]);
  wait(UNLIKE, 60_000);
  wait(ALONE, 60_000);
  expect(logged.map(([values]) => values)).toEqual([{ waitingFor: two }, { waitingFor: UNLIKE }]);
});

test("a short wait that follows a long one is not logged, but waits that alternate are", () => {
  const { logged, wait } = setUp();
  wait(ALONE, 8000);
  wait(UNLIKE, 4000);
  expect(logged).toEqual([]);
  wait(ALONE, 2000);
  expect(logged).toMatchObject([[{ waitingFor: ALONE }, expect.any(String)]]);
});

test("a catch-up is logged only once it has not advanced for 10 s", () => {
  const { clock, logged, warnings, wait } = setUp();
  for (let round = 0; round < 10; round += 1) {
    wait({ type: "catchUp" }, 9000);
    warnings.onProgress();
  }
  expect(logged).toEqual([]);
  clock.pass(10_000);
  expect(logged).toHaveLength(1);
});

test("nothing is logged while the data folder is opened, or after the start has ended", () => {
  const { clock, logged, warnings, wait } = setUp();
  clock.pass(60_000);
  warnings.stop();
  wait(ALONE, 60_000);
  expect(logged).toEqual([]);
});
