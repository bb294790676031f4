/** The histories of a schedule that its checker must reject. */
import { expect, test } from "vitest";
import { ScheduleChecker } from "../../../src/lab/checkers/jobs.ts";
import { NO_CONTROL, type ScheduleControl } from "../../../src/lib/client/jobs/schedules/state.ts";

type Step =
  | readonly [dueMs: number, end: "done" | "failed" | "died" | "abandoned"]
  | Partial<ScheduleControl>
  | "trigger";

test.each<[string, Step[], string[]]>([
  [
    "ticks that are repeated or recorded as failed",
    [
      [1, "died"],
      [1, "done"],
      [2, "failed"],
      [3, "done"],
    ],
    [],
  ],
  [
    "a tick that runs after its final failure",
    [
      [1, "failed"],
      [1, "done"],
    ],
    ["ticks run once"],
  ],
  [
    "a tick that runs after a later one",
    [
      [2, "done"],
      [1, "done"],
    ],
    ["ticks run once"],
  ],
  [
    "a tick that is given up without a record",
    [
      [1, "died"],
      [2, "done"],
    ],
    ["no missing tick"],
  ],
  ["abandoned work that is recorded as a success", [[1, "abandoned"]], ["no missing tick"]],
  ["a tick in a pause", [[1, "done"], { paused: true }, [2, "done"]], ["pause"]],
  ["a cancelled tick that is repeated", [[1, "died"], { cancel: 0 }, [1, "done"]], ["cancel"]],
  ["a trigger that never runs", ["trigger", [1, "done"]], ["no lost trigger"]],
])("the checker judges %s", (_, steps, expected) => {
  const found: string[] = [];
  const checker = new ScheduleChecker((name) => found.push(name));
  for (const [token, step] of steps.entries())
    if (step === "trigger") checker.triggers.push(99);
    else if ("length" in step) {
      const [dueMs, end] = step;
      const run = { dueMs, token, runner: "a", startedMs: 0, endedMs: 0, attempt: 1, error: null };
      const outcome = end === "died" ? "running" : end === "failed" ? end : "succeeded";
      checker.attempts.push({ ...run, triggered: false, isFinished: end === "done" });
      checker.sawRun({ ...run, outcome, isFinal: end !== "died" });
    } else checker.sawControl({ ...NO_CONTROL, ...step });
  checker.check(1);
  expect(found).toEqual(expected);
});

const pauseAt = (pausedMs: number, resetRevision?: number) => (checker: ScheduleChecker) =>
  checker.sawControl({ ...NO_CONTROL, paused: true, pausedMs }, resetRevision);
const tickWith = (token: number) => (checker: ScheduleChecker) => {
  const run = { runner: "a", startedMs: 0, endedMs: 0, attempt: 1, error: null, isFinal: true };
  checker.sawRun({ ...run, outcome: "succeeded", dueMs: token, token });
};

test.each([
  ["a new pause, and a tick with an older claim", [pauseAt(1, 10), tickWith(9)], []],
  ["another pause than the known one, and a tick with an older claim", [pauseAt(1), pauseAt(2, 10), tickWith(9)], []],
  ["a new pause, and a tick with a newer claim", [pauseAt(1, 10), tickWith(11)], ["pause"]],
  ["the known pause, and a tick with an older claim", [pauseAt(1), pauseAt(1, 10), tickWith(9)], ["pause"]],
  ["a new pause, after which a tick with an older claim begins", [pauseAt(1, 10), tickWith(1), tickWith(9)], ["pause"]],
])("the checker judges a reset with %s", (_, steps, expected) => {
  const found: string[] = [];
  const checker = new ScheduleChecker((name) => found.push(name));
  for (const step of [tickWith(1), ...steps]) step(checker);
  expect(found).toEqual(expected);
});
