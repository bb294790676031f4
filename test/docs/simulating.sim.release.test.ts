/** Runs the programs of the guide to `simulate`, and the recipes of its reference. */
import { spawnSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { simulate } from "../../src/index.ts";
import { testFolder } from "../support/live-cluster.ts";
import { chineseOf, codeBlocksOf, ROOT, read } from "./pages.ts";

const GUIDE = "docs/simulating.md";
const REFERENCE = "docs/reference/simulation.md";

const blocksOf = (page: string): string[] => codeBlocksOf(read(page)).map(({ code }) => code);
const blockWith = (text: string): string =>
  [GUIDE, REFERENCE].flatMap(blocksOf).find((code) => code.includes(text)) ?? "";

test.each([GUIDE, REFERENCE])("%s has the same programs in English and in Chinese", (page) => {
  expect(blocksOf(chineseOf(page))).toEqual(blocksOf(page));
});

describe("the example tests of the simulation guide", () => {
  async function run(program: string) {
    const cwd = await testFolder();
    mkdirSync(join(cwd, "node_modules"));
    symlinkSync(ROOT, join(cwd, "node_modules/graft-ts"), "junction");
    writeFileSync(join(cwd, "guide.test.mjs"), program);
    return spawnSync(process.execPath, ["--test", "--test-reporter=tap", "guide.test.mjs"], { cwd, encoding: "utf8" });
  }

  test("the test of a payment without an idempotency key fails, and prints the sequence of events that the guide shows", async () => {
    const { status, stdout } = await run(blockWith("// pay.test.mjs"));
    const shapeOf = (text: string): string => text.replace(/ *\d+(\.\d+)?/g, "N");
    expect([status, stdout]).toEqual([1, expect.stringContaining("SIMULATION_FAILED")]);
    // In the guide's sample output, an invoice is paid twice because a replica "freezes". The real output describes
    // the first seed that fails, whose fault may be a different one, such as a crash. So it need not have that line.
    const lines = blockWith("arrives from").split("\n");
    for (const line of lines.filter((line) => !line.includes("freezes")))
      expect(shapeOf(stdout)).toContain(shapeOf(line));
  });

  test.each(["safe-pay.test.mjs", "report.test.mjs", "orders.test.mjs"])("%s passes", async (name) => {
    expect(await run(blockWith(`// ${name}`))).toMatchObject({
      status: 0,
      stdout: expect.stringContaining("# pass 1"),
    });
  });

  test("the test of the nightly job fails if its retries are reduced from 5 to 1", async () => {
    const { status, stdout } = await run(blockWith("// report.test.mjs").replace("retries: 5", "retries: 1"));
    expect([status, stdout]).toEqual([1, expect.stringContaining("passes an error to onError: TimeoutError")]);
  });
});

test("the guide's replica fills the store once, however often the replicas start", async () => {
  const replicaWith = new Function("sellTea", `${blockWith("async function replica(")}\nreturn replica;`);
  const sellOut = ({ kv }) =>
    kv.transact({
      expect: [{ key: "stock/tea", value: "5" }],
      write: [
        { put: "stock/tea", value: "0" },
        { put: `sale/${randomUUID()}`, value: "5" },
      ],
    });
  const create = () => ({
    replica: replicaWith(sellOut),
    check: async ({ graft }) => expect(await graft.kv.count({ prefix: "sale/" })).toBe(1),
  });
  const { faults, warnings } = await simulate(create, { seeds: 4, forMs: 3000, faults: ["kill", "deploy"] });
  expect([faults > 0, warnings]).toEqual([true, []]);
});

const rows = Array.from({ length: 250 }, (_, row) => row);

test.each([
  ["fakeStripe", () => new Map(), (stripe) => stripe.charges.create({}, { idempotencyKey: "a" }), undefined],
  ["fakePool", () => async (text) => [text], async (pool) => (await pool.connect()).query("a"), ["a"]],
  [
    "fakeRedis",
    () => new Map(),
    async (redis, hashes) => {
      await redis.multi().hset("a", { b: 1 }).hset("a", { c: 2 }).exec();
      return hashes.get("a");
    },
    { b: 1, c: 2 },
  ],
  [
    "fakeTable",
    () => rows,
    async (table) => {
      const streamed: number[] = [];
      for await (const row of table.stream()) streamed.push(row);
      return streamed;
    },
    rows,
  ],
  [
    "fakeFetch",
    () => (method, url, body) => ({ status: 200, json: [method, url, body] }),
    async (fetch) => (await fetch("/pay", { method: "POST", body: "a" })).json(),
    ["POST", "/pay", "a"],
  ],
])(
  "the documented fake %s behaves like the client that it replaces, and the simulator sees its calls",
  async (name, stateOf, use, expected) => {
    const recipe = new Function(`${blockWith(`function ${name}(`)}\nreturn ${name};`)();
    const create = ({ service }) => {
      const state = stateOf();
      const client = recipe(service, state);
      const results: unknown[] = [];
      return {
        replica: async () => results.push(await use(client, state)),
        check: () => expect(results).toEqual([expected]),
      };
    };
    const { services, warnings } = await simulate(create, { seeds: 4, replicas: 1, faults: ["service"] });
    expect([warnings, services.length > 0, services.filter(({ calls }) => calls === 0)]).toEqual([[], true, []]);
  },
);
