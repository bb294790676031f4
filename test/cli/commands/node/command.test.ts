import { EventEmitter } from "node:events";
import { describe, expect, test } from "vitest";
import { NODE_FLAGS, type NodeCommandSettings } from "../../../../src/cli/commands/node/arguments.ts";
import type { NodeCommandEnvironment, NodeStart, RunningNode } from "../../../../src/cli/commands/node/command.ts";
import { NODE_COMMAND } from "../../../../src/cli/commands/node/command.ts";
import { GraftError } from "../../../../src/lib/errors.ts";
import type { FormationWait } from "../../../../src/lib/node/worker/protocol.ts";
import { LOG_BACKLOG_MAX } from "../../../../src/lib/platform/log-limit.ts";
import { runNodeCommand } from "../../commands.ts";

class Screen extends EventEmitter {
  text = "";
  writableLength = 0;

  write(text: string): void {
    this.text += text;
  }

  get lines(): string[] {
    return this.text.split("\n").slice(0, -1);
  }
}

class FakeNode implements RunningNode {
  readonly id = "n1";
  term = 3;
  leader: string | null = null;
  closed = 0;
  report: RunningNode["report"] = () => Promise.reject(new GraftError("NODE_STOPPED", "n1 is not running"));
  readonly #events = new EventEmitter();

  /** The event names get a prefix, because an EventEmitter throws an "error" event that has no listener. */
  readonly on: RunningNode["on"] = (type, listener) => this.#events.on(`its ${type}`, listener);

  emit(type: string, event: unknown): void {
    this.#events.emit(`its ${type}`, event);
  }

  async close(): Promise<void> {
    this.closed += 1;
    this.emit("stopped", { error: null });
  }
}

class FakeEnvironment implements NodeCommandEnvironment {
  readonly env: Record<string, string> = {};
  readonly stdout = new Screen();
  readonly stderr = new Screen();
  readonly node = new FakeNode();
  readonly args: readonly string[];
  settings: NodeCommandSettings | null = null;
  failure: Error | null = null;
  /** If set, the fake node never joins a cluster, and reports these reasons for waiting. */
  waits: readonly FormationWait[] = [];
  interrupt: () => void = () => undefined;
  readonly timers = { after: () => () => undefined, every: () => () => undefined };

  constructor(...args: readonly string[]) {
    this.args = args;
  }

  elapsedMs = 1500;
  nowMs = (): number => this.elapsedMs;
  wallMs = (): number => new Date(2026, 11, 21, 16, 11, 47, 7).getTime();

  onSignal = (signal: string, listener: () => void): (() => void) => {
    if (signal === "SIGINT") this.interrupt = listener;
    return () => undefined;
  };

  startNode = async (settings: NodeCommandSettings, start: NodeStart): Promise<RunningNode> => {
    if (this.failure !== null) throw this.failure;
    this.settings = settings;
    if (this.waits.length === 0) return this.node;
    for (const on of this.waits) start.onWait(on);
    return new Promise((_, reject) => start.signal.addEventListener("abort", () => reject(start.signal.reason)));
  };
}

const FIRST = { at: 1500, time: new Date(2026, 11, 21, 16, 11, 47, 7).toISOString() };
const GOOD = ["--protocol", "graft", "--data", "d"];
const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

async function run(environment: FakeEnvironment, act: (node: FakeNode) => void = () => undefined): Promise<number> {
  const ending = runNodeCommand(environment);
  await turn();
  act(environment.node);
  environment.interrupt();
  return ending;
}

const act = (node: FakeNode): void => {
  node.emit("stateChange", { from: "follower", to: "leader", term: 3, cause: "electionWon" });
  node.emit("leaderChange", { leader: null, term: 3, cause: "electionTimeout" });
  node.emit("leaderChange", { leader: "n1", term: 3, cause: "electionWon" });
  node.emit("error", new GraftError("TWO_LEADERS", "m", { leader: "n1", other: "n2", term: 3 }));
};

describe("graft-node", () => {
  test("drops and counts output lines while its reader is stalled, but never drops its last line", async () => {
    const environment = new FakeEnvironment(...GOOD, "--json");
    const { stdout } = environment;
    await run(environment, (node) => {
      for (const backlog of [LOG_BACKLOG_MAX, LOG_BACKLOG_MAX, LOG_BACKLOG_MAX - 1, LOG_BACKLOG_MAX]) {
        stdout.writableLength = backlog;
        node.emit("leaderChange", { leader: "n1", term: 3, cause: "electionWon" });
      }
    });
    expect(stdout.lines.map((line) => JSON.parse(line))).toMatchObject([
      { type: "nodeStarted" },
      { type: "linesDropped", count: 2 },
      { type: "leaderChange" },
      { type: "linesDropped", count: 1 },
      { type: "nodeStopped" },
    ]);
  });

  test.each([
    [[], 2],
    [["--json"], 40],
  ])("with the flags %j prints %i of the 40 role changes of a node that keeps campaigning", async (flags, count) => {
    const environment = new FakeEnvironment("--data", "d", ...flags);
    await run(environment, (node) => {
      for (let round = 0; round < 20; round += 1) {
        node.emit("stateChange", { from: "follower", to: "preCandidate", term: 3, cause: "electionTimeout" });
        node.emit("stateChange", { from: "preCandidate", to: "follower", term: 3, cause: "votedForOther" });
      }
    });
    expect(environment.stdout.lines.filter((line) => /→|stateChange/.test(line))).toHaveLength(count);
    expect(environment.stdout.text.includes("n1 keeps campaigning")).toBe(flags.length === 0);
  });

  test.each([
    ["en", /^graft-node: warning: .* 8 voters.*graft-members remove ID --name \w/],
    ["zh", /^graft-node: 警告.* 8 个投票成员.*graft-members remove ID --name \w/],
  ])("warns once on stderr, in %s, when its join makes more than seven voters", async (language, warning) => {
    const environment = new FakeEnvironment("--data", "d", "--join", "--json", "--lang", language);
    environment.waits = [undefined, 8, 9].map((tooManyVoters) => ({
      type: "admission",
      members: ["n1"],
      ...(tooManyVoters === undefined ? {} : { tooManyVoters }),
    }));
    await run(environment);
    expect(environment.stderr.lines).toEqual([expect.stringMatching(warning)]);
  });

  test("with --join, prints its start event with the cluster's size before any event that occurred during the join", async () => {
    const environment = new FakeEnvironment("--data", "d", "--join", "--json");
    const { node, stdout } = environment;
    node.report = async () => {
      node.emit("leaderChange", { leader: "n2", term: 3, cause: "heardLeader" });
      return { voters: ["n1", "n2", "n3", "n4", "n5"].map((id) => ({ id, incarnation: "i" })) };
    };
    await run(environment);
    expect(stdout.lines.map((line) => JSON.parse(line))).toMatchObject([
      { type: "nodeStarted", size: 5 },
      { type: "leaderChange", node: "n2" },
      { type: "nodeStopped" },
    ]);
  });

  test("prints one line per event, and closes its node on Ctrl-C", async () => {
    const environment = new FakeEnvironment(...GOOD);
    expect(await run(environment, act)).toBe(0);
    expect(environment.node.closed).toBe(1);
    expect(environment.stdout.lines.map((line) => line.replace("2026-12-21 16:11:47.007  ", ""))).toEqual([
      "n1 started",
      "n1 follower → leader, term 3 (won the election)",
      "n1 leads term 3",
      "n1: n1 and n2 both lead term 3: either a node voted twice, which Go nodes can do, or more nodes are running than the configured size.",
      "n1 stopped",
    ]);
  });

  test("prints one object per event with --json, ending with nodeStopped", async () => {
    const environment = new FakeEnvironment(...GOOD, "--json", "--name", "zy");
    expect(await run(environment, act)).toBe(0);
    expect(environment.stdout.lines.map((line) => JSON.parse(line))).toEqual([
      { ...FIRST, type: "nodeStarted", node: "n1", name: "zy", size: 3, protocol: "graft" },
      { ...FIRST, type: "stateChange", node: "n1", from: "follower", to: "leader", term: 3, cause: "electionWon" },
      { ...FIRST, type: "leaderChange", node: "n1", term: 3 },
      expect.objectContaining({
        ...FIRST,
        type: "error",
        code: "TWO_LEADERS",
        values: { leader: "n1", other: "n2", term: 3 },
      }),
      { ...FIRST, type: "nodeStopped", node: "n1", term: 3, failed: false },
    ]);
  });

  test("exits with 1 if its node stops with an error", async () => {
    const environment = new FakeEnvironment(...GOOD);
    const ending = runNodeCommand(environment);
    await turn();
    environment.node.emit("stopped", { error: new GraftError("STORAGE_FAILED", "m", { reason: "EIO" }) });
    expect(await ending).toBe(1);
  });

  test("keeps running when its output's disk is full, and resumes writing once there is space", async () => {
    const environment = new FakeEnvironment(...GOOD);
    const exitCode = await run(environment, (node) => {
      const full = Object.assign(new Error("no space"), { code: "ENOSPC" });
      for (const _ of [1, 2]) environment.stdout.emit("error", full);
      expect(node.closed).toBe(0);
      environment.stdout.text = "half a li";
      act(node);
    });
    expect(exitCode).toBe(0);
    expect(environment.stdout.lines.slice(0, 2)).toEqual([
      "half a li",
      expect.stringContaining("n1 follower → leader"),
    ]);
    expect(environment.stderr.lines).toEqual([expect.stringContaining("no space. The node keeps running")]);
  });

  const unheard = (environment: FakeEnvironment) =>
    environment.stdout.emit("error", Object.assign(new Error("EPIPE"), { code: "EPIPE" }));

  test("stops and exits with 1 when its output has no reader any more", async () => {
    const environment = new FakeEnvironment(...GOOD);
    const ending = runNodeCommand(environment);
    await turn();
    unheard(environment);
    expect(await ending).toBe(1);
    expect(environment.node.closed).toBe(1);
    expect(environment.stderr.lines).toEqual([
      "graft-node: the output has no reader any more, so the node has stopped.",
    ]);
  });

  test("exits with 0 when one Ctrl-C ends both the node and the reader of its output, in either order", async () => {
    for (const isFirst of [true, false]) {
      const environment = new FakeEnvironment(...GOOD);
      const ending = runNodeCommand(environment);
      await turn();
      if (isFirst) unheard(environment);
      environment.interrupt();
      if (!isFirst) unheard(environment);
      expect(await ending).toBe(0);
      expect(environment.stderr.text).toBe("");
    }
  });

  test("exits with 1 if its reader goes away before the cluster has formed", async () => {
    const environment = new FakeEnvironment("--data", "d/n1");
    environment.waits = [{ type: "members", known: ["n1"], size: 3 }];
    const ending = runNodeCommand(environment);
    await turn();
    unheard(environment);
    expect(await ending).toBe(1);
  });

  test("exits at once on a second Ctrl-C during a slow close", async () => {
    const environment = new FakeEnvironment(...GOOD, "--json");
    environment.node.close = () => new Promise(() => undefined);
    const ending = runNodeCommand(environment);
    await turn();
    environment.interrupt();
    environment.elapsedMs = 2500;
    environment.interrupt();
    expect(await ending).toBe(130);
    expect(JSON.parse(environment.stdout.lines.at(-1) ?? "")).toMatchObject({
      type: "nodeStopped",
      node: "n1",
      killed: true,
    });
  });

  test.each([
    [new GraftError("NATS_UNREACHABLE", "m", { servers: "nats://h:1" }), 1, "no NATS server answers at nats://h:1"],
    [new GraftError("INVALID_OPTION", "m", { option: "id", value: "x", allowed: "y" }), 2, "id"],
  ])("reports why it could not start: %s", async (failure, code, text) => {
    const environment = new FakeEnvironment(...GOOD, "--json");
    environment.failure = failure;
    expect(await runNodeCommand(environment)).toBe(code);
    expect(environment.stderr.text).toContain(text);
    expect(JSON.parse(environment.stdout.lines.at(-1) ?? "")).toMatchObject({ type: "error", code: failure.code });
  });

  test.each([
    [[], "--data needs a value: a folder."],
    [["--protocol", "paxos", "--data", "d"], '--protocol cannot be "paxos"; allowed: raft or graft.'],
    [[...GOOD, "--record"], "--record is for protocol raft"],
    [[...GOOD, "--join"], "--join is for protocol raft"],
    [["--protocol", "graft"], "--data needs a value: a folder."],
    [[...GOOD, "--size", "0"], '--size cannot be "0"'],
    [[...GOOD, "--id", "a.b"], '--id cannot be "a.b"'],
    [[...GOOD, "--broker", "embedded"], "there is no option --broker"],
    [[...GOOD, "--heartbeat", "400"], "--heartbeat 400 is too slow"],
  ])("refuses %j with the reason and a pointer to --help", async (args, text) => {
    const environment = new FakeEnvironment(...args);
    expect(await runNodeCommand(environment)).toBe(2);
    expect(environment.stderr.text).toContain(text);
    expect(environment.stderr.text).toContain("See graft-node --help.");
  });

  const WAITS: readonly FormationWait[] = [
    { type: "members", known: ["n1", "n2"], size: 3 },
    { type: "unlike", node: "n9", size: 5, leaseMs: 300 },
    { type: "proposer", proposer: "n1", bound: false, heard: true },
    { type: "proposer", proposer: "n1", bound: true, heard: true },
    { type: "proposer", proposer: "n1", bound: true, heard: false },
    { type: "answers", from: ["n2", "n3"] },
    { type: "admission", members: [] },
    { type: "admission", members: ["n1", "n2"] },
    { type: "catchUp" },
  ];

  test.each([
    [
      "en",
      [
        /2 of 3 .*n1, n2/,
        /n9 is configured for 5/,
        /waiting for n1/,
        /accepted the proposal of n1/,
        /n1 proposed .* restart that node/,
        /waiting for n2, n3 to accept/,
        /no cluster to join yet: none named orders/,
        /requested to join the cluster of n1, n2/,
        /votes once it has caught up/,
      ],
    ],
    [
      "zh",
      [
        /3 个节点已到 2 个（n1, n2）/,
        /n9 要求 5 个/,
        /等待 n1 来组建/,
        /已同意 n1 的提议/,
        /n1 提议后，尚未收到结果/,
        /等待 n2, n3/,
        /尚无集群可加入：没有发现名为 orders 的集群/,
        /由 n1, n2 组成的集群/,
        /追上日志后/,
      ],
    ],
  ])("prints what it waits for until the cluster forms, and stops on Ctrl-C (%s)", async (language, texts) => {
    const environment = new FakeEnvironment("--data", "d/n1", "--name", "orders", "--lang", language);
    environment.waits = WAITS;
    expect(await run(environment)).toBe(0);
    expect(environment.node.closed).toBe(0);
    expect(environment.settings?.raft).toMatchObject({ join: false, record: false, snapshotEvery: 100_000 });
    for (const [at, text] of texts.entries()) expect(environment.stdout.lines[at]).toMatch(text);
    expect(environment.stdout.lines).toHaveLength(WAITS.length + 1);
  });

  test("with --json prints as objects what it waits for until the cluster forms", async () => {
    const environment = new FakeEnvironment("--data", "d/n1", "--json");
    environment.waits = WAITS;
    expect(await run(environment)).toBe(0);
    expect(environment.stdout.lines.map((line) => JSON.parse(line))).toEqual([
      ...WAITS.map(({ type, ...values }) => ({ ...FIRST, type: "waiting", for: type, ...values })),
      { ...FIRST, type: "nodeStopped", node: null, term: 0, failed: false },
    ]);
  });

  test("parses every option into its setting", () => {
    const words =
      "--size 5 --name zy --id n2 --nats nats://h:1,nats://i:2 --election-timeout 50-90 --heartbeat 9 --user u-{node} --tlsca ca.pem";
    expect(
      NODE_COMMAND.parse([...GOOD, ...words.split(" "), "--duration", "2s"], { NATS_PASSWORD: "secret" }),
    ).toMatchObject({
      type: "run",
      settings: {
        raft: null,
        name: "zy",
        size: 5,
        nats: { servers: ["nats://h:1", "nats://i:2"], user: "u-{node}", pass: "secret", tls: { caFile: "ca.pem" } },
        dataDir: "d",
        id: "n2",
        timing: { electionTimeoutMinMs: 50, electionTimeoutMaxMs: 90, heartbeatMs: 9 },
        durationMs: 2000,
      },
    });
  });

  test.each([
    ["raft", null],
    ["graft", 3],
  ])("under protocol %s, the default size is %s", (protocol, size) =>
    expect(NODE_COMMAND.parse(["--data", "d", "--protocol", protocol], {})).toMatchObject({ settings: { size } }),
  );

  test("accepts a cluster name with dots for protocol graft, but not for protocol raft", () => {
    const words = ["--data", "d", "--name", "health.manager"];
    expect(NODE_COMMAND.parse([...words, "--protocol", "graft"], {})).toMatchObject({
      settings: { name: "health.manager" },
    });
    expect(NODE_COMMAND.parse(words, {})).toMatchObject({ problem: { type: "badValue", option: "name" } });
  });

  test("prints the leader at once if it is already known when the node has started", async () => {
    const environment = new FakeEnvironment("--data", "d", "--join");
    environment.node.leader = "n2";
    expect(await run(environment)).toBe(0);
    expect(environment.settings?.raft).toMatchObject({ join: true });
    expect(environment.stdout.lines[1]).toContain("n2 leads term 3");
  });

  test.each(["en", "zh"])("lists every option in its help in %s", async (language) => {
    const environment = new FakeEnvironment("--help", "--lang", language);
    expect(await runNodeCommand(environment)).toBe(0);
    for (const { name } of NODE_FLAGS) expect(environment.stdout.text).toMatch(new RegExp(`--${name}(?![a-z-])`));
    expect(environment.stdout.text).not.toMatch(/\{|help\./);
  });
});
