/**
 * The built package uses the installed versions of its dependencies, and does not change their global settings, on
 * which the application may rely.
 */
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { BUNDLED_PACKAGES } from "../../scripts/bundles.mjs";

const { dependencies, devDependencies } = JSON.parse(readFileSync("package.json", "utf8"));

test("the built package imports its dependencies instead of bundling them, except for comlink and nats", () => {
  const code = readdirSync("dist", { recursive: true, encoding: "utf8" })
    .filter((file) => /\.c?js$/.test(file))
    .map((file) => readFileSync(`dist/${file}`, "utf8").replaceAll("\\\n", ""))
    .join("\n");
  const isImported = (name: string) => new RegExp(`(from|import\\(|require\\()\\s*"${name}["/]`).test(code);
  expect(Object.keys(dependencies).filter((name) => !isImported(name))).toEqual(["comlink", "nats"]);
});

test.each<string>(BUNDLED_PACKAGES)(
  "the bundled package %s is pinned to an exact version, and SECURITY.md names it",
  (name) => {
    const { version } = JSON.parse(readFileSync(`node_modules/${name}/package.json`, "utf8"));
    expect(dependencies[name] ?? devDependencies[name]).toBe(version);
    for (const page of ["SECURITY.md", "SECURITY.zh-CN.md"])
      expect(readFileSync(page, "utf8")).toContain(`| \`${name}\` |`);
  },
);

test("a running cluster changes no global setting of the application's protobufjs or Comlink", () => {
  const program = `(async () => {
    const { Reader, Writer, roots } = require("protobufjs/minimal.js");
    const { transferHandlers } = require("comlink");
    const handler = transferHandlers.get("throw");
    const { startCluster } = await import("./dist/lab.js");
    const cluster = await startCluster({ size: 1, logLevel: "silent" });
    const { kv } = await cluster.connect();
    const sum = await kv.increment("n", -(2 ** 40));
    await cluster.close();
    const large = String(Reader.create(Writer.create().uint64("9007199254740993").finish()).uint64());
    console.log(JSON.stringify({ sum, large, roots, hasSameHandler: handler === transferHandlers.get("throw") }));
  })()`;
  const output = execFileSync(process.execPath, ["--eval", program], { encoding: "utf8" });
  expect(JSON.parse(output)).toEqual({ sum: -(2 ** 40), large: "9007199254740993", roots: {}, hasSameHandler: true });
}, 60_000);

test("if the application stubs Math.random with a constant, concurrent calls to a node get the right answers", () => {
  const program = `(async () => {
    const callers = new Set();
    Math.random = () => (callers.add(new Error().stack.split("\\n")[2]), 0.5);
    require("node:crypto").randomInt = () => 123456;
    const { startCluster } = await import("./dist/lab.js");
    const cluster = await startCluster({ size: 1, logLevel: "silent" });
    const { kv } = await cluster.connect({ callTimeoutMs: 30_000 });
    await Promise.all([kv.put("a", "1"), kv.put("b", "2")]);
    const entries = await Promise.all(["a", "b"].map((key) => cluster.node("n1").get(key)));
    await cluster.close();
    // The source maps cover only our own files.
    const dependencies = [...callers].filter((frame) => !/[\\\\/]src[\\\\/]/.test(frame));
    console.log(JSON.stringify({ values: entries.map((entry) => entry.string()), dependencies }));
  })()`;
  const options = { encoding: "utf8", timeout: 50_000 } as const;
  const output = execFileSync(process.execPath, ["--enable-source-maps", "--eval", program], options);
  expect(JSON.parse(output)).toEqual({ values: ["1", "2"], dependencies: [] });
}, 60_000);

test.each(["undefined", "() => 42"])(
  "a cluster works if a test has set vm.runInNewContext to %s",
  (mock) => {
    const program = `(async () => {
    require("node:vm").runInNewContext = ${mock};
    const { startCluster } = await import("./dist/lab.js");
    const cluster = await startCluster({ size: 1, logLevel: "silent" });
    const { kv } = await cluster.connect({ callTimeoutMs: 30_000 });
    await kv.put("a", "1");
    console.log((await kv.get("a")).string());
    await cluster.close();
  })()`;
    expect(execFileSync(process.execPath, ["--eval", program], { encoding: "utf8", timeout: 50_000 })).toBe("1\n");
  },
  60_000,
);

// Jest fails a run that calls `require` after a test file has ended, and Comlink can release its proxies that late.
test("the garbage collection of a closed cluster loads no module", () => {
  const program = `(async () => {
    const { setImmediate } = require("node:timers/promises");
    const loaded = [];
    let isCollected = false;
    const registry = new FinalizationRegistry(() => (isCollected = true));
    await (async () => {
      const { startCluster } = await import("./dist/lab.js");
      const cluster = await startCluster({ size: 1, logLevel: "silent" });
      registry.register(cluster.node("n1"));
      await cluster.close();
    })();
    require("node:module").prototype.require = (name) => void loaded.push(name);
    // Each turn of the event loop runs the callbacks of only some registries, so further turns follow the collection.
    for (let turnsLeft = 20; turnsLeft > 0; turnsLeft -= isCollected ? 1 : 0) {
      gc();
      await setImmediate();
    }
    console.log(JSON.stringify(loaded));
  })()`;
  const options = { encoding: "utf8", timeout: 50_000 } as const;
  expect(JSON.parse(execFileSync(process.execPath, ["--expose-gc", "--eval", program], options))).toEqual([]);
}, 60_000);
