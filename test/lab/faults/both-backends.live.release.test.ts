/**
 * Each fault that both the simulator and a live cluster support has the same visible effect in both.
 * docs/reference/scenarios.md lists the differences that remain.
 *
 * Each row starts with a leader and one running follower, `f`, so a write needs that follower.
 */
import { expect, test } from "vitest";
import { SIMULATED_KEYWORDS } from "../../../src/lab/faults/kinds-of-fault.ts";
import { FAULT_KEYWORDS } from "../../../src/lab/scenario/language/parse-fault.ts";
import { playLive } from "../../../src/lab/scenario/live/backend.ts";
import { simulateScenario } from "../../../src/lab/simulator/scenario/backend.ts";
import { BLOCKED, combinationScenario, RELEASED } from "./combinations.ts";

interface Row {
  /** The row's name in test titles. By default, it is the statements of `before` and `fault`. */
  readonly title?: string;
  readonly before?: string;
  readonly fault: string;
  /** The statements that pass after the fault, and fail without it. */
  readonly effect: string;
}

const blocksUntil = (repair: string) => `${BLOCKED}; ${repair}; ${RELEASED}`;
const ALL_RUN = "restart all; wait all applied";

const ROWS: readonly Row[] = [
  { fault: "crash f", effect: `expect f down; ${blocksUntil("restart f")}` },
  { fault: "power loss f", effect: `expect f down; ${blocksUntil("restart f")}` },
  { fault: "stop f", effect: `wait f down; ${blocksUntil("restart f")}` },
  { before: "stop f", fault: "restart f", effect: "expect f running for 200ms; put a 1" },
  { before: ALL_RUN, fault: "wipe f", effect: "restart f; wait f not voter; replace f; wait f voter within 30s" },
  { before: "crash f", fault: "corrupt f log", effect: "restart f; expect f stopped with LOG_DAMAGED" },
  {
    before: "wait f applied; snapshot f; crash f",
    fault: "corrupt f snapshot",
    effect: "restart f; expect f stopped with LOG_DAMAGED",
  },

  { fault: "pause f", effect: `expect f running; ${blocksUntil("resume f")}` },
  { before: `pause f; ${BLOCKED}`, fault: "resume f", effect: RELEASED },
  { fault: "clog f for 1m", effect: BLOCKED },
  { fault: "disconnect f for 1m", effect: BLOCKED },
  { fault: "broker restart for 1m", effect: BLOCKED },

  { fault: "cut leader > f", effect: blocksUntil("heal") },
  { fault: "cut f > leader", effect: blocksUntil("heal") },
  { fault: "partition f", effect: blocksUntil("heal") },
  { fault: "isolate f", effect: blocksUntil("heal") },
  { fault: "block AppendEntries to f", effect: blocksUntil("heal") },
  { fault: "hold AppendEntries to f", effect: blocksUntil("heal") },
  { before: `hold AppendEntries to f; ${BLOCKED}`, fault: "release", effect: RELEASED },
  { fault: "link all > f drop 100%", effect: blocksUntil("heal") },
  { fault: "link all > f delay 1m", effect: blocksUntil("heal") },
  { fault: "link all > f reorder 1m..2m", effect: blocksUntil("heal") },
  // Raft ignores duplicates, so the test detects them by their redundancy: with 2^10 copies of each message, writes
  // succeed although 98% of the messages are lost.
  {
    title: "link f > leader duplicate 100%, ten times",
    fault: Array(10).fill("link f > leader duplicate 100%").join("; "),
    effect: "link f > leader drop 98%; write 10 keys one by one",
  },
  { before: `isolate f; ${BLOCKED}`, fault: "heal", effect: RELEASED },

  // The leader steps down after 6 s without a majority, by its own clock.
  { before: "pause f", fault: "clock leader drift +900%", effect: "wait no leader within 4s" },
  { before: "wait one lease; pause f", fault: "clock leader jump 1m", effect: "wait no lease within 2s" },

  { fault: "disk f slow 1m", effect: blocksUntil("disk f well") },
  { fault: "disk f stuck", effect: blocksUntil("disk f well") },
  { fault: "disk f full", effect: `${BLOCKED}; expect f running; disk f well; ${RELEASED}` },
  { fault: "disk all full", effect: `${BLOCKED}; write b = 1 on leader fails with OVERLOADED; disk all well; put c 1` },
  {
    title: "disk f full, and a command that is shorter than a vote",
    fault: "disk f full",
    effect: "begin write b = 1 on leader; expect write b unacknowledged for 1s",
  },
  {
    fault: "disk f fails fsync",
    effect: `${BLOCKED}; wait f stopped with STORAGE_FAILED; disk f well; wait f running; ${RELEASED}`,
  },
  { before: `disk f stuck; ${BLOCKED}`, fault: "disk f well", effect: RELEASED },

  {
    title: "the end of a full disk, on which the node could not start after a crash",
    before: "disk f full; crash f for 3s; wait f stopped with DATA_FOLDER_UNREADABLE",
    fault: "disk f well",
    effect: "wait f running; put a 1",
  },
  {
    title: "the end of a full disk, on which a restart has failed",
    before: "disk f full; power loss f; restart f; expect f stopped with DATA_FOLDER_UNREADABLE",
    fault: "disk f well",
    effect: "wait f running; put a 1",
  },
  {
    title: "a full disk whose time is over after a restart has failed",
    before: "crash f",
    fault: "disk f full for 4s; restart f",
    effect: "wait f running within 30s; put a 1",
  },
  {
    title: "a stop after a restart has failed on a full disk",
    before: "disk f full; crash f; restart f",
    fault: "stop f",
    effect: "disk f well; expect f down for 1s",
  },
  {
    title: "a restart of a node whose stop waits for its disk",
    before: `disk f stuck; ${BLOCKED}; stop f`,
    fault: "restart f",
    effect: "disk f well; wait 1s; wait f running",
  },
  {
    title: "a restart of a node that was stopped while it was paused",
    before: "pause f; stop f",
    fault: "restart f",
    effect: "resume f; wait 1s; wait f running",
  },
  {
    title: "a stop of a node that is still starting",
    before: "crash f for 100ms; wait 100ms",
    fault: "stop f",
    effect: "wait 1s; expect f down for 1s",
  },

  { fault: "clients 2", effect: "wait f commit >= 20; clients stop" },

  {
    title: "a slow disk that hides an earlier one",
    before: "disk f slow 1m",
    fault: "disk f slow 1ms",
    effect: "put a 1",
  },
  {
    title: "a slow disk that returns after a shorter one has hidden it",
    fault: "disk f slow 1m",
    effect: `disk f slow 1ms for 100ms; wait 1s; ${BLOCKED}`,
  },
  {
    title: "a drift that returns after a shorter one has hidden it",
    fault: "clock leader drift +900%",
    effect: "clock leader drift +0% for 100ms; pause f; wait no leader within 4s",
  },
];

const scenarioOf = (...parts: (string | undefined)[]) => combinationScenario(parts.filter(Boolean).join("; "));

const titleOf = ({ title, before, fault }: Row) => title ?? (before === undefined ? fault : `${before}; ${fault}`);

// The simulations must come first. They forbid real randomness, which Comlink uses when a closed cluster is collected.
for (const row of ROWS)
  test(`in the simulator, the fault "${titleOf(row)}" has the expected effect, which is absent without the fault`, async () => {
    const { before, fault, effect } = row;
    expect((await simulateScenario(scenarioOf(before, fault, effect), { seed: 1 })).failure).toBeNull();
    expect((await simulateScenario(scenarioOf(before, effect), { seed: 1 })).failure).not.toBeNull();
  });

for (const row of ROWS)
  test(`on a live cluster, the fault "${titleOf(row)}" has the same effect as in the simulator`, async () => {
    const scenario = scenarioOf(row.before, row.fault, row.effect);
    expect((await playLive(scenario, { nats: null, broker: "embedded", seed: 1 })).failure).toBeNull();
  });

test("the tests of this file cover every fault statement that both the simulator and a live cluster support", () => {
  const liveOnly = ["slow", "tear"];
  const played = ROWS.map(({ fault }) => fault.split(" ")[0]);
  const known = [...played, ...liveOnly, ...SIMULATED_KEYWORDS];
  expect(FAULT_KEYWORDS.filter((keyword) => !known.includes(keyword))).toEqual([]);
});
