/**
 * The benchmarks that are scripts of their own run on the virtual host, and must print its rates, times and sizes. This
 * file replaces modules, so it needs a process of its own.
 */
import childProcess from "node:child_process";
import { join } from "node:path";
import { beforeEach, expect, test, vi } from "vitest";
import { ScriptedChild } from "./scripted-cluster.ts";
import { elapse, finished, processes, replaceBuiltin, useVirtualHost } from "./virtual-host.ts";

const { connect, simulate, launchChromium, startDashboardCluster } = vi.hoisted(() => ({
  connect: vi.fn(),
  simulate: vi.fn(),
  launchChromium: vi.fn(),
  startDashboardCluster: vi.fn(),
}));
vi.mock("../../dist/index.js", () => ({ connect }));
vi.mock("../../dist/client.js", () => ({ connect }));
vi.mock("../../dist/lab.js", () => ({ simulate }));
vi.mock("../../examples/simulated-payments.js", () => ({ default: () => undefined }));
vi.mock("../../scripts/chromium.mjs", () => ({ launchChromium }));
vi.mock("../../scripts/dashboard-cluster.mjs", () => ({ startDashboardCluster }));
vi.mock("../../bench/throughput/processes.mjs", async (original) => ({
  ...(await original()),
  scratch: () => ({ folder: "", children: [] }),
  startNatsServer: async () => "",
}));

useVirtualHost();

const MIB = 1024 * 1024;

beforeEach(() => {
  vi.spyOn(process, "exit").mockReturnValue(undefined as never);
  // The scripts change the environment.
  const { argv, env } = process;
  process.env = { ...env };
  return () => Object.assign(process, { argv, env });
});

/** Runs a script, and returns what it has printed. */
async function run(script: string, ...args: string[]): Promise<string> {
  const write = vi.spyOn(process.stdout, "write").mockReturnValue(true);
  process.argv = ["node", script, ...args];
  await finished(import(join(import.meta.dirname, "../../bench", script)));
  return write.mock.calls.join("");
}

test("memory.mjs prints the size of the store, the node's memory, and its CPU time for an overwrite", async () => {
  const node = new ScriptedChild();
  replaceBuiltin(childProcess, "spawn", () => node);
  const growTo = async (residentMib: number, peakMib: number) => Object.assign(node.usage, { residentMib, peakMib });
  connect.mockResolvedValue({
    kv: { transact: () => growTo(300, 350), put: () => elapse(100).then(() => growTo(320, 400)) },
    limits: { get: async () => ({ usedBytes: 150 * MIB }) },
    close: async () => undefined,
  });
  expect(JSON.parse(await run("throughput/memory.mjs", "512", "100", "--keys=1000", "--overwrites=512"))).toMatchObject(
    {
      keys: 1000,
      storeMib: 150,
      idleMib: 100,
      filledPeakMib: 350,
      peakMib: 400,
      endMib: 320,
      // Two rounds take 200 ms, in which the node uses 20 ms.
      overwriteCpuUs: Math.round(20_000 / 512),
      restartCpuMs: performance.now() / 10,
      restartPeakMib: 400,
    },
  );
});

test("schedules.mjs prints the lateness, the CPU time of a tick, the idle CPU and the memory", async () => {
  replaceBuiltin(childProcess, "spawn", () => new ScriptedChild());
  replaceBuiltin(childProcess, "fork", (_program, [, , , index]) => {
    const replica = new ScriptedChild();
    replica.usage.residentMib += index;
    const lateMs = Array.from({ length: 100 }, (_, at) => 100 * index + at + 1);
    replica.on("request", () => queueMicrotask(() => replica.post(lateMs)));
    setTimeout(() => replica.post("ready"), 1);
    return replica;
  });
  // The six processes use 60% of a core. The tick is measured for 53.5 s.
  expect(JSON.parse(await run("throughput/schedules.mjs", "graft", "300"))).toMatchObject({
    lateMs: { n: 300, p50: 150, p99: 297, max: 300 },
    tickCpuMs: 32_100,
    idleCpuPercent: 60,
    replicaMib: 102,
    serversMib: 300,
  });
});

test("a replica of schedules.mjs reports how long after a tick each of its runs began", async () => {
  const dueAt = new Date(Date.now() - 250);
  connect.mockResolvedValue({
    limits: { get: async () => ({}) },
    kv: { count: async () => 2 },
    schedule: () => ({ run: (work) => work({ dueAt }) }),
  });
  const on = vi.spyOn(process, "on").mockReturnValue(process);
  const send = vi.spyOn(process, "send").mockReturnValue(true);
  await run("throughput/schedules-replica.mjs", "graft", "", "2", "0");
  on.mock.calls.find(([event]) => event === "message")[1](dueAt.getTime());
  expect(send).toHaveBeenLastCalledWith([250, 250]);
});

test("simulate.mjs prints the CPU time of a run", async () => {
  processes.get(process.pid).corePercent = 50;
  simulate.mockImplementation(async (create, { seeds }) => {
    // Some seeds run twice.
    for (let at = 0; at < 1.1 * seeds; at += 1) {
      create();
      await elapse(at === 0 ? 2000 : 2 * at);
    }
  });
  expect(JSON.parse(await run("throughput/simulate.mjs"))).toEqual({ n: 100, p50Ms: 69, p99Ms: 118, firstMs: 1000 });
});

test("dashboard.mjs prints the memory, the browser's CPU use, and the commits with and without the page", async () => {
  const replies = {
    "SystemInfo.getProcessInfo": () => ({
      processInfo: [0.1, 0.2].map((share) => ({ cpuTime: (share * performance.now()) / 1000 })),
    }),
    "Runtime.getHeapUsage": () => ({ usedSize: 12_300_000 }),
    "Memory.getDOMCounters": () => ({ nodes: 900 }),
  };
  const session = { send: async (method: string) => replies[method]?.() };
  let commitsPerMs = 0;
  const page = {
    context: () => ({ newCDPSession: () => session }),
    goto(url: string) {
      commitsPerMs = url === "about:blank" ? 4 : 3;
    },
  };
  launchChromium.mockResolvedValue({ newPage: () => page, newBrowserCDPSession: () => session, close: vi.fn() });
  const events = [];
  startDashboardCluster.mockResolvedValue({ url: "page#secret", events, stop: vi.fn() });
  vi.spyOn(process, "kill").mockImplementation(() => events.push({ type: "heap", bytes: 45_600_000 }) as never);
  vi.spyOn(globalThis, "fetch").mockResolvedValue({ body: { pipeThrough: () => ["x".repeat(700_000)] } } as never);
  connect.mockResolvedValue({ kv: { put: async () => commitsPerMs * performance.now() }, close: vi.fn() });
  expect((await run("throughput/dashboard.mjs", "12")).split("\n").slice(-4)).toEqual([
    "12 s: page heap 12.3 MB, 900 DOM nodes, browser 30% of a core; server keeps 0.7 MB, server heap 45.6 MB",
    "commits a second, mean: 3000 with the page, 4000 without (75.0%)",
    "commits a second, median: 3000 with the page, 4000 without (75.0%)",
    "",
  ]);
});
