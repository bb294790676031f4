import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { testFolder } from "../support/live-cluster.ts";
import { caughtRuns } from "./caught-runs.mjs";

const RUN = { mutant: { edits: [{ find: "a", replace: "b" }] }, catcher: { kind: "unit", file: "catcher.ts" } };

async function projectWithCaughtRun(): Promise<string> {
  const root = await testFolder();
  for (const folder of ["src", "workers"]) mkdirSync(join(root, folder));
  for (const file of ["src/a.ts", "catcher.ts"]) writeFileSync(join(root, file), "a");
  caughtRuns({}, root).add(RUN);
  return root;
}

test("--resume skips a mutant that was already caught, unless the mutant or the run's settings have changed", async () => {
  const root = await projectWithCaughtRun();
  expect(caughtRuns({}, root).has(RUN)).toBe(true);
  expect(caughtRuns({}, root).has({ ...RUN, mutant: { edits: [] } })).toBe(false);
  expect(caughtRuns({ seeds: 9 }, root).has(RUN)).toBe(false);
});

test.each([
  ["src/a.ts", false],
  ["catcher.ts", false],
  ["another-test.ts", true],
])(
  "--resume tests a caught mutant again only if the source or the test that caught it has changed (file: %s, skipped: %s)",
  async (file, isCaught) => {
    const root = await projectWithCaughtRun();
    writeFileSync(join(root, file), "changed");
    expect(caughtRuns({}, root).has(RUN)).toBe(isCaught);
  },
);
