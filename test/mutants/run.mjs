// Puts each deliberate bug (mutant) of the catalogue into the code, one at a time, and checks that its catchers detect
// it. A catcher is a unit test, a seeded simulation, a scenario or a chaos run. Exits with code 1 if a mutant survives,
// or if its edits no longer apply. See docs/internals/verification.md.
import { spawnSync } from "node:child_process";
import { rmSync } from "node:fs";
import { updateGeneratedCode } from "../../scripts/generated-code.mjs";
import { withScratchFolder } from "../../scripts/project.mjs";
import { LATEST_RELEASE, RELEASES } from "../../scripts/releases.mjs";
import { MIXED, misfits, readCatalogue } from "./catalogue.mjs";
import { Catchers } from "./catchers.mjs";
import { caughtRuns } from "./caught-runs.mjs";
import { changedMutants } from "./changed.mjs";
import { parseOptions, requireOneOf, USAGE, UsageError } from "./options.mjs";
import { killChildren, lastJsonLine, mapConcurrently, runNode } from "./processes.mjs";

const UNCHANGED = { name: "unchanged", edits: [] };

const print = (line) => process.stdout.write(`${line}\n`);

/**
 * Returns the mutants that the command line selects. Each keeps only those of its checks (`catchers`) that are of the
 * selected kinds.
 */
function select(catalogue, { names, words, kinds }) {
  const known = catalogue.map(({ name }) => name);
  for (const name of names ?? []) requireOneOf("only", name, known);
  const selected = catalogue
    .filter(({ name }) => names?.includes(name) ?? true)
    .filter(({ area, name, description }) => words.every((word) => `${area} ${name} ${description}`.includes(word)))
    .map((mutant) => ({ ...mutant, catchers: mutant.catchers.filter(({ kind }) => kinds.includes(kind)) }))
    .filter(({ catchers }) => catchers.length > 0);
  if (selected.length === 0)
    throw new UsageError(`No selected mutant has a catcher of the kind ${kinds.join(" or ")}.`);
  return selected;
}

/** Runs the model check on each mutant. Returns whether it found every one. */
async function searchModel(mutants, catchers, { depth, lang, json }) {
  const args = ["--model", "--depth", depth, "--lang", lang, ...(json ? ["--json"] : [])];
  let allFound = true;
  for (const mutant of mutants) {
    if (!json) print(`${mutant.name}: ${mutant.description}`);
    const command = await catchers.bundle(mutant, "src/cli/bin/simulate.ts");
    const { status } = spawnSync(process.execPath, [command, ...args], { stdio: "inherit" });
    allFound &&= status === 1;
  }
  return allFound;
}

/**
 * Returns a function that runs a mutant's test or simulation on the unchanged code, because one that fails there would
 * seem to catch any mutant. Each seed and scenario runs once. So does each test file, with all the titles that
 * `mutants` name in it.
 */
function baselineRunner(catchers, mutants) {
  const results = new Map();
  const all = mutants.flatMap((mutant) => mutant.catchers);
  return (catcher) => {
    const key = `${catcher.kind} ${catcher.file ?? catcher.seed} ${catcher.profile}`;
    const titles = all.filter(({ file }) => file === catcher.file).flatMap((other) => other.titles ?? []);
    if (!results.has(key)) results.set(key, catchers.run(UNCHANGED, { ...catcher, titles }));
    return results.get(key);
  };
}

function describe({ name, kind, target, caught, outcome, detail, seed, checker }, progress) {
  const verdict = caught ? "caught" : outcome === "passed" ? "SURVIVED" : "INVALID";
  const found = caught && seed !== null ? `seed ${seed}, ${checker}: ` : "";
  const finding = `${found}${detail}`.slice(0, 200);
  return `${verdict.padEnd(8)} ${name} (${kind}: ${target}) [${progress}]\n         ${finding}`.trimEnd();
}

/** Runs each mutant against every test or simulation that must catch it. Returns whether all of them did. */
async function runCatchers(mutants, catchers, options) {
  const caughtEarlier = caughtRuns([options.seed, options.seeds, options.faults, options.duration]);
  const all = mutants.flatMap((mutant) => mutant.catchers.map((catcher) => ({ mutant, catcher })));
  const runs = options.resume ? all.filter((run) => !caughtEarlier.has(run)) : all;
  let finished = all.length - runs.length;
  if (finished > 0 && !options.json) print(`${finished} of ${all.length} catchers succeeded in an earlier run.`);
  const runBaseline = baselineRunner(catchers, mutants);
  const runOne = async ({ mutant, catcher }) => {
    const startedMs = performance.now();
    let result = await catchers.run(mutant, catcher);
    if (result.outcome === "failed") {
      const { outcome, detail } = await runBaseline({ ...catcher, seed: result.seed });
      if (outcome !== "passed") result = { outcome: "invalid", detail: `It also fails without the mutant: ${detail}` };
    }
    const { kind, target } = catcher;
    const { outcome, detail, seed = null, seeds = null, checker = null } = result;
    const caught = outcome === "failed";
    const ms = Math.round(performance.now() - startedMs);
    const row = { name: mutant.name, kind, target, caught, outcome, detail, checker, seed, seeds, ms };
    if (caught) caughtEarlier.add({ mutant, catcher });
    finished += 1;
    if (!options.json) print(describe(row, `${finished} of ${all.length} after ${Math.round(process.uptime())} s`));
    return row;
  };
  // A chaos run is a live cluster, whose timing must not depend on the other runs.
  const isLive = ({ catcher }) => catcher.kind === "chaos";
  const computed = runs.filter((run) => !isLive(run));
  const rows = [
    ...(await mapConcurrently(computed, options.jobs, runOne)),
    ...(await mapConcurrently(runs.filter(isLive), 1, runOne)),
  ];
  const missed = [...new Set(rows.filter(({ caught }) => !caught).map(({ name }) => name))];
  if (options.json) print(JSON.stringify({ mutants: rows }));
  else print(`\n${mutants.length - missed.length} of ${mutants.length} mutants were caught.`);
  if (!options.json && missed.length > 0) print(`Not caught: ${missed.join(",")}`);
  return missed.length === 0;
}

async function runInFolder(folder, mutants, options) {
  // The children have process groups of their own, so Ctrl-C does not reach them.
  process.on("exit", () => {
    killChildren();
    rmSync(folder, { recursive: true, force: true });
  });
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => process.exit(130));
  const catchers = new Catchers(folder, options);
  const searches = mutants.flatMap((mutant) => mutant.catchers).filter(({ kind }) => kind === "seeds");
  const named = [options.faults ?? MIXED, ...searches.map(({ profile }) => profile)].filter((name) => name !== MIXED);
  if (named.length > 0) {
    const { profiles } = lastJsonLine(
      await runNode([await catchers.simulator(UNCHANGED), "profiles"], { timeoutMs: null }),
    );
    for (const profile of named) requireOneOf("faults", profile, [MIXED, ...profiles]);
  }
  return options.model ? searchModel(mutants, catchers, options) : runCatchers(mutants, catchers, options);
}

/** Returns the exit code. */
async function main(args) {
  const options = parseOptions(args);
  if (options.help) {
    print(USAGE);
    return 0;
  }
  const catalogue = readCatalogue();
  const changed = options.changed ? changedMutants(catalogue, RELEASES[LATEST_RELEASE]).map(({ name }) => name) : null;
  const mutants = select(catalogue, options).filter(({ name }) => changed?.includes(name) ?? true);
  const problems = misfits(mutants);
  if (problems.length > 0) {
    process.stderr.write(`${problems.join("\n\n")}\n`);
    return 1;
  }
  if (options.check) {
    print(`${mutants.length} mutants fit`);
    return 0;
  }
  await updateGeneratedCode();
  return (await withScratchFolder((folder) => runInFolder(folder, mutants, options))) ? 0 : 1;
}

try {
  process.exitCode = await main(process.argv.slice(2));
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 2;
}
