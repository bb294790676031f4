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
import { writeOldFolders } from "../lib/service/typed-machine/old-entries.ts";
import { eventually } from "../support/eventually.ts";
import { STEADY, testFolder } from "../support/live-cluster.ts";

const ENTRY = new URL("../../dist/index.js", import.meta.url).href;
const immerBuild = (file: string): string => join(createRequire(import.meta.url).resolve("immer"), "..", file);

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
  const { root, module, start, connect, expectStatus } = await site(1);
  await writeOldFolders(root, "shop", { a: [["order", 5]] });
  await start("a", { stateMachine: module(ORDER) });
  const shop = (await connect()).machine();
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
  const { root, module, start, connect, expectStatus } = await site(3);
  const right = { stateMachine: module(ORDER) };
  const wrong = { stateMachine: module("order: (state, price) => state.orders.push(-price)"), priority: 9 };
  // The longer log makes `a` the first leader.
  await writeOldFolders(root, "shop", { a: [["order", 5]], b: [], c: [] });
  const [a, b] = await Promise.all([start("a", wrong), start("b", right)]);
  const shop = (await connect()).machine();
  await expect(shop.commands.order(6)).rejects.toMatchObject({ code: "FEATURE_NOT_ENABLED", values: { nodes: "c" } });
  expect(await shop.queries.all()).toMatchObject({ orders: [-5] });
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

test("a command that passes the state to the application's own Immer is rejected, and changes nothing", async () => {
  const { module, start, connect } = await site(1);
  const imports = `import production from ${JSON.stringify(immerBuild("immer.cjs.production.js"))};
    import development from ${JSON.stringify(immerBuild("immer.cjs.development.js"))};
    const more = (cart) => void (cart.tea += 1);
    const uses = {
      current: (immer, cart) => immer.current(cart),
      original: (immer, cart) => immer.original(cart),
      produce: (immer, cart) => immer.produce(cart, more),
      nested: (immer, cart) => immer.produce({ cart }, (draft) => more(draft.cart)).cart,
      caught(immer, cart) { try { return immer.produce(cart, more); } catch { return null; } },
      copied: (immer, cart) => immer.produce(JSON.parse(JSON.stringify(cart)), more),
    };`;
  const checkOut = `checkOut(state, { build, use }) {
    state.orders.push(uses[use]({ production, development }[build], state.cart));
  }`;
  await start("a", { stateMachine: module(checkOut, imports) });
  const shop = (await connect()).machine();
  for (const build of ["production", "development"]) {
    for (const use of ["current", "original", "produce", "nested", "caught"])
      await expect(shop.commands.checkOut({ build, use })).rejects.toMatchObject({
        code: "MACHINE_REJECTED",
        message: expect.stringContaining("Immer cannot work on the state"),
      });
    await shop.commands.checkOut({ build, use: "copied" });
  }
  expect(await shop.queries.all()).toEqual({ cart: { tea: 2 }, orders: [{ tea: 3 }, { tea: 3 }] });
});
