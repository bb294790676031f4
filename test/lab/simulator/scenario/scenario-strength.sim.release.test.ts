/**
 * Scenarios pass with other seeds, and fail with the deliberate bugs (mutants) that test/mutants/catalogue says they
 * catch. Except in `npm run soak`, only a sample of each runs.
 */
import { execFile } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { parseScenario } from "../../../../src/lab/scenario/language/parse.ts";
import { simulateScenario } from "../../../../src/lab/simulator/scenario/backend.ts";
import { LEADER_FLAP } from "../../../long/scenario-files.ts";
import { readCatalogue } from "../../../mutants/catalogue.mjs";
import { repeats } from "../../../support/repeats.ts";

const runner = fileURLToPath(new URL("../../../mutants/run.mjs", import.meta.url));
const folder = fileURLToPath(new URL("../../../scenarios", import.meta.url));

const sampleOf = (names: readonly string[]): string[] => names.filter((_, at) => at % repeats(6, 1) === 0);

test(`${LEADER_FLAP} passes`, async () => {
  const scenario = parseScenario(readFileSync(`${folder}/${LEADER_FLAP}`, "utf8"));
  expect(await simulateScenario(scenario, { seed: 1 })).toMatchObject({ failure: null, warnings: [] });
});

test("scenarios pass with other seeds, which vary the timing of messages and disks", {
  timeout: 1_200_000,
}, async () => {
  const failures: unknown[] = [];
  for (const file of sampleOf(readdirSync(folder).filter((name) => name.endsWith(".scenario")))) {
    const scenario = parseScenario(readFileSync(`${folder}/${file}`, "utf8"));
    for (let seed = 2; seed < repeats(3, 6); seed++) {
      const { failure, warnings } = await simulateScenario(scenario, { seed });
      if (failure !== null || warnings.length > 0) failures.push({ file, seed, failure, warnings });
    }
  }
  expect(failures).toEqual([]);
});

test("a scenario fails when the deliberate bug (mutant) that it is meant to catch is put into the code", {
  timeout: 900_000,
}, async () => {
  const caught = readCatalogue().filter(({ catchers }) => catchers.some(({ kind }) => kind === "scenario"));
  const args = [runner, "--kind", "scenario", "--only", sampleOf(caught.map(({ name }) => name)).join(), "--json"];
  const { stdout } = await promisify(execFile)(process.execPath, args).catch((error: { stdout: string }) => error);
  const { mutants }: { mutants: readonly { caught: boolean }[] } = JSON.parse(stdout);
  expect(mutants.length).toBeGreaterThanOrEqual(repeats(8, 50));
  expect(mutants.filter(({ caught }) => !caught)).toEqual([]);
});
