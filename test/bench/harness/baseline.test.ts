/** Tests what `--against` says about its baseline, and what a script can read. The trials are fakes. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { failover } from "../../../bench/elections/failover.ts";
import type { BenchRun } from "../../../bench/harness/bench.ts";
import { VERSION } from "../../../src/lib/platform/version.ts";
import { runBenches } from "../request.ts";

let folder = "";
let file = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "graft-bench-test-"));
  file = join(folder, "failover.json");
});
afterEach(() => rmSync(folder, { recursive: true }));

type Measure = (record: BenchRun["record"]) => void;

const waits =
  (times: number, name = "wait"): Measure =>
  (record) =>
    record.spread(name, "ms").addAll([10, 11, 12, 13].map((ms) => times * ms));

/** The output has single spaces for all white space. */
async function bench(args: readonly string[], measure = waits(1)) {
  const run = async ({ record }: Pick<BenchRun, "record">): Promise<void> => measure(record);
  const simulation = { ...failover.simulation, run: (_: unknown, [part]: BenchRun[]) => run(part) };
  const result = await runBenches(["failover", ...args], { failover: { ...failover, run, simulation } as never });
  return { ...result, out: result.out.replace(/\s+/g, " ") };
}

async function writeBaseline(changes: object = {}, args: readonly string[] = [], measure = waits(1)): Promise<void> {
  await bench([...args, "--out", folder], measure);
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, "utf8")), ...changes }));
}

describe("the JSON of a comparison", () => {
  test("has the ratio and the verdict of each case, and the exit code stays 0 although a case is worse", async () => {
    const measure =
      (times: number): Measure =>
      (record) => {
        waits(times)(record);
        record.rate("puts", "/s", 100 * times, { better: "more" });
        record.count("changes", "changes", times - 1, {});
        waits(1, `only in run ${times}`)(record);
      };
    await writeBaseline({}, [], measure(1));
    const { code, out } = await bench(["--against", file, "--json"], measure(4));
    expect(code).toBe(0);
    expect(JSON.parse(out).cases.map(({ name, against }) => [name, against])).toEqual([
      ["wait", { p50: { ratio: 4, verdict: "worse" }, p99: { ratio: 4, verdict: "tooFew" } }],
      ["puts", { rate: { ratio: 4, verdict: "better" } }],
      ["changes", { rate: { ratio: null, verdict: "worse" } }],
      ["only in run 4", null],
    ]);
  });

  test("finds the twin of a case on other sites, and names the flags that differ", async () => {
    const named = (rtt: string) => waits(1, `crash, 3 nodes, embedded, --rtt ${rtt} --sites a=2,b=1: voting`);
    await writeBaseline({}, ["--sites", "a=2,b=1", "--rtt", "a:b=80"], named("a:b=80"));
    const { out } = await bench(["--sites", "a=2,b=1", "--rtt", "20", "--against", file, "--json"], named("20"));
    expect(JSON.parse(out)).toMatchObject({
      against: { changedFlags: [{ flag: "rtt", before: "80", now: "20" }] },
      cases: [{ against: { p50: { ratio: 1 } } }],
    });
  });

  test("describes the baseline, and otherwise equals the JSON of a run without one", async () => {
    await writeBaseline({ release: "0.1.0", date: "2026-01-02", interrupted: true });
    const plain = JSON.parse((await bench(["--nodes", "5", "--json"])).out);
    const { against, cases, ...rest } = JSON.parse((await bench(["--nodes", "5", "--against", file, "--json"])).out);
    const changedFlags = [{ flag: "nodes", before: "3", now: "5" }];
    expect(against).toEqual({ file, date: "2026-01-02", release: "0.1.0", interrupted: true, changedFlags });
    const { load, loadBefore } = plain;
    expect({ ...rest, load, loadBefore, cases: cases.map(({ against: _, ...one }) => one) }).toEqual(plain);
  });
});

describe("--fail-if-worse", () => {
  const check = (row: string, measure: Measure, ...args: string[]) =>
    bench(["--against", file, "--fail-if-worse", row, ...args], measure);
  const rows =
    (votes: number, puts = 100): Measure =>
    (record) => {
      waits(1, "crash: voting")(record);
      waits(votes, "pause: voting")(record);
      record.rate("pause: puts", "/s", puts, { better: "more" });
    };

  test.each<[string, string, Measure, number, string]>([
    ["all rows are as before", "voting", rows(1), 0, "(2 compared)"],
    ["a row is better", "voting", rows(0.25), 0, "(2 compared)"],
    ["only a row of another name is worse", "crash", rows(4), 0, "(1 compared)"],
    ["the second of two rows is worse", "voting", rows(4), 1, "pause: voting: 4.00 times (worse)"],
    ["a rate has fallen", "puts", rows(1, 50), 1, "pause: puts: 0.50 times (worse)"],
    ["the baseline lacks the row", "voting", waits(1, "cut: voting"), 1, "cut: voting: not in the earlier run"],
    [
      "a row has too few samples",
      "voting",
      (record) => record.spread("crash: voting", "ms").addAll([11]),
      1,
      "too few",
    ],
    ["no row matches", "vote", rows(1), 1, "The rows are:\n  voting\n  puts"],
  ])("if %s, the check of %j ends as its last lines say", async (_, row, measure, expected, text) => {
    await writeBaseline({}, [], rows(1));
    const { code, out, err } = await check(row, measure);
    expect([code, code === 0 ? out : err]).toEqual([expected, expect.stringContaining(text)]);
  });

  test.each([
    ["pause", "crash", 1],
    ["crash", "pause", 1],
    ["crash", "puts", 0],
  ])("given for %j and for %j, it checks both, and exits with %i", async (first, second, code) => {
    await writeBaseline({}, [], rows(1));
    expect((await check(first, rows(4), "--fail-if-worse", second)).code).toBe(code);
  });

  test("fails with --json too, and still prints the JSON and writes the files", async () => {
    await writeBaseline();
    const { code, out } = await check("wait", waits(4), "--json", "--out", join(folder, "now"));
    const written = JSON.parse(readFileSync(join(folder, "now/failover.json"), "utf8"));
    expect([code, JSON.parse(out).cases.length, written.cases.length]).toEqual([1, 1, 1]);
  });

  test.each([
    ["0.14.0", "20", 0],
    [undefined, "0", 0],
    [undefined, "20", 1],
  ])("a baseline of the release %s with --rtt %s gives the exit code %i", async (release, rtt, code) => {
    await writeBaseline({ release }, ["--rtt", rtt]);
    expect((await check("wait", waits(1), "--rtt", rtt)).code).toBe(code);
  });

  test.each<[string, string, string, Measure, number]>([
    ["a time that is 50% longer", "voting", "60%", rows(1.5), 0],
    ["a time that is 50% longer", "voting", "50%", rows(1.5), 1],
    ["a time that is 50% longer", "voting", "0%", rows(1.5), 1],
    ["a time that is four times as long", "voting", "６０％", rows(4), 1],
    ["a rate that has fallen by 20%", "puts", "20.5%", rows(1, 80), 0],
    ["a rate that has fallen by 20%", "puts", "20%", rows(1, 80), 1],
    ["a row with too few samples", "voting", "1000%", (record) => record.spread("crash: voting", "ms").add(11), 1],
  ])(
    "for %s, the check of %j with --tolerance %s has the right exit code",
    async (_, row, tolerance, measure, code) => {
      await writeBaseline({}, [], rows(1));
      expect((await check(row, measure, "--tolerance", tolerance)).code).toBe(code);
    },
  );

  test("no tolerance covers a count that was 0", async () => {
    await writeBaseline({}, [], (record) => record.count("changes", "changes", 0, {}));
    const oneChange: Measure = (record) => record.count("changes", "changes", 1, {});
    expect((await check("changes", oneChange, "--tolerance", "1000%")).code).toBe(1);
  });

  test.each(["30", "0.3", "-5%", "1001%", "30%%"])("--tolerance=%s is refused", async (tolerance) => {
    const { code, err } = await check("wait", waits(1), `--tolerance=${tolerance}`);
    expect([code, err]).toEqual([2, expect.stringContaining("such as 30%")]);
  });

  test("--tolerance is refused without a row to check", async () => {
    const { code, err } = await bench(["--against", file, "--tolerance", "30%"]);
    expect([code, err]).toEqual([2, expect.stringContaining("add --fail-if-worse")]);
  });

  test.each([
    ["a row is worse", "wait", waits(4)],
    ["no row matches", "other", waits(1)],
  ])("a run that fails because %s leaves its baseline alone, and writes beside it", async (_, row, measure) => {
    await writeBaseline();
    const baseline = readFileSync(file, "utf8");
    const { code, err } = await check(row, measure, "--out", `${folder}/.`);
    expect([code, readFileSync(file, "utf8")]).toEqual([1, baseline]);
    expect(err).toContain("named failover-failed");
    expect(JSON.parse(readFileSync(join(folder, "failover-failed.json"), "utf8")).cases).toHaveLength(1);
  });

  test("a run that passes replaces its baseline", async () => {
    await writeBaseline();
    expect((await check("wait", waits(0.5), "--out", folder)).code).toBe(0);
    expect(JSON.parse(readFileSync(file, "utf8")).cases[0].max).toBe(6.5);
  });

  test("a sweep fails if one of its combinations cannot keep a leader, and leaves its baseline alone", async () => {
    const sweep = ["--trials", "1", "--election-timeout", "150,1000", "--rtt", "1,400"];
    await writeBaseline({}, sweep);
    const baseline = readFileSync(file, "utf8");
    const { code, err } = await check("wait", waits(1), ...sweep, "--out", folder);
    expect([code, readFileSync(file, "utf8")]).toEqual([1, baseline]);
    expect(err).toMatch(/--election-timeout 150-300 .*--rtt 400.*: cannot keep a leader/);
    expect(err).not.toContain("cannot be compared");
    expect((await bench([...sweep, "--against", file])).code).toBe(0);
  });

  test("a sweep passes although its lists cross in a setting that a node would refuse", async () => {
    const sweep = ["--trials", "1", "--election-timeout", "150,1000", "--heartbeat", "30,200"];
    await writeBaseline({}, sweep);
    const { code, out } = await check("wait", waits(1), ...sweep);
    expect([code, out]).toEqual([0, expect.stringContaining("Skipped 1 setting")]);
  });

  test.each(["", ", 5 nodes"])("finds the main row of figure16 in a baseline of 0.18.0 (%j)", async (size) => {
    await writeBaseline({}, [], waits(1, `timeouts 150-300 ms${size}`));
    expect((await check("to a new leader", waits(1, `timeouts 150-300 ms: to a new leader${size}`))).code).toBe(0);
  });

  test("is refused without --against", async () => {
    expect(await bench(["--fail-if-worse", "wait"])).toMatchObject({
      code: 2,
      err: expect.stringContaining("--against FILE"),
    });
  });
});

describe("the text of a comparison", () => {
  test("has no warning if the baseline comes from the same release and host", async () => {
    await writeBaseline();
    expect(JSON.parse(readFileSync(file, "utf8")).release).toBe(VERSION);
    expect((await bench(["--against", file])).out).not.toContain("compare with care");
  });

  test.each([
    ["another release", { release: "0.1.0" }, `used graft-ts 0.1.0, and this one ${VERSION}`],
    ["no release", { release: undefined }, "does not name its release"],
    ["another number of cores", { cores: 999 }, "another host or version of Node.js (999 cores, "],
  ])("warns of a baseline with %s, and still compares", async (_, changes, warning) => {
    await writeBaseline(changes);
    const { out } = await bench(["--against", file]);
    expect(out).toContain(warning);
    expect(out).toContain("1.00 times");
  });

  test("warns of another host unless both runs were simulated", async () => {
    await writeBaseline({ cores: 999 }, ["--simulated"]);
    expect((await bench(["--against", file, "--simulated"])).out).not.toContain("another host");
    expect((await bench(["--against", file])).out).toContain("another host");
  });

  test("compares the heartbeats of busy hosts with different numbers of cores, but not with those of an idle host", async () => {
    const gaps = (times: number, load: string): Measure => waits(times, `gap between heartbeats, ${load}, 3 nodes`);
    await writeBaseline({}, [], gaps(1, "16 cores busy"));
    expect((await bench(["--against", file], gaps(3, "2 cores busy"))).out).toContain("3.00 times");
    expect((await bench(["--against", file], gaps(3, "idle machine"))).out).toContain("not in the earlier run");
  });
});

test.each(["en", "zh"])(
  "the output of --json is refused as a baseline, with the advice to use --out (%s)",
  async (lang) => {
    writeFileSync(file, (await bench(["--json"])).out);
    const { code, out, err } = await bench(["--against", file, "--lang", lang]);
    expect([code, out]).toEqual([2, ""]);
    expect(err).toMatch(/--out DIR.*DIR\/failover\.json.*--json/);
  },
);

test.each([
  ["crash", true, null],
  ["crash-503,crash-503-idle", false, "crash-503,crash-503-idle"],
  ["crash,crash-503", true, "crash-503"],
])("a run of --case %s names the brokers that it has used", async (cases, isEmbedded, onPlainServer) => {
  const { out } = await bench(["--case", cases, "--election-timeout", "1000"]);
  expect(out.includes("--broker embedded")).toBe(isEmbedded);
  expect(/In --case (\S+), the broker is always a plain nats-server/.exec(out)?.[1] ?? null).toBe(onPlainServer);
});
