// Runs each kind of catcher against a mutant. The edits are applied while the code is loaded, so no source file changes.
//
// A catcher's result is { outcome, detail }, plus `seed`, `seeds` and `checker` where they apply. The outcome is "failed" if the
// catcher found a problem, "passed" if it found none, and "invalid" if the run proves nothing.
import { mkdtempSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { bundleClusterWorkers, bundleModules, moduleOptions } from "../../scripts/bundles.mjs";
import { ROOT } from "../../scripts/project.mjs";
import { applyEdits } from "./catalogue.mjs";
import { lastJsonLine, runNode } from "./processes.mjs";

/** A mutant can make a test or a scenario loop forever. A run that takes longer than this has failed. */
const RUN_TIMEOUT_MS = 120_000;

/** These errors mean that an edit uses a name that no longer exists, so the mutant is not the bug that it describes. */
const BROKEN_EDIT = /ReferenceError|SyntaxError|is not defined|is not a function/;

const CHAOS_FLAGS = "--size 5 --election-timeout 150-300 --heartbeat 40 --chaos brutal --json --log-level silent";

const TIMED_OUT = { outcome: "failed", detail: `The run did not end within ${RUN_TIMEOUT_MS / 1000} s.` };

const failure = (detail, fields = {}) => ({
  outcome: BROKEN_EDIT.test(detail) ? "invalid" : "failed",
  detail: detail.split("\n")[0],
  ...fields,
});

function mutatingPlugin(mutant) {
  const { sources } = applyEdits(mutant);
  const load = ({ path }) => (sources.has(path) ? { contents: sources.get(path), loader: "ts" } : undefined);
  return { name: "mutant", setup: (bundler) => bundler.onLoad({ filter: /\.ts$/ }, load) };
}

export class Catchers {
  #folder;
  #options;
  #simulators = new Map();

  /** `folder` is for temporary files. `options` are the runner's options. */
  constructor(folder, options) {
    this.#folder = folder;
    this.#options = options;
  }

  /** Runs `catcher`. If `search` is true and the known seed finds nothing, further seeds are tried. */
  async run(mutant, catcher, { search }) {
    try {
      if (catcher.kind === "unit") return await this.#runUnitTest(mutant, catcher);
      if (catcher.kind === "scenario") return await this.#runScenario(mutant, catcher);
      const ranges = this.#seedRanges(catcher, search);
      return await (catcher.kind === "seeds"
        ? this.#runSeeds(mutant, ranges, catcher.profile)
        : this.#runChaos(mutant, ranges));
    } catch (error) {
      return { outcome: "invalid", detail: error.message };
    }
  }

  /** Bundles the program `entry` with the mutant's edits, and returns the path of the bundle. */
  async bundle(mutant, entry) {
    const outfile = join(this.#newFolder(), "program.mjs");
    const options = moduleOptions("mutant", [mutatingPlugin(mutant)]);
    await build({ ...options, entryPoints: [entry], outfile, logLevel: "silent" });
    return outfile;
  }

  /** Returns the path of simulator.ts, which is bundled once for each mutant. */
  simulator(mutant) {
    if (!this.#simulators.has(mutant)) this.#simulators.set(mutant, this.bundle(mutant, "test/mutants/simulator.ts"));
    return this.#simulators.get(mutant);
  }

  #newFolder() {
    return mkdtempSync(join(this.#folder, "run-"));
  }

  /** Returns the seeds to try as [first seed, count]. With --seed or --faults, the known seed is not used. */
  #seedRanges({ kind, seed: knownSeed }, search) {
    const { seed, seeds, faults } = this.#options;
    if (!search) return [[knownSeed, 1]];
    const range = [seed ?? 1, seeds ?? (kind === "chaos" ? 12 : 5000)];
    return seed === undefined && faults === undefined ? [[knownSeed, 1], range] : [range];
  }

  async #runUnitTest(mutant, { file, titles }) {
    const report = join(this.#newFolder(), "report.json");
    const pattern = titles.map((title) => title.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")).join("|");
    const vitest = ["node_modules/vitest/vitest.mjs", "run", "--mode=soak", "--no-cache", "--testTimeout=30000", file];
    const flags = [`--testNamePattern=${pattern}`, "--bail=1", "--reporter=json", `--outputFile=${report}`];
    const env = { GRAFT_MUTANT_EDITS: JSON.stringify(mutant.edits) };
    if ((await runNode([...vitest, ...flags], { timeoutMs: RUN_TIMEOUT_MS, env })).timedOut) return TIMED_OUT;
    const { testResults } = JSON.parse(readFileSync(report, "utf8"));
    const tests = testResults.flatMap(({ assertionResults }) => assertionResults);
    const failed = tests.find(({ status }) => status === "failed");
    if (failed !== undefined) return failure(`${failed.fullName}: ${failed.failureMessages[0]?.split("\n")[0]}`);
    if (tests.some(({ status }) => status === "passed")) return { outcome: "passed", detail: "" };
    return { outcome: "invalid", detail: `No test with this title has run. ${testResults[0]?.message ?? ""}` };
  }

  async #runScenario(mutant, { file }) {
    const args = [await this.simulator(mutant), "scenario", join(ROOT, file), String(this.#options.seed ?? 1)];
    const run = await runNode(args, { timeoutMs: RUN_TIMEOUT_MS });
    if (run.timedOut) return TIMED_OUT;
    const { problem } = lastJsonLine(run);
    return problem === null ? { outcome: "passed", detail: "" } : failure(problem);
  }

  async #runSeeds(mutant, ranges, profile = "") {
    const args = [await this.simulator(mutant), "seeds", JSON.stringify(ranges), this.#options.faults ?? profile];
    const { problem, ...fields } = lastJsonLine(await runNode(args, { timeoutMs: null }));
    return problem === null
      ? { outcome: "passed", detail: `${fields.seeds} seeds`, ...fields }
      : failure(problem, fields);
  }

  async #runChaos(mutant, ranges) {
    const outdir = this.#newFolder();
    for (const bundle of [bundleModules, bundleClusterWorkers])
      await bundle("mutant", { outdir, plugins: [mutatingPlugin(mutant)], sourcemap: false });
    const command = [join(outdir, "cluster.js"), ...CHAOS_FLAGS.split(" "), "--duration", this.#options.duration];
    const seeds = ranges.flatMap(([first, count]) => Array.from({ length: count }, (_, index) => first + index));
    for (const [index, seed] of seeds.entries()) {
      const summary = lastJsonLine(await runNode([...command, "--seed", String(seed)], { timeoutMs: null }));
      if (summary.verdict === undefined) throw new Error(`The run gave no verdict: ${JSON.stringify(summary)}`);
      if (summary.verdict !== "violated") continue;
      const [{ checker, what }] = summary.violations;
      return failure(what, { seed, seeds: index + 1, checker });
    }
    return { outcome: "passed", detail: `${seeds.length} seeds`, seeds: seeds.length };
  }
}
