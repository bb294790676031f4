/** The prompt's commands, run against a cluster of worker threads. */

import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { thisProcess } from "../../src/cli/framework/this-process.ts";
import type { Language } from "../../src/i18n/language.ts";
import { translatorFor } from "../../src/i18n/messages.ts";
import { type ChaosOptions, runChaos } from "../../src/lab/chaos/run-chaos.ts";
import { type Cluster, startCluster } from "../../src/lab/cluster/cluster.ts";
import type { ClusterEvent } from "../../src/lab/cluster/events.ts";
import type { ChaosNote } from "../../src/lab/console/chaos-text.ts";
import { FaultWatch } from "../../src/lab/console/fault-watch.ts";
import { ChaosControl } from "../../src/lab/console/prompt-chaos.ts";
import type { PromptCommand } from "../../src/lab/console/prompt-command.ts";
import { type PromptAnswer, PromptExecutor } from "../../src/lab/console/prompt-executor.ts";
import { parsePromptLine } from "../../src/lab/console/prompt-grammar.ts";
import { problemLines } from "../../src/lab/console/prompt-text.ts";
import type { RunningCluster } from "../../src/lab/console/running-cluster.ts";
import { connectKv } from "../../src/lib/client/session/connect.ts";
import { STEADY, STEADY_FACTOR, settledLeader } from "../support/live-cluster.ts";

/** The time limit of a put or a get. */
const CALL_MS = 1_500;

/** With these, `status` and `show` also wait for a node that the host stalls for a second. */
const steadyTimers = {
  ...thisProcess.timers,
  after: (afterMs: number, callback: () => void) => thisProcess.timers.after(STEADY_FACTOR * afterMs, callback),
};

let cluster: Cluster;
let executor: PromptExecutor;
let chaos: ChaosControl;
const faults = new FaultWatch();
const notes: ChaosNote[] = [];
let quits = 0;

beforeAll(async () => {
  cluster = await startCluster({
    size: 3,
    timing: STEADY,
    logLevel: "silent",
    onEvent: (event) => faults.observe(event, performance.now()),
  });
  const running: RunningCluster = Object.assign(cluster, {
    chaos: (options: ChaosOptions) => runChaos(cluster, options),
    async keyValue() {
      const { nats } = await cluster.access();
      return connectKv({ ...nats, name: "prompt-test", cluster: cluster.name, callTimeoutMs: CALL_MS });
    },
  });
  const fail = (error: unknown): never => {
    throw error;
  };
  const emit = (note: ChaosNote): void => void notes.push(note);
  chaos = new ChaosControl({
    cluster: running,
    translate: translatorFor("en"),
    nowMs: () => performance.now(),
    emit,
    fail,
  });
  executor = executorIn("en", running);
  cluster.observe((event) => executor.observe(event));
});

const executorIn = (language: Language, running: RunningCluster): PromptExecutor =>
  new PromptExecutor({
    cluster: running,
    language,
    timers: steadyTimers,
    chaos,
    faults: () => faults.seen(performance.now()),
    columns: () => 100,
    quit: () => {
      quits += 1;
    },
  });

afterEach(async () => {
  await cluster.heal();
  await settledLeader(cluster);
});

afterAll(async () => {
  await executor.close();
  await cluster.close();
});

function commandOf(line: string): PromptCommand {
  const understood = parsePromptLine(line, cluster.nodeIds);
  if (understood.type !== "command") throw new Error(`${line}: ${JSON.stringify(understood)}`);
  return understood.command;
}

const answer = (line: string): Promise<PromptAnswer> => executor.execute(commandOf(line));

/** Runs a command that must succeed, and returns its output. */
async function did(line: string): Promise<string> {
  const { ok, lines } = await answer(line);
  expect({ line, ok, lines }).toMatchObject({ ok: true });
  return lines.join("\n");
}

async function refused(line: string): Promise<string> {
  const { ok, lines } = await answer(line);
  expect({ line, ok, lines }).toMatchObject({ ok: false });
  return lines.join("\n");
}

/** Resolves with the next event for which `is` returns true. */
const event = <Event extends ClusterEvent>(is: (event: ClusterEvent) => event is Event): Promise<Event> =>
  new Promise((resolve) => {
    const forget = cluster.observe((one) => {
      if (!is(one)) return;
      forget();
      resolve(one);
    });
  });

type Why = Extract<ClusterEvent, { type: "why" }>;

const statements = (): string[] => faults.seen(0).map(({ statement }) => statement);
const follower = (leader: string): string => cluster.nodeIds.find((id) => id !== leader) ?? "";

describe("fault commands at the prompt", () => {
  test("a partitioned leader is replaced, and `why` names the partition as the cause", async () => {
    const leader = await settledLeader(cluster);
    await did("put settled yes");
    const blamed = event((one): one is Why => one.type === "why" && one.why.previous === leader && one.why.final);
    expect(await did("partition leader | followers 30s")).toMatch(
      /^no message passes between \[n\d\] and \[n\d, n\d\] for 30\.0 s$/,
    );
    const { why } = await blamed;
    expect(await did("status")).toMatch(
      new RegExp(
        `^${why.leader} leads term ${why.term}\n3 of 3 nodes answer\n#\\d+ partition ${leader} \\| .*: [1-9]\\d* hits so far; heals in`,
      ),
    );
    expect(await did("heal")).toBe("healed 1 fault");
    expect(await did("why")).toMatch(
      new RegExp(`^how ${why.leader} became the leader of term ${why.term}\ncause +${leader} was cut off`),
    );
    expect((await did("why all")).split("\n")).toHaveLength(cluster.whys.length);
  });

  test("`show` and `log` print a node's state and its last entries, also while it is isolated", async () => {
    const leader = await settledLeader(cluster);
    await did("put inspected yes");
    expect(await did("log leader")).toMatch(/^\d+ +\d+ +applied +put inspected$/m);
    expect(await did("show leader")).toMatch(new RegExp(`^${leader}: leader in term \\d+\n.*\nvoted for +${leader}\n`));
    const follower = cluster.nodeIds.find((id) => id !== leader);
    await did(`isolate ${follower}`);
    await did("put missed yes");
    expect(await did(`log ${follower}`)).not.toContain("missed");
    expect(await did(`show ${follower}`)).toMatch(/^election timeout in +\d/m);
  });

  test("`show` and `log` say why a paused or crashed node cannot be inspected", async () => {
    const leader = await settledLeader(cluster);
    const follower = cluster.nodeIds.find((id) => id !== leader);
    const refusal = (text: string) => ({ ok: false, lines: [expect.stringContaining(`${follower} ${text}`)] });
    await did(`pause ${follower}`);
    expect(await executor.execute(commandOf(`show ${follower}`))).toEqual(refusal("does not answer"));
    await did(`crash ${follower}`);
    expect(await executor.execute(commandOf(`log ${follower}`))).toEqual(refusal("is down"));
  });

  test.each(["partition n1,n2 n3", "partition all", "partition leader followers", "partition n1 | all"])(
    "the invalid command `%s` is refused with an example that works",
    async (line) => {
      const example = "partition n1 n2 | n3";
      expect(await refused(line)).toContain(`For example: ${example}`);
      await did(example);
    },
  );

  test.each(["drop 2%", "loss", "latency", "duplicate", "reorder"])(
    "the unknown command `%s` is answered with two suggested commands that work",
    async (line) => {
      const parsed = parsePromptLine(line, cluster.nodeIds);
      if (parsed.type !== "problem") throw new Error(`${line} was accepted`);
      const lines = problemLines(translatorFor("en"), parsed.problem, cluster.nodeIds);
      expect(lines).toHaveLength(2);
      for (const text of lines) await did(text.replace(/^.*: /, ""));
    },
  );

  test("a crashed leader stays down until all faults are healed", async () => {
    const leader = await cluster.waitForLeader();
    expect(await did("crash leader")).toBe(`${leader} has crashed; this lasts until you type heal`);
    expect(cluster.node(leader).running).toBe(false);
    expect(await did("status")).toContain(`not answering: ${leader}`);
    await did("heal");
    expect(cluster.node(leader).running).toBe(true);
    expect(await did("heal")).toBe("no fault is active");
  });

  test.each<[string, RegExp, readonly string[]]>([
    ["pause n2 3s", /^n2 is paused for 3\.0 s$/, ["pause n2 for 3000ms"]],
    ["disk n3 full", /^the disk of n3 is full for 1 m 00 s$/, ["disk n3 full"]],
    ["link n1>n2 drop 30%", /^30% of all messages from n1 to n2 are lost for/, ["link n1 > n2 drop 30%"]],
    [
      "link n1 <> n2 delay 5ms 2s",
      /^messages between n1 and n2 take 5 ms longer for 2\.0 s$/,
      ["link n1 <> n2 delay 5ms..5ms"],
    ],
    ["cut n1 > n2 5s", /^no message passes from n1 to n2 for 5\.0 s$/, ["cut n1 > n2"]],
    ["isolate n1 5s", /^n1 is isolated from the other nodes/, ["isolate n1"]],
    [
      "block AppendEntries from n1 5s",
      /^no AppendEntries passes from n1 to any node for 5\.0 s$/,
      ["block AppendEntries from n1"],
    ],
    ["slow n2 20ms every 100ms", /^n2 is busy for 20 ms of every 100 ms for/, ["slow n2 20ms every 100ms for 60000ms"]],
    ["clock n2 drift +1%", /^the clock of n2 runs 1% fast/, ["clock n2 drift +1%"]],
    ["clock n2 jump 5m", /^the wall clock of n2 jumps by \+5 m 00 s/, ["clock n2 jump 300000ms"]],
    ["disconnect n3 2s", /^n3 has no connection to NATS for 2\.0 s$/, ["disconnect n3 for 2000ms"]],
    ["stop n2 5s", /^n2 has stopped gracefully for 5\.0 s$/, ["stop n2"]],
    ["crash n2", /^n2 has crashed; this lasts until you type heal$/, ["crash n2"]],
  ])("`%s` prints a confirmation, and the fault stays active until `heal`", async (line, expected, active) => {
    expect(await did(line)).toMatch(expected);
    expect(statements()).toEqual(active);
    await did("heal");
    expect(statements()).toEqual([]);
  });

  test("a fault that would break the quorum needs `force`, and a put then fails instead of hanging", async () => {
    const leader = await settledLeader(cluster);
    expect(await refused("crash followers")).toMatch(
      /^crash n\d n\d would break the quorum: .* end the line with "force"\.$/,
    );
    expect(statements()).toEqual([]);
    expect(await did("crash followers force")).toMatch(
      /^n\d has crashed; n\d has crashed; this lasts until you type heal$/,
    );
    expect(await refused("put a 1")).toMatch(
      /^(there is no leader, and none was elected within|no answer within|the outcome is not known)/,
    );
    // Wait for the leader to step down now. If it did so after `heal`, the next put would wait for an election.
    await expect.poll(async () => (await cluster.node(leader).report()).role, { timeout: 10_000 }).not.toBe("leader");
    await did("heal");
    await settledLeader(cluster);
    expect(await did("put a 2")).toMatch(/^a = 2, revision \d+$/);
  });

  test("`heal` with a node starts that node again, and names the faults that remain", async () => {
    const leader = await settledLeader(cluster);
    const node = follower(leader);
    await did(`crash ${node}`);
    await did(`disk ${leader} slow 1ms`);
    expect(await did(`heal ${node}`)).toMatch(
      new RegExp(`^healed 1 fault of ${node}\nstill active:\n  #\\d+ disk ${leader} slow 1ms: heals in [^\n]+$`),
    );
    expect(cluster.node(node).running).toBe(true);
    expect(await did(`heal ${node}`)).toMatch(new RegExp(`^${node} has no fault of its own\nstill active:`));
    expect(await did(`heal ${leader}`)).toBe(`healed 1 fault of ${leader}`);
  });

  test("`keys` lists the keys with a prefix in order, and stops after 50", async () => {
    const keys = Array.from({ length: 51 }, (_, at) => `listed/${at + 100}`);
    await Promise.all(keys.map((key) => did(`put ${key} 1`)));
    expect(await did("keys listed/15")).toBe("listed/150");
    expect((await did("keys listed/")).split("\n")).toEqual([
      ...keys.slice(0, 50),
      expect.stringMatching(/^more keys/),
    ]);
    expect(await did("keys unlisted")).toBe('no key begins with "unlisted"');
    await did("put \x1b[2J 1");
    expect(await did("keys")).toMatch(/^\\x1b\[2J\n/);
  });

  test("heal replaces a wiped disk", async () => {
    await cluster.waitForLeader();
    expect(await did("wipe follower")).toMatch(
      /^n\d has crashed, and its disk is lost; this lasts until you type heal$/,
    );
    await did("heal");
    expect(await did("status")).toContain("3 of 3 nodes answer");
  });

  test("wiping a second disk of three is refused, even when both nodes are already down", async () => {
    await did("crash n1");
    await did("crash n2 force");
    await did("wipe n1");
    expect(await refused("wipe n2")).toContain("it would leave 1 intact copy of the log, but 2 nodes are needed");
    await did("heal");
    expect(await did("status")).toContain("3 of 3 nodes answer");
  });

  test("the broker comes back after `broker restart`, and `broker stop` needs force", async () => {
    expect(await did("broker restart 20ms")).toBe("the broker was down for 20 ms, and is back");
    expect(await refused("broker stop 1s")).toContain('end the line with "force"');
  });
});

describe("keys at the prompt", () => {
  test("can be written, read and deleted", async () => {
    expect(await did("put 颜色 blue and green")).toMatch(/^颜色 = blue and green, revision \d+$/);
    expect(await did("get 颜色")).toMatch(/^颜色 = blue and green, revision \d+$/);
    expect(await did("delete 颜色")).toBe("颜色 is deleted");
    expect(await did("get 颜色")).toBe("there is no key 颜色.");
    expect(await did("delete 颜色")).toBe("there is no key 颜色.");
  });

  test("are printed with the control characters of their values escaped", async () => {
    await did("put evil \x1b[2J");
    expect(await did("get evil")).toContain("evil = \\x1b[2J");
  });
});

describe("leadership and membership commands at the prompt", () => {
  test("transfer moves leadership to the named node", async () => {
    const handOver = async () => (await answer(`transfer ${follower(await cluster.waitForLeader())}`)).lines[0];
    await expect.poll(handOver).toMatch(/^n\d leads now$/);
    const next = await cluster.waitForLeader();
    expect(await did(`transfer ${next}`)).toBe(`${next} leads already`);
  });

  test("a node is added under the next id, and removed", async () => {
    await cluster.waitForLeader();
    const { nextId } = cluster;
    expect(await refused("add n42")).toBe(`the next node is ${nextId}, because ids are never reused`);
    expect(await did("add")).toBe(`${nextId} has caught up, and votes`);
    expect(cluster.nodeIds).toContain(nextId);
    expect(await did(`remove ${nextId}`)).toContain(`${nextId} is no longer a member`);
    expect(cluster.nodeIds).not.toContain(nextId);
  });

  test("replacing a running node or removing an unknown one is refused without ending the prompt", async () => {
    expect(await refused("replace n1")).toContain("n1 is running");
    expect(await executor.execute({ type: "remove", node: "n9" })).toMatchObject({ ok: false });
  });
});

describe("the prompt's command `chaos`", () => {
  test("runs in the background, one run at a time, and gives its verdict after `chaos off`", async () => {
    expect(await did("chaos off")).toBe("no chaos is running");
    await did("chaos on gentle seed 3");
    expect(await did("chaos on brutal")).toBe("chaos gentle is running already; chaos off ends it");
    expect(await did("status")).toContain("chaos gentle, seed 3, has been running for");
    await did("put during chaos");
    expect(await did("chaos off")).toMatch(/^ending chaos/);
    await chaos.close();
    expect(notes.map(({ type }) => type)).toEqual(["chaosBegins", "chaosCalm", "chaosEnded"]);
    expect(notes.at(-1)).toMatchObject({ report: { verdict: "ok", seed: 3, level: "gentle" } });
    expect(await did("status")).not.toContain("chaos");
  });
});

test("help prints the commands, and quit ends the prompt", async () => {
  expect(await did("help")).toContain("crash leader");
  expect(await did("help pause")).toMatch(/^pause: freeze/);
  expect(quits).toBe(0);
  expect(await answer("quit")).toEqual({ ok: true, lines: [] });
  expect(quits).toBe(1);
});
