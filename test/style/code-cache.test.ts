/** Tests must never run on compiled code that is older than the bundles. */
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { testFolder } from "../support/live-cluster.ts";

test("the code cache is not used for a changed library of the same length", async () => {
  const root = await testFolder();
  const hook = join(root, "test/support/code-cache.cjs");
  const library = join(root, "dist/workers/node-library.cjs");
  const node = (...args: string[]): string => execFileSync(process.execPath, args, { encoding: "utf8" });
  cpSync(new URL("../support/code-cache.cjs", import.meta.url), hook);
  mkdirSync(dirname(library), { recursive: true });
  writeFileSync(library, 'process.stdout.write("old");');
  node(hook);
  expect(node("--require", hook, library)).toBe("old");
  writeFileSync(library, 'process.stdout.write("new");');
  expect(node("--require", hook, library)).toBe("new");
});
