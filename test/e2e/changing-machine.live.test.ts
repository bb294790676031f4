/** A typed state machine is added to a cluster and changed like any other code. The nodes run from the build. */
import { mkdirSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { statusLines } from "../../src/cli/terminal/status-lines.ts";
import {
  backup,
  clusterStatus,
  connect,
  type RaftNode,
  type RaftNodeOptions,
  restore,
  startNode,
} from "../../src/index.ts";
import { startBroker } from "../../src/lab/broker/server.ts";
import { eventually } from "../support/eventually.ts";
import { STEADY, testFolder } from "../support/live-cluster.ts";

const ENTRY = new URL("../../dist/index.js", import.meta.url).href;
const MINIFIED_IMMER = join(createRequire(import.meta.url).resolve("immer"), "../immer.cjs.production.js");

async function site(size: number) {
  const root = await testFolder();
  const broker = await startBroker({ port: 0 });
  onTestFinished(() => broker.close());
  const access = { cluster: "shop", servers: broker.url };
  const nodes = new Map<string, RaftNode>();
  let modules = 0;
  return {
    root,
    access,
    module(commands: string, imports = ""): string {
      const file = join(root, `machine-${++modules}.mjs`);
      const source = `initial: () => ({ orders: [], cart: { tea: 2 } }), commands: { ${commands} }, queries: { all: (state) => state }`;
      writeFileSync(
        file,
        `import { defineMachine } from "${ENTRY}"; ${imports}\nexport default defineMachine({ ${source} });`,
      );
      return file;
    },
    /** Stops the node first if it runs. */
    async start(id: string, options: Partial<RaftNodeOptions> = {}): Promise<RaftNode> {
      await nodes.get(id)?.close();
      mkdirSync(join(root, id), { recursive: true });
      const shared = { nats: { servers: broker.url }, timing: STEADY, logLevel: "silent" } as const;
      const node = await startNode({ ...shared, cluster: { name: "shop", size }, dataDir: join(root, id), ...options });
      onTestFinished(() => node.close());
      nodes.set(id, node);
      return node;
    },
    async connect() {
      const graft = await connect({ ...access, callTimeoutMs: 30_000 });
      onTestFinished(() => graft.close());
      return graft;
    },
    expectStatus: (text: RegExp) =>
      eventually(async () => expect(statusLines(await clusterStatus(access), "en").join("\n")).toMatch(text)),
  };
}

const ORDER = "order: (state, price) => state.orders.push(price)";

test("a cluster of keys gets a state machine node by node, and its keys and backups stay whole", async () => {
  const { root, access, module, start, connect, expectStatus } = await site(2);
  await Promise.all([start("a"), start("b")]);
  const graft = await connect();
  await graft.kv.put("key", "value");
  const stateMachine = module(ORDER);
  await start("a", { stateMachine });
  await expectStatus(/starts once every member/);
  await expect(graft.machine().commands.order(1)).rejects.toThrow(/state machine/);
  await start("a");
  await start("a", { stateMachine });
  await start("b", { stateMachine });
  await eventually(() => graft.machine().commands.order(5));
  await expectStatus(/State machine: \d+ ?B/);
  expect((await graft.kv.get("key"))?.string()).toBe("value");

  await backup(join(root, "backup"), access);
  const copy = await site(1);
  await restore(join(root, "backup"), { dataDir: join(copy.root, "a"), maxTtlMs: 0 });
  await expect(copy.start("a")).rejects.toThrow("--state-machine");
  await copy.start("a", { stateMachine });
  expect(await (await copy.connect()).machine().queries.all()).toMatchObject({ orders: [5] });
});

test("commands that were logged at level 3 never run again after the raise, not even on a new member", async () => {
  const { module, start, connect, expectStatus } = await site(1);
  await start("a", { stateMachine: module(ORDER), featureLevel: 3 });
  const shop = (await connect()).machine();
  await shop.commands.order(5);
  await expectStatus(/logs commands/);
  await start("a", { stateMachine: module(ORDER) });
  await expectStatus(/^(?![\s\S]*logs commands)[\s\S]*State machine: /);

  const stateMachine = module("taxed: (state, price) => state.orders.push(price + Math.random())");
  await start("a", { stateMachine });
  const joined = await start("b", { stateMachine, join: true, cluster: { name: "shop" } });
  await shop.commands.taxed(7);
  const { orders } = await shop.queries.all();
  expect(orders.map(Math.floor)).toEqual([5, 7]);
  const query = Buffer.from('{"query":"all"}');
  const read = async () => JSON.parse(Buffer.from((await joined.read(query, "stale")).result).toString()).value.orders;
  await expect.poll(read).toEqual(orders);
});

test("a leader that has diverged at level 3 does not impose its state at the raise", async () => {
  const { module, start, connect, expectStatus } = await site(3);
  const right = { stateMachine: module(ORDER) };
  const wrong = { stateMachine: module("order: (state, price) => state.orders.push(-price)"), priority: 9 };
  const [a, b] = await Promise.all([start("a", wrong), start("b", right), start("c", { ...right, featureLevel: 3 })]);
  const shop = (await connect()).machine();
  await eventually(() => shop.commands.order(5));
  await eventually(async () => expect(await shop.queries.all()).toMatchObject({ orders: [-5] }));
  await expectStatus(/differs/);
  const causes: string[] = [];
  for (const node of [a, b]) node.on("why", ({ why }) => causes.push(why.cause));

  await start("c", right);
  await expectStatus(/^(?![\s\S]*logs commands)[\s\S]*State machine: /);
  await eventually(() => expect(a.isLeader()).toBe(true));
  expect(await shop.queries.all()).toMatchObject({ orders: [5] });
  expect(causes).toContain("diverged");
  await expectStatus(/healthy/);
});

test("a state machine without commands starts", async () => {
  const { module, start, expectStatus } = await site(1);
  await start("a", { stateMachine: module("") });
  await expectStatus(/State machine: \d+ ?B/);
});

test.each([
  [4, "MACHINE_REJECTED"],
  [3, "INVALID_REQUEST"],
])("at level %i, a handler that reads the state with a minified Immer fails with %s", async (featureLevel, code) => {
  const { module, start, connect } = await site(1);
  const checkOut = "checkOut(state, how) { state.order = immer[how](state.cart); delete state.cart; }";
  await start("a", {
    stateMachine: module(checkOut, `import immer from ${JSON.stringify(MINIFIED_IMMER)};`),
    featureLevel,
  });
  const shop = (await connect()).machine();
  for (const how of ["current", "original"])
    await expect(shop.commands.checkOut(how)).rejects.toMatchObject({
      code,
      message: expect.stringContaining("another copy of Immer"),
    });
  expect(await shop.queries.all()).toMatchObject({ cart: { tea: 2 } });
});
