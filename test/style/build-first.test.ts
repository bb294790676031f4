/** A run builds the bundles only if one of its test files needs them. */
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { needsBundles } from "../support/build-first.ts";

const needs = (...files: string[]): boolean =>
  needsBundles(files.map((file) => fileURLToPath(new URL(`../${file}`, import.meta.url))));

test("the unit tests of the core, the driver and the store need no bundles", () => {
  expect(
    needs("lib/raft/core/paper-6-membership.test.ts", "lib/raft/driver/promises.test.ts", "lib/store/store.test.ts"),
  ).toBe(false);
});

test.each([
  ["runs a command", "e2e/cli.test.ts"],
  ["starts a worker through the sources", "lab/cluster/lab-worker.test.ts"],
])("a test that %s needs the bundles", (_, file) => {
  expect(needs("lib/store/store.test.ts", file)).toBe(true);
});
