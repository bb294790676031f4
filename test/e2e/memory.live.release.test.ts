/** Fills the store of a real node that has a small heap, until the node refuses further writes. */
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { connect } from "../../src/index.ts";
import { GraftCluster } from "../support/graft-cluster.ts";

const BATCH = 500;
/**
 * Keys and values are stored outside the JavaScript heap, but the index of TTLs is not. Keys with a TTL thus fill the
 * heap.
 */
const TTL = { ttlMs: 3_600_000 };
const keyOf = (number: number): string => String(number).padEnd(1000, ".");

test("a node whose heap fills up refuses writes that add data, can be backed up, and accepts writes again after deletes", {
  timeout: 180_000,
}, async () => {
  const cluster = await GraftCluster.start({ size: 0 });
  onTestFinished(() => cluster.close());
  const args = ["node", "--data", join(cluster.folder, "n1"), "--size", "1", "--listen", "127.0.0.1:0"];
  const node = cluster.spawn(args, { NODE_OPTIONS: `${process.env.NODE_OPTIONS} --max-old-space-size=48` });
  const [address] = await node.prints(/(?<=http:\/\/)[\d.:]+/);
  const graft = await connect({ servers: cluster.url, cluster: "graft", callTimeoutMs: 60_000 });
  onTestFinished(() => graft.close());
  const batch = (from: number, call: (key: string) => Promise<unknown>) =>
    Promise.allSettled(Array.from({ length: BATCH }, (_, at) => call(keyOf(from + at))));

  let written = 0;
  let refusal: PromiseRejectedResult | undefined;
  for (; refusal === undefined; written += BATCH)
    refusal = (await batch(written, (key) => graft.kv.put(key, "v", TTL))).find((one) => one.status === "rejected");
  expect(refusal.reason).toMatchObject({ code: "LIMIT_EXCEEDED", values: { limit: "memory" } });
  const metrics = await (await fetch(`http://${address}/metrics`)).text();
  expect(metrics).toContain('graft_alarm{type="memory",member="n1"} 1');
  expect(metrics).toContain(`graft_memory_heap_limit_bytes ${48 * 2 ** 20}`);
  expect((await cluster.run("backup", join(cluster.folder, "full.backup"))).code).toBe(0);

  for (let from = 0; from < written * 0.75; from += BATCH) await batch(from, (key) => graft.kv.delete(key));
  await expect.poll(() => graft.kv.put("again", "v")).toBeGreaterThan(0);
  expect(await cluster.run("status", "--json")).toMatchObject({ code: 0, json: [{ alarms: [] }] });
});

test("--memory-limit overrides the limit that the node detects, and a size without a unit is refused", async () => {
  const cluster = await GraftCluster.start({ size: 0 });
  onTestFinished(() => cluster.close());
  const args = ["node", "--data", join(cluster.folder, "n1"), "--size", "1", "--listen", "127.0.0.1:0"];
  const refused = await cluster.run(...args, "--memory-limit", "700");
  expect(refused).toMatchObject({ code: 2, stderr: expect.stringContaining("at least 16MiB") });
  const [address] = await cluster.spawn([...args, "--memory-limit", "700MiB"]).prints(/(?<=http:\/\/)[\d.:]+/);
  const metrics = async () => (await fetch(`http://${address}/metrics`)).text();
  await expect.poll(metrics).toContain(`graft_memory_resident_limit_bytes ${700 * 2 ** 20}`);
});
