import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import type { Bench, BenchRun } from "../../../bench/harness/bench.ts";
import { distributions } from "../../../bench/harness/picture.ts";
import { profilesIn, topOfProfiles } from "../../../bench/harness/profiles.ts";
import { runBenches } from "../request.ts";

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "graft-bench-test-"));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** A benchmark whose trials measure 1 ms, 2 ms, 3 ms and so on. `times` multiplies these samples. */
const counting = (also: (run: BenchRun, trial: number) => void = () => undefined, times = 1): Bench => ({
  trials: 4,
  nodes: [3],
  nodesMin: 1,
  cases: [],
  sync: "none",
  async run(run) {
    for (let trial = 1; trial <= run.options.trials && !run.signal.aborted; trial += 1) {
      run.record.spread("wait", "ms").add(trial * times);
      also(run, trial);
      run.progress(trial, run.options.trials);
    }
  },
  picture: (recorded) => ({ type: "distribution", title: "Wait", unit: "ms", curves: distributions(recorded, "ms") }),
});

const command = (args: readonly string[], bench = counting(), options = {}) =>
  runBenches(args, { transfer: bench }, options);

describe("the benchmark command", () => {
  test("prints each result and the host's load, and shows no progress when its output is a pipe", async () => {
    const { code, out, err } = await command(["transfer"]);
    expect([code, err]).toEqual([0, ""]);
    expect(out).toContain("wait: n 4, p50 2, p90 4, p99 4, max 4, mean 2.5 ms\n");
    expect(out).toMatch(/load [\d.]+ before, [\d.]+ after; \d+ cores, .*; node v\d+.*; sync: none\n$/);
  });

  test("prints a table of results, and leaves the p99 out of a comparison with a run that has few samples", async () => {
    const bench = { ...counting(), hasTable: true };
    const { out } = await command(["transfer", "--out", folder], bench);
    expect(out).toMatch(/measurement +n +p50 +max +mean +unit\nwait\n +4 +2.00 +4.00 +2.50 +ms\n$/);
    const later = await command(["transfer", "--trials", "100", "--against", join(folder, "transfer.json")], bench);
    expect(later.out).toMatch(/p50 +p99\nwait\n +25.00 times \(.*\) +-\n$/);
  });

  test("shows its progress on a terminal, and erases it at the end", async () => {
    const { err } = await command(["transfer"], counting(), { isTTY: true });
    expect(err).toContain("\r4/4");
    expect(err.endsWith("\r\u001b[K")).toBe(true);
  });

  test("gives one line of JSON for --json", async () => {
    const { out } = await command(["transfer", "--json", "--trials", "2"]);
    expect(JSON.parse(out)).toMatchObject({
      bench: "transfer",
      cases: [{ name: "wait", n: 2, p50: 1, p90: 2, p99: 2, max: 2, mean: 1.5, unit: "ms" }],
      sync: "none",
      interrupted: false,
    });
    expect(Object.keys(JSON.parse(out)).sort()).toEqual(
      ["bench", "cases", "cores", "cpu", "interrupted", "load", "loadBefore", "node", "release", "sync"].sort(),
    );
  });

  test("writes samples and charts with --out, and compares a later run with them with --against", async () => {
    const first = await command(["transfer", "--trials", "300", "--out", folder]);
    expect(first.code).toBe(0);
    expect(readdirSync(folder).sort()).toEqual(["transfer.csv", "transfer.json", "transfer.png", "transfer.svg"]);
    const against = ["transfer", "--trials", "300", "--against", join(folder, "transfer.json")];
    expect((await command(against)).out).toContain(
      "wait: p50 1.00 times (within noise), p99 1.00 times (too few trials)",
    );
    expect((await command(against, counting(undefined, 3))).out).toContain("wait: p50 3.00 times (worse)");
    expect((await command([...against, "--lang", "zh"])).out).toContain("在误差之内");
    const { out, err } = await command([...against, "--json"]);
    expect(JSON.parse(out)).toMatchObject({ bench: "transfer" });
    expect(err).toContain("wait: p50 1.00 times (within noise)");
  });

  test("with --against points out that the earlier run had a different number of nodes", async () => {
    await command(["transfer", "--out", folder]);
    const against = ["transfer", "--against", join(folder, "transfer.json")];
    expect((await command(against)).out).not.toContain("differ");
    expect((await command([...against, "--nodes", "5"])).out).toContain("--nodes: 3 before, 5 now");
  });

  test("does not overwrite earlier results if it has measured nothing", async () => {
    await command(["transfer", "--out", folder]);
    const samples = readFileSync(join(folder, "transfer.json"), "utf8");
    const stop = new AbortController();
    stop.abort();
    expect((await command(["transfer", "--out", folder], counting(), { stop })).out).toContain("nothing was measured");
    expect(readFileSync(join(folder, "transfer.json"), "utf8")).toBe(samples);
  });

  test("refuses bad arguments with exit code 2 before it measures, in the requested language", async () => {
    const started = counting(() => {
      throw new Error("it has begun");
    });
    for (const args of [
      ["transfer", "--trials", "x"],
      ["transfer", "--trials", "-5"],
      ["transfer", "--against", join(folder, "none.json")],
      ["tranfser"],
    ])
      expect((await command(args, started)).code).toBe(2);
    expect((await command(["tranfser", "--lang", "zh"])).err).toContain("是不是想写 transfer");
  });

  test("reports the samples so far when it is stopped", async () => {
    const stop = new AbortController();
    const stopping = counting((_, trial) => {
      if (trial === 2) stop.abort();
    });
    const { code, out } = await command(["transfer", "--out", folder], stopping, { stop });
    expect(code).toBe(0);
    expect(out).toContain("stopped early");
    expect(out).toContain("wait: n 2,");
    expect(existsSync(join(folder, "transfer.json"))).toBe(true);
  });

  describe("when it is stopped after two trials", () => {
    const fileOf = (name: string): string => join(folder, name);
    const FILES = ["transfer.csv", "transfer.json", "transfer.png", "transfer.svg"];
    const contents = (): string[] => FILES.map((name) => readFileSync(fileOf(name), "base64"));
    const samplesIn = (name: string): number[] => JSON.parse(readFileSync(fileOf(name), "utf8")).cases[0].samples;

    function stopped(...args: string[]) {
      const stop = new AbortController();
      const stopping = counting((_, trial) => {
        if (trial === 2) stop.abort();
      });
      return command(["transfer", "--out", folder, ...args], stopping, { stop });
    }

    function linkTo(file: string): string {
      symlinkSync(file, fileOf("link"));
      return fileOf("link");
    }

    test.each([
      ["a relative path", (file: string) => relative(".", file)],
      ["a symbolic link", linkTo],
    ])("keeps the baseline that --against names by %s, and says where its own files are", async (_, pathTo) => {
      await command(["transfer", "--out", folder]);
      const before = contents();
      const against = pathTo(fileOf("transfer.json"));
      const { err } = await stopped("--against", against);
      expect(contents()).toEqual(before);
      expect(samplesIn("transfer-interrupted.json")).toEqual([1, 2]);
      expect(err).toContain(`${against} was kept`);
      for (const name of FILES) expect(err).toContain(fileOf(name.replace(".", "-interrupted.")));
    });

    test("writes under the usual name if --against names another file", async () => {
      await command(["transfer", "--out", folder]);
      writeFileSync(fileOf("copy.json"), readFileSync(fileOf("transfer.json")));
      await stopped("--against", fileOf("copy.json"));
      expect(readdirSync(folder).sort()).toEqual(["copy.json", ...FILES]);
      expect(samplesIn("transfer.json")).toEqual([1, 2]);
    });

    test("a later comparison says that its baseline was interrupted, until a complete run replaces it", async () => {
      await stopped();
      const again = ["transfer", "--out", folder, "--against", fileOf("transfer.json")];
      expect((await command(again)).out).toContain("the earlier run was interrupted");
      expect(samplesIn("transfer.json")).toEqual([1, 2, 3, 4]);
      expect((await command(again)).out).not.toContain("interrupted");
    });
  });

  test("prints the samples so far before it fails", async () => {
    const failing = counting((_, trial) => {
      if (trial === 3) throw new Error("the cluster is gone");
    });
    const { code, out, err } = await command(["transfer"], failing);
    expect(code).toBe(1);
    expect(err).toContain("the cluster is gone");
    expect(out).toContain("wait: n 3,");
  });

  test("exits with 1 and names the folder if --out cannot be written", async () => {
    const { code, err } = await command(["transfer", "--out", "/dev/null/nowhere"]);
    expect(code).toBe(1);
    expect(err).toContain("--out /dev/null/nowhere: ");
  });

  test("prints its help in English and in Chinese", async () => {
    expect((await command(["--help"])).out).toContain("Usage: npm run bench --");
    expect((await command(["transfer", "--help", "--lang=zh"])).out).toContain("领导权移交");
  });
});

test("the profile summary counts only this run's profiles, and not earlier ones in the same folder", () => {
  const leave = (name: string, functionName: string, tookUs: number): void => {
    const nodes = [{ id: 1, callFrame: { functionName, url: "", lineNumber: 0 } }];
    writeFileSync(join(folder, name), JSON.stringify({ nodes, samples: [1], timeDeltas: [tookUs] }));
  };
  leave("one.cpuprofile", "earlier", 9000);
  const before = profilesIn(folder);
  leave("two.cpuprofile", "now", 1000);
  expect(topOfProfiles(folder, before, 9)).toEqual(["100.0 %        1 ms  now"]);
  expect(profilesIn(join(folder, "none"))).toEqual([]);
});
