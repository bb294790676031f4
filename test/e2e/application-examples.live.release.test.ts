/** The examples of docs/client.md, each run as processes of its own against one cluster. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { type Cluster, startCluster } from "../../src/lab/cluster/cluster.ts";
import type { Graft } from "../../src/lib/client/graft.ts";
import { read } from "../docs/pages.ts";
import { eventually } from "../support/eventually.ts";
import { STEADY } from "../support/live-cluster.ts";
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

const run = (example: string, env: NodeJS.ProcessEnv = {}): Program =>
  new Program(`examples/${example}.js`, [], { NATS_URL: url, ...env });

async function startService() {
  const service = run("fastify-service", { HOST: "127.0.0.1", PORT: "0" });
  const listening = () => /Server listening at (http:\/\/127\.0\.0\.1:\d+)/.exec(service.lines.join())?.[1];
  const address = await eventually(() => listening() ?? expect.fail("the server does not listen"));
  const request = async (path: string, method = "GET") => {
    const response = await fetch(`${address}${path}`, { method });
    return [response.status, await response.text()];
  };
  return { service, request };
}

test("telemetry.js nests the tracing spans made in a lock's callback, and prints the counters", async () => {
  const program = run("telemetry");
  expect(await program.exited).toBe(0);
  expect(program.lines.slice(0, 4)).toEqual([
    "span kv.put in locks.request: ok",
    "span locks.request in checkout: ok",
    "span kv.put in checkout: INVALID_OPTION",
    "span checkout in a new trace: ok",
  ]);
  expect(program.lines).toEqual(
    expect.arrayContaining([
      "graft_client_calls_total 3",
      'graft_client_failures_total{code="INVALID_OPTION"} 1',
      "graft_client_claims 0",
      "graft_client_ready 1",
    ]),
  );
});

test("two processes of rate-limiter.js together allow five of eight requests, and allow more in the next time window", async () => {
  const replicas = [1, 2].map(() => run("rate-limiter", { WINDOW_MS: "600000" }));
  expect(await Promise.all(replicas.map(({ exited }) => exited))).toEqual([0, 0]);
  const verdicts = replicas.flatMap(({ lines }) => lines).sort();
  expect(verdicts).toEqual([...Array(5).fill("allowed"), ...Array(3).fill("refused")]);
  await graft.kv.delete("rate/alice");
  const next = run("rate-limiter", { WINDOW_MS: "300" });
  await next.exited;
  expect(next.lines).toEqual(Array(4).fill("allowed"));
  await expect.poll(() => graft.kv.get("rate/alice")).toBeNull();
});

test("in rate-limiter.js, a counter that is first created by the command `refund` also expires", async () => {
  const refund = new Program("examples/rate-limiter.js", ["bob", "refund"], { NATS_URL: url, WINDOW_MS: "300" });
  expect([await refund.exited, refund.lines]).toEqual([0, ["the count is -1"]]);
  await expect.poll(() => graft.kv.get("rate/bob")).toBeNull();
});

test("rate-limiter.js lets a user at the limit make requests again after `reset`, and the new counter expires", async () => {
  const limiter = (...args: string[]) =>
    new Program("examples/rate-limiter.js", ["carol", ...args], { NATS_URL: url, WINDOW_MS: "300" });
  await graft.kv.increment("rate/carol", 5, { ttlMs: 600_000 });
  expect(await limiter("reset").exited).toBe(0);
  const next = limiter();
  expect([await next.exited, next.lines]).toEqual([0, Array(4).fill("allowed")]);
  await expect.poll(() => graft.kv.get("rate/carol")).toBeNull();
});

test.each(["docs/store.md", "docs/zh/store.md"])("%s shows the functions of rate-limiter.js", (page) => {
  const [functions] = /^const count = .*?^const reset = .*?$/ms.exec(read("examples/rate-limiter.js")) ?? [];
  expect(read(page)).toContain(functions ?? expect.unreachable("the example has other functions"));
});

test("on SIGTERM, fastify-service.js finishes a request that is waiting for a lock, and then exits", async () => {
  const { service, request } = await startService();
  const { paying } = await graft.locks.request("invoice/42", async () => {
    const started = request("/invoices/42/pay", "POST");
    await expect.poll(() => graft.locks.query()).toMatchObject([{ waiterCount: 1 }]);
    service.signal("SIGTERM");
    await expect.poll(() => request("/livez").catch(() => [])).not.toContain(200);
    return { paying: started };
  });
  expect(await paying).toEqual([200, '{"paid":"now"}']);
  expect(await service.exited).toBe(0);
  expect(await graft.locks.query()).toEqual([]);
});

test("while the cluster is down, fastify-service.js passes /livez and fails /readyz", async () => {
  const { service, request } = await startService();
  const ready = [200, '{"state":"ready"}'];
  await expect.poll(() => request("/readyz")).toEqual(ready);
  await cluster.node("n1").stop();
  expect(await request("/readyz")).toEqual([503, '{"state":"noLeader"}']);
  expect(await request("/livez")).toEqual([200, "ok"]);
  await cluster.node("n1").restart();
  await expect.poll(() => request("/readyz")).toEqual(ready);
  expect(service.lines.join()).toContain("the client reaches no leader");
});
