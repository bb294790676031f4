import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";

const ROOT = join(import.meta.dirname, "../../../..");
const cwd = mkdtempSync(join(tmpdir(), "graft-test-"));
afterAll(() => rmSync(cwd, { recursive: true }));

const simulate = (...args: string[]) =>
  spawnSync(process.execPath, [join(ROOT, "dist/graft.js"), "simulate", "--app", ...args], { cwd, encoding: "utf8" });

function module(source: string): string {
  writeFileSync(join(cwd, "app.mjs"), `${source}\nexport const options = { seeds: 3, forMs: 0, calmMs: 100 };`);
  return "app.mjs";
}

test("the example's failure is told, drawn and printed as JSON", () => {
  const { status, stdout, stderr } = simulate(join(ROOT, "examples/simulated-payments.js"), "--json", "--threads", "1");
  const { failure } = JSON.parse(stdout);
  expect([status, failure.reason, failure.process]).toEqual([1, "error", "check"]);
  expect(stderr).toContain(`--seed ${failure.seed}`);
  expect(stderr).toMatch(/pays (invoice\/\d)\n.*pays \1\n/s);
  const picture = readFileSync(join(cwd, failure.picture), "utf8");
  for (const part of [">replica-3<", "<title>invoice/", "pays invoice/"]) expect(picture).toContain(part);
});

test("a pass counts the seeds that the module asks for", () => {
  const { status, stdout } = simulate(
    module("export default () => ({ replica() {} });"),
    "--threads",
    "2",
    "--lang",
    "en",
  );
  expect([status, stdout]).toEqual([0, "3 seeds passed, with 0 faults, 0 lost claims and 0 uncertain writes.\n"]);
});

test("a module that requires the package recognizes the errors of its client by instanceof", () => {
  const file = module(`
    import { createRequire } from "node:module";
    const { GraftError } = createRequire(import.meta.url)(${JSON.stringify(join(ROOT, "dist/index.cjs"))});
    class OwnError extends GraftError {}
    export default () => ({
      replica() {},
      async check({ graft }) {
        const error = await graft.kv.get(5).catch((error) => error);
        return error instanceof GraftError && !(error instanceof OwnError) && !(new Error() instanceof GraftError);
      },
    });`);
  expect(simulate(file, "--threads", "1")).toMatchObject({ status: 0 });
});

test("with --json, what the application prints goes to the standard error", () => {
  const file = module('export default () => ({ replica: () => console.log("hello") });');
  const { stdout, stderr } = simulate(file, "--json", "--threads", "1");
  expect([JSON.parse(stdout).seeds, stderr]).toEqual([3, expect.stringContaining("hello")]);
});

test("the first Response of a process is no real I/O", () => {
  const file = module('export default () => ({ replica: () => new Response("{}").json() });');
  expect(simulate(file, "--threads", "1").status).toBe(0);
});

test("a story can be Chinese, and a log line stays text in the picture", () => {
  const file = module('export default () => ({ replica({ log }) { log("<script>\\x1b"); throw "&"; } });');
  const { stderr } = simulate(file, "--seed", "7", "--lang", "zh", "--picture", "a.svg");
  expect(stderr).toContain("种子 7 失败");
  expect(readFileSync(join(cwd, "a.svg"), "utf8")).toContain("&#60;script&#62;\\x1b");
});

test("a loop of promises that ends its thread fails its seed", () => {
  const file = module("export default () => ({ async replica() { for (;;) await null; } });");
  const { status, stdout } = simulate(file, "--seed", "4", "--json");
  expect([status, JSON.parse(stdout).failure]).toMatchObject([
    1,
    { seed: 4, error: "replica-1 is in an endless loop" },
  ]);
});

test.each(["export default 5;", "export default () => 5;", "not JavaScript"])(
  "the module `%s` is wrong usage",
  (source) => {
    const { status, stderr } = simulate(module(source), "--threads", "1");
    expect([status, stderr]).toEqual([2, expect.stringContaining("--app app.mjs")]);
  },
);
