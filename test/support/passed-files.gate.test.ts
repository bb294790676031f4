import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { testFolder } from "./live-cluster.ts";

const VITEST = join(import.meta.dirname, "../../node_modules/vitest/vitest.mjs");

const CONFIG = `
import PassedFiles, { passedFiles } from ${JSON.stringify(join(import.meta.dirname, "passed-files.ts"))};
const exclude = passedFiles(process.env.GRAFT_PASSED);
export default { test: { globals: true, exclude, reporters: [new PassedFiles()] } };`;

const FILES = {
  passes: 'test("t", () => {});',
  edited: 'test("t", () => {});',
  fails: 'test("t", () => expect(1).toBe(2));',
  skips: 'test("t", () => {}); test.skip("u", () => {});',
  rejects: 'test("t", () => { Promise.reject(new Error("lost")); return new Promise(setImmediate); });',
};

test("a second run repeats only the files that have failed, skipped a test, left an error unhandled or been edited", async () => {
  const root = await testFolder();
  const write = (name: string, text: string): void => {
    const noteRun = `import { appendFileSync } from "node:fs"; appendFileSync("runs", "${name} ");`;
    writeFileSync(join(root, `${name}.test.js`), `${noteRun}\n${text}`);
  };
  const run = (): string[] => {
    writeFileSync(join(root, "runs"), "");
    spawnSync(process.execPath, [VITEST, "run"], { cwd: root, env: { ...process.env, GRAFT_PASSED: "passed" } });
    return readFileSync(join(root, "runs"), "utf8").trim().split(" ").sort();
  };
  writeFileSync(join(root, "vitest.config.mjs"), CONFIG);
  for (const [name, text] of Object.entries(FILES)) write(name, text);
  expect(run()).toEqual(Object.keys(FILES).sort());
  write("edited", 'test("another", () => {});');
  expect(run()).toEqual(["edited", "fails", "rejects", "skips"]);
});
