/**
 * A later fault overrides an earlier one of the same kind. When the later fault ends, the earlier one is active again,
 * unless it has ended meanwhile.
 */
import { expect, test } from "vitest";
import { FaultList } from "../../../src/lab/cluster/faults/fault-list.ts";
import { faultText } from "../../../src/lab/faults/write-fault.ts";

const slowDisk = (ms, node = "n1") => ({ type: "disk", nodes: [node], how: { type: "slow", ms } });
const slowLoop = (busyMs) => ({ type: "slowLoop", nodes: ["n1"], busyMs, everyMs: 100, forMs: null });
const drift = (step) => ({ type: "drift", node: "n1", rate: 1 + step / 1000 });

function rig() {
  const events = [];
  const list = new FaultList({
    onListed: ({ id }, hasReturned) => events.push(`${id} ${hasReturned ? "returns" : "begins"}`),
    onUnlisted: ({ id }, isHidden) => events.push(`${id} ${isHidden ? "is hidden" : "ends"}`),
  });
  return { list, events, add: (fault) => list.add(fault, null, () => null) };
}

test.each([slowDisk, slowLoop, drift].map((make) => [faultText(make(1)), make]))(
  'the fault "%s" is not listed while a later fault of the same kind overrides it, and is listed again afterwards',
  (_, make) => {
    const { list, events, add } = rig();
    const lasting = add(make(1));
    const spike = add(make(2));
    expect([list.listed, list.all]).toEqual([[spike], [lasting, spike]]);
    list.remove([spike]);
    expect(list.listed).toEqual([lasting]);
    expect(events).toEqual(["1 begins", "1 is hidden", "2 begins", "2 ends", "1 returns"]);
  },
);

test("when the newest of several slow-disk faults on a node ends, the newest remaining one takes effect", () => {
  const { list, add } = rig();
  const [, second, third, fourth] = [1, 2, 3, 4].map((ms) => add(slowDisk(ms)));
  const ofOtherNode = add(slowDisk(5, "n2"));
  list.remove([third]);
  list.remove([fourth]);
  expect(list.listed).toEqual([second, ofOtherNode]);
});

test("if two slow-disk faults on a node end together, the older one does not briefly take effect again", () => {
  const { list, events, add } = rig();
  const lasting = add(slowDisk(1));
  list.remove([add(slowDisk(2)), lasting]);
  expect(events).toEqual(["1 begins", "1 is hidden", "2 begins", "2 ends"]);
});
