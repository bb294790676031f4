/** `graft timing` gets known results from its measurements, and must show each of them with its unit. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { TIMING_COMMAND } from "../../../../src/cli/commands/timing/command.ts";
import { liveVerdictOf } from "../../../../src/cli/commands/timing/report.ts";
import { runCommand } from "../../../../src/cli/framework/command.ts";
import * as thisProcess from "../../../../src/cli/framework/this-process.ts";
import * as pools from "../../../../src/lab/simulator/search/pool.ts";
import { usedHeartbeatMs } from "../../../../src/lab/timing/conditions.ts";
import * as live from "../../../../src/lab/timing/live.ts";
import * as channels from "../../../../src/lib/operations/operator/channel.ts";
import * as choices from "../../../../src/lib/operations/operator/chosen-cluster.ts";
import { encodeDelays } from "../../../../src/lib/operations/operator/node-delays.ts";
import * as statuses from "../../../../src/lib/operations/operator/status.ts";

const timesOf = (p50: number) => ({ n: 3, p50, p99: 2 * p50, samplesMs: [1, p50, 2 * p50] });

/** Timeouts from 500 ms have false elections, those from 1 s only lapses of the lease, and longer ones no flaw. */
function resultOf({ setting, durationMs, conditions }) {
  const minMs = setting.electionTimeoutMinMs;
  const falseElections = minMs < 1000 ? 4 : 0;
  return {
    setting,
    usedHeartbeatMs: usedHeartbeatMs(setting),
    watchedMs: durationMs,
    falseElections,
    falseElectionsPerHour: (falseElections * 3_600_000) / durationMs,
    falseElectionsPerDayMax: falseElections === 0 ? (72 * 3_600_000) / durationMs : null,
    leaseShare: { 500: 0.75, 1000: 0.875 }[minMs] ?? 1,
    locksLost: minMs < 1000 ? 2 : 0,
    flaws: { 500: ["elections"], 1000: ["lease"] }[minMs] ?? [],
    isStable: minMs > 1000,
    isStableForClients: minMs >= 1000,
    idleMessagesPerSecond: 4000 / usedHeartbeatMs(setting),
    crash: timesOf(130),
    pause: timesOf(1.2 * minMs),
    ...(conditions.layout?.sites.eu === 2 && { siteLoss: timesOf(1.5 * minMs), siteLossWrite: timesOf(2 * minMs) }),
  };
}

beforeEach(() => {
  vi.spyOn(thisProcess, "stopSignal").mockReturnValue(new AbortController().signal);
  const pool = { run: async (task) => resultOf(task), destroy: async () => undefined };
  vi.spyOn(pools, "simulationPool").mockReturnValue(pool as never);
  vi.spyOn(live, "measureLive").mockImplementation(async (task, _signal, onProgress) => {
    onProgress(0.25);
    return { ...resultOf(task), idleMessagesPerSecond: null };
  });
});
afterEach(() => vi.restoreAllMocks());

/** Returns the output, with single spaces for all white space. */
async function timing(line: string, ...more: string[]): Promise<string> {
  const write = vi.fn();
  const stream = { isTTY: true, write, on: () => undefined };
  const args = [...line.split(" "), ...more];
  const nowMs = () => 1000 * write.mock.calls.length;
  await runCommand(TIMING_COMMAND, { args, env: { LANG: "en", NO_COLOR: "1" }, stdout: stream, stderr: stream, nowMs });
  return write.mock.calls.join("").replace(/\s+/g, " ");
}

const NETWORK = "--rtt 80ms --jitter 7ms --loss 2.5% --sync 20ms --pause 120ms --pause-every 45s";
const FLAGS = "--nodes 3 --rtt 80ms --jitter 7ms --sync 20ms --pause 120ms --pause-every 45s --loss 2.5%";
const SWEEP = `${NETWORK} --election-timeout 1s,2s --heartbeat 250 --duration 2m`;

test.each([
  ["the network", "3 nodes, round trip 80 ms, jitter 7 ms, loss 2.5%, pauses of 120 ms about every 45.0 s."],
  ["the time of a sync", "which takes 20 ms more"],
  ["the simulated time", "each watched for up to 2 m 00 s"],
  ["a rejected setting", " 500-1000 100 300 130/260 600/1200 3 4 in 2 m 75% 2 40 "],
  ["a setting with a capped heartbeat", " 1000-2000 200 (250) 600 130/260 1200/2400 3 0 in 2 m 87.5% 0 20 "],
  ["a stable setting", " 2000-4000 250 1200 130/260 2400/4800 3 0 in 2 m 100% 0 16 "],
  ["the bound of a stable setting", "└ recommended; 95% bound: 2160 false elections a day"],
  ["the verdict of the live check, without a bound", "100% 0 - └ stable The"],
  ["the bound of the advice", "No false election in 2 m 00 s shows only that there are under 2160 a day, with 95%"],
  ["the progress of the live check", "Checking on worker threads 25%"],
  ["the time of the live check", "watched for 15.0 s:"],
  ["the live check", " 2000-4000 250 1200 130/260 2400/4800 3 0 in 15.0 s 100% 0 - "],
  ["the failover of the advice", "A frozen leader is replaced in about 2400 ms."],
  ["the clients' defaults", "keeps its locks for up to 20.0 s, and a call fails after 20.0 s."],
  ["the clients' TTL", "Give ttlMs: 20000 to those"],
  ["its own duration", "This takes about 1 m 20 s on an idle host. "],
  ["the options", "electionTimeoutMinMs: 2000, electionTimeoutMaxMs: 4000, heartbeatMs: 250 }, leaseMs: 1200 }"],
  ["the flags", "For graft node: --election-timeout 2000ms-4000ms --heartbeat 250ms"],
  ["the command that measures a crash", `--case crash-503-idle ${FLAGS} --election-timeout 2000ms-4000ms`],
])("the report of graft timing shows the figures of %s", async (_, expected) => {
  expect(await timing(SWEEP)).toContain(expected);
});

test("the report ends with the flags of one recommendation, and one line for clients", async () => {
  const [, advice] = (await timing(SWEEP)).split("Recommended");
  expect(advice.slice(advice.indexOf("--election-timeout"))).toBe(
    "--election-timeout 2000ms-4000ms --heartbeat 250ms " +
      "For clients only (simulated; the lease lapses): --election-timeout 1000ms-2000ms --heartbeat 250ms ",
  );
});

test.each([
  ["the failover", "A frozen leader is replaced in about 1200 ms."],
  ["the capped heartbeat", "Heartbeats are sent every 200 ms"],
  ["the lease", "holds its lease 87.5% of the time"],
  ["the command that checks", `graft timing --clients-only ${FLAGS} --election-timeout 1000ms-2000ms`],
])("if a setting suits only clients and none suits both uses, the advice shows %s", async (_, expected) => {
  expect(await timing(SWEEP.replace("1s,2s", "1s"))).toContain(expected);
});

test("the estimate of the time follows the simulated time and the live check", async () => {
  const estimate = async (flags: string) => /This takes about (.*?) on/.exec(await timing(flags))?.[1];
  expect(await estimate("--live-trials 0")).toBe("30.0 s");
  expect(await estimate("--live-trials 0 --duration 24h")).toMatch(/^\d+ m /);
  expect(await estimate("--live-duration 2h")).toMatch(/^2 h /);
});

test.each([
  ["en", /"crash" assumes that NATS sends disconnect events.* For a lost host or region, read the column "pause"/],
  ["zh", /“崩溃后”一列假定NATS会发送断开事件.*地域失联时，请看“冻结后”一列/],
])("the report says what the time of a crash assumes, and which column is for a lost host (%s)", async (lang, note) => {
  const text = await timing(SWEEP, "--lang", lang);
  expect(lang === "zh" ? text.replaceAll(" ", "") : text).toMatch(note);
});

const SITES = "--sites eu=2,us=2,asia=1 --rtt eu:us=80ms,eu:asia=240ms,us:asia=150ms";

test.each([
  ["the network", "5 nodes, round trip 240 ms"],
  ["the places", "The leader is in eu, and the client in us."],
  ["the hardest loss", "first watched with us lost and the leader in eu"],
  ["the loss of a site", " 2000-4000 250 1200 130/260 2400/4800 3000/6000 3 0 in 2 m 100% 0 16 "],
  ["the first write after that loss", "100% 0 16 ├ from the site loss to the first write, p50/max: 4000/8000 └"],
  ["the advice on that write", "A client in us has its first write acknowledged about 4000 ms after that loss."],
  ["the advice", "After the loss of eu, another site leads in about 3000 ms."],
  ["the command for a real nats-server", "--case crash-503-idle --nodes 5 --rtt 240ms --jitter 0ms"],
])("with sites, the report of graft timing shows %s", async (_, expected) => {
  const text = await timing(`${SITES} --election-timeout 1s,2s --heartbeat 250 --duration 2m`);
  expect(text).toContain(expected);
  expect(text).not.toContain("no majority");
});

test("with sites, the command that checks a setting for clients names the sites", async () => {
  expect(await timing(`${SITES} --election-timeout 1s`)).toContain(`graft timing --clients-only ${SITES} --jitter 0ms`);
});

test("graft timing names a site whose loss would leave no majority, in its advice and in its JSON", async () => {
  const line = "--sites eu=3,us=2 --rtt 80ms --election-timeout 2s";
  const text = await timing(line);
  expect(text).toMatch(/Recommended, both.* the loss of eu would leave no majority/);
  expect(text).not.toMatch(/site loss|loss of us would/);
  expect(await timing(line, "--json")).toContain('"criticalSites":["eu"]');
});

test("while graft timing simulates, it shows the finished settings and the time so far", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const run = async (task) => {
    await vi.advanceTimersByTimeAsync(1400);
    return resultOf(task);
  };
  vi.mocked(pools.simulationPool).mockReturnValue({ run, destroy: async () => undefined } as never);
  const text = await timing("--election-timeout 500 --heartbeat 100");
  expect(text.match(/Simulated \d of at most \d settings [\d.]+ m?s/g).at(-1)).toBe(
    "Simulated 0 of at most 1 settings 1.4 s",
  );
});

test("once a part of the settings is simulated, graft timing shows the time that is left at that speed", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  let previous = Promise.resolve();
  const run = async (task) => {
    previous = previous.then(async () => void (await vi.advanceTimersByTimeAsync(20_000)));
    await previous;
    return resultOf(task);
  };
  vi.mocked(pools.simulationPool).mockReturnValue({ run, destroy: async () => undefined } as never);
  const text = await timing("--election-timeout 500,1s,2s --heartbeat 100 --trials 3");
  expect(text).toContain("Simulated 1 of at most 3 settings 30.0 s, about 30.0 s left");
});

test("the chart of graft timing has bars in proportion to their figures, and the JSON has the results", async () => {
  const out = mkdtempSync(join(tmpdir(), "graft-timing-"));
  onTestFinished(() => rmSync(out, { recursive: true }));
  await timing(SWEEP, "--out", out);
  const svg = readFileSync(join(out, "timing.svg"), "utf8");
  const bars = [...svg.matchAll(/width="([\d.]+)" height="10".*\n.*>(.*)<\/text>/g)];
  expect(bars.map(([, width, text]) => `${Number(width) / 130}: ${text}`)).toEqual(
    [
      ["0.25: 600", "1: 4 in 2 m", "1: 30.0 s in 2 m"],
      ["0.5: 1200", "0: 0 in 2 m", "0.5: 15.0 s in 2 m"],
      ["1: 2400", "0: 0 in 2 m", "0: 0 ms in 2 m"],
    ].flat(),
  );
  expect(svg).toContain("--heartbeat 250ms, capped at 200ms");
  expect(JSON.parse(readFileSync(join(out, "timing.json"), "utf8"))).toMatchObject({
    durationMs: 120_000,
    conditions: { rttMs: 80, jitterMs: 7, loss: 0.025, syncMs: 20, pauseMs: 120, pauseEveryMs: 45_000 },
    recommended: { pause: { p50: 2400 }, watchedMs: 120_000 },
    live: { watchedMs: 15_000 },
    clients: { ttlMs: 20_000, callTimeoutMs: 20_000 },
  });
});

test("graft timing --measure shows the worst delay of any node, and the time that its record covers", async () => {
  const setting = { electionTimeoutMinMs: 500, electionTimeoutMaxMs: 1000, heartbeatMs: 50, leaseMs: 250 };
  const reports = [
    {
      setting,
      coveredMs: 40_000,
      rttMs: 79.2,
      followers: [{ node: "n2", rttMs: 79.2, laggingRttMs: null }],
      syncMs: 5,
      pauseMs: 120,
    },
    { setting, coveredMs: 90_000, rttMs: null, followers: [], syncMs: 20, pauseMs: 30 },
  ];
  const nodes = ["n1", "n2"].map((id) => ({ id, detail: { id, report: { voters: ["n1", "n2"] } } }));
  vi.spyOn(statuses, "requestStatus").mockResolvedValue({ state: "healthy", leader: "n1", nodes } as never);
  vi.spyOn(choices, "chooseCluster").mockReturnValue();
  const channel = { request: async () => encodeDelays(reports.shift()), close: async () => undefined };
  vi.spyOn(channels, "openOperatorChannel").mockResolvedValue(channel as never);
  const text = await timing("--measure --election-timeout 2s");
  expect(text).toContain("--rtt 80ms the slowest round trips of the leader n1 in the last 40.0 s");
  expect(text).toContain("--sync 20ms the slowest syncs of n2 in the last 1 m 30 s");
  expect(text).toContain("--pause 120ms the longest that n1 may have stood still in the last 40.0 s");
  expect(text).toMatch(/round trip 80 ms, .* pauses of 120 ms .* takes 20 ms more/);
  expect(text).toContain(
    "--heartbeat 50ms --lease 250ms (false elections). It replaces a frozen leader in about 600 ms",
  );
});

test("graft timing --measure gives the measured round trip to every pair of --sites, and keeps their size", async () => {
  const setting = { electionTimeoutMinMs: 500, electionTimeoutMaxMs: 1000, heartbeatMs: 50, leaseMs: 250 };
  const report = { setting, coveredMs: 40_000, rttMs: 90, followers: [], syncMs: 5, pauseMs: 120 };
  const nodes = [{ id: "n1", detail: { id: "n1", report: { voters: ["n1"] } } }];
  vi.spyOn(statuses, "requestStatus").mockResolvedValue({ state: "healthy", leader: "n1", nodes } as never);
  vi.spyOn(choices, "chooseCluster").mockReturnValue();
  const channel = { request: async () => encodeDelays(report), close: async () => undefined };
  vi.spyOn(channels, "openOperatorChannel").mockResolvedValue(channel as never);
  const text = await timing("--measure --sites eu=2,us=2,asia=1 --election-timeout 2s");
  expect(text).toMatch(/5 nodes, round trip 90 ms.* with round trips of 90ms\./);
});

test("graft timing --measure names the only node with a long round trip before it advises timeouts", async () => {
  const setting = { electionTimeoutMinMs: 500, electionTimeoutMaxMs: 1000, heartbeatMs: 50, leaseMs: 250 };
  const idle = { setting, coveredMs: 40_000, rttMs: null, followers: [], syncMs: 5, pauseMs: 120 };
  const followers = [
    { node: "n2", rttMs: 2, laggingRttMs: null },
    { node: "n3", rttMs: 240, laggingRttMs: 240 },
  ];
  const voters = ["n1", "n2", "n3"];
  const nodes = voters.map((id) => ({ id, detail: { id, report: { voters } } }));
  vi.spyOn(statuses, "requestStatus").mockResolvedValue({ state: "healthy", leader: "n1", nodes } as never);
  vi.spyOn(choices, "chooseCluster").mockReturnValue();
  const request = async (_verb, { id }) => encodeDelays(id === "n1" ? { ...idle, rttMs: 240, followers } : idle);
  vi.spyOn(channels, "openOperatorChannel").mockResolvedValue({ request, close: async () => undefined } as never);
  expect(await timing("--measure --election-timeout 2s")).toMatch(
    /Only the round trip to n3 has been long: up to 240 ms, against at most 2 ms.*between n3 and NATS.*--election-timeout/s,
  );
  expect(await timing("--measure --election-timeout 2s --lang zh")).toMatch(/只有到 n3 的往返很慢：最长 240 ms.*2 ms/s);
});

test.each([
  [1000, 1250, "agrees"],
  [1000, 1251, "differs"],
  [40, 70, "agrees"],
  [40, 71, "differs"],
])("a simulated median of %i ms and a live one of %i ms give the verdict %s", (simulatedMs, liveMs, verdict) => {
  const withMedian = (ms: number) => ({ isStable: true, crash: timesOf(ms), pause: timesOf(ms) }) as never;
  expect(liveVerdictOf(withMedian(simulatedMs), withMedian(liveMs), false)).toBe(verdict);
});
