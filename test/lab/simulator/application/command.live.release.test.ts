import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { transformSync } from "esbuild";
import { afterAll, describe, expect, test } from "vitest";

const ROOT = join(import.meta.dirname, "../../../..");
const GRAFT = join(ROOT, "dist/graft.js");
const cwd = mkdtempSync(join(tmpdir(), "graft-test-"));
afterAll(() => rmSync(cwd, { recursive: true }));

const simulate = (...args: string[]) =>
  spawnSync(process.execPath, [GRAFT, "simulate", "--app", ...args], { cwd, encoding: "utf8" });

function module(source: string): string {
  writeFileSync(join(cwd, "app.mjs"), `${source}\nexport const options = { seeds: 3, forMs: 0, calmMs: 1000 };`);
  return "app.mjs";
}

test("`graft simulate --app` reports the payment example's failure as a list of events, as JSON and as a picture", () => {
  const { status, stdout, stderr } = simulate(join(ROOT, "examples/simulated-payments.js"), "--json", "--threads", "1");
  const { failure } = JSON.parse(stdout);
  expect([status, failure.reason, failure.process]).toEqual([1, "error", "check"]);
  expect(stderr).toContain(`--seed ${failure.seed}`);
  expect(stderr).toMatch(/bank\.pay\('(invoice\/\d)'\) arrives.*bank\.pay\('\1'\) arrives/s);
  const picture = readFileSync(join(cwd, failure.picture), "utf8");
  for (const part of [">replica-3<", "<title>invoice/", "bank.pay('invoice/"]) expect(picture).toContain(part);
});

test("`graft simulate --app` runs as many seeds as the module's options ask for, and prints that number", () => {
  const { status, stdout } = simulate(
    module("export default () => ({ replica() {} });"),
    "--threads",
    "2",
    "--lang",
    "en",
  );
  expect([status, stdout]).toEqual([0, "3 seeds passed, with 0 faults, 0 lost claims and 0 uncertain writes.\n"]);
});

test("a simulation that passes prints how often each job ran, and warns of a job that never ran", () => {
  const file = module(`export default () => ({
    replica: ({ graft, signal }) => graft.schedule("report", { cron: "0 3 * * *" }).run(() => {}, { signal }),
  });`);
  const { status, stdout, stderr } = simulate(file, "--threads", "1", "--lang", "en");
  expect([status, stdout]).toEqual([0, expect.stringMatching(/\n\nwork +runs +struck\nschedule report +0 +0\n$/)]);
  expect(stderr).toMatch(/^Warning: .* schedule report never ran\. Pass startAt: "2030-01-02T02:59:5\dZ"/);
});

test("a simulation that passes prints the calls of each service, and warns of a fake that is not wrapped in service()", () => {
  const file = module(`export default ({ service }) => {
    const pool = service("pool", { connect: () => ({ async query() {} }) });
    return { replica: () => pool.connect() };
  };`);
  const { status, stdout, stderr } = simulate(file, "--threads", "2", "--lang", "en");
  expect([status, stdout]).toEqual([0, expect.stringMatching(/\n\nservice +calls +struck\npool +9 +0\n$/)]);
  expect(stderr).toMatch(/^Warning: .* return service\("pool\.connect", …\)\. If .* async\.\n$/);
});

test("on several threads, the text and the JSON name the methods without late requests", () => {
  const file = module(`
    export default ({ service }) => {
      const db = service("db", { transaction: (work) => work() });
      const work = () => db.transaction(() => 1);
      return { replica: ({ graft, signal }) => graft.shards("mail", 1).run(work, { signal, onError() {} }) };
    };`);
  expect(simulate(file, "--threads", "2", "--lang", "en")).toMatchObject({
    status: 0,
    stdout: expect.stringContaining("A request to db.transaction cannot arrive late"),
  });
  const { noLateRequestsAt } = JSON.parse(simulate(file, "--threads", "2", "--lang", "en", "--json").stdout);
  expect(noLateRequestsAt).toEqual(["db.transaction"]);
});

test("inside a simulation, connect() of the CommonJS build returns a simulated client", () => {
  const file = module(`
    import { createRequire } from "node:module";
    const { connect } = createRequire(import.meta.url)(${JSON.stringify(join(ROOT, "dist/index.cjs"))});
    export default () => ({
      replica: async () => (await connect({ cluster: "shop", connection: {} })).kv.put("a", "1"),
      check: async ({ graft }) => Boolean(await graft.kv.get("a")),
    });`);
  expect(simulate(file, "--threads", "1")).toMatchObject({ status: 0 });
});

test.each([
  ["a DOMException", 'throw new DOMException("no config", "NotFoundError");', "no config"],
  ["an error that holds a function", 'throw new Error("no database", { cause: { retry() {} } });', "no database"],
  ["null", "throw null;", "null"],
])(
  "an application module that throws %s while it loads is refused, and the message gives the reason",
  (_, source, reason) => {
    const { status, stdout, stderr } = simulate(module(source), "--threads", "1", "--lang", "en");
    // Node.js 26 itself prints three lines of its loader when a module throws null.
    const message = stderr.replace(/^\nnode:internal\/modules\/.*\n.*\n *\^\n/, "");
    expect([status, stdout, message]).toEqual([2, "", `--app app.mjs cannot be used: ${reason}\n`]);
  },
);

describe("a module in TypeScript that needs a loader", () => {
  const source = `enum Count { Seeds = 2 }
    export default () => ({ replica: () => console.log("hello") });
    export const options = { seeds: Count.Seeds, forMs: 0, calmMs: 100 };`;
  writeFileSync(join(cwd, "app.mts"), source);

  test("is refused with exit code 2 if there is no loader, and the message says how to add one", () => {
    const { status, stderr } = simulate("app.mts", "--threads", "1");
    expect([status, stderr]).toEqual([
      2,
      expect.stringContaining('NODE_OPTIONS="--import tsx" npx graft simulate --app app.mts'),
    ]);
  });

  test("runs with a loader that works only in the main thread", () => {
    const compiled = transformSync(source, { loader: "ts" }).code;
    const hooks = `export const load = (url, context, next) =>
      url.endsWith(".mts") ? { format: "module", source: ${JSON.stringify(compiled)}, shortCircuit: true } : next(url, context);`;
    const loader = `import { register } from "node:module";
      import { isMainThread } from "node:worker_threads";
      if (isMainThread) register("./hooks.mjs", import.meta.url);`;
    writeFileSync(join(cwd, "hooks.mjs"), hooks);
    writeFileSync(join(cwd, "loader.mjs"), loader);
    const args = [
      "--import",
      pathToFileURL(join(cwd, "loader.mjs")).href,
      GRAFT,
      "simulate",
      "--app",
      "app.mts",
      "--json",
    ];
    const { stdout, stderr } = spawnSync(process.execPath, args, { cwd, encoding: "utf8" });
    expect([JSON.parse(stdout).seeds, stderr]).toEqual([2, expect.stringContaining("hello")]);
  });
});

test("a module that loads the package with require() can recognize the simulated client's errors with instanceof", () => {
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

test("a simulated application that creates a fetch Response object is not reported for real I/O", () => {
  const file = module('export default () => ({ replica: () => new Response("{}").json() });');
  expect(simulate(file, "--threads", "1").status).toBe(0);
});

test("a failure report can be printed in Chinese, and the application's log lines are escaped in its SVG picture", () => {
  const file = module('export default () => ({ replica({ log }) { log("<script>\\x1b"); throw "&"; } });');
  const { stderr } = simulate(file, "--seed", "7", "--lang", "zh", "--picture", "a.svg");
  expect(stderr).toContain("种子 7 失败");
  expect(readFileSync(join(cwd, "a.svg"), "utf8")).toContain("&#60;script&#62;\\x1b");
});

test("an endless loop of awaits that kills the simulator's thread is reported as a failure of that seed", () => {
  const file = module("export default () => ({ async replica() { for (;;) await null; } });");
  const { status, stdout } = simulate(file, "--seed", "4", "--json");
  expect([status, JSON.parse(stdout).failure]).toMatchObject([
    1,
    { seed: 4, error: "replica-1 is in an endless loop" },
  ]);
});

test.each(["export default 5;", "export default () => 5;", "not JavaScript"])(
  "an invalid application module is refused with exit code 2: `%s`",
  (source) => {
    const { status, stderr } = simulate(module(source), "--threads", "1");
    expect([status, stderr]).toEqual([2, expect.stringContaining("--app app.mjs")]);
  },
);
