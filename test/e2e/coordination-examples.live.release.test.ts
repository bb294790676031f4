/** The examples of the coordination client, each run as processes of its own against one cluster. */
import { readFile } from "node:fs/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type Cluster, startCluster } from "../../src/lab/cluster/cluster.ts";
import type { Graft } from "../../src/lib/client/graft.ts";
import { STEADY } from "../support/live-cluster.ts";
import { skipOnWindows } from "../support/platform.ts";
import { Program } from "../support/program.ts";

let cluster: Cluster;
let graft: Graft;
let url: string;

beforeAll(async () => {
  cluster = await startCluster({ size: 1, timing: STEADY, logLevel: "silent" });
  graft = await cluster.connect({ signal: AbortSignal.timeout(50_000) });
  url = (await cluster.access()).nats.servers.join();
});
afterAll(() => cluster.close());

const run = (example: string, ...args: string[]): Program =>
  new Program(`examples/${example}.js`, args, { NATS_URL: url, EVERY_MS: "50" });

test("cron.js has at most 12 lines", async () => {
  const text = await readFile(new URL("../../examples/cron.js", import.meta.url), "utf8");
  expect(text.trimEnd().split("\n").length).toBeLessThanOrEqual(12);
});

test("when cron.js runs in two processes, each job runs in only one of them", async () => {
  const replicas = [run("cron"), run("cron")];
  // Wait until both processes have run a job, so that both compete for the following jobs.
  await expect.poll(() => replicas.every(({ lines }) => lines.length >= 3)).toBe(true);
  await Promise.all(replicas.map((replica) => replica.kill("SIGKILL")));
  const jobs = replicas.flatMap(({ lines }) => lines.map((line) => /^(report\/\S+Z) is done by/.exec(line)?.[1]));
  expect(jobs).not.toContain(undefined);
  expect(jobs).toEqual([...new Set(jobs)]);
});

test("payment-lock.js pays an invoice once", async () => {
  // The test holds the lock until both processes wait for it.
  const payers = await graft.locks.request("invoice/7", async () => {
    const started = [run("payment-lock", "7"), run("payment-lock", "7")];
    await expect.poll(() => graft.locks.query()).toMatchObject([{ waiterCount: 2 }]);
    return started;
  });
  expect(await Promise.all(payers.map(({ exited }) => exited))).toEqual([0, 0]);
  expect(payers.flatMap(({ lines }) => lines).sort()).toEqual([
    "invoice/7 is already paid",
    expect.stringMatching(/^paid invoice\/7 with fencing token \d+$/),
  ]);
  expect((await graft.kv.get("invoice/7/receipt"))?.string()).toBe("receipt for invoice/7");
});

test("payment-lock.js ends without an error if SIGINT interrupts its wait", async (context) => {
  skipOnWindows(context, "signals");
  await graft.locks.request("invoice/8", async () => {
    const payer = run("payment-lock", "8");
    await expect.poll(() => graft.locks.query()).toMatchObject([{ waiterCount: 1 }]);
    expect([await payer.kill("SIGINT"), payer.lines]).toEqual([0, ["stopped by a signal"]]);
  });
});

test("leader-election.js works in one replica at a time, and another takes over after a stop", async (context) => {
  skipOnWindows(context, "signals");
  const workOf = ({ lines }: Program) => lines.filter((line) => line.includes(" work"));
  const tokenOf = (replica: Program) => Number(workOf(replica)[0]?.split(" ").at(-1));
  const candidate = async (name: string, place: number) => {
    const replica = run("leader-election", name);
    await expect.poll(() => replica.lines).toContain("the leader is alice");
    await expect.poll(() => graft.locks.queues("election", "mailer")).toMatchObject([{ waiterCount: place }]);
    return replica;
  };
  const alice = await candidate("alice", 0);
  const bob = await candidate("bob", 1);
  const carol = await candidate("carol", 2);
  await expect.poll(() => workOf(alice)).toHaveLength(1);
  expect([workOf(bob), workOf(carol)]).toEqual([[], []]);

  expect(await alice.kill("SIGTERM")).toBe(0);
  expect(workOf(alice)[1]).toBe("alice stops work");
  await expect.poll(() => tokenOf(bob)).toBeGreaterThan(tokenOf(alice));
  await expect.poll(() => carol.lines).toContain("the leader is bob");
  expect(workOf(carol)).toEqual([]);

  expect(await bob.kill("SIGINT")).toBe(0);
  await expect.poll(() => tokenOf(carol)).toBeGreaterThan(tokenOf(bob));
  await expect.poll(async () => (await graft.kv.get("mailer/last-worker"))?.string()).toBe("carol");
  expect(await carol.kill("SIGTERM")).toBe(0);
});

test("live-config.js follows the configuration, and exits on SIGTERM", async (context) => {
  skipOnWindows(context, "signals");
  await graft.kv.put("config/limit", "10");
  const program = run("live-config");
  await program.shows('{"config/limit":"10"}');
  await graft.kv.put("other", "ignored");
  await graft.kv.transact({ write: [{ put: "config/mode", value: "fast" }, { delete: "config/limit" }] });
  await program.shows('{"config/mode":"fast"}');
  expect(await program.kill("SIGTERM")).toBe(0);
  expect(program.lines).toHaveLength(2);
});

test("service-discovery.js lists the instances that are alive", async (context) => {
  skipOnWindows(context, "signals");
  const start = (address: string): Program => run("service-discovery", address);
  const a = start("a:1");
  const b = start("b:2");
  const c = start("c:3");
  await Promise.all([a, b, c].map((instance) => instance.shows("instances: a:1, b:2, c:3")));
  expect(await b.kill("SIGTERM")).toBe(0);
  await a.shows("instances: a:1, c:3");
  await c.kill("SIGKILL");
  await a.shows("instances: a:1");
});
