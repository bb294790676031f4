/** Each scenario passes with further seeds, and fails with every mutant that names it in test/mutants/catalogue. */
import { execFile } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { parseScenario } from "../../src/lab/scenario/language/parse.ts";
import { simulateScenario } from "../../src/lab/simulator/script.ts";
import { repeats } from "../support/repeats.ts";

const runner = fileURLToPath(new URL("../mutants/run.mjs", import.meta.url));

test("each scenario passes with other seeds, which vary the timing of messages and disks", {
  timeout: 1_200_000,
}, async () => {
  const folder = fileURLToPath(new URL("../scenarios", import.meta.url));
  const failures: unknown[] = [];
  for (const file of readdirSync(folder).filter((name) => name.endsWith(".scenario"))) {
    const scenario = parseScenario(readFileSync(`${folder}/${file}`, "utf8"));
    for (let seed = 2; seed < repeats(3, 6); seed++) {
      const { failure } = await simulateScenario(scenario, { seed });
      if (failure !== null) failures.push({ file, seed, failure });
    }
  }
  expect(failures).toEqual([]);
});

test("each scenario passes, and fails with each mutant that names it", { timeout: 900_000 }, async () => {
  const args = [runner, "--kind", "scenario", "--json"];
  const { stdout } = await promisify(execFile)(process.execPath, args).catch((error: { stdout: string }) => error);
  const { mutants }: { mutants: readonly { caught: boolean }[] } = JSON.parse(stdout);
  expect(mutants.length).toBeGreaterThanOrEqual(50);
  expect(mutants.filter(({ caught }) => !caught)).toEqual([]);
});
