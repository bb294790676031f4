// Parses the command line of the mutant runner. docs/internals/verification.md describes the options.
import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";
import { KINDS } from "./catalogue.mjs";

const SWITCHES = ["mutants", "scenarios", "model", "check", "json", "write-seeds", "write-docs", "help"];
const VALUES = ["only", "kind", "seed", "seeds", "faults", "jobs", "duration", "depth", "lang"];

export const USAGE = `npm run test:mutants -- [WORDS] [--only NAME,NAME] [--kind ${KINDS.join(",")}] [--jobs N] [--json]
  [--seed S] [--seeds N] [--faults PROFILE] [--duration TIME] [--write-seeds] [--check]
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

/** `npm run simulate -- --mutants` passes its own flags on: --mutants selects the seeds, and --scenarios the scenarios. */
function kindsOf({ kind, scenarios, mutants, model }) {
  if (kind !== undefined) return kind.split(",").map((name) => requireOneOf("kind", name, KINDS));
  if (scenarios) return ["scenario"];
  return mutants && !model ? ["seeds"] : KINDS;
}

export function parseOptions(args) {
  const { values, positionals } = parse(args);
  // --write-docs is the earlier name of --write-seeds.
  const writeSeeds = values["write-seeds"] || values["write-docs"];
  if (writeSeeds && values.faults !== undefined)
    throw new UsageError(
      "--write-seeds cannot be combined with --faults, because the known seeds run without a profile.",
    );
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
    writeSeeds,
  };
}
