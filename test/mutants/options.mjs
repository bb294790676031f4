// Parses the command line of the mutant runner, which puts deliberate bugs (mutants) into the code and checks that
// each is caught by the tests or simulations that the catalogue names for it.
//
// - `WORDS`: Selects the mutants whose catalogue file, name or description contains all the words.
// - `--only NAME,NAME`: Selects mutants by name.
// - `--kind KIND,KIND`: Runs only these kinds of check: `unit`, `seeds`, `scenario`, `chaos`.
// - `--seeds N`: Simulates up to N seeds, instead of the number that the catalogue gives for each mutant. With 0, runs
//   only the seed that last caught the mutant, or else the first seed.
// - `--seed S`, `--faults PROFILE`: Starts at seed S instead of 1, or uses another fault profile. Scenarios use S too.
// - `--duration TIME`: Sets the length of a chaos run (15s).
// - `--model --only NAME [--depth D]`: Runs the model checker, and prints the shortest path to the bug.
// - `--jobs N`: Runs N checks at a time (by default one for each core). Chaos runs always run alone.
// - `--changed`: Selects the mutants whose code or catcher has changed since the latest release.
// - `--resume`: Skips the checks that have caught their mutants in an earlier run of the same code.
// - `--check`: Only checks that the mutants' edits still apply to the code.
// - `--json`: Prints the results as one line of JSON.
//
// `npm run simulate -- --mutants` is the same runner with `--kind seeds`. With `--scenarios`
// added, the kind is `scenario`.
import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";
import { KINDS } from "./catalogue.mjs";

const SWITCHES = ["mutants", "scenarios", "model", "check", "changed", "resume", "json", "help"];
const VALUES = ["only", "kind", "seed", "seeds", "faults", "jobs", "duration", "depth", "lang"];

export const USAGE = `npm run test:mutants -- [WORDS] [--only NAME,NAME] [--kind ${KINDS.join(",")}] [--jobs N] [--json]
  [--seed S] [--seeds N] [--faults PROFILE] [--duration TIME] [--check] [--changed] [--resume]
npm run test:mutants -- --model --only NAME [--depth D]
docs/internals/verification.md (简体中文: docs/zh/internals/verification.md)`;

/** An error in the command line. The runner prints the message and exits with code 2. */
export class UsageError extends Error {}

export function requireOneOf(option, value, allowed) {
  if (!allowed.includes(value))
    throw new UsageError(`--${option} ${value} is unknown. Use one of: ${allowed.join(", ")}`);
  return value;
}

function wholeNumber(option, text, min) {
  if (text === undefined) return undefined;
  if (/^\d{1,15}$/.test(text) && Number(text) >= min) return Number(text);
  throw new UsageError(`--${option} must be a whole number of at least ${min}, but is ${text}.`);
}

function parse(args) {
  const options = Object.fromEntries([
    ...SWITCHES.map((name) => [name, { type: "boolean", default: false }]),
    ...VALUES.map((name) => [name, { type: "string" }]),
  ]);
  try {
    return parseArgs({ args, options, allowPositionals: true });
  } catch (error) {
    throw new UsageError(error.message);
  }
}

/**
 * Returns the kinds of check to run. `npm run simulate -- --mutants` passes its own flags on: --mutants selects the
 * kind `seeds`, and --scenarios the kind `scenario`.
 */
function kindsOf({ kind, scenarios, mutants, model }) {
  if (kind !== undefined) return kind.split(",").map((name) => requireOneOf("kind", name, KINDS));
  if (scenarios) return ["scenario"];
  return mutants && !model ? ["seeds"] : KINDS;
}

export function parseOptions(args) {
  const { values, positionals } = parse(args);
  return {
    ...values,
    words: positionals,
    names: values.only?.split(","),
    kinds: kindsOf(values),
    seed: wholeNumber("seed", values.seed, 0),
    seeds: wholeNumber("seeds", values.seeds, 0),
    jobs: wholeNumber("jobs", values.jobs, 1) ?? availableParallelism(),
    duration: values.duration ?? "15s",
    depth: values.depth ?? "13",
    lang: values.lang ?? "en",
  };
}
