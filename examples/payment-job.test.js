/**
 * Tests a small payment job with each fault of a client. Two workers try to pay one invoice, and the
 * account must be charged once.
 *
 *     node --test examples/payment-job.test.js                 passes
 *     FENCING=off node --test examples/payment-job.test.js     fails: a worker that has lost its lock pays again
 */
import assert from "node:assert/strict";
import { after, afterEach, test } from "node:test";
import { startCluster } from "graft-ts/lab";

/** The job. `approve` stands for a slow step, such as a fraud check. */
async function pay(graft, invoice, approve = async () => {}) {
  const attempt = async (grant) => {
    // The cluster refuses the writes of `grant.kv` once the lock is lost. Those of `graft.kv` are not fenced.
    const kv = process.env.FENCING === "off" ? graft.kv : grant.kv;
    if (await kv.get(`${invoice}/charged`)) return;
    await approve();
    await kv.increment(`${invoice}/charged`, 100);
  };
  for (;;) {
    try {
      return await graft.locks.request(invoice, attempt);
    } catch (error) {
      // The next attempt reads whether the charge was made.
      if (error.code !== "LOCK_LOST" && error.code !== "UNCERTAIN") throw error;
    }
  }
}

const cluster = await startCluster({ size: 3, logLevel: "error" });
const worker = await cluster.connect({ name: "worker", ttlMs: 2000 });
const successor = await cluster.connect({ name: "successor" });
afterEach(() => cluster.heal());
after(() => cluster.close());

async function assertChargedOnce(invoice) {
  assert.equal((await successor.kv.get(`${invoice}/charged`)).string(), "100");
}

test("a worker whose lease expires does not pay again", async () => {
  await pay(worker, "invoice/1", async () => {
    await cluster.client("worker").expire();
    await pay(successor, "invoice/1");
  });
  await assertChargedOnce("invoice/1");
});

test("a worker that was frozen does not pay again", async () => {
  await pay(worker, "invoice/2", async () => {
    await cluster.client("worker").pause();
    await pay(successor, "invoice/2");
  });
  await assertChargedOnce("invoice/2");
});

test("a worker that was cut off does not pay again", async () => {
  await pay(worker, "invoice/3", async () => {
    await cluster.client("worker").isolate();
    await pay(successor, "invoice/3"); // This waits for the worker's TTL.
    await cluster.heal();
  });
  await assertChargedOnce("invoice/3");
});

test("a worker on a slow connection and its rival pay once", async () => {
  await cluster.client("worker").delay("50ms");
  await Promise.all([pay(worker, "invoice/4"), pay(successor, "invoice/4")]);
  await assertChargedOnce("invoice/4");
});

for (const executed of [true, false])
  test(`a worker pays once if its uncertain write was ${executed ? "made" : "lost"}`, async () => {
    const invoice = `invoice/${executed ? 5 : 6}`;
    await cluster.client("worker").failNextWrite({ executed });
    await pay(worker, invoice);
    await assertChargedOnce(invoice);
  });
