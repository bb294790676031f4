/** Runs `graft timing`, and the benchmarks that take timing and network flags, with as few trials as possible. */
import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { textWidth } from "../../../../src/i18n/text-width.ts";
import { startCluster } from "../../../../src/lab/cluster/cluster.ts";
import { imposeConditions } from "../../../../src/lab/timing/live-cluster.ts";
import { STEADY, STEADY_FACTOR, settledLeader } from "../../../support/live-cluster.ts";

const run = (line: string, ...more: string[]): Promise<{ code: unknown; stdout: string }> =>
  new Promise((resolve) => {
    execFile(process.execPath, [...line.split(" "), ...more], (error, stdout) =>
      resolve({ code: error?.code ?? 0, stdout }),
    );
  });

const SMALL = "--duration 5s --trials 1 --threads 1";
const SLOW = { timeout: 180_000 };

test(
  "graft timing recommends the flags of a stable setting, checks that setting on a real cluster, and writes JSON and a chart",
  SLOW,
  async () => {
    const out = await mkdtemp(join(tmpdir(), "graft timing in a folder with spaces "));
    onTestFinished(() => rm(out, { recursive: true }));
    const sweep = "--rtt 100ms --election-timeout 150,1s --heartbeat 50 --live-duration 1s --live-trials 1";
    const { code, stdout } = await run(`dist/graft.js timing ${SMALL} ${sweep} --lang en --out`, out);
    expect(stdout).toMatch(
      /Rule: .* --election-timeout 1000ms-2000ms --heartbeat 50ms\nFor clients only [^\n]*150ms-300ms[^\n]*\n$/s,
    );
    const { results, live } = JSON.parse(await readFile(join(out, "timing.json"), "utf8"));
    expect(results).toMatchObject([{ isStable: false }, { isStable: true }]);
    expect(live.crash.p50).toBeGreaterThanOrEqual(150);
    expect(code).toBe(live.isStable ? 0 : 3);
    expect(stdout.match(/on worker threads/g)).toHaveLength(1);
    expect(stdout).toContain(`${join(out, "timing.json")}, ${join(out, "timing.svg")}`);
    expect(live.locksLost).toBe(0);
    expect(stdout).toContain("ttlMs: 10000");
    expect((await readFile(join(out, "timing.svg"), "utf8")).match(/[^>]*--election-timeout[^<]*/g)).toEqual([
      expect.stringMatching(/150ms-300ms.*lease lapses/),
      expect.stringContaining("[default] --election-timeout 500ms-1000ms"),
      "--election-timeout 1000ms-2000ms --heartbeat 50ms (recommended)",
    ]);
  },
);

test.each(["en", "zh"])(
  "on a slow network, graft timing recommends a setting with a stable leader lease, and adds one line for clients (%s)",
  SLOW,
  async (language) => {
    const { code, stdout } = await run(`dist/graft.js timing ${SMALL} --rtt 400ms --live-trials 0 --lang ${language}`);
    const advice = stdout.split("\n\n").at(-1);
    expect(code).toBe(0);
    expect(advice).toMatch(/isLeader.*10\.0 s.*\n {2}--election-timeout 1000ms-2000ms --heartbeat 100ms\n[^\n]*\n$/s);
    expect(advice).toMatch(/(simulated|仅经模拟).*--election-timeout 750ms-1500ms --heartbeat 150ms\n$/);
    expect(
      Math.max(
        ...stdout
          .replace(/graft (timing|bench) .*/g, "")
          .split("\n")
          .map(textWidth),
      ),
    ).toBeLessThanOrEqual(100);
  },
);

test(
  "if no simulated setting keeps the leader's lease stable, graft timing suggests a command to test on a real cluster",
  SLOW,
  async () => {
    const sweep = "--rtt 100ms --sync 1ms --loss 0.1% --pause 0ms --election-timeout 1s --heartbeat 100 --lease 90";
    const advice = await run(`dist/graft.js timing ${SMALL} ${sweep}`);
    expect(advice.code).toBe(3);
    const command = /graft (timing .*)/.exec(advice.stdout)?.[1];
    const { code, stdout } = await run(`dist/graft.js ${command} ${SMALL} --live-duration 1s --live-trials 1 --json`);
    const { conditions, live } = JSON.parse(stdout);
    expect(conditions).toMatchObject({ rttMs: 100, syncMs: 1, loss: 0.001, pauseMs: 0 });
    expect(live).toMatchObject({ setting: { leaseMs: 90 }, isStable: false, isStableForClients: expect.any(Boolean) });
    expect(code).toBe(live.isStableForClients ? 0 : 3);
  },
);

test.each(["--heartbeat 50,75", "--lease 200,250"])(
  "graft timing %s simulates every value of the list, and skips none",
  SLOW,
  async (list) => {
    const { stdout } = await run(`dist/graft.js timing ${SMALL} ${list} --live-trials 0 --json`);
    expect(JSON.parse(stdout)).toMatchObject({ recommended: { isStable: true }, skipped: [] });
  },
);

async function measurable(size: number) {
  const cluster = await startCluster({ size, timing: STEADY, logLevel: "silent" });
  onTestFinished(() => cluster.close());
  await settledLeader(cluster);
  const { servers } = (await cluster.access()).nats;
  const measure = async (...more: string[]) => {
    const line = `dist/graft.js timing --measure --nats ${servers} ${SMALL} --election-timeout 3s --live-trials 0 --json`;
    const { code, stdout } = await run(line, ...more);
    return { exitCode: code, ...JSON.parse(stdout) };
  };
  return { cluster, measure };
}

test(
  "graft timing --measure estimates a running cluster's network and disk delays to within 25%, without writing to its Raft log",
  SLOW,
  async () => {
    const { cluster, measure } = await measurable(3);
    await imposeConditions(cluster, { rttMs: 500, syncMs: 400, jitterMs: 0, loss: 0, pauseMs: 0, pauseEveryMs: 0 });
    await cluster.node("n2").pause(400);
    const { kv } = await cluster.connect();
    for (let put = 0; put < 9; put += 1) await kv.put("k", "v");
    const { lastIndex } = await cluster.node(await cluster.waitForLeader()).report();
    const { conditions, measured, current } = await measure("--pause", "50ms");
    expect(Math.abs(conditions.rttMs / 500 - 1)).toBeLessThan(0.25);
    expect(Math.abs(conditions.syncMs / 400 - 1)).toBeLessThan(0.25);
    expect(conditions.pauseMs).toBe(50);
    expect(measured.pause.ms).toBeGreaterThanOrEqual(300);
    expect(measured.rtt.coveredMs).toBeGreaterThan(9 * 500);
    expect(current.setting).toEqual({
      electionTimeoutMinMs: STEADY.electionTimeoutMinMs,
      electionTimeoutMaxMs: STEADY.electionTimeoutMaxMs,
      heartbeatMs: 100,
      leaseMs: STEADY_FACTOR * 300,
    });
    expect(await cluster.node("n1").report()).toMatchObject({ lastIndex });
  },
);

test(
  "on a new single-node cluster, graft timing --measure falls back to default network and disk delays",
  SLOW,
  async () => {
    const { cluster, measure } = await measurable(1);
    expect(await measure("--pause", "0ms")).toMatchObject({
      exitCode: 0,
      assumed: ["rtt", "sync"],
      conditions: { rttMs: 1, syncMs: 0 },
    });
    const { servers } = (await cluster.access()).nats;
    const { stdout } = await run(`dist/graft.js timing --measure --nats ${servers} ${SMALL} --live-trials 0 --lang en`);
    expect(stdout).toMatch(/Assumed.*\n {2}--rtt 1ms .*Pass --rtt.*\n {2}--sync 0ms .*Pass --sync/);
    expect(await measure("--rtt", "5ms", "--sync", "1ms", "--pause", "0ms")).toMatchObject({
      exitCode: 0,
      nodes: 3,
      assumed: [],
    });
    expect(await measure("--name", "other")).toMatchObject({ exitCode: 1, message: expect.stringContaining("--name") });
  },
);

test(
  "--measure exits with 2 and asks for --rtt, instead of assuming a default, if the nodes cannot reach each other",
  SLOW,
  async () => {
    const { cluster, measure } = await measurable(2);
    // The leader restarts while it is isolated. Both nodes then answer the command, but neither has a round-trip time.
    const leader = cluster.node(await cluster.waitForLeader());
    await leader.isolate({ forMs: null, force: true });
    await leader.crash();
    await leader.restart();
    expect(await measure()).toMatchObject({ exitCode: 2, message: expect.stringContaining("Pass --rtt") });
  },
);

test("the timing benchmark exits with 3 and says so if none of the given timeout settings works", SLOW, async () => {
  const result = await run(
    `dist/bench.js --lang zh timing ${SMALL} --rtt 400ms --election-timeout 500 --heartbeat 100`,
  );
  expect(result).toEqual({ code: 3, stdout: expect.stringContaining("没有一组候选配置") });
});

test.each([
  ["failover --case nats-lost --trials 1 --rtt 100ms", 150],
  ["failover --case crash --trials 1 --rtt 200ms", 300],
  ["election --trials 1 --nodes 2 --rtt 200ms", 200],
  ["heartbeat --case idle --trials 2 --nodes 2 --election-timeout 2s-3s --heartbeat 300ms", 200],
])(
  "the benchmark `%s` measures at least %d ms, which shows that its flags take effect",
  SLOW,
  async (line, leastMs) => {
    const { cases } = JSON.parse((await run(`dist/bench.js ${line} --json`)).stdout);
    expect(cases[0].max).toBeGreaterThanOrEqual(leastMs);
  },
);
