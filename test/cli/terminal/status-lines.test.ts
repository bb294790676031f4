/** `graft status` says the bad news first, and says each thing once. */
import { expect, test } from "vitest";
import { statusLines } from "../../../src/cli/terminal/status-lines.ts";
import { judged, statusOf } from "../../lib/operations/operator/statuses.ts";

/** Judges a cluster of three, whose first nodes also report the given fields. */
const reporting = (...fields: object[]) => judged(["n1", "n2", "n3"].map((id, at) => statusOf(id, {}, fields[at])));
const paragraphsOf = (status, language = "en") =>
  statusLines(status, language)
    .join("\n")
    .split("\n\n")
    .map((paragraph) => paragraph.split("\n"));

const alarm = (type: string, values = {}) => ({ alarms: [{ type, node: "n1", message: "", values }] });
const cpu = (waitedPercent = 61) => ({ cpuShortage: { waitedPercent, windowMs: 10_000 } });
const HANDLER = { slowHandler: { kind: "command", name: "earn", waitedPercent: 90, windowMs: 10_000 } };
const MEMORY = {
  memory: { heapBytes: 1, heapLimitBytes: 2, residentBytes: 3, residentLimitBytes: 4, budgetPercent: 104 },
};
const NO_JOBS = { schedules: 0, failed: 0, overdue: 0, paused: 0, shards: 0, unserved: 0, failing: 0 };
const withJobs = (jobs: object) => ({ ...reporting(), jobs: { ...NO_JOBS, ...jobs } });
const PAUSED = { pausedSchedules: { count: 1, items: [{ namespace: "default", name: "report" }] } };

test.each([
  [
    "has lost its data",
    reporting({ expectedClusters: [{ clusterId: "a1", durationMs: 60_000 }] }),
    /not have the data/,
  ],
  ["is short of memory", reporting(MEMORY), /104%/],
  ["is short of CPU on two nodes", reporting(cpu(), cpu(70)), /n1, n2 are short of CPU.* 61%, 70% /],
  ["has a slow handler", reporting(HANDLER), /"earn"/],
  ["waits for its state machine", reporting({ machine: { logs: "nothing", bytes: null } }), /--state-machine/],
  ["has a failed schedule", withJobs({ schedules: 9, failed: 2 }), /: 2 schedules have failed/],
  ["has an overdue schedule", withJobs({ schedules: 9, overdue: 1 }), /1 schedule is overdue/],
  ["has shards without an owner", withJobs({ shards: 9, unserved: 3 }), /3 shards have no owner/],
  ["has failing shards", withJobs({ shards: 9, failing: 4 }), /4 shards is failing/],
  ["has a paused schedule", { ...withJobs({ schedules: 9, paused: 1 }), application: PAUSED }, /paused: "report"/],
])("a healthy cluster that %s counts the warning in its first line, and gives it in the second", (_, status, text) => {
  const [[first, ...warnings]] = paragraphsOf(status);
  expect(first).toBe("The cluster graft is healthy, with 1 warning. n1 leads term 2.");
  expect(warnings).toEqual([expect.stringMatching(/^WARNING: /)]);
  expect(warnings[0]).toMatch(text);
  expect(paragraphsOf(status, "zh")[0]).toEqual([
    expect.stringContaining("健康，但有 1 条注意事项。"),
    expect.stringMatching(/^注意：/),
  ]);
});

test("a state machine that only some nodes have started is not said to wait, because the others merely lag", () => {
  const started = { machine: { logs: "outcomes", bytes: 2048 } };
  const waiting = { machine: { logs: "nothing", bytes: null } };
  for (const status of [reporting(started, waiting), reporting(waiting, started)])
    expect(paragraphsOf(status)[0]).toEqual(["The cluster graft is healthy. n1 leads term 2."]);
  expect(paragraphsOf(reporting(started, waiting)).flat()).toContainEqual(expect.stringMatching(/^State machine: 2/));
  expect(paragraphsOf(reporting(waiting, waiting))[0]).toContainEqual(expect.stringContaining("starts once every"));
});

test("alarms come before warnings, and the first line also counts the findings that are not listed", () => {
  const overrun = { namespace: "default", name: "report", runMs: 2500, skipped: 14 };
  const status = { ...reporting(alarm("diskFull")), application: { overruns: { count: 3, items: [overrun] } } };
  expect(paragraphsOf(status)[0].slice(0, 4)).toEqual([
    expect.stringMatching(/needs attention.* 1 alarm and 3 warnings\.$/),
    expect.stringMatching(/^ALARM: /),
    expect.stringMatching(/^WARNING: /),
    expect.stringContaining("2 more schedules"),
  ]);
  expect(paragraphsOf(status, "zh")[0][0]).toContain("1 条告警和 3 条注意事项");
});

const REFUSED = { namespaces: { count: 2, fullest: [], refusedSubject: "graft.ns" } };

test.each([
  ["a lack of CPU", { ...cpu(), ...alarm("diskSlow", { syncMs: 200, cause: "cpu" }) }, /short of CPU/],
  ["a slow handler", { ...HANDLER, ...alarm("diskSlow", { syncMs: 200, handler: "earn" }) }, /"earn"/],
  ["a lack of memory", { ...MEMORY, ...alarm("memory") }, /104%|short of memory/],
  ["a refused subject", { ...REFUSED, ...alarm("permissions", { subject: "graft.ns" }) }, /graft\.ns|namespaces exist/],
])("%s that has raised an alarm is named only by that alarm", (_, fields, text) => {
  const lines = statusLines(reporting(fields), "en");
  expect(lines.filter((line) => text.test(line))).toEqual([expect.stringMatching(/^ALARM: /)]);
});

test("a node with a slow handler and too little CPU gets a warning for each", () => {
  expect(paragraphsOf(reporting({ ...HANDLER, ...cpu() }))[0].slice(1)).toEqual([
    expect.stringMatching(/90%.*"earn"/),
    expect.stringMatching(/n1 is also short of CPU.* 61% /),
  ]);
});

test("the row of a node with a full disk says so, and its size stands under the heading log", () => {
  const [, [headings, row]] = paragraphsOf(reporting(alarm("diskFull")));
  expect([headings, row]).toEqual([
    expect.stringMatching(/ log +state$/),
    expect.stringMatching(/K +its disk is full$/),
  ]);
});

const usage = (keys: number) => ({ keys, bytes: 100 * keys, quotaBytes: 0, leases: 0, holders: 0, waiters: 0 });
/** Each number is the count of keys in a namespace, of `count` in all. */
const namespaces = (keys: number[], count = keys.length) => ({
  namespaces: { count, fullest: keys.map((each, at) => ({ ...usage(each), name: `ns${at}` })), refusedSubject: null },
});

test.each([
  ["a store without leases and locks", { store: usage(2) }, ["Store: size 200B, keys 2"]],
  ["an empty store", { store: usage(0) }, ["Store: empty"]],
  ["one used namespace of three", namespaces([0, 1, 0]), ["Namespace ns1: size 100B, keys 1"]],
  ["empty namespaces", namespaces([0, 0]), ["Store: empty"]],
  ["more namespaces than a node reports", namespaces([0, 0], 60), ["graft namespaces shows 60 more."]],
])("the status of %s has no count of zero and no empty namespace", (_, fields, notes) => {
  expect(paragraphsOf(reporting(fields))[2].slice(1)).toEqual(notes);
});

test("a cluster with schedules and no shards counts only its schedules", () => {
  expect(statusLines(withJobs({ schedules: 3 }), "en").at(-1)).toBe("Jobs: schedules 3");
});
