/** Every test file runs exactly once in CI: either before each merge, or before each release. */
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

test("every file that is named like a test belongs to exactly one Vitest project", () => {
  const files = ["src", "workers", "bench", "scripts", "test"]
    .flatMap((folder) => readdirSync(join(ROOT, folder), { recursive: true }).map((name) => `${folder}/${name}`))
    .map(withSlashes)
    // `npm run check:package` runs the files in test/package, in a project that has installed the package.
    .filter((path) => /\.(test|spec)\.[cm]?[jt]sx?$/.test(path) && !path.startsWith("test/package/"));
  expect(listed.map(({ path }) => path).sort()).toEqual(files.sort());
});

test("no test file has an unknown suffix, or its tier before its kind, because it would silently run in another project", () => {
  const named = /\/[^./]+(\.\d[^./]*)*(\.(sim|live|alone))?(\.(gate|release))?\.test\.ts$/;
  expect(listed.filter(({ path }) => !named.test(path))).toEqual([]);
});

test("no unit test simulates a scenario, because a real timer that another one has left would fail it", () => {
  const units = listed.filter(({ project }) => project.endsWith("-unit")).map(({ path }) => path);
  expect(units.filter((path) => /^import .*\bsimulateScenario\b/m.test(read(path)))).toEqual([]);
});

test("each Vitest project is run by exactly one command of .ci/run or npm test", () => {
  const commands = `${JSON.parse(read("package.json")).scripts.test}\n${read(".ci/run")}`;
  const patterns = [...commands.matchAll(/--project ["']?([a-z*-]+)/g)].map(
    ([, pattern]) => new RegExp(`^${pattern.replace("*", ".*")}$`),
  );
  const projects = [...new Set(listed.map(({ project }) => project))];
  expect(projects.filter((project) => patterns.filter((pattern) => pattern.test(project)).length !== 1)).toEqual([]);
});

test("the gate requests and runs each of its stages", () => {
  const script = read(".ci/run");
  const defined = [...script.matchAll(/^stage_(\w+)\(\)/gm)].map(([, name]) => name).sort();
  const [, gate] = /^gate=\((.*)\)$/m.exec(script);
  const run = [...script.matchAll(/^ *run_stages (.*)$/gm)].flatMap(([, names]) => names.split(" "));
  expect([...gate.split(" "), "install", "release", "mutants"].sort()).toEqual(defined);
  expect([...run, "install"].sort()).toEqual(defined);
});

test("the GitHub workflow has a job for each stage that .ci/run runs before a merge", () => {
  const stages = [...read(".ci/run").matchAll(/^stage_(\w+)\(\)/gm)].map(([, name]) => name);
  const [, jobs] = /\|\| '(\[.*\])'/.exec(read(".github/workflows/ci.yml"));
  expect([...JSON.parse(jobs), "install", "release", "mutants"].sort()).toEqual(stages.sort());
});
