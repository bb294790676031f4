/** The checkers of schedules and shards accept correct histories, and report wrong ones. */
import { expect, test } from "vitest";
import { JobOwners, ScheduleChecker } from "../../../src/lab/checkers/jobs.ts";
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
])("the schedule checker reports the expected violations, if any, for a history with %s", (_, steps, expected) => {
  const found: string[] = [];
  const checker = new ScheduleChecker((name) => found.push(name));
  for (const [token, step] of steps.entries())
    if (step === "trigger") checker.triggers.push(99);
    else if ("length" in step) {
      const [dueMs, end] = step;
      const run = { dueMs, token, runner: "a", startedMs: 0, endedMs: 0, attempt: 1, error: null };
      const outcome = end === "died" ? "running" : end === "failed" ? end : "succeeded";
      checker.attempts.push({ ...run, triggered: false, isFinished: end === "done" });
      checker.sawRun({ ...run, outcome, isFinal: end !== "died" }, token);
    } else checker.sawControl({ ...NO_CONTROL, ...step }, token);
  checker.check(1);
  expect(found).toEqual(expected);
});

const RUN = { dueMs: 1, runner: "a", startedMs: 0, attempt: 1, error: null };
const pause = (pausedMs, revision) => (checker) =>
  checker.sawControl({ ...NO_CONTROL, paused: true, pausedMs }, revision);
const running = (token, revision) => (checker) =>
  checker.sawRun({ ...RUN, token, outcome: "running", endedMs: null }, revision);
const ended = (token, revision) => (checker) =>
  checker.sawRun({ ...RUN, token, outcome: "succeeded", endedMs: 0 }, revision);

test.each([
  ["a tick that began before the pause", [pause(1, 10), running(8, 9)], []],
  ["a tick that was claimed before the pause, and began after it", [pause(1, 10), running(9, 11)], ["pause"]],
  ["an ended tick that was claimed before the pause", [pause(1, 10), ended(8, 12)], []],
  ["an ended tick that was claimed after the pause", [pause(1, 10), ended(11, 13)], ["pause"]],
  ["an ended tick that is new since the pause was seen", [pause(1, 10), pause(1, 10), ended(9, 12)], ["pause"]],
  ["an ended tick that was claimed between two pauses", [pause(1, 5), pause(2, 10), ended(8, 12)], []],
])(
  "the schedule checker decides whether a paused schedule has run its job, from a snapshot that shows only %s",
  (_, steps, expected) => {
    const found: string[] = [];
    const checker = new ScheduleChecker((name) => found.push(name));
    for (const step of [ended(1, 3), ...steps]) step(checker);
    expect(found).toEqual(expected);
  },
);

test.each([
  ["another count", 4, true, ["b owns shard 5 of 8 while a owns shard 1 of 4"]],
  ["another count whose claim has lapsed", 4, false, []],
  ["the same count", 8, true, []],
  ["a list of names", undefined, true, []],
])(
  "a shard is reported only beside a valid shard of another count: here it begins beside one of %s",
  (_, count, isValid, expected) => {
    const reports: string[] = [];
    const owners = new JobOwners((what) => reports.push(what));
    owners.begin({ subject: "shard 1", replica: "a", count, isValid: () => isValid });
    owners.begin({ subject: "shard 5", replica: "b", count: 8, isValid: () => true });
    expect(reports).toEqual(expected);
  },
);
