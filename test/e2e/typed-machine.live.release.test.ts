/**
 * Typed state machines (`defineMachine`) in real workers and processes. Their modules import the built package, so they
 * use a different copy of the library than the one bundled into the worker.
 */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { describe, expect, onTestFinished, test } from "vitest";
import { connect, connectClient, defineMachine, startCluster, startNode } from "../../src/index.ts";
import { startBroker } from "../../src/lab/broker/server.ts";
import type { Cluster, ClusterOptions } from "../../src/lab/cluster/cluster.ts";
import { withLastRefusal } from "../support/last-refusal.ts";
import { STEADY, settledLeader, testFolder } from "../support/live-cluster.ts";

const run = promisify(execFile);
const inRepository = (path: string): string => fileURLToPath(new URL(`../../${path}`, import.meta.url));
const PACKAGE = new URL("../../dist/index.js", import.meta.url).href;

const counter = defineMachine({
  initial: () => ({ sum: 0 }),
  commands: { add: (state, n: number) => (state.sum += n), double: (state) => (state.sum *= 2) },
  queries: { sum: (state) => state.sum },
});

const ADD = "add: (state, n) => (state.sum += n)";
const DOUBLE = "double: (state) => (state.sum *= 2)";

/** Returns the text of a module like `counter` that has only the given commands. */
const counterModule = (...commands: string[]): string =>
  `import { defineMachine } from "${PACKAGE}";
   export default defineMachine({ initial: () => ({ sum: 0 }), commands: { ${commands} }, queries: { sum: (state) => state.sum } });`;

async function written(path: string, text: string): Promise<string> {
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, text);
  return path;
}

const counterFile = async (...commands: string[]): Promise<string> =>
  written(join(await testFolder(), "counter.mjs"), counterModule(...commands));

async function started(options: ClusterOptions): Promise<Cluster> {
  const cluster = await startCluster({ timing: STEADY, logLevel: "silent", ...options });
  onTestFinished(() => cluster.close());
  return cluster;
}

async function counterAt(servers: string | readonly string[]) {
  const graft = await connect({ servers: [servers].flat(), cluster: "graft" });
  onTestFinished(() => graft.close());
  return graft.machine<typeof counter>();
}

const serversOf = async (cluster: Cluster): Promise<string[]> => [(await cluster.access()).nats.servers].flat();

async function brokerUrl(): Promise<string> {
  const broker = await startBroker();
  onTestFinished(() => broker.close());
  return broker.url;
}

describe("a cluster with a typed state machine", () => {
  test("refuses a command whose input overflows the stack in its handler, and executes the commands around it", async () => {
    const order = "order: (_, lines) => [].push(...Array(1000 * lines.length).fill('a field is missing'))";
    const cluster = await started({ size: 3, stateMachine: await counterFile(ADD, order) });
    const { commands } = await counterAt(await serversOf(cluster));
    const calls = [commands.add(1), commands.order(Array(800).fill({})), commands.add(2)];
    expect(await Promise.allSettled(calls.map(withLastRefusal))).toMatchObject([
      { value: 1 },
      { reason: { code: "INVALID_REQUEST" } },
      { value: 3 },
    ]);
  });

  test("executes two concurrent commands in order, where the second would loop forever if it ran before the first", async () => {
    const pages = "pages: ({ sum }, items) => { let n = 0; while (n * sum < items) n += 1; return n; }";
    const cluster = await started({ size: 3, stateMachine: await counterFile(ADD, pages) });
    const { commands } = await counterAt(await serversOf(cluster));
    expect(await Promise.all([commands.add(10), commands.pages(50)])).toEqual([10, 5]);
  });

  test("keeps running after a graft-kv put, and after a command whose bytes it cannot decode", async () => {
    const cluster = await started({ size: 1, stateMachine: await counterFile(ADD) });
    const servers = await serversOf(cluster);
    const { commands } = await counterAt(servers);
    const kv = (...args: string[]) =>
      run(process.execPath, [inRepository("dist/kv.js"), "--nats", `${servers}`, ...args]);
    await kv("put", "a", "hello");
    expect((await kv("get", "a")).stdout).toContain("hello");
    const { client, close } = await connectClient({ servers, name: "test", cluster: "graft" });
    onTestFinished(close);
    await expect(client.execute(Buffer.from("add 1"))).rejects.toMatchObject({ code: "INVALID_REQUEST" });
    expect(await commands.add(2)).toBe(2);
    await cluster.node("n1").stop();
    await cluster.node("n1").restart();
    expect(await commands.add(3)).toBe(5);
  });

  test("refuses an unknown command, and still executes the commands that were sent with it in order", async () => {
    const cluster = await started({ size: 3, stateMachine: await counterFile(ADD) });
    const graft = await cluster.connect();
    const { commands } = graft.machine<typeof counter>();
    const calls = [commands.add(1), commands.double(), commands.add(2), commands.double(), commands.add(3)];
    const put = graft.kv.put("a", "hello");
    const outcomes = await Promise.all(calls.map((call) => call.catch((error) => error.values.command ?? error)));
    expect(outcomes).toEqual([1, "double", 3, "double", 6]);
    await put;
    expect((await graft.kv.get("a"))?.string()).toBe("hello");
  });

  test("executes a command for the first time while a node is down, and that node catches up after its restart", async () => {
    const cluster = await started({ size: 3, stateMachine: await counterFile(ADD, DOUBLE), snapshotEvery: 100 });
    const { commands, queries } = await counterAt(await serversOf(cluster));
    await commands.add(0);
    await commands.add(0);
    const first = cluster.node(await settledLeader(cluster));
    await first.crash();
    await Promise.all(Array.from({ length: 300 }, () => commands.add(1)));
    expect(await commands.double()).toBe(600);
    await first.restart();
    const hashes = () =>
      Promise.all(["n1", "n2", "n3"].map(async (id) => JSON.stringify(await cluster.node(id).stateHash())));
    await expect.poll(async () => new Set(await hashes()).size).toBe(1);
    expect(await queries.sum()).toBe(600);
  });

  test("refuses a newly added command until a rolling deploy has reached every node, and then executes it", async () => {
    const stateMachine = await counterFile(ADD);
    const cluster = await started({ size: 3, stateMachine });
    const { commands } = await counterAt(await serversOf(cluster));
    expect(await commands.add(1)).toBe(1);
    await writeFile(stateMachine, counterModule(ADD, DOUBLE));
    for (const id of ["n1", "n2", "n3"]) {
      const refusal = {
        code: "FEATURE_NOT_ENABLED",
        values: { command: "double", nodes: expect.stringMatching(/^n[1-3]/) },
      };
      await expect(commands.double()).rejects.toMatchObject(refusal);
      await cluster.node(id).stop();
      await cluster.node(id).restart();
      await commands.add(1);
    }
    // Retry, because the leader may not know yet that the last restarted node supports the command.
    await expect.poll(() => commands.double().catch(() => null)).toBe(8);
  });
});

describe("the option stateMachine", () => {
  const node = async (servers: string) => ({
    cluster: { name: "graft", size: 1 },
    nats: { servers },
    dataDir: join(await testFolder(), "n1"),
    logLevel: "silent" as const,
  });

  test('accepts a definition object, instead of a module path, only with thread: "same"', async () => {
    const servers = await brokerUrl();
    const options = { ...(await node(servers)), stateMachine: counter };
    const refusal = { code: "INVALID_OPTION", message: expect.stringContaining('thread: "same"') };
    await expect(startNode(options)).rejects.toMatchObject(refusal);
    await expect(startCluster({ stateMachine: counter as never })).rejects.toMatchObject(refusal);
    const same = await startNode({ ...options, thread: "same" });
    onTestFinished(() => same.close());
    expect(await same.client.machine<typeof counter>().commands.add(4)).toBe(4);
  });

  test.each([
    ["plain.mjs", "export default { initial: () => ({}), commands: {} };", /no result of defineMachine/],
    ["async.mjs", counterModule("async add() {}"), /commands\.add: got an async function/],
    ["map.mjs", counterModule(ADD).replace("sum: 0", "sum: new Map()"), /initial failed: state\.sum is a Map/],
    ["enum.ts", "export enum Unstrippable { A }", /compile the module.*run the application with tsx/],
  ])("refuses %s, and says why", async (name, text, reason) => {
    const stateMachine = await written(join(await testFolder(), name), text);
    const values = { file: expect.stringContaining(name), reason: expect.stringMatching(reason) };
    const starting = startNode({ ...(await node(await brokerUrl())), stateMachine });
    await expect(starting).rejects.toMatchObject({ code: "MACHINE_UNUSABLE", values });
  });

  test.each([
    ["machine.mts", 'import "./rules.js";'],
    ["machine.mts", 'import "./rules";'],
    ["machine.mts", 'import "./";'],
    ["machine.mts", 'import "./prices.json";'],
    ["machine.cts", 'require("./rules");'],
  ])("suggests `--import tsx` if the TypeScript file %s fails to load with the statement %s", async (name, text) => {
    const folder = await testFolder();
    await written(join(folder, "rules.ts"), "");
    await written(join(folder, "prices.json"), "{}");
    const stateMachine = await written(join(folder, name), text);
    await expect(startNode({ ...(await node(await brokerUrl())), stateMachine })).rejects.toThrow("--import tsx");
  });

  test("does not suggest tsx for a TypeScript file that does not exist", async () => {
    const stateMachine = join(await testFolder(), "mistyped.ts");
    const starting = startNode({ ...(await node(await brokerUrl())), stateMachine });
    const message = expect.not.stringContaining("To load TypeScript");
    await expect(starting).rejects.toMatchObject({ code: "MACHINE_UNUSABLE", message });
  });

  test.each(["node", "cluster"])("is available as --state-machine in graft-%s", async (program) => {
    const servers = await brokerUrl();
    const flags = ["--size", "1", "--nats", servers, "--data", join(await testFolder(), "n1"), "--json"];
    const args = [inRepository(`dist/${program}.js`), ...flags, "--state-machine", await counterFile(ADD)];
    const child = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "inherit"] });
    onTestFinished(async () => void (child.kill("SIGKILL") && (await once(child, "exit"))));
    for await (const line of createInterface({ input: child.stdout })) if (/leader/i.test(line)) break;
    child.stdout.resume();
    expect(await (await counterAt(servers)).commands.add(7)).toBe(7);
  });
});

/**
 * Writes a stand-in for tsx. Like tsx on Node 20, it registers itself in the main thread only.
 * Returns the path of its loader.
 */
async function standInForTsx(): Promise<string> {
  const tsx = join(await testFolder(), "tsx");
  const exports = { "./cjs/api": "./cjs.cjs", "./esm/api": "./esm.cjs" };
  const files = {
    "package.json": JSON.stringify({ name: "tsx", exports }),
    "cjs.cjs": "exports.register = () => {};",
    "esm.cjs": "",
    "esm.mjs":
      'import nodeModule from "node:module"; export const register = () => nodeModule.register("./hooks.mjs", import.meta.url);',
    "hooks.mjs": `import { readFileSync } from "node:fs";
      import { createRequire } from "node:module";
      const { transform } = createRequire("${import.meta.url}")("esbuild");
      export async function load(url, context, next) {
        if (!url.endsWith(".ts")) return next(url, context);
        const { code } = await transform(readFileSync(new URL(url), "utf8"), { loader: "ts" });
        return { format: "module", source: code, shortCircuit: true };
      }`,
    "dist/loader.mjs": `import { isMainThread } from "node:worker_threads";
      import * as api from "../esm.mjs";
      if (isMainThread) api.register();`,
  };
  for (const [name, text] of Object.entries(files)) await written(join(tsx, name), text);
  return join(tsx, "dist/loader.mjs");
}

describe("the example of a typed state machine", () => {
  test("runs under a TypeScript loader that is registered only in the main thread", async () => {
    const { stdout } = await run(process.execPath, [
      "--import",
      await standInForTsx(),
      inRepository("examples/stock.ts"),
    ]);
    expect(stdout).toBe("after taking 2: 3\nthe command take was rejected: only 3 left\nleft: 3\n");
  });

  test.each(["state-machines.md", "zh/state-machines.md"])("is shown in %s with its current source", async (name) => {
    const [, program = "missing"] = (await readFile(inRepository("examples/stock-machine.ts"), "utf8")).split("*/\n");
    expect(await readFile(inRepository(`docs/${name}`), "utf8")).toContain(program);
  });
});
