// Replicas pay invoices under locks, and have a mistake that the simulator finds:
//   npx graft simulate --app node_modules/graft-ts/examples/simulated-payments.js
// With FIXED=1 in the environment, each payment has an idempotency key, and all seeds pass.
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";

const INVOICES = ["invoice/1", "invoice/2", "invoice/3"];

export default function payments() {
  const paid = []; // the bank, which survives crashes
  return {
    async replica({ graft, log }) {
      for (const invoice of INVOICES)
        await graft.locks.request(invoice, async ({ kv }) => {
          if (await kv.get(invoice)) return;
          await sleep(200); // the call to the bank
          if (!(process.env.FIXED && paid.includes(invoice))) paid.push(invoice);
          log("pays", invoice);
          await kv.put(invoice, "paid");
        });
    },
    check: () => assert.equal(paid.length, 3, `paid ${paid}`),
  };
}
