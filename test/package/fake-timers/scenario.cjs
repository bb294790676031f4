// Uses the client and the lab while a test runner fakes timers and clocks, and afterwards.
const assert = require("node:assert/strict");
const { mkdtempSync, rmSync } = require("node:fs");
const { tmpdir } = require("node:os");
const { join } = require("node:path");

const TTL_MS = 2000;

/** Waits in real time for longer than the client's lease, by letting a key with a longer TTL expire on the cluster. */
async function outliveLease(client) {
  await client.kv.put("timer", "", { ttlMs: TTL_MS + 200 });
  for await (const _ of client.kv.watch({ prefix: "timer" })) if ((await client.kv.get("timer")) === null) return;
}

/**
 * The timers are fake when this is called. `advance` moves the fake clocks, and `restore` brings the real ones back.
 */
module.exports = async function useUnderFakeTimers({ graft, lab, advance, restore }) {
  const dataDir = mkdtempSync(join(tmpdir(), "graft-fake-timers-"));
  const cluster = await lab.startCluster({ size: 1, logLevel: "silent" });
  const opened = [cluster];
  const closedLater = (one) => opened[opened.push(one) - 1];
  try {
    await cluster.inject({ type: "crash", nodes: ["n1"] }, { forMs: 50, force: true });
    await cluster.waitForLeader();
    const { nats } = await cluster.access();
    // Under Jest, the errors of Node's own modules are not instances of the test's `Error`.
    await assert.rejects(
      graft.connect({ cluster: "a", servers: nats.servers, credsFile: join(dataDir, "a") }),
      /\(ENOENT\)/,
    );
    const nobody = closedLater(await graft.connect({ ...nats, cluster: "nobody", callTimeoutMs: 50 }));
    await assert.rejects(nobody.kv.get("a"), graft.isGraftError);

    for (const thread of ["worker", "same"]) {
      const options = { cluster: { name: thread, size: 1 }, dataDir: join(dataDir, thread), logLevel: "silent" };
      const node = closedLater(await graft.startNode({ ...options, nats, thread }));
      await node.lead(() => {
        advance(3_600_000);
        assert.equal(node.isLeader(), true);
      });
    }

    const client = closedLater(await cluster.connect({ ttlMs: TTL_MS }));
    await client.locks.request("a", async ({ lost, kv }) => {
      advance(3_600_000);
      await Promise.all([kv.put("a", "1"), kv.put("b", "1")]);
      await outliveLease(client);
      assert.equal(lost.aborted, false);
    });

    await Promise.all(opened.splice(2).map((one) => one.close()));
    restore();
    await assert.rejects(nobody.kv.get("a"), graft.isGraftError);
  } finally {
    for (const one of opened.reverse()) await one.close();
    rmSync(dataDir, { recursive: true, force: true });
  }
};
