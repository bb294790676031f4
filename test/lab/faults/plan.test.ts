/** How two faults of one node combine: every pair of kinds, in both orders. */
import { expect, test } from "vitest";
import type { Fault } from "../../../src/lab/faults/fault.ts";
import type { NodeFaults } from "../../../src/lab/faults/node-faults.ts";
import { hides, NO_FAULTS, planFor } from "../../../src/lab/faults/node-plan.ts";
import { parseScenario } from "../../../src/lab/scenario/language/parse.ts";

const faultOf = (line: string) => parseScenario(`cluster of 3\n${line}`).statements[0]?.action as Fault<string>;

const hasRule = (type: string) => (plan: NodeFaults) => plan.links.some(({ effect }) => effect.type === type);
const cuts = (from: string | null, to: string | null) => (plan: NodeFaults) =>
  plan.links.some((rule) => rule.from === from && rule.to === to && rule.types === null && rule.effect.type === "cut");

/**
 * Each kind of fault that a node's worker applies, with a function that tells whether n1's settings contain that fault.
 */
const KINDS: Record<string, (plan: NodeFaults) => boolean> = {
  "disk n1 slow 5ms": ({ disk }) => disk.slowMs === 5,
  "disk n1 stuck": ({ disk }) => disk.stuck,
  "disk n1 full": ({ disk }) => disk.full,
  "disk n1 fails fsync": ({ disk }) => disk.failsFsync,
  "tear n1": ({ tornWrite }) => tornWrite,
  "slow n1 20ms every 100ms": ({ busy }) => busy?.busyMs === 20,
  "clock n1 drift +1%": ({ clockRate }) => clockRate === 1.01,
  "clock n1 jump 5s": ({ wallAheadMs }) => wallAheadMs === 5000,
  "clog n1": ({ clogged }) => clogged,
  "disconnect n1": ({ disconnected }) => disconnected,
  "cut n2 > n1": cuts("n2", "n1"),
  "partition n1 | n3": cuts("n3", "n1"),
  "isolate n1": cuts(null, "n1"),
  "block Heartbeat to n1": ({ links }) => links.some(({ types }) => types?.includes("heartbeat")),
  "link n2 > n1 drop 30%": hasRule("drop"),
  "link n2 > n1 duplicate 30%": hasRule("duplicate"),
  "link n2 > n1 corrupt 30%": hasRule("corrupt"),
  "link n2 > n1 delay 50ms": hasRule("delay"),
  "link n2 > n1 reorder 50ms": hasRule("reorder"),
};
const LINES = Object.keys(KINDS);
const actingIn = (plan: NodeFaults) => LINES.filter((line) => KINDS[line]?.(plan));

test.each(LINES)(
  'the fault "%s" and a fault of any other kind both take effect, and cause no third effect',
  (first) => {
    for (const second of LINES.filter((line) => line !== first)) {
      expect(hides(faultOf(second), faultOf(first)), second).toBe(false);
      expect(actingIn(planFor("n1", [first, second].map(faultOf))).sort()).toEqual([first, second].sort());
    }
  },
);

test.each(["crash n1", "stop n1", "wipe n1", "pause n1"])("%s changes no other fault of the node", (line) => {
  expect(planFor("n1", [faultOf(line)])).toEqual(NO_FAULTS);
  for (const other of LINES)
    for (const [first, second] of [
      [faultOf(line), faultOf(other)],
      [faultOf(other), faultOf(line)],
    ] as const) {
      expect(hides(second, first)).toBe(false);
      expect(actingIn(planFor("n1", [first, second]))).toEqual([other]);
    }
});

test("a new fault overrides an earlier one of the same kind and node only for slow disks, slow event loops and clock drift", () => {
  const hiding = LINES.filter((line) => hides(faultOf(line), faultOf(line)));
  expect(hiding).toEqual(["disk n1 slow 5ms", "slow n1 20ms every 100ms", "clock n1 drift +1%"]);
  for (const line of hiding) expect(hides(faultOf(line.replace("n1", "n2")), faultOf(line))).toBe(false);
});

test("two jumps of a clock add up", () => {
  expect(planFor("n1", ["clock n1 jump 5s", "clock n1 jump 2s"].map(faultOf)).wallAheadMs).toBe(7000);
});
