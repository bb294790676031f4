/**
 * A payment under a lock. The lock keeps two processes from paying at the same time, and the idempotency key keeps the
 * provider from charging again after a crash. Start `npx graft cluster --port 4222`, then run this in several terminals
 * at once:
 *
 *     node examples/payment-lock.js 42
 */
import { setTimeout as sleep } from "node:timers/promises";
import { connect } from "graft-ts";

/** Stands for the call to a payment provider. */
async function charge({ idempotencyKey, signal }) {
  await sleep(200, undefined, { signal });
  return `receipt for ${idempotencyKey}`;
}

const invoice = `invoice/${process.argv[2] ?? 42}`;
const graft = await connect({ cluster: "graft" });
for (const name of ["SIGINT", "SIGTERM"]) process.on(name, () => graft.close());
try {
  await graft.locks.request(invoice, async ({ signal, fencingToken, kv }) => {
    if (await kv.get(`${invoice}/receipt`)) return console.log(`${invoice} is already paid`);
    // If this process dies between the charge and the write, the next holder charges again. The key lets
    // the provider notice that.
    const receipt = await charge({ idempotencyKey: invoice, signal });
    // The cluster refuses this write with LOCK_LOST if the lock has passed to another process.
    await kv.put(`${invoice}/receipt`, receipt);
    console.log(`paid ${invoice} with fencing token ${fencingToken}`);
  });
} catch (error) {
  // SIGINT or SIGTERM has closed the client.
  if ((error.cause ?? error).code !== "CLIENT_CLOSED") throw error;
  console.log("stopped by a signal");
} finally {
  await graft.close();
}
