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
      checker.sawRun({ ...run, outcome, isFinal: end !== "died" }, { isReset: false });
    } else checker.sawControl({ ...NO_CONTROL, ...step }, token);
  checker.check(1);
  expect(found).toEqual(expected);
});

test.each([
  ["accepts a tick in a reset whose claim is older than the pause", { token: 9, isReset: true }, []],
  ["rejects a tick in a reset whose claim is newer than the pause", { token: 11, isReset: true }, ["pause"]],
  ["rejects a tick that is stored after the pause, though its claim is older", { token: 9, isReset: false }, ["pause"]],
])("the checker %s", (_, { token, isReset }, expected) => {
  const found: string[] = [];
  const checker = new ScheduleChecker((name) => found.push(name));
  const run = { runner: "a", startedMs: 0, endedMs: 0, attempt: 1, error: null, outcome: "succeeded", isFinal: true };
  checker.sawRun({ ...run, dueMs: 1, token: 1 }, { isReset: false });
  checker.sawControl({ ...NO_CONTROL, paused: true }, 10);
  checker.sawRun({ ...run, dueMs: 2, token }, { isReset });
  expect(found).toEqual(expected);
});
