import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { testFolder } from "../support/live-cluster.ts";
import { parseCatalogue } from "./catalogue.mjs";
import { changedMutants } from "./changed.mjs";

const CATALOGUE = `[by-test] A test catches it.
src/a.ts
- a
unit: test/a.test.ts > fails

[by-seeds] Seeds catch it.
src/b.ts
- b
seeds: mixed 10
`;

const FILES = ["src/a.ts", "src/b.ts", "src/other.ts", "test/a.test.ts", "src/lab/checkers/terms.ts"];

function write(root: string, file: string, text: string): void {
  mkdirSync(dirname(join(root, file)), { recursive: true });
  writeFileSync(join(root, file), text);
}

async function releasedProject(): Promise<string> {
  const root = await testFolder();
  const git = (...args: string[]) => execFileSync("git", args, { cwd: root, stdio: "ignore" });
  for (const file of FILES) write(root, file, "released");
  write(root, "test/mutants/catalogue/all.txt", CATALOGUE);
  git("init");
  git("add", ".");
  git("-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "--no-gpg-sign", "--message", "release");
  return root;
}

const namesOfChanged = (catalogue: string, root: string): string[] =>
  changedMutants(parseCatalogue(catalogue), "HEAD", root).map(({ name }) => name);

test.each([
  ["src/other.ts", []],
  ["src/a.ts", ["by-test"]],
  ["test/a.test.ts", ["by-test"]],
  ["src/b.ts", ["by-seeds"]],
  ["src/lab/checkers/terms.ts", ["by-seeds"]],
])("after a change of %s, --changed selects the mutants %j", async (file, names) => {
  const root = await releasedProject();
  write(root, file, "changed");
  expect(namesOfChanged(CATALOGUE, root)).toEqual(names);
});

test("--changed selects a mutant that is new, or whose entry has changed", async () => {
  const added = "\n[added] It is new.\nsrc/other.ts\n- c\nseeds: mixed 10\n";
  const catalogue = CATALOGUE.replace("> fails", "> fails too") + added;
  expect(namesOfChanged(catalogue, await releasedProject())).toEqual(["by-test", "added"]);
});
