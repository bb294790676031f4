/**
 * The benchmark of live queries runs on the virtual host, against clients with known delays. This file replaces
 * modules, so it needs a process of its own.
 */
import childProcess from "node:child_process";
import { EventEmitter, once } from "node:events";
import { beforeEach, expect, test, vi } from "vitest";
import { ScriptedChild } from "./scripted-cluster.ts";
import { elapse, finished, replaceBuiltin, useVirtualHost } from "./virtual-host.ts";

const { connect, startNode } = vi.hoisted(() => ({ connect: vi.fn(), startNode: vi.fn() }));
vi.mock("../../dist/index.js", () => ({ connect }));
vi.mock("../../bench/throughput/machine-site.mjs", () => ({
  machineSite: async () => ({ servers: "", children: [], startNode }),
}));

useVirtualHost();

const WRITE_MS = 4;
const READ_MS = 2;

beforeEach(() => {
  const changes = new EventEmitter();
  const write = (kind: string) => () => elapse(WRITE_MS).then(() => changes.emit(kind));
  let nextCount = null;
  const untilNextCount = () => {
    nextCount ??= once(changes, "count").then(() => {
      nextCount = null;
      return elapse(1 + READ_MS);
    });
    return nextCount;
  };
  connect.mockImplementation(async () => {
    let isOpen = true;
    async function* follow(untilNext: () => Promise<unknown>) {
      for (; isOpen; await untilNext()) yield;
    }
    return {
      kv: { put: (key) => write(key)(), watch: ({ key }) => follow(() => once(changes, key).then(() => elapse(1))) },
      machine: () => ({
        commands: { add: write("count") },
        queries: { count: () => elapse(READ_MS) },
        watch: { count: () => follow(untilNextCount) },
      }),
      close() {
        isOpen = false;
      },
    };
  });
  startNode.mockImplementation(async () => new ScriptedChild());
  vi.spyOn(process, "exit").mockReturnValue(undefined as never);
  // The script changes the environment.
  const { argv, env } = process;
  process.env = { ...env };
  return () => Object.assign(process, { argv, env });
});

async function rowsOf(name: string) {
  const write = vi.spyOn(process.stdout, "write").mockReturnValue(true);
  process.argv = ["node", "live-queries.mjs", name];
  vi.resetModules();
  await finished(import("../../bench/throughput/live-queries.mjs"));
  return write.mock.calls.filter(([text]) => text !== "").map(([text]) => JSON.parse(String(text)));
}

test("delay prints the time of each measure without the pauses between them", async () => {
  expect(await rowsOf("delay")).toEqual([
    { measure: "put to kv.watch", n: 500, p50Ms: 5, p99Ms: 5 },
    { measure: "command to live query", n: 500, p50Ms: 7, p99Ms: 7 },
    { measure: "put", n: 500, p50Ms: 4, p99Ms: 4 },
    { measure: "linearizable query", n: 500, p50Ms: 2, p99Ms: 2 },
  ]);
});

test("change prints the time until the last result, and the CPU time of a change", async () => {
  const rows = await rowsOf("change");
  expect(rows.map(({ clients, each }) => clients * each)).toEqual([1, 100, 1000, 1000, 1000]);
  // A change and its pause take 40 ms, in which three nodes use 10% of a core each, and this process 25%.
  for (const row of rows)
    expect(row).toMatchObject({ n: 100, p50Ms: 7, p99Ms: 7, nodesCpuPerChangeMs: 12, clientsCpuPerChangeMs: 10 });
});

test("commands prints the rate of the commands, and that of each live query's results", async () => {
  replaceBuiltin(childProcess, "fork", (_program, [, load]) => {
    const { clients, each } = JSON.parse(load);
    const watchers = new ScriptedChild();
    watchers.on("request", () => watchers.post((clients * each * performance.now()) / 200));
    setTimeout(() => watchers.post("ready"), 1);
    return watchers;
  });
  expect(await rowsOf("commands")).toMatchObject(
    [0, 5, 5, 5].map((resultsPerSecondEach) => ({ n: 1000, p50Ms: 4, commandsPerSecond: 250, resultsPerSecondEach })),
  );
});
