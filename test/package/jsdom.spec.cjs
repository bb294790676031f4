/**
 * jsdom has abort signals of its own, and no `TextDecoder`.
 * @jest-environment jsdom
 */
const { connect, startCluster } = require("graft-ts");

test("a client takes a lock, writes and watches under jsdom", async () => {
  const cluster = await startCluster({ size: 1, logLevel: "silent" });
  try {
    const { nats } = await cluster.access();
    const graft = await connect({ ...nats, cluster: cluster.name, signal: new AbortController().signal });
    await graft.locks.request("a", ({ kv, signal }) => kv.put("a", "1", { signal }));
    const mirror = await graft.kv.mirror();
    await graft.close();
    expect(mirror.get("a").string()).toBe("1");
  } finally {
    await cluster.close();
  }
});

test("connect suggests the node test environment if AbortSignal lacks throwIfAborted, as in the jsdom of Jest 29", async () => {
  delete AbortSignal.prototype.throwIfAborted;
  await expect(connect({ cluster: "a" })).rejects.toThrow("@jest-environment node");
});
