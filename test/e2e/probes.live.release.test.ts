/** `graft node --listen` and `graft status` as real processes. */
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { connect } from "../../src/index.ts";
import { startBroker } from "../../src/lab/broker/server.ts";
import { eventually } from "../support/eventually.ts";
import { GraftCluster, type GraftProcess } from "../support/graft-cluster.ts";
import { nobodysAddress, testFolder } from "../support/live-cluster.ts";

const LISTEN = ["--listen", "127.0.0.1:0"];

async function get(node: GraftProcess, path: string): Promise<{ status: number; body: string }> {
  const [url] = await node.prints(/http:\/\/127\.0\.0\.1:\d+/);
  const response = await fetch(url + path);
  return { status: response.status, body: await response.text() };
}

const untilReady = (node: GraftProcess): Promise<void> =>
  eventually(async () => expect((await get(node, "/readyz")).status).toBe(200));

const untilNotReady = (node: GraftProcess, reason: string): Promise<void> =>
  eventually(async () =>
    expect(await get(node, "/readyz")).toEqual({ status: 503, body: expect.stringContaining(`"${reason}"`) }),
  );

let cluster: GraftCluster;
beforeAll(async () => {
  cluster = await GraftCluster.start({ nodeArgs: LISTEN });
});
afterAll(() => cluster.close());

const untilState = (state: string, ...args: string[]): Promise<GraftProcess> =>
  eventually(async () => {
    const status = await cluster.run("status", "--json", ...args);
    expect(status.json).toMatchObject([{ type: "status", state }]);
    return status;
  });

test("graft status exits with 0 for a healthy cluster, and says that no such cluster exists for an unknown name", async () => {
  for (const id of cluster.ids) await untilReady(cluster.node(id));
  const { code, json } = await untilState("healthy");
  expect(code).toBe(0);
  expect(json[0]).toMatchObject({ nodes: cluster.ids.map((id) => ({ id, problem: null })), alarms: [] });
  expect(await cluster.run("status", "--name", "other")).toMatchObject({
    code: 3,
    stdout: expect.stringContaining("There is no cluster named other"),
  });
});

test("no call fails in a rolling restart that waits for /readyz", async () => {
  const graft = await connect({ cluster: "graft", servers: cluster.url, callTimeoutMs: 30_000 });
  onTestFinished(() => graft.close());
  let isRestarting = true;
  let writes = 0;
  const writing = (async () => {
    while (isRestarting) await graft.kv.put("count", String(++writes));
  })();
  writing.catch(() => undefined);
  try {
    for (const id of cluster.ids) {
      expect((await cluster.node(id).kill("SIGTERM")).code).toBe(0);
      const before = await graft.kv.put("mark", id);
      const node = cluster.startNode(id);
      await untilReady(node);
      const [, applied] = /^graft_applied_index (\d+)$/m.exec((await get(node, "/metrics")).body) ?? [];
      expect(Number(applied)).toBeGreaterThanOrEqual(before);
    }
  } finally {
    isRestarting = false;
  }
  await writing;
  expect((await graft.kv.get("count"))?.string()).toBe(String(writes));
});

test("graft status and /readyz report the loss of a node and then of the quorum, while /livez keeps answering 200", async () => {
  const watch = cluster.spawn(["status", "--watch"]);
  await watch.prints(/is healthy/);
  const leader = cluster.leader();
  const [survivor = "", other = ""] = cluster.ids.filter((id) => id !== leader);
  await cluster.node(leader).kill();
  await watch.prints(new RegExp(`needs attention[^]*${leader} .* no answer[^]*Last leader change`));

  await cluster.node(other).kill();
  await untilNotReady(cluster.node(survivor), "noLeader");
  expect((await get(cluster.node(survivor), "/livez")).status).toBe(200);
  const { code, json } = await untilState("noQuorum");
  expect(code).toBe(3);
  expect(json[0]?.nodes).toContainEqual(expect.objectContaining({ id: survivor, problem: "noLeader" }));
  await watch.prints(/has no quorum/);
  expect((await watch.kill("SIGINT")).code).toBe(3);
});

test("/livez answers 200 while a node waits for NATS and then for its cluster, and --listen refuses a port in use", async () => {
  const nats = await nobodysAddress();
  const node = cluster.spawn(["node", "--data", `${await testFolder()}/n1`, "--size", "3", "--nats", nats, ...LISTEN]);
  await node.prints(/waiting for a NATS server/);
  expect((await get(node, "/livez")).status).toBe(200);
  expect((await get(node, "/readyz")).status).toBe(503);
  expect((await get(node, "/metrics")).body).toMatch(/^graft_live 1$/m);

  const broker = await startBroker({ port: Number(new URL(nats).port) });
  onTestFinished(() => broker.close());
  await untilNotReady(node, "forming");
  await untilState("forming", "--nats", nats, "--timeout", "500ms");
  expect((await get(node, "/livez")).status).toBe(200);

  const [address] = await node.prints(/(?<=http:\/\/)[\d.:]+/);
  const second = await cluster.run("node", "--data", `${await testFolder()}/n2`, "--nats", nats, "--listen", address);
  expect(second).toMatchObject({ code: 2, stderr: expect.stringMatching(/--listen.*EADDRINUSE/) });
  expect((await node.kill("SIGTERM")).code).toBe(0);
});
