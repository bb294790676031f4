import { expect, test, vi } from "vitest";
import type { StoreAccess } from "../../../../src/lib/client/calls/store-access.ts";
import { remainingMsOf } from "../../../../src/lib/client/claims/work.ts";
import { ClientLease } from "../../../../src/lib/client/lease/lease.ts";
import { LeaseTtl } from "../../../../src/lib/client/lease/lease-ttl.ts";
import { ClusterTiming } from "../../../../src/lib/client/session/cluster-timing.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";
import { type Client, present, type Simulation, simulated } from "../simulated.ts";

const SLOW = "cluster of 3, election timeout 6s..8s";
const DEFAULTS = { ttlMs: undefined };

/** A lease is valid for 90% of its TTL. */
const ttlSecondsOf = (client: Client) =>
  client.locks.request("probe", (grant) => Math.ceil(remainingMsOf(grant) / 900));

const spyingLogger = () => ({ debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() });

test.for([
  ["150ms..300ms, heartbeat 30ms, lease 90ms", 5],
  ["500ms..1s", 5],
  ["2s..4s", 20],
] as const)("with the election timeout %s, the first lease of a default client lasts %i s", ([timeout, seconds]) =>
  simulated(async (simulation) => {
    expect(await ttlSecondsOf(simulation.client(DEFAULTS))).toBe(seconds);
  }, `cluster of 3, election timeout ${timeout}`)(),
);

test(
  "during a failover of over 5 s, a default client keeps its lock, but a client with a 5 s TTL loses its own",
  simulated(async (simulation) => {
    const holder = simulation.client(DEFAULTS);
    const idle = simulation.client(DEFAULTS);
    const strict = simulation.client({ ttlMs: 5000, callTimeoutMs: 5000 });
    const claims = [await holder.locks.acquire("a"), await strict.locks.acquire("b")];
    (await simulation.leader()).host?.pause();
    const calls = await Promise.allSettled([holder.kv.put("k", "v"), idle.kv.get("k"), strict.kv.get("k")]);
    expect(calls.map(({ status }) => status)).toEqual(["fulfilled", "fulfilled", "rejected"]);
    expect(claims.map(({ lost }) => lost.aborted)).toEqual([false, true]);
  }, SLOW),
);

test(
  "a client that was cut off at startup still learns the cluster's election timeout, and chooses its lease TTL from it",
  simulated(async (simulation) => {
    const heal = simulation.isolate("c1");
    const client = simulation.client(DEFAULTS);
    await simulation.sleep(1000);
    heal();
    expect(await ttlSecondsOf(client)).toBe(40);
  }, SLOW),
);

test.for([
  [5000, [{ ttlMs: 5000, advisedTtlMs: 40_000, electionTimeoutMaxMs: 8000 }]],
  [16_000, []],
  [undefined, []],
] as const)(
  "a client with a lease TTL of %s ms logs one warning only if that TTL is below two election timeouts",
  ([ttlMs, warnings]) =>
    simulated(async (simulation) => {
      const logger = spyingLogger();
      await simulation.client({ ttlMs, logger }).locks.acquire("a");
      await simulation.sleep(30_000);
      expect(logger.warn.mock.calls.map(([values]) => values)).toMatchObject(warnings);
    }, SLOW)(),
);

test(
  "a long election timeout raises the default lease TTL no higher than the cluster's limit leaseTtlMs",
  simulated(async (simulation) => {
    await simulation.client().limits.set({ leaseTtlMs: 10_000 });
    expect(await ttlSecondsOf(simulation.client(DEFAULTS))).toBe(10);
    const writer = simulation.client(DEFAULTS);
    await writer.kv.put("k", "v", { ephemeral: true });
    expect(await ttlSecondsOf(writer)).toBe(10);
  }, SLOW),
);

async function restartWithLongerTimeouts(simulation: Simulation) {
  // All nodes share this timing object, so changing it changes the election timeout of every restarted node.
  Object.assign(present((await simulation.leader()).state).timing, { electionTimeoutMaxMs: 3000 });
  simulation.stopAll()();
  await simulation.leader();
  await simulation.sleep(3000);
}

test(
  "after the election timeout is raised, an idle client switches to a longer lease TTL, but a client that holds something only warns",
  simulated(async (simulation) => {
    const logger = spyingLogger();
    const connect = () => simulation.client({ ...DEFAULTS, logger });
    const idle = connect();
    const holder = connect();
    const writer = connect();
    await ttlSecondsOf(idle);
    const { lost } = await holder.locks.acquire("a");
    await writer.kv.put("k", "v", { ephemeral: true });
    await restartWithLongerTimeouts(simulation);
    expect(await ttlSecondsOf(idle)).toBe(15);
    for (const client of [holder, writer]) expect(await ttlSecondsOf(client)).toBeLessThanOrEqual(5);
    expect(lost.aborted).toBe(false);
    expect(logger.warn.mock.calls.filter(([values]) => "ttlMs" in values)).toHaveLength(2);
  }),
);

test("a retried request for a lease keeps its original TTL, even if the election timeout has grown meanwhile", async () => {
  const timing = new ClusterTiming();
  const requested: unknown[] = [];
  const execute = async (...[, , , extras]: Parameters<StoreAccess["execute"]>) => {
    for (const timeoutMs of [2000, 4000]) {
      timing.note(timeoutMs);
      requested.push(extras.hooks.update()?.grantLease?.ttlMs);
    }
  };
  const store = { execute } as unknown as StoreAccess;
  const lease = new ClientLease({ id: "a" }, new LeaseTtl({}, timing, () => {}), store, new VirtualClock());
  await lease.nextRenewal(new AbortController().signal);
  expect(requested).toEqual([10_000, 10_000]);
  expect(lease.remainingMs).toBeLessThan(10_000);
});
