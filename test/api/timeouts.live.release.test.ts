/** When a call times out, its error names the cluster and what the call was last waiting for. */
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { backup, type Cluster, connect, connectMembers, startCluster, startNode } from "../../src/index.ts";
import { settledLeader, testFolder } from "../support/live-cluster.ts";

/** Works like `AbortSignal.timeout`, but the test decides when the time is over. */
function timeout() {
  const controller = new AbortController();
  const reason = new DOMException("The operation was aborted due to timeout", "TimeoutError");
  return { signal: controller.signal, reason, expire: () => controller.abort(reason) };
}

let cluster: Cluster;
let servers: readonly string[];
beforeAll(async () => {
  cluster = await startCluster({ size: 1, name: "billing", logLevel: "silent" });
  servers = (await cluster.access()).nats.servers;
});
afterAll(() => cluster.close());

test("when connect() times out because NATS is unreachable, it rejects with the signal's TimeoutError, extended by the server's address", async () => {
  const { signal, reason, expire } = timeout();
  let attempts = 0;
  const server = createServer((socket) => {
    if (++attempts > 1) expire();
    socket.destroy();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  await expect(connect({ cluster: "billing", servers: `nats://user:secret@${address}`, signal })).rejects.toBe(reason);
  expect(reason).toMatchObject({ name: "TimeoutError", cause: { code: "NATS_UNREACHABLE" } });
  for (const text of [reason.message, reason.stack]) expect(text).toMatch(new RegExp(`cluster billing: .*${address}`));
  expect(reason.message).not.toContain("secret");
});

test("connect rejects with the application's own abort reason, unchanged", async () => {
  const reason = new Error("the user has left");
  await expect(connect({ cluster: "billing", servers, signal: AbortSignal.abort(reason) })).rejects.toBe(reason);
  expect(reason.message).toBe("the user has left");
});

test("a startNode that times out says how many nodes it has seen", async () => {
  const { signal, expire: onWait } = timeout();
  const options = { id: "n1", cluster: { name: "lonely", size: 3 }, nats: { servers }, dataDir: await testFolder() };
  await expect(startNode({ ...options, thread: "same", onWait, signal })).rejects.toThrow(
    "n1 to start in the cluster lonely: it has seen only 1 of 3 nodes",
  );
});

test("a timeout while node.lead() waits for leadership names the node's role, but a timeout inside its callback is rethrown unchanged", async () => {
  const options = { id: "n1", cluster: { name: "single", size: 1 }, nats: { servers }, dataDir: await testFolder() };
  const node = await startNode({ ...options, thread: "same" });
  onTestFinished(() => node.close());
  const { signal, reason, expire } = timeout();
  const work = (): void => {
    expire();
    signal.throwIfAborted();
  };
  await expect(node.lead(work, { signal })).rejects.toBe(reason);
  expect(reason.message).not.toContain("single");
  await expect(node.lead(work, { signal })).rejects.toThrow(/n1 to lead the cluster single: its role is \w+/);
  await expect(node.transferLeadership()).rejects.toMatchObject({ code: "TIMED_OUT", values: { cluster: "single" } });
});

test("a backup that times out names the node that it was copying from", async () => {
  const { signal, expire: onProgress } = timeout();
  const file = join(await testFolder(), "late.backup");
  await settledLeader(cluster);
  await expect(backup(file, { cluster: "billing", servers, signal, onProgress })).rejects.toThrow(
    "a backup of the cluster billing: n1 has not sent all of it",
  );
});

test("a client from connectMembers that finds no leader names the cluster in its error", async () => {
  const { client, close } = await connectMembers({ cluster: "biling", servers, name: "test", callTimeoutMs: 200 });
  onTestFinished(close);
  await expect(client.list()).rejects.toMatchObject({
    code: "NO_LEADER",
    message: expect.stringMatching(/cluster biling .*: (no node takes the request|no answer in time)\. .*route/),
    values: { cluster: "biling" },
  });
});

test("waitForLeader that times out names the cluster and the node that is down", async () => {
  await cluster.node("n1").stop();
  await expect(cluster.waitForLeader({ timeoutMs: 1 })).rejects.toThrow(
    /: n1 is down; active faults: none \(cluster billing\)/,
  );
});
