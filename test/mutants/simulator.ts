/**
 * The program that the mutant runner bundles together with a mutant's edits. The first argument selects what runs:
 *
 *     seeds RANGES PROFILE   seeds until one fails; RANGES is JSON, a list of [first seed, count]
 *     scenario FILE SEED     one scenario
 *     profiles               nothing; lists the fault profiles
 *
 * The result is one line of JSON, in which `problem` is null if nothing was found.
 */
import { readFileSync } from "node:fs";
import { parseScenario } from "../../src/lab/scenario/language/parse.ts";
import { PROFILE_NAMES } from "../../src/lab/simulator/faults/profiles.ts";
import { simulateScenario } from "../../src/lab/simulator/scenario/backend.ts";
import { simulate } from "../../src/lab/simulator/search/run.ts";

/** The current seed and the number of seeds begun, which an uncaught exception must report too. */
const progress: { seed?: number; seeds: number } = { seeds: 0 };

function finish(result: object): void {
  process.stdout.write(`${JSON.stringify({ ...progress, ...result })}\n`, () => process.exit(0));
}

async function runSeeds(ranges: readonly [number, number][], profile: string | null): Promise<object> {
  for (const [first, count] of ranges)
    for (let seed = first; seed < first + count; seed++) {
      progress.seed = seed;
      progress.seeds += 1;
      const [violation] = (await simulate({ seed, nodes: null, profile })).violations;
      if (violation !== undefined) return { checker: violation.checker, problem: violation.what };
    }
  return { checker: null, problem: null };
}

async function runScenario(file: string, seed: number): Promise<object> {
  const { failure } = await simulateScenario(parseScenario(readFileSync(file, "utf8")), { seed });
  return { problem: failure === null ? null : JSON.stringify(failure) };
}

const [task, ...args] = process.argv.slice(2);
if (task === "profiles") finish({ profiles: PROFILE_NAMES });
else {
  for (const event of ["uncaughtException", "unhandledRejection"])
    process.on(event, (error) => finish({ checker: "exception", problem: String(error) }));
  const [first = "", second = ""] = args;
  finish(await (task === "seeds" ? runSeeds(JSON.parse(first), second || null) : runScenario(first, Number(second))));
}
