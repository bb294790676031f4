// Replicas pay invoices under locks, and have a mistake that the simulator finds:
//   npx graft simulate --app node_modules/graft-ts/examples/simulated-payments.js
// With FIXED=1 in the environment, the bank takes the invoice as an idempotency key, and all seeds pass.
import assert from "node:assert/strict";

export default function payments({ service }) {
  const paid = [];
  const bank = service("bank", {
    pay(invoice) {
      if (!(process.env.FIXED && paid.includes(invoice))) paid.push(invoice);
    },
  });
  return {
    async replica({ graft }) {
      for (const invoice of ["invoice/1", "invoice/2", "invoice/3"])
        await graft.locks.request(invoice, async ({ kv }) => {
          if (await kv.get(invoice)) return;
          await bank.pay(invoice);
          await kv.put(invoice, "paid");
        });
    },
    check: () => assert.equal(paid.length, 3, `paid ${paid}`),
  };
}
