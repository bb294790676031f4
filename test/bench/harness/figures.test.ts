/** Tables, files and charts show the figures that were recorded, each in its place and with its unit. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import os, { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { linearAxis, logAxis, shortFigure } from "../../../bench/harness/axis.ts";
import { drawSvg } from "../../../bench/harness/chart.ts";
import { comparisonText } from "../../../bench/harness/comparison-report.ts";
import { resultCsv } from "../../../bench/harness/csv.ts";
import { sweepPicture } from "../../../bench/harness/latency-picture.ts";
import { benchTranslatorFor } from "../../../bench/harness/messages.ts";
import { distributions, type Picture } from "../../../bench/harness/picture.ts";
import { topOfProfiles } from "../../../bench/harness/profiles.ts";
import { ProgressLine } from "../../../bench/harness/progress.ts";
import { BenchRecorder } from "../../../bench/harness/record.ts";
import { benchSummaryOf, print } from "../../../bench/harness/report.ts";
import { FORMAT, parseResult, type ResultFile, resultText } from "../../../bench/harness/result-file.ts";
import { flagTextsOf, settingValuesOf } from "../../../bench/harness/setting.ts";
import { BenchSweep } from "../../../bench/harness/sweep.ts";
import { sweepAxisOf } from "../../../bench/harness/sweep-axis.ts";
import { valuesOfCombination } from "../../../bench/harness/sweep-plan.ts";
import { histogramLines } from "../../../bench/harness/table.ts";
import { recordMedians } from "../../../bench/systems/deployed.ts";
import { requestOf, runBenches } from "../request.ts";
import { replaceBuiltin, useVirtualHost } from "../virtual-host.ts";

const english = benchTranslatorFor("en");
const upTo = (count: number, step = 1): number[] => Array.from({ length: count }, (_, at) => step * (at + 1));

/** The waits are 1 to 200 ms, multiplied by `times`, and every eighth of 40 trials is split. */
function resultOf(times = 1): ResultFile {
  const record = new BenchRecorder();
  record.spread("wait", "ms").addAll(upTo(200, times));
  record.rate("puts", "/s", 1234.5678 / times, { better: "more" });
  for (const trial of upTo(40)) record.share("split", trial % 8 === 0, {});
  for (const changes of [2, 3]) record.count("changes", "changes", changes, {});
  const host = { loadBefore: 0.25, load: 1.5, cores: 4, cpu: "4 x a processor", node: "v20.0.0", release: "1.2.3" };
  const { options } = requestOf("transfer");
  return {
    format: FORMAT,
    bench: "transfer",
    date: "",
    options,
    ...host,
    sync: "none",
    interrupted: false,
    cases: record.recorded,
  };
}

describe("the results of a run", () => {
  function printed(bench: object): string {
    const write = vi.fn();
    print({ out: { write }, err: { write }, translate: english }, resultOf(), bench as never);
    return write.mock.calls.join("").replace(/ +/g, " ");
  }

  test("stand in lines, above the host's load", () => {
    expect(printed({}).split("\n")).toEqual([
      "wait: n 200, p50 100, p90 180, p99 198, max 200, mean 100.5 ms",
      "puts: 1234.568 /s",
      "split: 12.5 % of trials",
      "changes: 5 changes",
      "load 0.25 before, 1.50 after; 4 cores, 4 x a processor; node v20.0.0; sync: none",
      "",
    ]);
  });

  test("stand in a table, below a histogram", () => {
    const text = printed({ hasTable: true, hasHistogram: ({ name }) => name === "wait" });
    expect(text).toMatch(/^wait\n 1.00 - 20.9 ms \|#{50} 20\n/);
    expect(text.split("\n\n").at(-1).split("\n")).toEqual([
      "measurement n p50 p90 p99 max mean unit",
      "wait",
      " 200 100 180 198 200 101 ms",
      "puts",
      " 1230 /s",
      "split",
      " 12.5 % of trials",
      "changes",
      " 5 changes",
      "",
    ]);
  });

  test("stand in the CSV", () => {
    expect(resultCsv(resultOf()).split("\r\n")).toEqual([
      "measurement,n,p50,p90,p99,max,mean,unit",
      "wait,200,100,180,198,200,100.5,ms",
      "puts,,,,,,1234.568,/s",
      "split,40,,,,,12.5,% of trials",
      "changes,,,,,,5,changes",
      "",
    ]);
  });

  test("stand in the JSON line and in the file", () => {
    const cases = [
      { name: "wait", n: 200, p50: 100, p90: 180, p99: 198, max: 200, mean: 100.5, unit: "ms" },
      { name: "puts", rate: 1234.568, unit: "/s" },
      { name: "split", rate: 12.5, unit: "% of trials" },
      { name: "changes", rate: 5, unit: "changes" },
    ];
    expect(benchSummaryOf(resultOf())).toMatchObject({ loadBefore: 0.25, load: 1.5, cases });
    const { cases: read } = parseResult(resultText(resultOf()));
    expect(read).toMatchObject(cases);
    expect(read).toMatchObject([{ samples: upTo(200) }, {}, { trials: 40 }, {}]);
  });

  test.each([false, true])("are divided by those of an earlier run (as a table: %s)", (hasTable) => {
    const earlier = parseResult(resultText(resultOf()));
    const text = comparisonText(english, "earlier.json", resultOf(4), earlier, { hasTable } as never);
    expect(text.match(/[\d.]+(?= times)/g)).toEqual(["4.00", "4.00", "0.25", "1.00", "1.00"]);
  });

  test("keep three digits of a small ratio, so that the chart can show its inverse", () => {
    const record = new BenchRecorder();
    const kill = { figure: "kill", title: "", run: 0 } as const;
    recordMedians(record, [
      { ...kill, system: "graft-ts", value: 10 },
      { ...kill, system: "jetstream", value: 8000 },
    ]);
    expect(record.recorded.at(-1)).toMatchObject({ rate: 0.00125, unit: "times" });
    expect(requestOf("deployed").bench.picture(record.recorded, english)).toMatchObject({ bars: [{ value: 800 }] });
  });
});

test("a histogram's ranges divide the samples evenly, and its bars are as long as their counts", () => {
  const samples = [0, ...Array(10).fill(15), ...Array(4).fill(25), 40];
  expect(histogramLines(samples, "ms")).toEqual([
    `      0 -  10.0 ms |${"#".repeat(5)} 1`,
    `   10.0 -  20.0 ms |${"#".repeat(50)} 10`,
    `   20.0 -  30.0 ms |${"#".repeat(20)} 4`,
    `   30.0 -  40.0 ms |${"#".repeat(5)} 1`,
  ]);
});

test("the flags of a setting are shown with the values that were typed", () => {
  const typed = {
    "election-timeout": "400-900",
    heartbeat: "50",
    lease: "210",
    nodes: "5",
    rtt: "80",
    jitter: "7",
    loss: "2.5%",
    sync: "20",
    pause: "120",
    "pause-every": "90s",
  };
  const { options } = requestOf("failover", ...Object.entries(typed).map(([flag, value]) => `--${flag}=${value}`));
  expect(flagTextsOf(settingValuesOf(5, options.setting))).toEqual({ ...typed, sites: "-" });
});

test("the profile summary gives each function's own time, and its share of the time that was not idle", () => {
  const folder = mkdtempSync(join(tmpdir(), "graft-bench-test-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const nodes = ["(idle)", "encode", "sync"].map((functionName, id) => ({ id, callFrame: { functionName, url: "" } }));
  const profile = { nodes, samples: [0, 1, 2, 1], timeDeltas: [900_000, 10_000, 20_000, 50_000] };
  writeFileSync(join(folder, "a.cpuprofile"), JSON.stringify(profile));
  expect(topOfProfiles(folder, [], 9)).toEqual([" 75.0 %       60 ms  encode", " 25.0 %       20 ms  sync"]);
});

describe("on a virtual host", () => {
  useVirtualHost();

  test("the progress line shows the time that the remaining trials take at the pace so far", () => {
    const write = vi.fn();
    const line = new ProgressLine({ isTTY: true, write }, english);
    vi.advanceTimersByTime(6000);
    line.show(2, 10);
    expect(write).toHaveBeenLastCalledWith(expect.stringContaining("2/10 measuring, about 24.0 s left"));
  });

  test("a sweep announces the sum of its turns' times, and counts the trials of all settings", async () => {
    const { options } = requestOf("failover", "--case", "pause,crash", "--nodes", "3,5", "--trials", "4");
    const bench = {
      sweep: { estimateMs: ({ trials }) => 1500 * trials },
      run: async ({ progress }) => progress(1, 2),
    };
    const run = { options, signal: new AbortController().signal, note: vi.fn(), progress: vi.fn() };
    await new BenchSweep(bench as never, run, options.sweep).measure();
    expect(run.note.mock.calls[0][0]("en")).toContain("2 settings in 2 rounds, which takes about 12.0 s");
    expect(run.progress.mock.calls).toEqual([2, 6, 10, 14].map((done) => [done, 16]));
  });

  test("the JSON has the host's cores, and its load of one minute before and after the run", async () => {
    // The command removes variables from the environment, which later test files share.
    const env = { ...process.env };
    onTestFinished(() => void Object.assign(process.env, env));
    const loads = [0.25, 1.5];
    replaceBuiltin(os, "loadavg", () => [loads.shift(), 9, 9]);
    replaceBuiltin(os, "availableParallelism", () => 3);
    replaceBuiltin(os, "cpus", () => Array(4).fill({ model: "a processor" }));
    const transfer = { ...requestOf("transfer").bench, run: async () => undefined };
    const { out } = await runBenches(["transfer", "--json"], { transfer });
    expect(JSON.parse(out)).toMatchObject({ loadBefore: 0.25, load: 1.5, cores: 3, cpu: "4 x a processor" });
  });
});

describe("the axis of a chart", () => {
  test("abbreviates thousands", () => {
    expect([0.2534, 120.4, 2000, 16_384].map(shortFigure)).toEqual(["0.253", "120", "2k", "16.4k"]);
  });

  test("places the losses of a sweep in proportion", () => {
    const { ticks } = sweepAxisOf(
      "loss",
      [0.01, 0.025, 0.1].map((loss) => ({ nodes: 3, loss })),
    );
    expect(ticks.join(" ")).toBe("0.01,1% 0.025,2.5% 0.1,10%");
  });

  test("has labels that say the values of their ticks", () => {
    const labelsOf = ({ ticks }) => ticks.map(([value, text]) => `${value}=${text}`).join(" ");
    expect(labelsOf(linearAxis([23_000]))).toBe("0=0 5000=5000 10000=10k 15000=15k 20000=20k 25000=25k");
    expect(labelsOf(logAxis([0.3, 7]))).toBe("0.1=0.1 0.2=0.2 0.5=0.5 1=1 2=2 5=5 10=10");
  });
});

describe("a chart, read against the labels of its axes,", () => {
  /** Returns functions that turn pixels into values as a reader does, from the first and the last label of an axis. */
  function read(picture: Picture, { isLogX = false, isLogY = false } = {}) {
    const svg = drawSvg(picture, english);
    const numbersOf = (pattern: RegExp) => [...svg.matchAll(pattern)].map((match) => match.slice(1).map(Number));
    const scaleOf = (labels: number[][], isLog: boolean) => (pixel: number) => {
      const [fromPixel, from] = labels[0];
      const [toPixel, to] = labels.at(-1);
      const share = (pixel - fromPixel) / (toPixel - fromPixel);
      return Number((isLog ? from * (to / from) ** share : from + (to - from) * share).toPrecision(2));
    };
    const x = scaleOf(numbersOf(/<text x="([\d.]+)" y="[\d.]+" text-anchor="middle">([\d.]+)</g), isLogX);
    const yLabels = numbersOf(/<text x="[\d.]+" y="([\d.]+)" text-anchor="end">([\d.]+)</g);
    // The baseline of a label lies 4 pixels below its tick.
    const y = (pixel: number) => scaleOf(yLabels, isLogY)(pixel + 4);
    const pointOf = ([xPixel, yPixel]: number[]) => `${x(xPixel)},${y(yPixel)}`;
    const lines = [...svg.matchAll(/points="([^"]+)"/g)].map(([, points]) =>
      points.split(" ").map((point) => point.split(",").map(Number)),
    );
    return {
      svg,
      dots: numbersOf(/<circle cx="([\d.]+)" cy="([\d.]+)"/g).map(pointOf),
      firstLine: lines[0]?.map(pointOf),
      bars: numbersOf(/<rect x="([\d.]+)" y="[\d.]+" width="([\d.]+)" height="16"/g).map(([left, width]) => [
        x(left),
        x(left + width),
      ]),
    };
  }

  test("shows the share of the samples up to each time, and the published figures", () => {
    const record = new BenchRecorder();
    record.spread("wait", "ms").addAll([10, 20, 30, 60]);
    const curves = distributions(record.recorded, "ms");
    const marks = [{ name: "paper", x: 35, y: 50 }];
    const { firstLine, dots } = read({ type: "distribution", title: "", unit: "ms", curves, marks });
    expect(firstLine).toEqual(["10,0", "10,25", "20,25", "20,50", "30,50", "30,75", "60,75", "60,100"]);
    expect(dots[0]).toBe("35,50");
  });

  test.each([false, true])("shows the points of a line (logarithmic: %s)", (isLog) => {
    const curves = [{ name: "a", points: [[20, 300] as const, [80, 900] as const] }];
    const picture = { type: "lines", title: "", xName: "", yName: "", xLog: isLog, yLog: isLog, curves } as const;
    expect(read(picture, { isLogX: isLog, isLogY: isLog }).dots).toEqual(["20,300", "80,900"]);
  });

  test.each([
    [false, 0],
    [true, 1],
  ])("shows bars that reach their values, which also stand beside them (ratios: %s)", (isRatio, base) => {
    const values = [2.5, 40].map((value) => ({ name: "bar", value }));
    const { svg, bars } = read({ type: "bars", title: "", unit: "", isRatio, bars: values }, { isLogX: isRatio });
    expect(bars).toEqual([2.5, 40].map((value) => [base, value]));
    expect(svg.match(/(?<=y="[\d.]+">)[\d.]+(?=<)/g)).toEqual(["2.5", "40"]);
  });

  test.each([
    ["rtt", [10, 20, 30, 40, 70]],
    ["sync", [10, 20, 30, 40, 70]],
    ["heartbeat", [10, 20, 30, 40, 70]],
    ["nodes", [3, 4, 5, 6, 9]],
  ])("shows the median and the p99 for each value of --%s in a sweep", (flag, values) => {
    const { sweep } = requestOf("failover", `--${flag}`, values.join()).options;
    const cases = sweep.combinations.flatMap((combination, at) => {
      const record = new BenchRecorder();
      record.spread("wait", "ms").addAll([...Array(90).fill(100 + 10 * at), ...Array(9).fill(300), 900]);
      return record.recorded.map((one) => ({ ...one, setting: valuesOfCombination(combination) }));
    });
    const { dots, firstLine } = read(sweepPicture({ title: () => "", shows: () => true }, sweep, cases, english));
    expect(dots).toEqual(values.map((value, at) => `${value},${100 + 10 * at}`));
    expect(firstLine).toEqual([`${values[0]},100`, `${values[0]},300`]);
  });
});

test("a setting that cannot be measured names the longest heartbeat that its timeout allows", () => {
  expect(() => requestOf("failover", "--election-timeout", "150-300,180-360", "--heartbeat", "100")).toThrow(
    "from 150 ms: it may be at most a third of that, 50.",
  );
});
