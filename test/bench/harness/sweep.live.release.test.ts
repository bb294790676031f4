/**
 * Tests sweeps (runs that measure every combination of several option values) and comparisons with earlier runs. The
 * whole benchmark command runs, with a fake `failover` benchmark whose trials take no time.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { electionBench } from "../../../bench/elections/election.ts";
import { failover } from "../../../bench/elections/failover.ts";
import { recordFailover } from "../../../bench/elections/failover-record.ts";
import { quickBench } from "../../../bench/elections/quick.ts";
import type { BenchRun } from "../../../bench/harness/bench.ts";
import { benchText } from "../../../bench/harness/messages.ts";
import { settingSuffix } from "../../../bench/harness/setting.ts";
import { TIMING_COMMAND } from "../../../src/cli/commands/timing/command.ts";
import { textWidth } from "../../../src/i18n/text-width.ts";
import { runBenches } from "../request.ts";

let folder = "";
/** One item for each run of the fake benchmark so far: "3x2" means 3 nodes and 2 trials. */
let turns: string[] = [];
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "graft-bench-test-"));
  turns = [];
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/**
 * Runs a command line with a fake `failover`. Each trial lasts the minimum election timeout plus 1 ms for each node.
 * The trials of the first cluster report a split vote.
 */
function bench(line: string, afterTurn = (): void => undefined, options = {}) {
  const run = async (run: BenchRun): Promise<void> => {
    const { nodes, trials, setting } = run.options;
    const ledMs = (setting?.cluster.timing.electionTimeoutMinMs ?? 500) + nodes[0];
    const moments = { noticedMs: 0, ledMs, leasedMs: ledMs, writes: null, lostTerms: Number(turns.length === 0) };
    for (let trial = 1; trial <= trials; trial += 1) {
      recordFailover(run, benchText("failover.pause"), moments);
      run.progress(trial, trials);
    }
    turns.push(`${nodes}x${trials}`);
    afterTurn();
  };
  const args = line.split(" ").map((word) => word.replace("DIR", folder));
  return runBenches(["failover", "--case", "pause", ...args], { failover: { ...failover, run } }, options);
}

const written = (ending: string): string => readFileSync(join(folder, `failover.${ending}`), "utf8");
const SIX = "--election-timeout 150-300,500-1000 --nodes 3,5,7";

describe("a benchmark sweep over several settings", () => {
  test("prints one table, with a column for each option that varies", async () => {
    const { code, out, err } = await bench(SIX);
    expect(code).toBe(0);
    expect(err).toMatch(/^Measuring 6 settings in 2 rounds, which takes about \d/);
    expect(out.replace(/ +/g, " ")).toContain(
      [
        " election-timeout heartbeat nodes n p50 max mean",
        "pause of the leader's thread: to a new leader, ms",
        ...[3, 5, 7].map((nodes) => ` 150-300 30 ${nodes} 4 15${nodes} 15${nodes} 15${nodes}`),
        " 500-1000 100 3 4 503 503 503",
      ].join("\n"),
    );
  });

  test("runs the trials of its settings in turns, and combines all trials of a setting into one result", async () => {
    const { out, err } = await bench("--nodes 3,5 --trials 7 --json", undefined, { isTTY: true });
    expect(turns).toEqual(["3x3", "5x3", "5x2", "3x2", "3x2", "5x2"]);
    expect(err).toContain("\r14/14");
    const name = "pause of the leader's thread, 3 nodes, embedded: terms without a leader";
    expect(JSON.parse(out).cases).toContainEqual({ name, rate: 42.857, unit: "% of trials", setting: { nodes: 3 } });
  });

  test.each(["en", "zh"])(
    "prints a table that fits 100 columns in the language %s, even when every option varies",
    async (language) => {
      const lists =
        "--election-timeout 1s-2s,10s-20s --heartbeat 50,300 --nodes 3,5 --rtt 0,150 --loss 0,0.5% --sync 0,100";
      const { out, err } = await bench(`${lists} --trials 100 --lang ${language}`);
      expect(out).toMatch(/\n {2}1000-2000 +200 \(300\) +5 +150 +0.5% +100 +100( +1010){5}\n/);
      expect(Math.max(...(out + err).split("\n").map(textWidth))).toBeLessThanOrEqual(100);
    },
  );

  test("keeps its results so far when it is interrupted", async () => {
    const stop = new AbortController();
    const { out } = await bench(`${SIX} --out DIR`, () => stop.abort(), { stop });
    expect(turns).toHaveLength(1);
    expect(out).toMatch(/stopped early.*150-300 +30 +3 +2 /s);
    expect(written("csv")).toContain("150-300,30,3,2,153");
    expect(written("svg")).not.toContain("NaN");
  });

  test("names a setting whose trial has failed, measures the others in full, and exits with 1", async () => {
    const { code, out } = await bench("--nodes 3,5 --out DIR", () => {
      if (turns.length === 1) throw new Error("no leader");
    });
    expect([code, turns]).toEqual([1, ["3x2", "5x2", "5x2"]]);
    expect(out).toMatch(/The setting --nodes 3 has failed.*: no leader/);
    expect(JSON.parse(written("json")).failed).toEqual([{ setting: { nodes: 3 }, reason: "no leader" }]);
  });

  test("measures the combinations that can work, and says once why the others are skipped", async () => {
    const { code, out } = await bench("--election-timeout 150,1000 --heartbeat 30,100 --nodes 3,5 --out DIR");
    expect([code, turns.length]).toEqual([0, 2 * 6]);
    expect(out.match(/^Skipped.*/gm)).toEqual([expect.stringContaining("2 settings: --heartbeat 100 is too slow")]);
    expect(JSON.parse(written("json")).skipped).toMatchObject(
      [3, 5].map((nodes) => ({ setting: { nodes, heartbeatMs: 100 }, reason: expect.stringContaining("too slow") })),
    );
  });

  test("writes a CSV with a row for each setting and measurement", async () => {
    await bench(`${SIX} --trials 10 --out DIR`);
    const [head, first, ...others] = written("csv").trimEnd().split("\r\n");
    expect(head).toBe("case,measurement,election-timeout,heartbeat,nodes,n,p50,p90,p99,max,mean,unit");
    expect(first).toBe("pause of the leader's thread,to a new leader,150-300,30,3,10,153,153,,153,153,ms");
    expect(others).toHaveLength(6 * 3 - 1);
  });

  test("charts each distribution if there are few settings, and only the medians if there are many", async () => {
    await bench("--nodes 3,5 --out DIR");
    expect(written("svg")).toMatch(/% of the samples.*--nodes 3, n = 4<.*--nodes 5, n = 4</s);
    await bench(`${SIX} --out DIR --lang zh`);
    expect(written("svg")).toMatch(/>节点数<.*--election-timeout 150-300<.*--election-timeout 500-1000</s);
    expect(written("svg").match(/<circle/g)).toHaveLength(6);
  });
});

describe("a sweep over election timeouts", () => {
  const TIMEOUTS = "--election-timeout 150-300,500-1000";
  const commandsIn = (text: string): string[] =>
    text.replace(/ \\\n +/g, " ").match(/(?<=^ {2}graft timing ).*/gm) ?? [];
  const parsed = (flags: string) => TIMING_COMMAND.parse(flags.split(" "), {});

  test("ends by suggesting a `graft timing` command, which goes to stderr with --json", async () => {
    const ending = /no false elections.*\n {2}graft timing --election-timeout 150-300,500-1000 --rtt 0\n$/s;
    expect((await bench(`${TIMEOUTS} --out DIR`)).out).toMatch(ending);
    expect((await bench(`${TIMEOUTS} --against DIR/failover.json`)).out).toMatch(ending);
    const { out, err } = await bench(`${TIMEOUTS} --json`);
    expect(JSON.parse(out)).toHaveProperty("cases");
    expect(err).toMatch(ending);
  });

  test("passes its network conditions, cluster size, heartbeats and lease on to the suggested `graft timing` command", async () => {
    const network = "--nodes 5 --rtt 0.4 --jitter 2ms --loss 0.5% --sync 10 --pause 0 --pause-every 90s";
    const { out } = await bench(`${TIMEOUTS} --heartbeat 30,150 --lease 100 ${network}`);
    const conditions = { rttMs: 0.4, jitterMs: 2, loss: 0.005, syncMs: 10, pauseMs: 0, pauseEveryMs: 90_000 };
    const settings = [
      { electionTimeoutMinMs: 150, heartbeatMs: 30, leaseMs: 100 },
      { electionTimeoutMinMs: 500, heartbeatMs: 30, leaseMs: 100 },
      { electionTimeoutMinMs: 500, heartbeatMs: 150, leaseMs: 100 },
    ];
    expect(commandsIn(out).map(parsed)).toMatchObject([
      { settings: { settings, simulated: { nodes: 5, conditions } } },
    ]);
  });

  test("passes its sites on to the suggested `graft timing` command", async () => {
    const network = "--sites a=1,b=1,c=1 --rtt a:b=20,a:c=40,b:c=40";
    const { out } = await bench(`--election-timeout 500,1000 ${network}`);
    expect(out).toContain(`graft timing --election-timeout 500-1000,1000-2000 ${network}`);
  });

  test("suggests one `graft timing` command for each round-trip time, with the cluster size capped at 9", async () => {
    const { out } = await bench(`${TIMEOUTS} --nodes 9,11 --rtt 0,20`);
    expect(commandsIn(out)).toEqual([`${TIMEOUTS} --nodes 9 --rtt 0`, `${TIMEOUTS} --nodes 9 --rtt 20`]);
    expect(out).toContain("clusters of size 3 to 9");
  });

  test("suggests several `graft timing` commands if the list of timeouts is too long for one", async () => {
    const timeouts = Array.from({ length: 11 }, (_, index) => 100 * (index + 1));
    const { out } = await bench(`--election-timeout ${timeouts} --heartbeat 30`);
    const settings = commandsIn(out).flatMap((flags) => parsed(flags).settings.settings);
    expect(settings.map((setting) => setting.electionTimeoutMinMs)).toEqual(timeouts);
  });

  test("suggests no `graft timing` command if it has only one election timeout", async () => {
    expect((await bench("--election-timeout 150 --nodes 3,5")).out).not.toContain("graft timing");
  });
});

test("if --heartbeat is too long for the leader's lease, the output shows the shorter interval that was really used", async () => {
  const { out } = await bench("--heartbeat 150ms --out DIR");
  expect(out).toMatch(/used --election-timeout 500-1000 --heartbeat 100 \(150\) --lease 300 .*capped/s);
  expect(out).not.toContain("150ms");
  expect(JSON.parse(written("json")).cases[0].name).toContain("embedded, --heartbeat 150ms: to a new leader");
  await bench("--heartbeat 50,150 --out DIR");
  expect(written("csv")).toMatch(/,heartbeat,heartbeat-asked,.*,50,50,.*,100,150,/s);
});

describe("the chart of a benchmark sweep", () => {
  const TIMEOUTS = "--election-timeout 500-1000,1000-2000";
  const texts = (): string[] => [...written("svg").matchAll(/>([^<]+)<\/text>/g)].map(([, text]) => text);

  test("plots the heartbeat interval that was really used if the requested one was too long for the leader's lease", async () => {
    await bench(`${TIMEOUTS} --heartbeat 50,100,150 --out DIR`);
    const xs = [...written("svg").matchAll(/<circle cx="([\d.]+)"/g)].map(([, x]) => Number(x));
    expect(xs[2]).toBe(xs[1]);
    expect(xs[5]).toBeGreaterThan(xs[4]);
    expect(texts().slice(2, 5)).toEqual(["50", "100", "150"]);
  });

  const dots = (): number[][] =>
    [...written("svg").matchAll(/<circle cx="([\d.]+)" cy="([\d.]+)"/g)].map(([, x, y]) => [Number(x), Number(y)]);
  /** The lines through three dots or more. A bar and a sample in the legend have two points. */
  const joiningLines = (): string[] => written("svg").match(/points="[\d.,]+( [\d.,]+){2,}"/g) ?? [];

  test("draws a time that is proportional to the election timeout as a straight line", async () => {
    await bench("--election-timeout 1200-2400,150-300,300-600 --nodes 3,5 --out DIR");
    const [[x0, y0], [x1, y1], [x2, y2]] = dots();
    expect((y2 - y1) / (x2 - x1)).toBeCloseTo((y1 - y0) / (x1 - x0), 2);
    expect(joiningLines()).toHaveLength(2);
  });

  test("places each range of timeouts at its middle", async () => {
    await bench("--election-timeout 200-400,200-600,600-1000 --nodes 3,5 --out DIR");
    const [[x0], [x1], [x2]] = dots();
    expect((x2 - x1) / (x1 - x0)).toBeCloseTo((800 - 400) / (400 - 300), 2);
  });

  test("leaves out a label that would run into its neighbour, but keeps the dot", async () => {
    await bench("--election-timeout 150-300,160-320,170-340,1000-2000,3000-6000 --out DIR");
    expect(texts().filter((text) => /^\d+-\d+$/.test(text))).toEqual(["150-300", "1000-2000", "3000-6000"]);
    expect(dots()).toHaveLength(5);
  });

  test("shows each range of timeouts apart, and joins no dots, if one range lies inside another", async () => {
    await bench("--election-timeout 400-600,300-700,200-800 --nodes 3,5 --out DIR");
    expect(texts().slice(2, 5)).toEqual(["400-600", "300-700", "200-800"]);
    expect(new Set(dots().map(([x]) => x)).size).toBe(6);
    expect(joiningLines()).toEqual([]);
  });

  const CAPPED = "100 (150) for 500-1000; 120 (150) for 600-1200; 150 for 1000-2000";
  const BY_TIMEOUT = ["--election-timeout 500-1000", "--election-timeout 1000-2000"];
  test.each([
    [`${TIMEOUTS} --heartbeat 150,50,80`, BY_TIMEOUT, "50, 80, 100 (150) for 500-1000; 50, 80, 150 for 1000-2000"],
    [
      `${TIMEOUTS},600-1200 --heartbeat 50,150`,
      ["--heartbeat 50", "--heartbeat 150"],
      "50, 100 (150) for 500-1000; 50, 120 (150) for 600-1200; 50, 150 for 1000-2000",
    ],
    [`${TIMEOUTS},600-1200 --heartbeat 150 --nodes 3,5`, ["--nodes 3", "--nodes 5"], CAPPED],
    [`${TIMEOUTS} --heartbeat 150 --nodes 3,5,7`, BY_TIMEOUT, "100 (150) for 500-1000; 150 for 1000-2000"],
    [
      `${TIMEOUTS} --heartbeat 150 --trials 4`,
      BY_TIMEOUT.map((flag) => `${flag}, n = 4`),
      "100 (150) for 500-1000; 150 for 1000-2000",
    ],
    [SIX, ["--election-timeout 150-300", "--election-timeout 500-1000"], "30 for 150-300; 100 for 500-1000"],
  ])(
    "names in its legend only the flags that differ between its lines, and lists the heartbeats in a note (flags: %s)",
    async (flags, legend, heartbeats) => {
      await bench(`${flags} --out DIR`);
      expect(texts().filter((text) => text.startsWith("--"))).toEqual(legend);
      expect(texts().join(" ")).toContain(`Heartbeat intervals by election timeout, in ms: ${heartbeats}.`);
    },
  );

  test.each([`${TIMEOUTS} --nodes 3,5,7`, `${TIMEOUTS} --heartbeat 30,50,80`])(
    "has no note on heartbeats that are all the same, or that its axis shows as they were given (flags: %s)",
    async (flags) => {
      await bench(`${flags} --out DIR`);
      expect(written("svg")).not.toContain("Heartbeat intervals");
    },
  );

  test.each([SIX, "--nodes 3,5", "--nodes 3,4,5,6,7"])(
    "names the injected fault only once (flags: %s)",
    async (flags) => {
      await bench(`${flags} --out DIR`);
      expect(texts().filter((text) => text.includes(benchText("failover.pause")("en")))).toHaveLength(1);
    },
  );
});

test("if the default heartbeat interval is too long for the leader's lease, the output says that it was shortened", async () => {
  const { out } = await bench("--election-timeout 300-600");
  expect(out).toMatch(/--heartbeat 60 \(100\).*capped/s);
  expect(out).not.toContain("asked");
});

describe("the warning that a timing flag hardly affects the chosen benchmark", () => {
  const run = async ({ record }: BenchRun): Promise<void> => record.spread("wait", "ms").add(1);
  const benches = {
    failover: { ...failover, run },
    election: { ...electionBench, run },
    quick: { ...quickBench, run },
  };
  const command = (line: string) => runBenches(line.split(" "), benches);

  test.each([
    ["failover --case pause,pause-idle --heartbeat 50,100", /In --case pause, a client writes.*--case pause-idle/s],
    ["quick --heartbeat 50", /In --case pause, a client writes.*In --case crash, NATS reports/s],
    ["failover --case crash,pause --election-timeout 150,500", /In --case crash, NATS reports/],
    ["failover --case crash-503 --election-timeout 150,500", /In --case crash-503, a follower probes/],
    ["failover --case pause-idle --heartbeat 25,100", /A shorter heartbeat.*crash-503-idle.*--case cpu.*pause-idle/s],
    ["failover --case crash --heartbeat 25,100", /NATS reports.*A shorter heartbeat.*crash-503-idle/s],
    ["election --election-timeout 2000-4000", /campaign at once/],
  ])("is printed for `%s`, on stderr if --json is given", async (line, caveat) => {
    expect((await command(line)).out.replace(/\s+/g, " ")).toMatch(caveat);
    const { out, err } = await command(`${line} --json`);
    expect(JSON.parse(out)).toHaveProperty("cases");
    expect(err).toMatch(caveat);
  });

  test.each([
    "failover --case cut-in,pause-idle --heartbeat 50,100",
    "failover --case pause --election-timeout 150,500",
    "election --rtt 5",
  ])("is not printed for %s", async (line) => {
    expect((await command(line)).out).not.toMatch(/effect|In --case/);
  });
});

describe("a comparison with an earlier run (--against)", () => {
  const comparedWith = async (line: string): Promise<string> =>
    (await bench(`${line} --against DIR/failover.json`)).out.split("compared with")[1].replace(/ +/g, " ");

  test("names the flags that differ between the runs, and gives the ratio of the results", async () => {
    await bench("--out DIR");
    const text = await comparedWith("--election-timeout 200ms-400ms --nodes 5");
    expect(text).toContain("--election-timeout: 500-1000 before, 200-400 now\n --heartbeat: 100 before, 40 now\n");
    expect(text).toContain("--nodes: 3 before, 5 now");
    expect(text).toContain("to a new leader 0.41 times (better)");
  });

  test("compares each setting of a sweep with the same setting in the earlier run, or says that the earlier run lacks it", async () => {
    await bench(`${SIX} --out DIR`);
    const text = await comparedWith("--election-timeout 150ms-300ms,1s-2s --nodes 5 --rtt 1");
    expect(text).toContain(" 150-300 30 1.00 times (within noise) -\n 1000-2000 100 not in the earlier run\n");
  });

  test("does not compare an `election` run with --rtt to one without, because they measure different things", async () => {
    const run = async ({ options, record }: BenchRun): Promise<void> =>
      record.spread(`workers ready to leader, 3 nodes, embedded${settingSuffix(options.setting)}`, "ms").add(100);
    const election = async (...args: string[]): Promise<string> =>
      (await runBenches(["election", ...args], { election: { ...electionBench, run } })).out;
    const against = ["--against", join(folder, "election.json")];
    await election("--out", folder);
    expect(await election("--rtt", "5", ...against, "--out", folder)).toContain("not in the earlier run");
    expect(await election("--rtt", "9", ...against)).toContain("1.00 times");
    expect(await election(...against)).toContain("not in the earlier run");
  });

  test("leaves out a result that is infinite, and still writes the result files", async () => {
    await bench("--out DIR");
    const run = async ({ record }: BenchRun): Promise<void> => record.rate("ratio", "times", 1 / 0, { better: "more" });
    const args = ["failover", "--against", join(folder, "failover.json"), "--out", folder];
    const { code, out } = await runBenches(args, { failover: { ...failover, run } });
    expect(code).toBe(0);
    expect(out.split("compared with")[1]).not.toContain("ratio");
    expect(written("csv")).toContain("ratio");
    expect((await runBenches(args, { failover: { ...failover, run } })).code).toBe(0);
  });

  test("can read a result file that release 0.6.0 wrote", async () => {
    const name = "pause of the leader's thread, 3 nodes, embedded, --rtt 5ms";
    const timing = { electionTimeoutMinMs: 500, electionTimeoutMaxMs: 1000, heartbeatMs: 100, earlyStartStepMs: 10 };
    const conditions = { rttMs: 5, jitterMs: 0, loss: 0, syncMs: 0, pauseMs: 0, pauseEveryMs: 60_000 };
    const figures = { n: 4, p50: 41, p90: 43, p99: 43, max: 43, mean: 41.5, samples: [40, 41, 42, 43] };
    const earlier = {
      format: 1,
      bench: "failover",
      date: "2026-12-01T00:00:00.000Z",
      interrupted: false,
      loadBefore: 0,
      load: 0,
      cores: 2,
      cpu: "2 x a processor",
      node: "v20.20.2",
      sync: "fdatasync",
      options: {
        trials: 4,
        nodes: [3],
        setting: { flags: "--rtt 5ms", cluster: { timing, leaseMs: 300, conditions } },
      },
      cases: [
        { name: `${name}: to a new leader`, unit: "ms", better: "less", ...figures },
        { name: `${name}: to its lease`, unit: "s", better: "less", ...figures },
        { name: `${name}: terms without a leader`, unit: "% of trials", better: "less", rate: 25 },
      ],
    };
    writeFileSync(join(folder, "failover.json"), JSON.stringify(earlier));
    const text = await comparedWith("--trials 4");
    expect(text).toContain("--rtt: 5 before, 0 now");
    expect(text).toMatch(
      /leader 12.27 times \(worse\) -\n.*lease not in the earlier run\n.*4.00 times \(too few trials\)/,
    );
  });
});
