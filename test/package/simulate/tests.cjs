// The tests of `simulate` that are run under each supported test runner. The caller passes in `sleep` and `randomUUID`,
// imported as a user of that runner would import them.
const assert = require("node:assert/strict");

module.exports = (test, simulate, sleep, randomUUID) => {
  async function payInvoices(graft, pay, signal) {
    for (const invoice of ["invoice/1", "invoice/2"])
      await graft.locks.request(invoice, { signal }, async ({ kv }) => {
        if (await kv.get(invoice)) return;
        await sleep(200 * Math.random());
        pay(invoice);
        await kv.put(invoice, `${randomUUID()} ${new Date().toISOString()} ${performance.now()}`);
      });
  }

  const application = (isFixed) => () => {
    const payments = [];
    const pay = (invoice) => (isFixed && payments.includes(invoice)) || payments.push(invoice);
    return {
      replica: ({ graft, signal }) => payInvoices(graft, pay, signal),
      check: async () => assert.equal(new Set(payments).size, payments.length),
    };
  };

  const briefly = (replica) => simulate(() => ({ replica }), { seeds: 1, replicas: 1, forMs: 0, calmMs: 100 });

  test("simulate finds the double payment in an application whose payments are not idempotent", () =>
    assert.rejects(simulate(application(false), { seeds: 100 }), ({ cause }) => cause.code === "ERR_ASSERTION"));

  test("simulate passes an application whose payments are idempotent", async () =>
    assert.equal((await simulate(application(true), { seeds: 2 })).seeds, 2));

  test("an unhandled rejection in a replica makes simulate reject, and does not crash the test runner", () =>
    assert.rejects(
      briefly(() => void Promise.reject(new Error("forgotten"))),
      /replica-1 threw: forgotten/,
    ));

  test("simulate stops a replica that is in an endless loop, and reports it", () =>
    assert.rejects(
      briefly(async ({ signal }) => {
        while (!signal.aborted) await Promise.resolve();
      }),
      /replica-1 is in an endless loop/,
    ));

  // biome-ignore lint/suspicious/noConsole: each runner has a console of its own
  test("simulate does not count console.log as real I/O", () => briefly(({ name }) => console.log(name)));
};
