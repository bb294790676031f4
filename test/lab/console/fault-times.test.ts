/** Compares the times and shares in the texts about faults and chaos with the values that the tests give. */
import { expect, test } from "vitest";
import { translatorFor } from "../../../src/i18n/messages.ts";
import { eventLine } from "../../../src/lab/cluster/text/event-line.ts";
import { spansText } from "../../../src/lab/cluster/text/span.ts";
import { chaosLines } from "../../../src/lab/console/chaos-text.ts";
import { faultAnswer } from "../../../src/lab/console/fault-answer.ts";
import { FaultWatch, faultsLine } from "../../../src/lab/console/fault-watch.ts";
import { ChaosControl } from "../../../src/lab/console/prompt-chaos.ts";
import { PromptExecutor } from "../../../src/lab/console/prompt-executor.ts";
import type { Fault } from "../../../src/lab/faults/fault.ts";
import { faultText } from "../../../src/lab/faults/write-fault.ts";
import { CHAOS_REPORT } from "../../cli/fake-environment.ts";

const english = translatorFor("en");
const WALL_MS = 1_700_000_000_000;

/** A partition of 90 s. The cluster's events carry wall-clock times, but the views use a clock of their own. */
const BEGAN = {
  type: "faultBegan",
  statement: "isolate n1",
  active: {
    id: 1,
    fault: { type: "isolate", nodes: ["n1"] },
    beganAtMs: WALL_MS,
    endsAtMs: WALL_MS + 90_000,
    hits: 14,
  },
} as const;

test.each([
  [BEGAN, "fault: isolate n1, heals after 1 m 30 s"],
  [{ type: "nodeHung", node: "n1", silentMs: 2100 }, "n1 is hung: it has not answered for 2.1 s"],
  [{ type: "nodeAnswers", node: "n1", hungMs: 7400 }, "n1 answers again, after 7.4 s"],
] as const)("the line of an event shows its moment and its duration (case %#)", (event, text) => {
  expect(spansText(eventLine("en", event, 12_345), false)).toBe(`  12.345  ${text}`);
});

test("a fault's time counts down to 0, and the table rounds it up to whole seconds", () => {
  const watch = new FaultWatch();
  watch.observe(BEGAN, 5000);
  expect([5000, 52_800, 96_000].map((nowMs) => watch.seen(nowMs)[0].leftMs)).toEqual([90_000, 42_200, 0]);
  expect(spansText(faultsLine(english, watch.seen(52_800)), false)).toBe("faults  isolate n1 (43.0 s left)");
});

test("a fault that a later one had hidden comes back with only the rest of its time", () => {
  const watch = new FaultWatch();
  watch.observe({ ...BEGAN, returnedAtMs: WALL_MS + 70_000 }, 75_000);
  expect(watch.seen(80_000)).toEqual([{ id: 1, hits: 14, statement: "isolate n1", leftMs: 15_000 }]);
});

test("the command `status` gives a fault's number, hits and end, and for how long chaos has run", async () => {
  let nowMs = 5000;
  const cluster = { nodeIds: [], leader: null, chaos: () => new Promise(() => {}) } as never;
  const chaos = new ChaosControl({ cluster, translate: english, nowMs: () => nowMs, emit() {}, fail() {} });
  const watch = new FaultWatch();
  watch.observe(BEGAN, nowMs);
  chaos.begin({ type: "chaosOn", level: "rough", seed: 7 } as never);
  nowMs += 47_800;
  const executor = new PromptExecutor({ cluster, language: "en", chaos, faults: () => watch.seen(nowMs) } as never);
  expect((await executor.execute({ type: "status" })).lines.slice(-2)).toEqual([
    "#1 isolate n1: 14 hits so far; heals in 42.2 s",
    "chaos rough, seed 7, has been running for 47.8 s",
  ]);
});

const onLink = (weather: object) => ({ type: "link", links: [{ from: "n1", to: "n2" }], weather });

test.each([
  [onLink({ type: "drop", chance: 0.125 }), /^12\.5% of all messages .* for 3\.0 s$/, "drop 12.5%"],
  [onLink({ type: "delay", minMs: 20, maxMs: 1500 }), / take 20 ms to 1\.5 s longer/, "delay 20ms..1500ms"],
  [{ type: "drift", node: "n1", rate: 1.005 }, / runs 0\.5% fast/, "drift +0.5%"],
  [{ type: "jump", node: "n1", ms: -90_000 }, / jumps by -1 m 30 s/, "jump -90000ms"],
  [{ type: "slowLoop", nodes: ["n1"], busyMs: 80, everyMs: 2000 }, / busy for 80 ms of every 2\.0 s/, "80ms"],
  [{ type: "disk", nodes: ["n1"], how: { type: "slow", ms: 250 } }, / takes 250 ms longer/, "slow 250ms"],
  [{ type: "broker", downMs: 2500 }, / was down for 2\.5 s/, "2500ms"],
])("the prompt's answer and the statement of a fault show its strength (case %#)", (given, answer, statement) => {
  const fault = { forMs: null, ...given } as Fault<string>;
  expect(faultAnswer(english, fault, 3000, false)).toMatch(answer);
  expect(faultText(fault)).toContain(statement);
});

test("the summary of a chaos run shows its length, its counts and its longest outage", () => {
  const [summary] = chaosLines(english, { type: "chaosEnded", report: CHAOS_REPORT }, 61_000);
  expect(spansText(summary, false)).toBe(
    "  61.000  rough, seed 7, 1 m 00 s: 1234 operations (5 of unknown outcome), 7 faults, 4 changes of leader; longest time without an acknowledged write 812 ms",
  );
});
