/** A call that runs work under a lock succeeds only if the client is sure that it held the lock for the whole work. */
import { expect, test } from "vitest";
import { aborted, type Client, hold, type Simulation, simulated, TTL_MS } from "../simulated.ts";

const inCluster = (body: (sim: Simulation, client: Client) => Promise<void>) =>
  simulated((sim) => body(sim, sim.client()), "cluster of 1");

/**
 * Imitates work that ends by blocking the event loop until the lease has run out. Beforehand, the network loses either
 * the client's lease renewals or the answers to them.
 */
async function blockedLastStep(sim: Simulation, client: Client, lost: "renewals" | "answers"): Promise<void> {
  const heal = lost === "renewals" ? sim.cut(client.name, null) : sim.cut(null, client.name);
  await sim.sleep(0.8 * TTL_MS);
  client.host.pause();
  await sim.sleep(0.5 * TTL_MS);
  heal();
  client.host.resume();
}

test(
  "when a lock's callback blocks the event loop until another client has the lock, locks.request rejects with LOCK_LOST",
  inCluster(async (sim, client) => {
    const outcome = client.locks.request("job", async ({ lost }) => {
      const rival = hold(sim.client(), "job");
      await blockedLastStep(sim, client, "renewals");
      expect([rival.grant !== null, lost.aborted]).toEqual([true, false]);
    });
    await expect(outcome).rejects.toMatchObject({ code: "LOCK_LOST" });
    expect(client.stats()).toMatchObject({ claims: 0, claimsLost: 1 });
  }),
);

test.each([
  ["renewals", true],
  ["answers", false],
] as const)(
  "after the network drops a lease's %s and the event loop is blocked past the TTL, lock.wasLost is %s",
  (lost, wasLost) =>
    inCluster(async (sim, client) => {
      const lock = await client.locks.acquire("job");
      await blockedLastStep(sim, client, lost);
      await lock.release();
      expect([lock.wasLost, client.stats().claimsLost]).toEqual([wasLost, Number(wasLost)]);
    })(),
);

test(
  "when the work of once() blocks the event loop until its lease has run out, once() rejects with LOCK_LOST",
  inCluster(async (sim, client) => {
    await expect(client.once("job", () => blockedLastStep(sim, client, "renewals"))).rejects.toMatchObject({
      code: "LOCK_LOST",
    });
    expect(client.stats().claimsLost).toBe(1);
  }),
);

test(
  "an election winner whose work blocks the event loop past its TTL and then throws campaigns again",
  inCluster(async (sim, client) => {
    const stop = new AbortController();
    let terms = 0;
    const work = async () => {
      if (++terms === 2) return stop.abort();
      await blockedLastStep(sim, client, "renewals");
      throw new Error("the database has refused the token");
    };
    await client.election("job").run(work, { signal: stop.signal });
    expect([terms, client.stats().claimsLost]).toEqual([2, 1]);
  }),
);

test.each([
  [false, "released"],
  [true, "LOCK_LOST"],
])(
  "with releaseOnDisconnect %s, a holder that is cut off just before it releases its lock gets the outcome %s",
  (releaseOnDisconnect, outcome) =>
    inCluster(async (sim) => {
      const client = sim.client({ releaseOnDisconnect });
      const holder = hold(client, "job");
      await sim.until(() => holder.grant);
      sim.isolate(client.name);
      holder.release();
      expect(await holder.outcome).toBe(outcome);
    })(),
);

test.each<[string, (sim: Simulation, client: Client, release: () => void) => unknown]>([
  ["released", (_sim, _client, release) => release()],
  ["notRenewed", (sim, client) => sim.isolate(client.name)],
  ["closed", (_sim, client) => client.close({ drainMs: 0 })],
])("the LOCK_LOST error on a lock's lost signal says why the lock ended: %s", (reason, end) =>
  inCluster(async (sim, client) => {
    const { lost, release } = await client.locks.acquire("job");
    end(sim, client, release);
    await aborted(lost);
    expect(lost.reason.values).toEqual({ name: "job", reason });
  })(),
);
