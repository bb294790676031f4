/** The operator evicts the holder of a lock, on a simulated cluster. */
import { describe, expect, test } from "vitest";
import { sendOperatorCommand } from "../../../../src/lab/simulator/workloads/coordination/namespace-operator.ts";
import { StoreRecorder } from "../../../../src/lab/simulator/workloads/coordination/store-record.ts";
import { aborted, hold, present, type Simulation, simulated, TTL_MS } from "../simulated.ts";

/**
 * Calls `before`, and then evicts a lock holder that does not stop its work. Returns how many ms after the eviction the
 * holder lost the lock (`lostMs`) and the next client got the lock (`grantedMs`).
 */
async function evictHolder(
  sim: Simulation,
  namespace: string,
  before: (holder: string) => unknown,
  after = async () => {},
) {
  const { cluster, checkers } = sim.environment;
  const store = new StoreRecorder(() => sim.now, namespace);
  checkers.onExecuted.push((executed) => store.executes(executed));
  await sim.until(() => store.id !== null || !sendOperatorCommand(cluster, { createNamespace: { namespace } }));
  const options = namespace === "default" ? {} : { namespace };
  const first = sim.client(options);
  const second = sim.client(options);
  const holder = hold(first, "job");
  await sim.until(() => holder.grant);
  const successor = hold(second, "job");
  await sim.sleep(TTL_MS + 50);
  before(first.name);
  const { committed } = sim;
  sendOperatorCommand(cluster, { evictClient: { namespace, leaseId: present(store.leaseIdsOf(first.name)[0]) } });
  await sim.until(() => sim.committed > committed);
  const evictedMs = sim.now;
  const lost = aborted(present(holder.grant).lost).then(() => sim.now - evictedMs);
  await after();
  await sim.until(() => successor.grant);
  const grantedMs = sim.now - evictedMs;
  return { lostMs: await lost, grantedMs, first, successor, cause: holder.grant?.lost.reason };
}

describe.each(["default", "shop"])("an evicted lock holder in the namespace %s", (namespace) => {
  test(
    "learns of the eviction at its next lease renewal, before the next holder starts, and can take the lock again later",
    simulated(async (sim) => {
      const { lostMs, grantedMs, first, successor, cause } = await evictHolder(sim, namespace, () => {});
      expect(cause).toMatchObject({ message: expect.stringContaining("evicted"), values: { reason: "evicted" } });
      expect(lostMs).toBeLessThan(TTL_MS / 6 + 50);
      expect(grantedMs).toBeGreaterThan((3 / 4) * TTL_MS - 50);
      expect(grantedMs).toBeLessThan(TTL_MS + 50);
      successor.release();
      expect(await first.locks.request("job", () => "again")).toBe("again");
    }),
  );

  test(
    "gives up the lock before the next holder starts, even if it is cut off and the leader changes",
    simulated(async (sim) => {
      const isolate = (holder: string) => sim.isolate(holder);
      const { lostMs, grantedMs } = await evictHolder(sim, namespace, isolate, () => sim.replaceLeader());
      expect(lostMs).toBeLessThan(TTL_MS);
      expect(grantedMs).toBeGreaterThanOrEqual(TTL_MS);
    }),
  );

  test(
    "cannot renew its lease with a newly elected leader, and loses the lock before the next holder starts",
    simulated(async (sim) => {
      const { lostMs, grantedMs } = await evictHolder(
        sim,
        namespace,
        () => {},
        () => sim.replaceLeader(),
      );
      expect(lostMs).toBeLessThan(grantedMs);
      expect(grantedMs).toBeLessThan(2 * TTL_MS);
    }),
  );
});
