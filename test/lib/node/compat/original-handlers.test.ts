/** The tests ported from handler_test.go of nats-io/graft, under their original names. */
import { normalize } from "node:path";
import { afterEach, expect, test } from "vitest";
import type { StateChange } from "../../../../src/lib/node/compat/graft-node.ts";
import { throwUncaught } from "../../../../src/lib/platform/isolated-callback.ts";
import { Listeners } from "../../../../src/lib/platform/listeners.ts";
import { Rig, refuseWrites } from "./rig.ts";

let rig = new Rig(1);
afterEach(() => rig.closeAll());

const newListeners = () =>
  new Listeners<number>(
    {
      clock: { nowMs: () => 0, at: () => ({ cancel() {} }) },
      isClosing: () => false,
      onError: throwUncaught,
      warn() {},
    },
    {},
  );

test("TestStateChangeHandler: the handler sees candidate, leader, and then follower on a newer term", async () => {
  rig = new Rig(1);
  const node = await rig.start("a");
  const seen: StateChange[] = [];
  node.on("stateChange", (change) => seen.push(change));
  await rig.until(() => node.isLeader());
  rig.peer().beat(node.term + 1, "new");
  await rig.pass(5);
  expect(seen).toEqual([
    { from: "follower", to: "candidate", term: 1, cause: "electionTimeout" },
    { from: "candidate", to: "leader", term: 1, cause: "electionWon" },
    { from: "leader", to: "follower", term: 2, cause: "heardHigherTerm" },
  ]);
});

test("TestErrorHandler: a failed save is reported with its file and reason, and the node keeps running", async () => {
  rig = new Rig(1);
  const node = await rig.start("a");
  refuseWrites(rig.disk("a"), true);
  await rig.until(() => rig.codesOf("a").length > 0);
  expect(rig.errors.get("a")?.[0]).toMatchObject({
    code: "STATE_NOT_SAVED",
    values: { file: normalize("/data/node/graft-state.json"), reason: expect.stringContaining("EACCES") },
  });
  expect([node.state, node.term]).toEqual(["follower", 0]);
  refuseWrites(rig.disk("a"), false);
  await rig.until(() => node.isLeader());
});

test("TestChandHandlerNotBlockingNode: a handler that never ends holds up neither the node nor another handler", async () => {
  rig = new Rig(1);
  const node = await rig.start("a");
  let stuck = 0;
  node.on("stateChange", () => {
    stuck += 1;
    return new Promise(() => undefined);
  });
  const seen: string[] = [];
  node.on("stateChange", ({ from, to }) => seen.push(`${from} -> ${to}`));
  const fake = rig.peer();
  for (let round = 0; round < 10; round++) {
    await rig.until(() => node.isLeader());
    fake.beat(node.term + 1, "new");
    await rig.pass(5);
  }
  expect(stuck).toBe(1);
  const round = ["follower -> candidate", "candidate -> leader", "leader -> follower"];
  expect(seen).toEqual(Array.from({ length: 10 }, () => round).flat());
});

test("TestChandHandlerNotBlockingNode: a slow handler gets every event in order, one at a time", async () => {
  const listeners = newListeners();
  const seen: number[] = [];
  const gates: (() => void)[] = [];
  listeners.add((event) => {
    seen.push(event);
    return new Promise<void>((resolve) => gates.push(resolve));
  });
  for (let event = 0; event < 10; event++) listeners.emit(event);
  const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
  expect(seen).toEqual([]);
  for (let event = 0; event < 10; event++) {
    await turn();
    expect(seen).toEqual(Array.from({ length: event + 1 }, (_, i) => i));
    gates.shift()?.();
  }
});

test("a removed event handler gets no more events, and a handler that is too far behind loses the oldest events", async () => {
  const listeners = newListeners();
  const seen: number[] = [];
  const off = (event: number): number => seen.push(-event);
  listeners.add(off);
  listeners.emit(1);
  listeners.remove(off);
  listeners.add((event) => seen.push(event));
  for (let event = 0; event < 10_002; event++) listeners.emit(event);
  await new Promise((resolve) => setImmediate(resolve));
  expect(listeners.dropped).toBe(2);
  expect(seen.slice(0, 2)).toEqual([2, 3]);
  expect(seen).toHaveLength(10_000);
});

test("an error without a listener becomes a process warning", async () => {
  rig = new Rig(1);
  const warned = new Promise<Error>((resolve) => process.once("warning", resolve));
  await rig.startWithoutHandlers("a");
  refuseWrites(rig.disk("a"), true);
  await rig.pass(1500);
  expect(await warned).toMatchObject({ code: "STATE_NOT_SAVED" });
});
