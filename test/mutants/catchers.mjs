// Runs a mutant (a deliberate bug) against a catcher: the unit test, scenario, simulation or chaos run that must detect
// it. The mutant's edits are applied while the code is loaded, so no source file changes.
//
// A catcher's result is { outcome, detail }, plus `seed`, `seeds` and `checker` where they apply. The outcome is
// "failed" if the catcher found a problem, "passed" if it found none, and "invalid" if the run proves nothing.
import { mkdtempSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { bundleClusterWorkers, bundleModules, moduleOptions } from "../../scripts/bundles.mjs";
import { ROOT } from "../../scripts/project.mjs";
import { applyEdits, MIXED } from "./catalogue.mjs";
import { readLastHit, searchOrder, writeLastHit } from "./last-hits.mjs";
import { lastJsonLine, runNode } from "./processes.mjs";

/** A mutant can make a test or a scenario loop forever. A run that takes longer than this has failed. */
const RUN_TIMEOUT_MS = 120_000;

/** These errors mean that an edit uses a name that no longer exists, so the mutant is not the bug that it describes. */
const BROKEN_EDIT = /ReferenceError|SyntaxError|is not defined|is not a function/;

const CHAOS_FLAGS = "--size 5 --election-timeout 150-300 --heartbeat 40 --json --log-level silent";

const TIMED_OUT = { outcome: "failed", detail: `The run did not end within ${RUN_TIMEOUT_MS / 1000} s.` };

const failure = (detail, fields = {}) => ({
  outcome: BROKEN_EDIT.test(detail) ? "invalid" : "failed",
  detail: detail.split("\n")[0],
  ...fields,
});

function mutatingPlugin(mutant) {
  const { sources } = applyEdits(mutant);
  const load = ({ path, with: { type = "ts" } }) =>
    sources.has(path) ? { contents: sources.get(path), loader: type } : undefined;
  return { name: "mutant", setup: (bundler) => bundler.onLoad({ filter: /\.(ts|cjs)$/ }, load) };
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

  /**
   * Runs the test or simulation `catcher` on the code with the mutant's edits. If `catcher` has a `seed`, only that
   * seed is tried.
   */
  async run(mutant, catcher) {
    try {
      if (catcher.kind === "unit") return await this.#runUnitTest(mutant, catcher);
      if (catcher.kind === "scenario") return await this.#runScenario(mutant, catcher);
      return await this.#search(mutant, catcher);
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

  /** Returns the path of a bundle of simulator.ts with the mutant's edits. The bundle is built once for each mutant. */
  simulator(mutant) {
    if (!this.#simulators.has(mutant)) this.#simulators.set(mutant, this.bundle(mutant, "test/mutants/simulator.ts"));
    return this.#simulators.get(mutant);
  }

  #newFolder() {
    return mkdtempSync(join(this.#folder, "run-"));
  }

  async #search(mutant, catcher) {
    const { seed: first = 1, seeds: count = catcher.budget, faults } = this.#options;
    const isLive = catcher.kind === "chaos";
    const profile = isLive ? catcher.profile : (faults ?? catcher.profile);
    const run = (ranges) =>
      isLive ? this.#runChaos(mutant, ranges, profile) : this.#runSeeds(mutant, ranges, profile);
    if (catcher.seed !== undefined) return run([[catcher.seed, 1]]);
    const key = `${mutant.name}.${catcher.kind}.${profile}`;
    const lastHit = readLastHit(key);
    const result = await run(count === 0 ? [[lastHit || first, 1]] : searchOrder(first, count, lastHit));
    if (result.outcome === "failed") writeLastHit(key, result.seed);
    return result;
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

  async #runSeeds(mutant, ranges, profile) {
    const args = [await this.simulator(mutant), "seeds", JSON.stringify(ranges), profile === MIXED ? "" : profile];
    const { problem, ...fields } = lastJsonLine(await runNode(args, { timeoutMs: null }));
    return problem === null
      ? { outcome: "passed", detail: `${fields.seeds} seeds`, ...fields }
      : failure(problem, fields);
  }

  async #runChaos(mutant, ranges, level) {
    const outdir = this.#newFolder();
    for (const bundle of [bundleModules, bundleClusterWorkers])
      await bundle("mutant", { outdir, plugins: [mutatingPlugin(mutant)], sourcemap: false });
    const flags = [...CHAOS_FLAGS.split(" "), "--chaos", level, "--duration", this.#options.duration];
    const command = [join(outdir, "cluster.js"), ...flags];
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
