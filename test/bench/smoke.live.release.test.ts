/** The built benchmark command, run as a user runs it, with one trial of each short benchmark. */
import { execFile } from "node:child_process";
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { describe, expect, onTestFinished, test } from "vitest";
import { textWidth } from "../../src/i18n/text-width.ts";

const PROGRAM = fileURLToPath(new URL("../../dist/bench.js", import.meta.url));

interface Summary {
  readonly cases: readonly {
    readonly name: string;
    readonly n?: number;
    readonly p50?: number;
    readonly max?: number;
    readonly rate?: number;
    readonly unit: string;
  }[];
}

/** Also checks that the times, some of which come from the clocks of other processes, fit into the run. */
async function bench(...args: string[]): Promise<Summary> {
  const startedMs = performance.now();
  const { stdout } = await promisify(execFile)(process.execPath, [PROGRAM, ...args, "--json"], { timeout: 90_000 });
  const runMs = performance.now() - startedMs;
  const summary: Summary = JSON.parse(stdout);
  expect(summary.cases.filter(({ unit, max = 0 }) => unit === "ms" && !(max >= 0 && max < runMs))).toEqual([]);
  return summary;
}

describe("npm run bench", () => {
  test("`election` measures the time from the start of the processes until there is a leader", {
    timeout: 100_000,
  }, async () => {
    const { cases } = await bench("election", "--trials", "1");
    expect(cases.map(({ n }) => n)).toEqual([1, 1]);
    // The second measurement covers a part of the first one's time span, so it is smaller on a host of any speed.
    expect(cases[0]?.p50).toBeGreaterThan(cases[1]?.p50 ?? 0);
  });

  test("`failover` measures the time until there is a new leader, until it has its lease, and until the first write", {
    timeout: 100_000,
  }, async () => {
    const { cases } = await bench("failover", "--case", "crash,kill", "--trials", "1");
    expect(cases.slice(0, 8).map(({ name }) => name.split(": ")[1])).toEqual(
      ["crash", "kill"].flatMap(() => [
        "to a new leader",
        "to its lease",
        "to the first acknowledged write",
        "terms without a leader",
      ]),
    );
    for (const start of [0, 4]) {
      const [led = 0, leased = 0, wrote = 0] = cases.slice(start, start + 3).map(({ p50 }) => p50);
      expect(led).toBeGreaterThan(0);
      expect(leased).toBeGreaterThan(led);
      expect(wrote).toBeGreaterThan(0);
      const [noticing = 0, voting = 0, commit = 0] = ["noticing", "voting", "first commit"].map(
        (phase) => cases.find(({ name }) => name === cases[start]?.name.replace("to a new leader", phase))?.p50,
      );
      expect(Math.min(noticing, voting)).toBeGreaterThan(0);
      expect(noticing + voting).toBeCloseTo(led, 2);
      expect(led + commit).toBeCloseTo(Math.max(led, wrote), 2);
    }
  });

  test("`transfer` measures a leadership transfer, and how long a client waits during it", {
    timeout: 100_000,
  }, async () => {
    const { cases } = await bench("transfer", "--trials", "1");
    expect(cases.map(({ n }) => n)).toEqual([1, 1, 1, 1]);
  });

  test("`coordination` measures the time until another client takes over the work of a client that stops", {
    timeout: 100_000,
  }, async () => {
    const { cases } = await bench("coordination", "--nodes", "1", "--case", "disconnect,drain", "--trials", "1");
    expect(cases.map(({ n }) => n)).toEqual([1, 1]);
    for (const { p50 } of cases) expect(p50).toBeGreaterThan(0);
  });

  test("`heartbeat` measures the gaps between heartbeats at the followers, and the CPU use", {
    timeout: 100_000,
  }, async () => {
    const { cases } = await bench("heartbeat", "--trials", "1", "--case", "idle,cpu");
    expect(cases[0]?.n).toBeGreaterThan(5);
    expect(cases.at(-1)?.p50).toBeGreaterThan(0);
  });
});

describe("graft bench", { timeout: 100_000 }, () => {
  const graftBench = async (line: string, env = process.env): Promise<string> =>
    (await promisify(execFile)(process.execPath, ["dist/graft.js", "bench", ...line.split(" ")], { env })).stdout;

  test.each([
    [
      "--lang en",
      /crash.*\|#+ 1\n.*pause.*\|#+ 1\n.*noticing.*voting.*first commit.*gap between heartbeats.* changes\n$/s,
    ],
    [
      "figure16 --case 150-300 --lang zh",
      /测量项 +n +最大 +平均 +单位\n.*150-300.*\n {2}到选出新领导者 +1 .*\n.*占比）\n$/,
    ],
  ])("%s ends with a table within 100 columns", async (line, expected) => {
    const text = await graftBench(`${line} --trials 1`);
    expect(text).toMatch(expected);
    expect(Math.max(...text.split("\n").map(textWidth))).toBeLessThanOrEqual(100);
  });

  test("a run with a list of settings starts a real cluster for each setting", async () => {
    const { cases } = JSON.parse(await graftBench("failover --case nats-lost --rtt 0,100 --trials 1 --json"));
    const led = cases.filter(({ name }) => name.endsWith("to a new leader"));
    expect(led).toMatchObject([0, 100].map((rttMs) => ({ n: 1, setting: { rttMs } })));
    expect(led[1].max).toBeGreaterThanOrEqual(100);
  });

  test("--simulated marks the result as simulated, and runs the requested number of trials for each setting", async () => {
    const line = "failover --case pause --election-timeout 150-300,1s-2s --trials 26 --simulated --json";
    const { simulated, cases } = JSON.parse(await graftBench(line));
    const [short, long] = cases.filter(({ name }) => /, simulated, .*to a new leader/.test(name));
    expect([simulated, short.n, long.n]).toEqual([true, 26, 26]);
    expect(short.p50).toBeLessThan(300);
    expect(long.p50).toBeGreaterThan(1000);
  });

  test.each(["", " --simulated"])(
    "`failover --case pause-idle%s` measures the election of a new leader, and no client write",
    async (flag) => {
      const { cases } = JSON.parse(await graftBench(`failover --case pause-idle --rtt 0.4 --trials 1 --json${flag}`));
      expect(cases.map(({ name }) => name.split(": ")[1])).toEqual([
        "to a new leader",
        "to its lease",
        "terms without a leader",
        "noticing",
        "voting",
      ]);
    },
  );

  test("a child process does not inherit the settings of the user's cluster", async () => {
    const data = await mkdtemp(join(tmpdir(), "graft-bench-"));
    onTestFinished(() => rm(data, { recursive: true }));
    const env = { ...process.env, GRAFT_DATA: data, NATS_CREDS: join(data, "missing.creds") };
    const { cases } = JSON.parse(await graftBench("election --nodes 1 --trials 1 --json", env));
    expect([cases[0].n, await readdir(data)]).toEqual([1, []]);
  });

  test("--json names its cases in English in any language", async () => {
    const { type, cases } = JSON.parse(await graftBench("failover --case kill --trials 1 --json --lang zh"));
    expect([type, cases[0].name]).toEqual([
      "bench",
      "kill -9 of the leader's process, 3 nodes, embedded: to a new leader",
    ]);
  });
});
