/** Every test file runs exactly once, in the gate or in the release tier. */
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { expect, test } from "vitest";

const ROOT = join(import.meta.dirname, "../..");
const read = (path: string): string => readFileSync(join(ROOT, path), "utf8");
const withSlashes = (path: string): string => path.replaceAll("\\", "/");

const LIST = ["node_modules/vitest/vitest.mjs", "list", "--filesOnly", "--json"];
const listed = JSON.parse(execFileSync(process.execPath, LIST, { cwd: ROOT, encoding: "utf8" })).map(
  ({ file, projectName }) => ({ path: withSlashes(relative(ROOT, file)), project: projectName }),
);

test("every file that is named like a test belongs to exactly one project", () => {
  const files = ["src", "workers", "bench", "scripts", "test"]
    .flatMap((folder) => readdirSync(join(ROOT, folder), { recursive: true }).map((name) => `${folder}/${name}`))
    .map(withSlashes)
    // `npm run check:package` runs the files in test/package, in a project that has installed the package.
    .filter((path) => /\.(test|spec)\.[cm]?[jt]sx?$/.test(path) && !path.startsWith("test/package/"));
  expect(listed.map(({ path }) => path).sort()).toEqual(files.sort());
});

test("no file has an unknown suffix, which would make it a unit test", () => {
  expect(listed.filter(({ path }) => /\.(?!(sim|live|release)\.)[a-z]+\.test\.ts$/i.test(path))).toEqual([]);
});

test("exactly one command of .ci/run selects each project", () => {
  const commands = `${JSON.parse(read("package.json")).scripts.test}\n${read(".ci/run")}`;
  const patterns = [...commands.matchAll(/--project ["']?([a-z*-]+)/g)].map(
    ([, pattern]) => new RegExp(`^${pattern.replace("*", ".*")}$`),
  );
  const projects = [...new Set(listed.map(({ project }) => project))];
  expect(projects.filter((project) => patterns.filter((pattern) => pattern.test(project)).length !== 1)).toEqual([]);
});

test("the workflow has a job for each stage of the gate", () => {
  const [, stages] = /^gate=\((.*)\)$/m.exec(read(".ci/run"));
  expect(read(".github/workflows/ci.yml")).toContain(`'${JSON.stringify(stages.split(" "))}'`);
});
