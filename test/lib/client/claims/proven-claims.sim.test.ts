/** Work ends well only if its claim is proven to have held throughout. */
import { expect, test } from "vitest";
import { aborted, type Client, hold, type Simulation, simulated, TTL_MS } from "../simulated.ts";

const inCluster = (body: (sim: Simulation, client: Client) => Promise<void>) =>
  simulated((sim) => body(sim, sim.client()), "cluster of 1");

/** The lease runs out during a synchronous last step, while a renewal that was sent in time is unanswered. */
async function blockedLastStep(sim: Simulation, client: Client, lost: "renewals" | "answers"): Promise<void> {
  const heal = lost === "renewals" ? sim.cut(client.name, null) : sim.cut(null, client.name);
  await sim.sleep(0.8 * TTL_MS);
  client.host.pause();
  await sim.sleep(0.5 * TTL_MS);
  heal();
  client.host.resume();
}

test(
  "request rejects if another client had the lock during a blocked last step",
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
] as const)("if %s are lost before a blocked last step, wasLost of an acquired lock is %s", (lost, wasLost) =>
  inCluster(async (sim, client) => {
    const lock = await client.locks.acquire("job");
    await blockedLastStep(sim, client, lost);
    await lock.release();
    expect([lock.wasLost, client.stats().claimsLost]).toEqual([wasLost, Number(wasLost)]);
  })(),
);

test(
  "a once that loses its claim in a blocked last step rejects, and reports the loss",
  inCluster(async (sim, client) => {
    await expect(client.once("job", () => blockedLastStep(sim, client, "renewals"))).rejects.toMatchObject({
      code: "LOCK_LOST",
    });
    expect(client.stats().claimsLost).toBe(1);
  }),
);

test(
  "a leader whose work fails after a loss in a blocked last step reports the loss, and campaigns again",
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
])("if releaseOnDisconnect is %s, a request whose release is unanswered ends as %s", (releaseOnDisconnect, outcome) =>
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
])("LOCK_LOST gives the reason %s", (reason, end) =>
  inCluster(async (sim, client) => {
    const { lost, release } = await client.locks.acquire("job");
    end(sim, client, release);
    await aborted(lost);
    expect(lost.reason.values).toEqual({ name: "job", reason });
  })(),
);
