import { describe, expect, test } from "vitest";
import { GraftError } from "../../../../src/lib/errors.ts";
import type { Why } from "../../../../src/lib/operations/diagnostics/leader-change/explain.ts";
import { LOG_BACKLOG_MAX } from "../../../../src/lib/platform/log-limit.ts";
import { DEFAULT_TIMING } from "../../../../src/lib/raft/core/types.ts";
import { folderLost } from "../../../../src/lib/storage/storage-errors.ts";
import { runClusterCommand } from "../../commands.ts";
import { FakeEnvironment, type FakeEnvironmentOptions, jsonLines } from "../../fake-environment.ts";

async function started(options: FakeEnvironmentOptions = {}) {
  const fake = new FakeEnvironment(options);
  const ended = runClusterCommand(fake.environment);
  await fake.settle();
  return { fake, ended };
}

const UNREACHABLE = new GraftError("NATS_UNREACHABLE", "connect ECONNREFUSED", { servers: "nats://127.0.0.1:1" });

describe("the options passed to the cluster", () => {
  test("are the documented defaults when there are no arguments", async () => {
    const { fake } = await started();
    expect(fake.startOptions).toMatchObject({
      snapshotEvery: 100_000,
      featureLevel: 4,
      name: "graft",
      broker: "embedded",
      timing: DEFAULT_TIMING,
      logLevel: "warn",
    });
    expect(fake.startOptions).not.toHaveProperty("nats");
    expect(fake.startOptions).not.toHaveProperty("dataDir");
    expect(fake.startOptions).not.toHaveProperty("record");
    // Without --size, a stored cluster keeps its size, and a new one gets the supervisor's default.
    expect(fake.startOptions).not.toHaveProperty("size");
  });

  test("include the servers and the data folder, and no broker when --nats is given", async () => {
    const { fake } = await started({ args: ["--nats", "a:1,b:2", "--data", "d"] });
    expect(fake.startOptions).toMatchObject({ nats: { servers: ["a:1", "b:2"] }, dataDir: "d" });
    expect(fake.startOptions).not.toHaveProperty("broker");
  });
});

describe("the recordings of --record", () => {
  test("go to the data folder, or to the current folder if the data folder is temporary", async () => {
    const kept = await started({ args: ["--record", "--data", "d"] });
    expect(kept.fake.startOptions).toMatchObject({ record: true });
    const temporary = await started({ args: ["--record"] });
    expect(temporary.fake.startOptions).toMatchObject({ record: { folder: "." } });
  });
});

describe("the sentence that explains a leader change", () => {
  const evidence = { silenceMs: 500, hint: null, campaign: "electionTimeout", askedMs: 1, steppedDown: null } as const;
  const rest = { syncMaxMs: null, reconnects: null, natsEchoMs: null, errorCode: null, missedBy: [] };
  const unknown: Why = {
    leader: "n2",
    term: 2,
    atMs: 1,
    previous: "n1",
    cause: "unknown",
    blamed: [],
    forMs: null,
    final: true,
    evidence: { ...evidence, quorumSilenceMs: null, stops: [], diskOwesMs: null, ...rest },
  };

  test.each([null, { columns: 100, rows: 30 }])(
    "is printed again only if new evidence changes its wording (terminal: %j)",
    async (terminal) => {
      const { fake } = await started({ terminal });
      const emit = (why: Why, refined: boolean): string => {
        fake.stdout.take();
        fake.emit({ type: "why", why, refined });
        return fake.stdout.take();
      };
      expect(emit(unknown, false)).toContain("the cause is not known");
      expect(emit(unknown, true)).not.toContain("not known");
      const crash: Why = { ...unknown, cause: "crash", blamed: ["n1"] };
      expect(emit(crash, true)).toContain("n1 died");
      // Only the evidence changes here. The printed explanation does not include the evidence, so it is not repeated.
      expect(emit({ ...crash, evidence: { ...crash.evidence, syncMaxMs: 7 } }, true)).not.toContain("n1 died");
      expect(emit({ ...crash, term: 3 }, false)).toContain("n1 died");
    },
  );
});

describe("the end of graft cluster", () => {
  test.each(["SIGINT", "SIGTERM", "SIGHUP"] as const)(
    "a single %s closes the cluster, and the exit code is 0",
    async (signal) => {
      const { fake, ended } = await started();
      expect(fake.cluster.calls).toEqual([]);
      fake.signal(signal);
      expect(await ended).toBe(0);
      expect(fake.cluster.calls).toEqual(["close"]);
      expect(fake.stdout.text).toContain("stopping; Ctrl-C again stops at once");
      expect(fake.stdout.text).toMatch(/cluster stopped after 0 ms; leader changes: 0, last term: 0\n$/);
    },
  );

  test("a second signal kills the cluster at once, and the exit code is 130", async () => {
    const { fake, ended } = await started({ args: ["--json"] });
    fake.cluster.close = () => {
      fake.cluster.calls.push("close");
      return new Promise(() => {});
    };
    fake.signal("SIGINT");
    await fake.advance(500);
    expect(fake.cluster.calls).toEqual(["close"]);
    fake.signal("SIGINT");
    expect(await ended).toBe(130);
    expect(fake.cluster.calls).toEqual(["close", "kill"]);
    expect(jsonLines(fake.stdout.text).at(-1)).toMatchObject({ type: "clusterStopped", killed: true, durationMs: 500 });
  });

  test("a Ctrl-C that arrives twice, because npm forwards it, does not count as a second signal", async () => {
    const { fake, ended } = await started();
    let closed = () => {};
    fake.cluster.close = () =>
      new Promise((resolve) => {
        closed = resolve;
      });
    fake.signal("SIGINT");
    await fake.advance(20);
    fake.signal("SIGINT");
    await fake.advance(1);
    closed();
    expect(await ended).toBe(0);
    expect(fake.cluster.calls).toEqual([]);
  });

  test("a signal during the start closes the cluster as soon as it has started", async () => {
    const fake = new FakeEnvironment();
    let ready = () => {};
    fake.start = () =>
      new Promise((resolve) => {
        ready = () => resolve(fake.cluster);
      });
    const ended = runClusterCommand(fake.environment);
    fake.signal("SIGINT");
    await fake.settle();
    expect(fake.cluster.calls).toEqual([]);
    ready();
    expect(await ended).toBe(0);
    expect(fake.cluster.calls).toEqual(["close"]);
  });

  test("two signals end the command at once if the cluster's start hangs", async () => {
    const fake = new FakeEnvironment();
    fake.start = () => new Promise(() => {});
    const ended = runClusterCommand(fake.environment);
    fake.signal("SIGINT");
    await fake.advance(200);
    fake.signal("SIGTERM");
    expect(await ended).toBe(130);
  });

  test("--duration counts from the cluster's start; when it is over, the cluster is closed and the exit code is 0", async () => {
    const { fake, ended } = await started({ args: ["--duration", "10s", "--json"] });
    await fake.advance(9_999);
    expect(fake.cluster.calls).toEqual([]);
    await fake.advance(1);
    expect(await ended).toBe(0);
    expect(fake.cluster.calls).toEqual(["close"]);
    expect(jsonLines(fake.stdout.text).at(-1)).toMatchObject({ type: "clusterStopped", durationMs: 10_000 });
  });

  test("a signal before the duration is over leaves no timer and no listener behind", async () => {
    const { fake, ended } = await started({ args: ["--duration", "10s"] });
    fake.signal("SIGINT");
    expect(await ended).toBe(0);
    expect(fake.timersArmed).toBe(0);
    expect(fake.signals.eventNames()).toEqual([]);
  });

  test("if a node has failed, the summary names it and the exit code is 1", async () => {
    const { fake, ended } = await started({ args: ["--json"] });
    const error = { code: "STORAGE_FAILED", message: "EIO", values: { reason: "EIO" } } as const;
    fake.emit({ type: "nodeStopped", node: "n2", error });
    await fake.settle();
    expect(fake.cluster.calls).toEqual([]);
    fake.signal("SIGINT");
    expect(await ended).toBe(1);
    expect(jsonLines(fake.stdout.text).at(-1)).toMatchObject({ failedNodes: ["n2"] });
  });

  test("the command exits with 1 when all nodes have failed", async () => {
    const { fake, ended } = await started();
    const error = { code: "STORAGE_FAILED", message: "EIO", values: { reason: "EIO" } } as const;
    for (const node of ["n1", "n2", "n3"]) fake.emit({ type: "nodeStopped", node, error });
    expect(await ended).toBe(1);
    expect(fake.stdout.text).toContain("n3 stopped: writing to disk failed (EIO); the node has stopped.");
  });

  test("the command keeps running while a dead node may be restarted, and exits with 1 once its restarts are used up", async () => {
    const { fake, ended } = await started({ args: ["--size", "1"] });
    const died = { code: "NODE_STOPPED", message: "boom", values: { node: "n1", reason: "boom" } } as const;
    for (const node of ["n1", "n2", "n3"]) fake.emit({ type: "nodeStopped", node, error: died });
    await fake.settle();
    expect(fake.cluster.calls).toEqual([]);
    const error = {
      code: "RESTARTS_EXHAUSTED",
      message: "",
      values: { node: "n1", max: 3, withinMs: 60_000 },
    } as const;
    fake.emit({ type: "nodeGivenUp", node: "n1", error });
    expect(await ended).toBe(1);
    expect(fake.stdout.text).toContain("n1 stays down: n1 has crashed more than 3 times within 60000 ms");
  });

  test("the command exits with 1 if all nodes fail before the start has finished", async () => {
    const fake = new FakeEnvironment();
    const start = fake.start;
    fake.start = () => {
      const starting = start();
      const error = { code: "STORAGE_FAILED", message: "EIO", values: { reason: "EIO" } } as const;
      for (const node of ["n1", "n2", "n3"]) fake.emit({ type: "nodeStopped", node, error });
      return starting;
    };
    expect(await runClusterCommand(fake.environment)).toBe(1);
    expect(fake.cluster.calls).toEqual(["close"]);
  });

  test("a failed close is reported, and the exit code is 1", async () => {
    const { fake, ended } = await started();
    fake.cluster.close = () => Promise.reject(new Error("boom"));
    fake.signal("SIGINT");
    expect(await ended).toBe(1);
    expect(fake.stderr.text).toMatch(/^graft-cluster: unexpected failure: boom \(at run\.test\.ts:\d+:\d+\)\.\n$/);
  });
});

describe("the error of a node whose files were deleted", () => {
  const { code, message, values } = folderLost("/tmp/graft-abcdef/n1", "/tmp/graft-abcdef/n1/formation");

  async function outputWith(...args: string[]): Promise<string> {
    const { fake } = await started({ args });
    fake.emit({ type: "nodeStopped", node: "n1", error: { code, message, values } });
    return fake.stdout.text;
  }

  test.each([[[]], [["--json"]], [["--lang", "zh"]]])(
    "suggests --data if the cluster ran in a temporary folder (arguments: %j)",
    async (args) => {
      const output = await outputWith(...args);
      expect(output).toMatch(/(temporary folder|临时目录) \/tmp\/graft-abcdef\W.*--data DIR/);
      expect(output).not.toContain("join");
    },
  );

  test("mentions an unmounted volume as a possible cause, when the cluster runs with --data", async () => {
    expect(await outputWith("--data", "/tmp/graft-abcdef")).toContain("If the volume was unmounted");
  });
});

describe("a write error on the output", () => {
  test.each(["EPIPE", "EIO"])("%s ends the run quietly with exit code 0", async (code) => {
    const { fake, ended } = await started({ args: ["--json"] });
    fake.stdout.take();
    fake.stdout.emit("error", Object.assign(new Error(code), { code }));
    fake.stdout.emit("error", Object.assign(new Error(code), { code }));
    expect(await ended).toBe(0);
    expect(fake.cluster.calls).toEqual(["close"]);
    expect(fake.stdout.text + fake.stderr.text).toBe("");
  });

  test("ENOSPC is reported, and the exit code is 1", async () => {
    const { fake, ended } = await started({ env: { LANG: "zh_CN" } });
    fake.stdout.emit("error", Object.assign(new Error("no space"), { code: "ENOSPC" }));
    expect(await ended).toBe(1);
    expect(fake.stderr.text).toBe("graft-cluster: 无法写出结果：no space。\n");
  });

  test("on stderr does not end the run", async () => {
    const { fake } = await started();
    fake.stderr.emit("error", Object.assign(new Error("EPIPE"), { code: "EPIPE" }));
    fake.startOptions?.onLog?.("{}");
    await fake.settle();
    expect(fake.cluster.calls).toEqual([]);
    expect(fake.stderr.text).toBe("");
  });
});

describe("a failed start of graft cluster", () => {
  const failing = async (options: FakeEnvironmentOptions, error: unknown = UNREACHABLE) => {
    const fake = new FakeEnvironment(options);
    fake.start = () => {
      fake.emit({ type: "clusterStarted", size: 3, name: "graft", nats: "nats://127.0.0.1:1" });
      fake.emit({ type: "clusterStopped" });
      return Promise.reject(error);
    };
    return { fake, exitCode: await runClusterCommand(fake.environment) };
  };

  test("prints one clear line on stderr and nothing on stdout, and exits with 1", async () => {
    const { fake, exitCode } = await failing({});
    expect(exitCode).toBe(1);
    expect(fake.stdout.text).toBe("");
    expect(fake.stderr.text).toBe(
      "graft-cluster: no NATS server answers at nats://127.0.0.1:1; start one there, or correct --nats.\n",
    );
  });

  test("is reported in Chinese under a Chinese locale", async () => {
    const { fake } = await failing({ env: { LANG: "zh_CN.UTF-8" } });
    expect(fake.stderr.text).toBe(
      "graft-cluster: nats://127.0.0.1:1 上没有 NATS 服务器应答；请先启动它，或改正 --nats。\n",
    );
  });

  test("with --json prints the error as the only object on stdout", async () => {
    const { fake, exitCode } = await failing({ args: ["--json"] });
    expect(exitCode).toBe(1);
    expect(jsonLines(fake.stdout.text)).toMatchObject([{ type: "error", code: "NATS_UNREACHABLE" }]);
    expect(fake.stderr.text.split("\n")).toHaveLength(2);
  });

  test("draws no table on a terminal", async () => {
    const { fake } = await failing({ terminal: { columns: 80, rows: 24 } });
    expect(fake.stdout.text).toBe("");
    expect(fake.stderr.text.split("\n")).toHaveLength(2);
  });

  test("shows its stack only with --log-level debug", async () => {
    const error = new Error("boom");
    const { fake } = await failing({ args: ["--log-level", "debug"] }, error);
    expect(fake.stderr.text).toContain("unexpected failure: boom");
    expect(fake.stderr.text).toContain("\n    at ");
    expect((await failing({}, error)).fake.stderr.text).not.toContain("\n    at ");
  });

  test("exits with 2 if the cause is an invalid option", async () => {
    const { exitCode } = await failing({}, new GraftError("INVALID_OPTION", "size", {}));
    expect(exitCode).toBe(2);
  });
});

describe("without starting a cluster", () => {
  test.each(["en", "zh"])("--help in %s is on stdout and exits 0", async (language) => {
    const fake = new FakeEnvironment({ args: ["--help", "--lang", language] });
    expect(await runClusterCommand(fake.environment)).toBe(0);
    expect(fake.stdout.text).toContain(
      language === "en" ? "Usage: graft-cluster [options]" : "用法：graft-cluster [选项]",
    );
    expect(fake.stderr.text).toBe("");
    expect(fake.startOptions).toBeNull();
  });

  test("--version is one line on stdout and exits 0", async () => {
    const fake = new FakeEnvironment({ args: ["--version"] });
    expect(await runClusterCommand(fake.environment)).toBe(0);
    expect(fake.stdout.text).toMatch(/^\d+\.\d+\.\d+\S*\n$/);
  });

  test("a usage error is one line on stderr and exits 2", async () => {
    const fake = new FakeEnvironment({ args: ["--size", "0"] });
    expect(await runClusterCommand(fake.environment)).toBe(2);
    expect(fake.stdout.text).toBe("");
    expect(fake.stderr.text).toBe(
      'graft-cluster: --size cannot be "0"; allowed: a whole number from 1 to 99. See graft-cluster --help.\n',
    );
    expect(fake.startOptions).toBeNull();
  });

  test("a usage error with --json is also an object on stdout", async () => {
    const fake = new FakeEnvironment({ args: ["--siz", "3", "--json"] });
    expect(await runClusterCommand(fake.environment)).toBe(2);
    expect(jsonLines(fake.stdout.text)).toMatchObject([
      {
        type: "error",
        code: "INVALID_OPTION",
        values: { problem: "unknownOption", option: "--siz", suggestion: "--size" },
      },
    ]);
  });
});

test("with --json a run prints its events in order, each with the time of its arrival, and then the summary", async () => {
  const { fake, ended } = await started({ args: ["--json"], env: { LANG: "zh_CN" } });
  await fake.advance(12.5);
  fake.emit({ type: "stateChange", node: "n1", from: "candidate", to: "leader", term: 1, cause: "electionWon" });
  fake.emit({ type: "leaderChange", node: "n1", term: 1 });
  fake.startOptions?.onLog?.('{"level":40}');
  fake.signal("SIGINT");
  await ended;
  fake.emit({ type: "nodeStarted", node: "n1" });
  const lines = jsonLines(fake.stdout.text);
  expect(lines.map(({ at, type }) => [at, type])).toEqual([
    [0, "clusterStarted"],
    [0, "nodeStarted"],
    [0, "nodeStarted"],
    [0, "nodeStarted"],
    [12.5, "stateChange"],
    [12.5, "leaderChange"],
    [12.5, "clusterStopped"],
  ]);
  expect(fake.stderr.text).toBe('{"level":40}\n');
});

test("without --json a run prints its events as sentences, without colours", async () => {
  const { fake, ended } = await started({ env: { LANG: "zh_CN" } });
  await fake.advance(1234);
  fake.emit({ type: "stateChange", node: "n1", from: "preCandidate", to: "candidate", term: 2, cause: "preVoteWon" });
  fake.emit({ type: "leaderChange", node: "n1", term: 2 });
  fake.emit({ type: "nodeStopped", node: "n1", error: null });
  fake.signal("SIGTERM");
  await ended;
  expect(fake.stdout.text).toBe(
    [
      "   0.000  集群 graft 已启动，共 3 个节点，NATS 地址 nats://127.0.0.1:4222",
      '   0.000  客户端这样连接：connect({ cluster: "graft", servers: "nats://127.0.0.1:4222" })',
      "   0.000  n1 已启动",
      "   0.000  n2 已启动",
      "   0.000  n3 已启动",
      "   1.234  n1 预候选人 → 候选人，任期 2（预投票获胜）",
      "   1.234  n1 成为任期 2 的领导者",
      "   1.234  n1 已停止",
      "   1.234  正在停止；再按一次 Ctrl-C 立即终止",
      "   1.234  集群已停止，运行了 1.2 s；领导者更替 1 次，最后的任期为 2",
      "",
    ].join("\n"),
  );
});

test("while nobody reads stderr, log lines are dropped, and their number is logged once reading resumes", async () => {
  const { fake } = await started();
  Object.assign(fake.stderr, { writableLength: LOG_BACKLOG_MAX });
  fake.startOptions?.onLog?.("{}");
  fake.stderr.emit("drain");
  expect(jsonLines(fake.stderr.text)).toMatchObject([{ level: 40, dropped: 1 }]);
});
