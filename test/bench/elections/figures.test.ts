/** The benchmarks of elections run on scripted clusters, and must show the times and shares of the script. */
import childProcess from "node:child_process";
import { PassThrough } from "node:stream";
import { beforeEach, describe, expect, test, vi } from "vitest";
import { stepDurationsOf } from "../../../bench/elections/estimate.ts";
import { benchTranslatorFor } from "../../../bench/harness/messages.ts";
import { BenchRecorder } from "../../../bench/harness/record.ts";
import { startChecked } from "../../../src/lab/cluster/cluster.ts";
import * as pools from "../../../src/lab/simulator/search/pool.ts";
import { connectKv } from "../../../src/lib/client/session/connect.ts";
import * as recordings from "../../../src/lib/operations/diagnostics/recorder/recording.ts";
import { requestOf } from "../request.ts";
import { hostMs, ScriptedChild, scriptProcessClusters, scriptThreadClusters } from "../scripted-cluster.ts";
import { elapse, figuresOf, measure, replaceBuiltin, useVirtualHost } from "../virtual-host.ts";

useVirtualHost();

const english = benchTranslatorFor("en");
let clusters: ReturnType<typeof scriptThreadClusters>;
beforeEach(() => {
  clusters = scriptThreadClusters();
});

const failoverFigures = (name: string) => ({
  [`${name}: to a new leader`]: "150 ms",
  [`${name}: to its lease`]: "310 ms",
  [`${name}: to the first acknowledged write`]: "190 ms",
  [`${name}: terms without a leader`]: "25 % of trials",
  [`${name}: noticing`]: "120 ms",
  [`${name}: voting`]: "30 ms",
  [`${name}: first commit`]: "40 ms",
});

describe("`failover` shows the time of each phase and the share of split votes", () => {
  test.each([
    ["crash", "crash of the leader's worker"],
    ["pause", "pause of the leader's thread"],
    ["kill", "kill -9 of the leader's process"],
  ])("in the case %s", async (name, title) => {
    scriptProcessClusters();
    const { figures, progress } = await measure(`failover --case ${name} --trials 4`);
    expect(figures).toEqual(failoverFigures(`${title}, 3 nodes, embedded`));
    expect(progress).toEqual([0.25, 0.5, 0.75, 1]);
  });

  test("in the case site-loss, with the leader in the first site and the client in the second", async () => {
    const flags = "--rtt eu:us=80,eu:asia=150,us:asia=150 --sites eu=2,us=2,asia=1";
    const { figures } = await measure(`failover --case site-loss --trials 4 ${flags}`);
    const name = `loss of the leader's site, 5 nodes, embedded, ${flags}`;
    // The transfers back to the first site are elections too, and take the script's split votes.
    expect(figures).toEqual({ ...failoverFigures(name), [`${name}: terms without a leader`]: "0 % of trials" });
    expect(clusters[0].isolated).toEqual(Array(5).fill(["eu", "n1"]));
    expect(vi.mocked(connectKv).mock.calls[0][0].servers).toEqual(["nats://us"]);
  });

  test("but no time to the lease if the round trip outlasts the lease", async () => {
    const { figures, bench, options } = await measure("failover --case pause --trials 4 --rtt 300");
    const name = "pause of the leader's thread, 3 nodes, embedded, --rtt 300";
    const { [`${name}: to its lease`]: _, ...others } = failoverFigures(name);
    expect(figures).toEqual(others);
    expect(bench.caveats(options).map((caveat) => caveat("en"))).toEqual([
      expect.stringContaining("lease is left out"),
    ]);
  });

  test("of simulated trials", async () => {
    const run = async ({ trials }) =>
      Array.from({ length: trials }, (_, trial) => ({
        noticedMs: 120,
        ledMs: 150,
        writes: { wroteMs: 190 },
        leasedMs: 310,
        lostTerms: trial < 5 ? 3 : 0,
      }));
    vi.spyOn(pools, "simulationPool").mockReturnValue({ run, destroy: async () => undefined } as never);
    const { bench, options } = requestOf("failover", "--case", "crash", "--trials", "20", "--simulated");
    const part = { options, record: new BenchRecorder() };
    const note = vi.fn();
    const progress = vi.fn();
    await bench.simulation.run({ options, signal: new AbortController().signal, note, progress }, [part], vi.fn());
    expect(figuresOf(part.record.recorded)).toEqual(
      failoverFigures("crash of the leader's worker, 3 nodes, simulated"),
    );
    expect(progress).toHaveBeenLastCalledWith(20, 20);
    // A thread starts in 3 s, and each of the 20 trials takes 5 ms for each of its 3 nodes.
    expect(note.mock.calls[0][0]("en")).toContain("20 trials on 1 thread, which takes about 3.3 s");
  });
});

test("`transfer` shows the time to the new leader, and a client's longest, usual and added wait", async () => {
  const { figures, progress } = await measure("transfer --trials 2");
  expect(figures).toEqual({
    "hand-over to the new leader, 3 nodes, embedded": "150 ms",
    // Each transfer begins in the middle of a put, so the client has been waiting for 5 ms.
    "longest wait of a client for an answer meanwhile, 3 nodes, embedded": "195 ms",
    "its usual wait": "10 ms",
    "the longest less the usual": "185 ms",
  });
  expect(progress).toEqual([0.5, 1]);
});

describe("`election`", () => {
  test("shows the times from the start of the process, and from the start of its last node, to the leader", async () => {
    replaceBuiltin(childProcess, "spawn", () => {
      const stdout = new PassThrough();
      const lines = { 200: "nodeStarted", 300: "nodeStarted", 400: "nodeStarted", 470: "leaderChange" };
      for (const [atMs, type] of Object.entries(lines))
        setTimeout(() => stdout.write(`${JSON.stringify({ type })}\n`), Number(atMs));
      return Object.assign(new ScriptedChild(), { stdout });
    });
    const { figures, progress } = await measure("election --trials 2");
    expect(figures).toEqual({
      "process start to leader, 3 nodes, embedded": "470 ms",
      "workers ready to leader, 3 nodes, embedded": "70 ms",
    });
    expect(progress).toEqual([0.5, 1]);
  });

  test("with a setting shows the time from the restart of all nodes to the leader", async () => {
    const { figures, progress } = await measure("election --trials 2 --heartbeat 50");
    expect(figures).toEqual({ "workers ready to leader, 3 nodes, embedded, --heartbeat 50": "70 ms" });
    expect(progress).toEqual([0.5, 1]);
  });
});

test("`figure16` shows the time without a leader and the share of split votes, beside the paper's figures", async () => {
  const { bench, cases, figures, progress } = await measure("figure16 --case 150-300 --trials 4");
  expect(figures).toEqual({
    "timeouts 150-300 ms: to a new leader": "150 ms",
    "timeouts 150-300 ms: terms without a leader": "25 % of trials",
  });
  expect(progress).toEqual([0.25, 0.5, 0.75, 1]);
  expect(bench.picture(cases, english)).toMatchObject({
    unit: "ms",
    curves: [{ points: [25, 50, 75, 100].map((percent) => [150, percent]) }],
    marks: [
      { name: "150-155 p50 287", x: 287, y: 50 },
      { name: "150-200 max 513", x: 513, y: 100 },
      { name: "12-24 mean 35", x: 35, y: 50 },
      { name: "12-24 max 152", x: 152, y: 100 },
    ],
  });
});

test("each curve of `figure16` has the election timeouts of its name", async () => {
  const { options } = await measure("figure16 --trials 1");
  const used = vi.mocked(startChecked).mock.calls.map(([{ fullTiming }]) => fullTiming);
  expect(used.map((one) => `${one.electionTimeoutMinMs}-${Math.floor(one.electionTimeoutMaxMs)}`)).toEqual(
    options.cases,
  );
});

/** Each follower has received a heartbeat every 104 ms until now. */
function scriptHeartbeats(): void {
  const event = { type: "receive", message: { from: { id: "n1" }, body: { type: "heartbeat" } } };
  const startedMs = performance.now();
  vi.spyOn(recordings, "decodeRecording").mockImplementation(() => {
    const length = Math.floor((performance.now() - startedMs) / 104);
    return { chunks: [{ steps: Array.from({ length }, (_, at) => ({ nowMs: 104 * at, event })) }] } as never;
  });
}

describe("`heartbeat`", () => {
  test("shows the CPU use of an idle cluster in percent of a core", async () => {
    const { figures, progress } = await measure("heartbeat --case cpu,rest --trials 2");
    expect(figures).toEqual({
      "CPU of an idle cluster right after its start, by the second, 3 nodes, embedded": "25 % of a core",
      "CPU of an idle cluster a minute later, by the second, 3 nodes, embedded": "25 % of a core",
    });
    expect(progress.at(-1)).toBe(1);
  });

  test("shows the gaps, their distance from the interval, and the number of leader changes", async () => {
    scriptHeartbeats();
    for (const atMs of [3000, 3500]) setTimeout(() => clusters[0].emit({ type: "leaderChange", term: 2 }), atMs);
    expect((await measure("heartbeat --case idle --trials 2")).figures).toEqual({
      "gap between heartbeats, idle machine, 3 nodes, embedded": "104 ms",
      "off the interval by, idle machine, 3 nodes, embedded": "4 ms",
      "leader changes, idle machine, 3 nodes, embedded": "2 changes",
    });
  });
});

test("`quick` counts its failovers and its seconds of heartbeats as one progress", async () => {
  scriptHeartbeats();
  expect((await measure("quick --trials 2")).progress).toEqual([1, 2, 3, 4, 5, 6].map((done) => done / 6));
});

test("`coordination` shows the time to the successor's start, from the kill or from the end of the work", async () => {
  const queues = new Map<string, ScriptedChild[]>();
  scriptProcessClusters(({ election, releaseOnDisconnect }) => {
    const replica = new ScriptedChild();
    const queue = queues.get(election) ?? [];
    queues.set(election, queue);
    const post = (child: ScriptedChild | undefined, event: string) => child?.post({ event, atMs: hostMs() });
    void elapse(100).then(() => post(replica, queue.push(replica) === 1 ? "started" : "queued"));
    replica.once("signal", async (signal) => {
      if (signal === "SIGTERM") await elapse(200).then(() => post(replica, "ended"));
      await elapse(signal === "SIGTERM" ? 6 : releaseOnDisconnect ? 40 : 4500);
      queue.shift();
      post(queue[0], "started");
    });
    return replica;
  });
  const { figures, progress } = await measure("coordination --trials 1");
  expect(figures).toEqual({
    "kill -9 to the successor's start, TTL 5000 ms, 3 nodes, embedded": "4500 ms",
    "kill -9 to the successor's start, releaseOnDisconnect, 3 nodes, embedded": "40 ms",
    "end of the drained work to the successor's start, SIGTERM, 3 nodes, embedded": "6 ms",
  });
  expect(progress).toEqual([1 / 3, 2 / 3, 1]);
});

test.each([
  "failover --case crash --trials 8",
  "failover --case pause --trials 8",
  "failover --case cut-in --trials 8",
  "failover --case nats-lost --trials 8",
  "election --heartbeat 50 --trials 8",
  "transfer --trials 8",
  "figure16 --case 150-300,50-100 --trials 8",
  "heartbeat --case idle,cpu --trials 8",
  "heartbeat --case rest --trials 1",
  "quick --trials 8",
])("the time that a sweep announces for `%s` is within a factor of 3 of the run's", async (line) => {
  scriptHeartbeats();
  const { bench, options, tookMs } = await measure(line);
  const ratio = bench.sweep.estimateMs(options) / tookMs;
  expect(Math.max(ratio, 1 / ratio)).toBeLessThan(3);
});

test("the announced time of a recovery grows by eight of each delay of the network and the disk", () => {
  const recoveryMs = (...flags: string[]) => stepDurationsOf(requestOf("failover", ...flags).options).recoveryMs;
  expect(recoveryMs("--rtt=80", "--jitter=5", "--sync=15") - recoveryMs()).toBe(800);
});
