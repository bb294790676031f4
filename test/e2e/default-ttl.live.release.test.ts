/**
 * The default TTL of the clients that the library and the commands create grows with the cluster's election timeouts.
 */
import { expect, onTestFinished, test } from "vitest";
import { startBroker } from "../../src/lab/broker/server.ts";
import { startNode } from "../../src/lib/node/start-node.ts";
import { GRAFT, GraftProcess } from "../support/graft-cluster.ts";
import { STEADY, STEADY_FACTOR, testFolder } from "../support/live-cluster.ts";

test("with long election timeouts, the default TTL of locks grows too, and a short --ttl causes a warning", async () => {
  const broker = await startBroker({ port: 0 });
  onTestFinished(() => broker.close());
  const place = { cluster: { name: "graft", size: 1 }, nats: { servers: broker.url }, dataDir: await testFolder() };
  const node = await startNode({ ...place, thread: "same", timing: STEADY, logLevel: "silent" });
  onTestFinished(() => node.close());
  await node.client.locks.acquire("a");
  const listUnderLock = async (...flags: string[]) => {
    const args = ["lock", "b", ...flags, "--", process.execPath, GRAFT, "clients", "list", "--json"];
    const { stdout, stderr } = await new GraftProcess(args, { NATS_URL: broker.url }).ended;
    return { ttls: stdout.match(/(?<="ttlMs":)\d+/g)?.sort(), warnings: stderr.match(/GRAFT_SHORT_TTL/g)?.length ?? 0 };
  };
  const [ofClient, ofLock] = [5_000, 10_000].map((defaultMs) => String(STEADY_FACTOR * defaultMs));
  expect(await listUnderLock()).toEqual({ ttls: [ofClient, ofLock].sort(), warnings: 0 });
  expect(await listUnderLock("--ttl", "5s")).toEqual({ ttls: [ofClient, "5000"].sort(), warnings: 1 });
});
