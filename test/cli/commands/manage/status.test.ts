/** What `graft status` prints and how it exits, for made-up answers and in virtual time. */
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { STATUS_COMMAND } from "../../../../src/cli/commands/manage/status.ts";
import { parseListenAddress } from "../../../../src/cli/commands/node/listen-address.ts";
import { runCommand } from "../../../../src/cli/framework/command.ts";
import { alarmText } from "../../../../src/i18n/status-messages.ts";
import { natsRefused, natsUnreachable } from "../../../../src/lib/nats/errors.ts";
import type { ClusterStatus } from "../../../../src/lib/operations/operator/cluster-status.ts";
import { judged, statusOf } from "../../../lib/operations/operator/statuses.ts";
import { FakeEnvironment, type FakeEnvironmentOptions, jsonLines } from "../../fake-environment.ts";
import { FakeTerminal } from "../../fake-terminal.ts";

const healthyAt = (appliedIndex: number) => judged(["n1", "n2", "n3"].map((id) => statusOf(id, { appliedIndex })));
const alarms = [{ type: "diskSlow", node: "n2", message: "", values: { syncMs: 200 } }] as const;
const DEGRADED = judged([statusOf("n1"), statusOf("n2", { appliedIndex: 7 }, { alarms })]);

function start(options: FakeEnvironmentOptions, ...answers: (ClusterStatus | Error)[]) {
  const fake = new FakeEnvironment(options);
  const status = async (): Promise<ClusterStatus> => {
    const answer = answers.shift();
    if (answer instanceof Error) throw answer;
    return answer ?? new Promise(() => undefined);
  };
  const connect = async () => ({ status, close: async () => undefined });
  return { fake, exitCode: runCommand(STATUS_COMMAND, { ...fake.environment, wallMs: () => 0, connect }) };
}

test("the table shows every member, and the exit code is 3 unless the cluster is healthy", async () => {
  const { fake, exitCode } = start({}, DEGRADED);
  expect(await exitCode).toBe(3);
  expect(fake.stdout.text.split("\n")).toEqual([
    "The cluster graft has a leader and a majority, but needs attention. n1 leads term 2. The nodes report 1 alarm.",
    "ALARM: the disk of n2 is slow, or the node is short of CPU: a sync has taken 200 ms. If its event loop is late too (graft_event_loop_delay_seconds), give it more CPU. Otherwise check whether its volume is throttled or shared.",
    "One more failure would stop the writes, because n3 is out. Bring it back before you stop or replace another node.",
    "",
    "node  role      term  applied  lag  version  log   state",
    "n1    leader    2     10       0    0.2.0    2.0K  ready",
    "n2    follower  2     7        3    0.2.0    2.0K  ready, with an alarm",
    "n3    -         -     -        -    -        -     no answer",
    "",
    `Cluster id: ${DEGRADED.clusterId}`,
    "Store: size 900B of 1GiB, keys 3, leases 1, locks held 2",
    "",
  ]);
  expect(await start({}, healthyAt(10)).exitCode).toBe(0);
});

test("a restored cluster's table has the last digits if it is too wide for the terminal, and whole numbers in a pipe", async () => {
  const index = 1_799_075_533_012_032;
  const at = (appliedIndex: number) => ({ term: 1_799_075_533_014, commitIndex: appliedIndex, appliedIndex });
  const level = judged(["n1", "n2", "n3"].map((id) => statusOf(id, at(index))));
  const joining = judged([statusOf("n1", at(index)), statusOf("n2", at(index)), statusOf("n3", at(0))]);
  const leaderRow = async (options: FakeEnvironmentOptions, status: ClusterStatus) => {
    const { fake, exitCode } = start(options, status);
    await exitCode;
    return /^n1 .*/m.exec(fake.stdout.text)?.[0];
  };
  const terminal = { terminal: { columns: 80, rows: 24 } };
  expect(await leaderRow(terminal, joining)).toMatch(/ …3014 +…012032 /);
  expect(await leaderRow(terminal, level)).toMatch(/ 1799075533014 +1799075533012032 /);
  expect(await leaderRow({ ...terminal, env: { TERM: "dumb" } }, joining)).toMatch(/ 1799075533014 /);
  expect(await leaderRow({}, joining)).toMatch(/ 1799075533014 +1799075533012032 /);
});

test("with one node dead and another's disk full, status reports that the cluster cannot accept writes, and names both", async () => {
  const full = statusOf("n2", {}, { alarms: [{ type: "diskFull", node: "n2", message: "", values: {} }] });
  const { fake, exitCode } = start({}, judged([statusOf("n1"), full]));
  expect(await exitCode).toBe(3);
  expect(fake.stdout.text).toMatch(
    /^The cluster graft cannot accept writes.*\nALARM: the disk of n2 is full.*\nNo answer: n3/,
  );
});

const memoryAt = (budgetPercent: number) => ({
  memory: {
    heapBytes: 2 ** 28,
    heapLimitBytes: 2 ** 29,
    residentBytes: 700 * 2 ** 20,
    residentLimitBytes: 2 ** 30,
    budgetPercent,
  },
});

test("status warns when a node uses 80 percent of its memory budget, but exits with 0", async () => {
  const statuses = [79, 80, 10].map((percent, at) => statusOf(`n${at + 1}`, {}, memoryAt(percent)));
  const { fake, exitCode } = start({}, judged(statuses));
  expect(await exitCode).toBe(0);
  expect(fake.stdout.text.match(/WARNING.*/g)).toEqual([
    "WARNING: n2 uses 80% of its memory budget (heap 256MiB of 512MiB, resident 700MiB of 1GiB). At 100% the store refuses to grow.",
  ]);
});

test("the memory alarm that all nodes report is shown once, and the exit code is 3", async () => {
  const alarms = [{ type: "memory", node: "n2", message: "", values: {} }] as const;
  const { fake, exitCode } = start({}, judged(["n1", "n2", "n3"].map((id) => statusOf(id, {}, { alarms }))));
  expect(await exitCode).toBe(3);
  expect(fake.stdout.text.match(/ALARM.*/g)).toEqual([expect.stringContaining("n2 is short of memory")]);
});

test("the Chinese table is aligned, and text from a node cannot move the cursor", async () => {
  const { fake, exitCode } = start({ args: ["--lang", "zh"] }, judged([statusOf("n1", {}, { version: "\x1b[2J" })]));
  await exitCode;
  expect(fake.stdout.text).toContain(
    "节点  角色    任期  已应用  落后  版本     日志  状态\nn1    领导者  2     10      0     \\x1b[2J  2.0K  就绪\n",
  );
});

test.each([[[]], [["--watch"]]])(
  "status tells a NATS user without permission which subjects it needs (arguments: %j)",
  async (args) => {
    const { fake, exitCode } = start(
      { args: [...args, "--json"] },
      natsRefused({ servers: ["nats://a"] }, "an inbox", "Permissions Violation"),
    );
    expect(await exitCode).toBe(1);
    expect(jsonLines(fake.stdout.text)).toMatchObject([{ type: "error", code: "NATS_REFUSED" }]);
    expect(fake.stderr.text).toContain("graft-operator.graft.>");
  },
);

test("when its output is a pipe, status --watch prints the status only when it changes, even across a NATS outage", async () => {
  const answers = [healthyAt(9), healthyAt(10), natsUnreachable(["nats://a"]), DEGRADED];
  const { fake, exitCode } = start({ args: ["--watch"] }, ...answers);
  await fake.settle();
  await fake.advance(4000);
  fake.signal("SIGINT");
  expect(await exitCode).toBe(3);
  expect(fake.stdout.text.match(/is healthy|no NATS server|needs attention/g)).toEqual([
    "is healthy",
    "no NATS server",
    "needs attention",
  ]);
  expect(fake.timersArmed).toBe(0);
});

test("status --watch on a terminal breaks lines between words, and at exit shows the cursor and prints the last status", async () => {
  const { fake, exitCode } = start({ args: ["--watch"], terminal: { columns: 30, rows: 40 } }, DEGRADED, healthyAt(10));
  await fake.settle();
  const terminal = new FakeTerminal(30);
  terminal.write(fake.stdout.take());
  expect(terminal.text()).toContain("The cluster graft has a\nleader and a majority, but\n");
  expect(terminal.text().replaceAll("\n", " ")).toMatch(/ALARM: .* throttled or shared\. One more/);
  await fake.advance(1000);
  fake.stdout.take();
  fake.signal("SIGINT");
  expect(await exitCode).toBe(0);
  expect(fake.stdout.text.split("\x1b[?25h")[1]).toContain("The cluster graft is healthy. n1 leads term 2.");
});

test.each([
  ["en", "6 more lines do not fit."],
  ["zh", "还有 6 行显示不下"],
])("status --watch says how many lines a low window hides, in the language %s", async (language, note) => {
  const slow = judged([statusOf("n1"), statusOf("n2", {}, { alarms }), statusOf("n3")]);
  const { fake } = start({ args: ["--watch", "--lang", language], terminal: { columns: 100, rows: 7 } }, slow);
  await fake.settle();
  expect(fake.stdout.text.trimEnd().split("\n").slice(4, 6)).toEqual([
    expect.stringMatching(/^(node|节点) /),
    expect.stringContaining(note),
  ]);
});

test("in a low window, status --watch hides its notes and its last warnings, and keeps the missing voters and the table", async () => {
  const items = [1, 2, 3, 4, 5].map((at) => ({ namespace: "default", name: `job${at}`, runMs: 2500, skipped: 1 }));
  const status = { ...judged([statusOf("n1")]), application: { overruns: { count: 5, items } } };
  const { fake } = start({ args: ["--watch"], terminal: { columns: 100, rows: 13 } }, status);
  await fake.settle();
  expect(fake.stdout.text).toMatch(/"job2".*No answer: n2, n3.*n3 +-.*no answer.*more lines do not fit/s);
  expect(fake.stdout.text).not.toMatch(/"job3"|Cluster id/);
});

test("on a dumb terminal, status --watch prints as into a pipe", async () => {
  const options = { args: ["--watch"], env: { TERM: "dumb" }, terminal: { columns: 80, rows: 24 } };
  const { fake, exitCode } = start(options, healthyAt(9), healthyAt(10), DEGRADED);
  await fake.settle();
  await fake.advance(2000);
  fake.signal("SIGINT");
  await exitCode;
  expect(fake.stdout.text).not.toContain("\x1b");
  expect(fake.stdout.text.match(/is healthy|needs attention/g)).toEqual(["is healthy", "needs attention"]);
});

test("status --watch keeps no status of an earlier round", async () => {
  const fake = new FakeEnvironment({ args: ["--watch", "--json"] });
  const answers: WeakRef<ClusterStatus>[] = [];
  const status = async (): Promise<ClusterStatus> => {
    const answer = healthyAt(answers.length);
    answers.push(new WeakRef(answer));
    return answer;
  };
  const connect = async () => ({ status, close: async () => undefined });
  const exitCode = runCommand(STATUS_COMMAND, { ...fake.environment, wallMs: () => 0, connect });
  await fake.settle();
  await fake.advance(20_000);
  setFlagsFromString("--expose-gc");
  runInNewContext("gc")();
  expect(answers).toHaveLength(21);
  expect(answers.slice(0, -2).filter((answer) => answer.deref() !== undefined)).toHaveLength(0);
  fake.signal("SIGINT");
  expect(await exitCode).toBe(0);
});

test("status --watch ends when its reader leaves, even while a request is unanswered", async () => {
  const { fake, exitCode } = start({ args: ["--watch"] }, healthyAt(10));
  await fake.settle();
  await fake.advance(1000);
  fake.stdout.emit("error", Object.assign(new Error("broken pipe"), { code: "EPIPE" }));
  expect([await exitCode, fake.timersArmed]).toEqual([0, 0]);
});

test("--listen takes a host and a port", () => {
  expect(["localhost:80", ":9464", "[::1]:0"].map(parseListenAddress)).toEqual([
    { host: "localhost", port: 80 },
    { host: null, port: 9464 },
    { host: "::1", port: 0 },
  ]);
  for (const text of ["9464", "localhost", "a:65536", "::1:80", "[a]:80", "http://a:80"])
    expect(parseListenAddress(text)).toBeNull();
});

test.each([
  ["diskSlow", { syncMs: 800 }, "the disk of n1 is slow, or the node is short of CPU: a sync has taken 800 ms"],
  ["diskHung", { syncMs: 30_000 }, "the disk of n1 hangs"],
  ["commandsQueued", { waitMs: 2_500 }, "commands wait 2.5 s for their turn on n1"],
  ["readsQueued", { waitMs: 2_500 }, "reads wait 2.5 s for their turn on n1"],
  [
    "leaseTooShort",
    { roundTripMs: 200, leaseMs: 300, advisedLeaseMs: 500, advisedTimeoutMinMs: 750, advisedTimeoutMaxMs: 1500 },
    "--lease 500 --election-timeout 750-1500. For graft cluster, use instead: --election-timeout 1000-2000",
  ],
])("status explains the alarm %s in a sentence, and exits with 3", async (type, values, text) => {
  const slow = statusOf("n1", {}, { alarms: [{ type, node: "n1", message: "", values }] });
  const { fake, exitCode } = start({}, judged([slow, statusOf("n2"), statusOf("n3")]));
  expect(await exitCode).toBe(3);
  expect(fake.stdout.text).toContain(text);
});

test.each([
  ["leaseTooShort", /n1.*NATS.*CPU.*graft members lead.*--election-timeout/],
  ["diverged", /--state-machine/],
  ["diskSlow", /CPU.*graft_event_loop_delay_seconds/],
  ["diskHung", /start any voters that are down.*replace the node|先启动已停止的投票成员.*替换该节点/],
] as const)("the alarm %s names its other causes and the harmless steps first, in both languages", (type, pattern) => {
  for (const language of ["en", "zh"] as const)
    expect(alarmText({ type, node: "n1", message: "", values: {} }, language)).toMatch(pattern);
});

test("as a background job, status --watch prints plain lines, and returns to its live table after fg", async () => {
  const options = { args: ["--watch"], terminal: { columns: 100, rows: 30 } };
  const { fake, exitCode } = start(options, healthyAt(10), healthyAt(11), healthyAt(12));
  fake.isInBackground = true;
  await fake.settle();
  await fake.advance(1000);
  expect(fake.stdout.text.match(/n1 leads/g)).toHaveLength(1);
  expect(fake.stdout.take()).not.toContain("\x1b");
  fake.isInBackground = false;
  await fake.advance(1000);
  expect(fake.stdout.text).toContain("\x1b[?25l");
  fake.signal("SIGINT");
  expect([await exitCode, fake.timersArmed]).toEqual([0, 0]);
});

test("after Ctrl-Z and bg, status --watch makes the cursor visible again, and erases nothing on the terminal", async () => {
  const options = { args: ["--watch"], terminal: { columns: 100, rows: 30 } };
  const { fake, exitCode } = start(options, healthyAt(10), healthyAt(11));
  await fake.settle();
  fake.stdout.take();
  fake.signal("SIGTSTP");
  fake.isInBackground = true;
  await fake.advance(1000);
  fake.signal("SIGINT");
  await exitCode;
  expect(fake.stdout.text).toBe("\x1b[?25h");
});

test("at Ctrl-Z status --watch shows the cursor before it suspends, and after fg it draws below the shell's output", async () => {
  const options = { args: ["--watch"], terminal: { columns: 100, rows: 30 } };
  const { fake, exitCode } = start(options, healthyAt(10), healthyAt(11));
  const terminal = new FakeTerminal(100);
  await fake.settle();
  fake.signal("SIGTSTP");
  terminal.write(fake.stdout.take());
  expect([terminal.cursorVisible, fake.suspended]).toEqual([true, 1]);
  terminal.write("$ fg\n");
  await fake.advance(1000);
  terminal.write(fake.stdout.take());
  expect(terminal.text()).toMatch(/\nn1 +leader +2 +10 .*\n\$ fg\n.*\nn1 +leader +2 +11 /s);
  fake.signal("SIGINT");
  await exitCode;
  expect(fake.signals.eventNames()).toEqual([]);
});
