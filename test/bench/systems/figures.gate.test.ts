/** The benchmarks that compare systems run on scripted ones, and must show the rates, times and costs of the script. */
import childProcess from "node:child_process";
import { PassThrough } from "node:stream";
import { describe, expect, test, vi } from "vitest";
import { benchTranslatorFor } from "../../../bench/harness/messages.ts";
import { LongLink } from "../../../bench/systems/degraded/long-link.ts";
import { SlowSyncs } from "../../../bench/systems/degraded/slow-syncs.ts";
import { FIGURES } from "../../../bench/systems/deployed/figures.ts";
import * as webServers from "../../../bench/systems/deployed/web-server.ts";
import * as links from "../../../bench/systems/neighbours/shared-link.ts";
import { goGraft, graftTs } from "../../../bench/systems/peers/elections.ts";
import * as natsServers from "../../../src/lab/broker/nats-server.ts";
import { ScriptedChild, scriptProcessClusters, scriptThreadClusters } from "../scripted-cluster.ts";
import { scriptSystems } from "../scripted-system.ts";
import { changeJobs, elapse, measure, replaceBuiltin, useVirtualHost } from "../virtual-host.ts";

useVirtualHost();

const barsOf = ({ bench, cases }) => bench.picture(cases, benchTranslatorFor("en")).bars.map(({ value }) => value);

describe("`deployed`", () => {
  const ofRow = async (row: string) => {
    scriptSystems();
    scriptProcessClusters();
    return (await measure(`deployed --case ${row} --seconds 1 --trials 1`)).figures;
  };

  /** While the calls last, all processes use 60% of a core, which is 600,000 µs in each second. */
  const callFigures = (figure: string, value: string, callMs: number, cpuUs: number) => ({
    [`${FIGURES[figure].title}: graft-ts`]: value,
    [`${FIGURES[figure].title}: times of graft-ts`]: `${callMs} ms`,
    [`${FIGURES[figure].title}: CPU of graft-ts`]: `${cpuUs} us each`,
    [`${FIGURES[figure].title}: NATS messages of graft-ts`]: "5 each",
  });

  test.each([
    ["gets", "gets", "2560 /s", 100, 234.4],
    ["fleet-puts", "fleetPuts", "640 /s", 100, 937.5],
    ["fleet-locks", "fleetLocks", "640 /s", 100, 937.5],
    ["large", "largePuts", "320 /s", 100, 1875],
    ["lock-latency", "lockP50", "100 ms", 100, 60_000],
    // The 16 clients take turns. The median call is the 13th of the 25 that start in the measured second.
    ["lock", "lock", "10 /s", 1300, 60_000],
    // The CPU time includes the 20 ms between two changes.
    ["fan-out", "fanOut", "150 ms", 150, 102_000],
  ])("shows the result, the CPU time and the messages of the calls of --case %s", async (row, ...expected) => {
    expect(await ofRow(row)).toEqual(callFigures(...expected));
  });

  test("shows the rate of concurrent puts right after the start, and when warm", async () => {
    expect(await ofRow("puts")).toEqual({
      ...callFigures("firstPuts", "2560 /s", 100, 234.4),
      ...callFigures("puts", "2560 /s", 100, 234.4),
    });
  });

  test("shows the rate of a web server whose handlers each put once", async () => {
    vi.spyOn(webServers, "openWebServer").mockImplementation(async (_, handle) => ({
      request: async (number) => void (await handle(number)),
      close: () => {},
    }));
    expect(await ofRow("web-puts")).toEqual(callFigures("webPuts", "2560 /s", 100, 234.4));
  });

  test("shows the median and the p99 of single puts", async () => {
    let puts = 0;
    scriptSystems(async (deployment) => {
      deployment.addedMs = () => (++puts % 5 === 0 ? 500 : 0);
    });
    expect((await measure("deployed --case latency --seconds 1")).figures).toEqual({
      ...callFigures("putP50", "100 ms", 100, 120_000),
      "one put at a time, p99: graft-ts": "600 ms",
    });
  });

  test("shows the idle CPU of the three members alone, and the memory of the largest", async () => {
    expect(await ofRow("idle,memory")).toEqual({
      "CPU of three idle members: graft-ts": "30 % of a core",
      "resident memory of an idle member: graft-ts": "120 MiB",
      "resident memory of the largest member: graft-ts": "120 MiB",
    });
  });

  test.each([
    ["kill", "longest wait at kill -9, p50", 700],
    ["stop", "longest wait at SIGSTOP, p50", 900],
    ["term", "longest wait at SIGTERM, p50", 300],
    ["hand-over", "planned hand-over of lead(), p50", 310],
  ])("shows the length of the outage in --case %s", async (row, title, ms) => {
    expect(await ofRow(row)).toEqual({
      [`${title}: graft-ts`]: `${ms} ms`,
      [`${title}: times of graft-ts`]: `${ms} ms`,
    });
  });

  test("shows a peer's figures and the ratios to them, and draws how many times as good graft-ts is", async () => {
    scriptSystems();
    const run = await measure("deployed --case idle,large,kill --peers etcd --seconds 1 --trials 1 --runs 2");
    expect(run.figures).toMatchObject({
      "CPU of three idle members: etcd": "30 % of a core",
      "32 concurrent puts of 64 KiB: etcd": "80 /s",
      "32 concurrent puts of 64 KiB: CPU of etcd": "7500 us each",
      "32 concurrent puts of 64 KiB: ratio to etcd": "4 times",
      "longest wait at kill -9, p50: etcd": "2800 ms",
      "longest wait at kill -9, p50: ratio to etcd": "0.25 times",
    });
    expect(barsOf(run)).toEqual([1, 1, 4, 4]);
    expect(run.progress).toEqual([0, 0.25, 0.5, 0.75]);
  });
});

describe("`degraded` shows the carried rate and the time of a put, with the delay that its case names", () => {
  test.each([
    ["far-follower", 100],
    ["syncs-60ms", 60],
    ["syncs-1200ms", 1200],
    ["slow-leader", 800],
  ])("in the case %s", async (row, addedMs) => {
    replaceBuiltin(childProcess, "execFileSync", () => "");
    vi.spyOn(SlowSyncs, "absent").mockReturnValue(null);
    const delay = vi.spyOn(SlowSyncs.prototype, "delay");
    const route = vi.spyOn(LongLink.prototype, "route").mockResolvedValue(0);
    scriptSystems(async (deployment, routeOf) => {
      let syncMs = 0;
      delay.mockImplementation((_member, ms) => {
        syncMs = ms;
      });
      await routeOf(2, 0);
      const link = route.mock.contexts.at(-1) as LongLink | undefined;
      // An entry of graft-ts and its acknowledgement both take the follower's link. With etcd, only the latter does.
      deployment.addedMs = () => syncMs + (deployment.title === "etcd" ? 1 : 2) * (link?.delayMs ?? 0);
    });
    changeJobs({ settleSeconds: 1 });
    const run = await measure(`degraded --case ${row} --seconds 2`);
    const ratio = (100 + addedMs) / (400 + addedMs);
    expect(run.figures).toEqual({
      [`${row}, graft-ts: lost claims`]: "0 claims",
      [`${row}, graft-ts: carried rate`]: "60 /s",
      [`${row}, graft-ts: put`]: `${100 + addedMs} ms`,
      [`${row}, etcd: lost claims`]: "0 claims",
      [`${row}, etcd: carried rate`]: "60 /s",
      [`${row}, etcd: put`]: `${400 + addedMs} ms`,
      [`${row}: rate ratio to etcd`]: "1 times",
      [`${row}: p99 ratio to etcd`]: `${Number(ratio.toFixed(3))} times`,
    });
    expect(barsOf(run)).toEqual([expect.closeTo(1 / ratio, 2)]);
    expect(run.progress).toEqual([0, 0.5]);
  });

  test("and the puts really start at the rate that it shows", async () => {
    const startsMs: number[] = [];
    scriptSystems(async (deployment) => {
      if (deployment.title === "graft-ts") deployment.onPut = () => startsMs.push(performance.now());
    });
    await measure("degraded --case far-follower --seconds 1");
    expect(startsMs[300] - startsMs[0]).toBe(5000);
  });
});

describe("`neighbours`", () => {
  test("shows the greedy client's rate and its share of the link, and the bystander's puts", async () => {
    // Each link is half full in one direction, and a tenth in the other.
    vi.spyOn(links, "SharedLink").mockImplementation(function (bytesPerSecond) {
      const get = () => [0.5, 0.1].map((share) => (share * bytesPerSecond * performance.now()) / 1000);
      expect(bytesPerSecond * 8).toBe(100e6);
      return Object.defineProperty(this, "carriedBytes", { get });
    });
    scriptSystems(async (deployment) => {
      let addedMs = 0;
      const failures = { greedy: 3, bystander: 2 };
      // With its lock, a round of 32 large puts takes a second.
      deployment.addedMs = () => addedMs;
      deployment.onPut = (key) => {
        addedMs = key.startsWith("greedy/") ? (deployment.title === "etcd" ? 200 : 800) : 0;
        if (key.startsWith("greedy/")) deployment.newestTerm = 9;
        if (failures[key.split("/")[0]]-- > 0) throw new Error("refused");
      };
    });
    const run = await measure("neighbours --case writes --lines 100mbit --systems graft-ts,etcd --seconds 6");
    const figuresOf = (system: string, putMs: number) => ({
      [`writes, 100mbit, ${system}: new terms`]: "2 terms",
      [`writes, 100mbit, ${system}: bystander's lost claims`]: "0 claims",
      [`writes, 100mbit, ${system}: bystander's failed calls`]: "2 calls",
      [`writes, 100mbit, ${system}: bystander's put`]: `${putMs} ms`,
      [`writes, 100mbit, ${system}: greedy client's operations`]: "32 /s",
      [`writes, 100mbit, ${system}: greedy client's failed calls`]: "3 calls",
      // In each second, 32 values of 200 kB go to two followers. That is 102.4 Mbit.
      [`writes, 100mbit, ${system}: greedy client's share of the line`]: "102.4 %",
      [`writes, 100mbit, ${system}: line in use`]: "50 %",
    });
    expect(run.figures).toEqual({
      ...figuresOf("graft-ts", 100),
      ...figuresOf("etcd", 400),
      "writes, 100mbit, graft-ts: p99 ratio to etcd": "0.25 times",
    });
    expect(barsOf(run)).toEqual([4]);
    expect(run.progress).toEqual([0, 0.5]);
  });

  test.each([
    // A round of 600 gets of 200 kB takes 400 ms.
    ["reads", 4, "1500 /s", "2400 %"],
    // A round takes 450 ms. Its value of 200 kB crosses the link once for each of 50 connections, to 200 watches.
    ["watches", 9, "444.4 /s", "177.8 %"],
  ])("counts the operations and the bytes of greedy %s", async (kind, seconds, rate, share) => {
    scriptSystems();
    const { figures } = await measure(`neighbours --case ${kind} --lines 100mbit --systems etcd --seconds ${seconds}`);
    expect(figures).toMatchObject({
      [`${kind}, 100mbit, etcd: greedy client's operations`]: rate,
      [`${kind}, 100mbit, etcd: greedy client's share of the line`]: share,
    });
  });

  test("counts a put of the bystander for every 10 ms of the measured time", async () => {
    scriptSystems();
    const { cases } = await measure("neighbours --case alone --lines loopback --systems graft-ts --seconds 2");
    expect(cases.at(-1)).toMatchObject({ n: 200, p50: 100, unit: "ms" });
  });

  test("shows the time until the last watch has a change", async () => {
    scriptSystems();
    const title = "one change to 256 watches on 64 connections";
    expect((await measure("neighbours --case fan-out --systems graft-ts,etcd --seconds 1")).figures).toEqual({
      [`${title}, graft-ts: until the last`]: "150 ms",
      [`${title}, etcd: until the last`]: "450 ms",
      [`${title}, graft-ts: p50 ratio to etcd`]: "0.333 times",
    });
  });
});

test("`commit --peers` shows each system's rate, latency and CPU time, pooled over its turns, and the ratios", async () => {
  scriptSystems();
  const { bench, cases, figures, progress } = await measure("commit --peers floor --outstanding 16 --trials 1");
  const what = (operation: string) => `${operation}, 3 nodes, 256 B, 16 outstanding on 1 connection`;
  const figuresOf = (system: string, operation: string, slowness: number) => ({
    [`${system}: ${what(operation)}`]: `${100 * slowness} ms`,
    [`${system}: rate of ${what(operation)}`]: `${160 / slowness} /s`,
    [`${system}: CPU of ${what(operation)}`]: `${3750 * slowness} us each`,
    [`${system}: CPU in this process of ${what(operation)}`]: `${Math.round(1562.5 * slowness)} us each`,
  });
  expect(figures).toEqual({
    ...figuresOf("graft-ts", "put", 1),
    ...figuresOf("graft-ts", "get", 1),
    ...figuresOf("floor", "put", 4),
    [`graft-ts to floor: rate of ${what("put")}`]: "4 times",
    [`floor to graft-ts: p50 of ${what("put")}`]: "4 times",
    [`floor to graft-ts: p99 of ${what("put")}`]: "4 times",
  });
  expect(bench.picture(cases).curves.map(({ points }) => points)).toEqual([[[16, 160]], [[16, 40]], [[16, 160]]]);
  expect(progress).toEqual([0.25, 0.5, 0.75, 1]);
});

test("`failover --peers graft` shows the failover and the idle CPU of each implementation, and the ratios", async () => {
  scriptThreadClusters();
  vi.spyOn(natsServers, "startNatsServer").mockResolvedValue({ url: "", close: async () => undefined } as never);
  const scripts = { "graft-ts": { ledMs: 50, corePercent: 2 }, "Go graft": { ledMs: 600, corePercent: 1 } };
  const nodes: ScriptedChild[] = [];
  for (const kind of [graftTs, goGraft]) {
    vi.spyOn(kind, "absent").mockReturnValue(null);
    vi.spyOn(kind, "prepare").mockImplementation(async () => {
      nodes.length = 0;
      return ({ number }) => ({ program: kind.name, args: [`${number}`] });
    });
  }
  replaceBuiltin(childProcess, "spawn", (program, [number]) => {
    const node = Object.assign(new ScriptedChild(), { stdout: new PassThrough() });
    const print = (child, line: object) => child.stdout.write(`${JSON.stringify(line)}\n`);
    const lead = (child, afterMs: number) =>
      elapse(afterMs).then(() => print(child, { type: "stateChange", to: "leader" }));
    if (nodes.length === 0) void lead(node, 200);
    nodes[number] = node;
    node.usage.corePercent = scripts[program].corePercent;
    node.once("signal", () => number === "0" && lead(nodes[1], scripts[program].ledMs));
    print(node, { type: "nodeStarted" });
    return node;
  });
  const figuresOf = (timeouts: string) => ({
    [`graft-ts in threads: crash of the leader's worker to a new leader, ${timeouts}`]: "150 ms",
    [`graft-ts: kill -9 of the leader's process to a new leader, ${timeouts}`]: "50 ms",
    [`Go graft: kill -9 of the leader's process to a new leader, ${timeouts}`]: "600 ms",
    [`graft-ts: CPU of the idle nodes, ${timeouts}`]: "6 % of a core",
    [`Go graft: CPU of the idle nodes, ${timeouts}`]: "3 % of a core",
    [`Go graft to graft-ts in threads: p50 of the failover, ${timeouts}`]: "4 times",
    [`Go graft to graft-ts in threads: p99 of the failover, ${timeouts}`]: "4 times",
    [`Go graft to graft-ts: p50 of the failover, ${timeouts}`]: "12 times",
    [`Go graft to graft-ts: p99 of the failover, ${timeouts}`]: "12 times",
  });
  const { figures, progress } = await measure("failover --peers graft --trials 2");
  expect(figures).toEqual({ ...figuresOf("500-1000/100 ms"), ...figuresOf("12-24/3 ms") });
  expect(progress.at(-1)).toBe(1);
});
