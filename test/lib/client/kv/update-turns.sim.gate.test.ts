/**
 * Tests many concurrent calls of `kv.update` on one key. Updates of one client that lose a conflict take turns, so that
 * they retry one at a time.
 */
import { expect, test } from "vitest";
import { TURN_MS_MAX, UpdateTurns } from "../../../../src/lib/client/kv/update-turns.ts";
import type { StoredEntry } from "../../../../src/lib/client/values/kv-entry.ts";
import { type Client, deferred, hold, present, type Simulation, simulated } from "../simulated.ts";

const plusOne = (entry: StoredEntry | null) => String(Number(entry?.string() ?? 0) + 1);
const times = <T>(length: number, make: () => T) => Array.from({ length }, make);
const counterOf = async ({ kv }: Client) => (await kv.get("n"))?.json();

/**
 * Starts an update that loses a conflict, and resolves when its retry has begun. The retry blocks the retries of other
 * updates until the test calls `finish`.
 */
async function holdTurn({ kv }: Client, signal?: AbortSignal) {
  const hasTurn = deferred();
  const finished = deferred();
  let calls = 0;
  const compute = async (entry: StoredEntry | null) => {
    if (++calls === 1) await kv.increment("n", 0);
    else {
      hasTurn.resolve();
      await finished.promise;
    }
    return plusOne(entry);
  };
  const outcome = kv.update("n", compute, { signal }).catch((error) => error);
  await hasTurn.promise;
  return { outcome, finish: finished.resolve };
}

/** Starts an update that loses a conflict, and resolves while that update is waiting for its turn to retry. */
async function waitForTurn(sim: Simulation, { kv }: Client, signal?: AbortSignal) {
  const calls: number[] = [];
  const compute = async (entry: StoredEntry | null) => {
    if (calls.push(sim.now) === 1) await kv.increment("n", 0);
    return plusOne(entry);
  };
  const outcome = kv.update("n", compute, { signal }).catch((error) => error);
  await sim.sleep(200);
  expect(calls).toHaveLength(1);
  return { outcome, calls };
}

test.each([
  { clients: 1, updates: 300, callsMax: 2 },
  { clients: 3, updates: 60, callsMax: 4 },
])(
  "$updates concurrent updates of one key in each of $clients clients need at most $callsMax attempts each on average",
  (row) =>
    simulated(async (sim) => {
      const clients = times(row.clients, () => sim.client());
      let calls = 0;
      const compute = (entry: StoredEntry | null) => {
        calls += 1;
        return plusOne(entry);
      };
      await Promise.all(clients.flatMap(({ kv }) => times(row.updates, () => kv.update("n", compute))));
      expect(await counterOf(sim.client())).toBe(row.clients * row.updates);
      expect(calls / row.clients / row.updates).toBeLessThanOrEqual(row.callsMax);
    })(),
);

test(
  "a client's conflicting updates of one key retry one at a time, even if each is made under a different lock",
  simulated(async (sim) => {
    const client = sim.client();
    const holders = Array.from({ length: 50 }, (_, at) => hold(client, `job ${at}`));
    await sim.until(() => holders.every(({ grant }) => grant));
    let calls = 0;
    const compute = (entry: StoredEntry | null) => {
      calls += 1;
      return plusOne(entry);
    };
    await Promise.all(holders.map(({ grant }) => present(grant).kv.update("n", compute)));
    expect(calls).toBeLessThanOrEqual(100);
  }, "cluster of 1"),
);

test(
  "when an update's function hangs during a retry, other retries on that key wait for only a second",
  simulated(async (sim) => {
    const client = sim.client();
    const holder = await holdTurn(client);
    const startMs = sim.now;
    const waiter = await waitForTurn(sim, client);
    await Promise.all([client.kv.update("n", plusOne), ...times(3, () => client.kv.update("other", plusOne))]);
    expect(waiter.calls).toHaveLength(1);
    await waiter.outcome;
    expect(present(waiter.calls[1]) - startMs).toBeCloseTo(TURN_MS_MAX, -2);
    holder.finish();
    await holder.outcome;
    expect(await counterOf(client)).toBe(3);
  }, "cluster of 1"),
);

test(
  "an update's function can await other updates of the same key without deadlock, even during a retry",
  simulated(async (sim) => {
    const client = sim.client();
    let calls = 0;
    await client.kv.update("n", async (entry) => {
      if (++calls <= 2) await Promise.all(times(2, () => client.kv.update("n", plusOne)));
      return plusOne(entry);
    });
    expect(await counterOf(client)).toBe(5);
  }, "cluster of 1"),
);

test(
  "when the update function throws on the stored value, all updates that are waiting to retry fail together, not one by one",
  simulated(async (sim) => {
    const { kv } = sim.client();
    const buyLast = async (entry: StoredEntry | null) => {
      await sim.sleep(50);
      if (entry !== null) throw new Error("sold out");
      return "sold";
    };
    await kv.put("warm-up", "");
    const startMs = sim.now;
    const outcomes = await Promise.allSettled(times(100, () => kv.update("item", buyLast)));
    expect(outcomes.filter(({ status }) => status === "rejected")).toHaveLength(99);
    expect(sim.now - startMs).toBeLessThan(500);
  }, "cluster of 1"),
);

test(
  "the retries of updates with a quick function do not wait behind the retries of updates with a slow function",
  simulated(async (sim) => {
    const client = sim.client();
    const slowly = (entry: StoredEntry | null) => sim.sleep(900).then(() => plusOne(entry));
    const slow = Promise.all(times(6, () => client.kv.update("n", slowly)));
    await sim.sleep(1500);
    const startMs = sim.now;
    await Promise.all(times(5, () => client.kv.update("n", plusOne)));
    expect(sim.now - startMs).toBeLessThan(200);
    await slow;
    expect(await counterOf(client)).toBe(11);
  }, "cluster of 1"),
);

test(
  "aborting an update that is waiting to retry rejects it at once, and the next waiting update takes its turn",
  simulated(async (sim) => {
    const client = sim.client();
    const holder = await holdTurn(client);
    const stop = new AbortController();
    const aborted = await waitForTurn(sim, client, stop.signal);
    const behind = await waitForTurn(sim, client);
    const startMs = sim.now;
    stop.abort(new DOMException("It is late", "TimeoutError"));
    expect(await aborted.outcome).toBe(stop.signal.reason);
    expect(stop.signal.reason.message).toContain("waiting for its turn to update the key n");
    expect(sim.now).toBe(startMs);
    holder.finish();
    await behind.outcome;
    expect(sim.now - startMs).toBeLessThan(200);
    expect(aborted.calls).toHaveLength(1);
  }, "cluster of 1"),
);

test(
  "close() rejects an update that is waiting to retry with CLIENT_CLOSED",
  simulated(async (sim) => {
    const client = sim.client();
    await holdTurn(client);
    const waiter = await waitForTurn(sim, client);
    const startMs = sim.now;
    void client.close();
    expect(await waiter.outcome).toMatchObject({ code: "CLIENT_CLOSED" });
    expect(sim.now - startMs).toBeLessThan(200);
  }, "cluster of 1"),
);

test(
  "in an outage, the updates that are waiting to retry fail together, not one per second",
  simulated(async (sim) => {
    const { kv } = sim.client({ callTimeoutMs: 3000 });
    let calls = 0;
    const compute = (entry: StoredEntry | null) => {
      calls += 1;
      return plusOne(entry);
    };
    const outcomes = Promise.allSettled(times(100, () => kv.update("n", compute)));
    await sim.until(() => calls > 105);
    sim.stopAll();
    const startMs = sim.now;
    expect((await outcomes).filter(({ status }) => status === "rejected").length).toBeGreaterThan(50);
    expect(sim.now - startMs).toBeLessThan(3 * 3000);
  }, "cluster of 1"),
);

test(
  "UpdateTurns keeps no state for a key once the retries on that key have succeeded, failed, timed out or been aborted",
  simulated(async (sim) => {
    const turns = new UpdateTurns(sim.client().host.clock);
    const never = new AbortController().signal;
    const stop = new AbortController();
    const hanging = () => deferred().promise;
    void turns.inTurn("hangs", never, hanging);
    void turns.inTurn("aborted", stop.signal, hanging);
    await turns.inTurn("succeeds", never, async () => {});
    await expect(turns.inTurn("fails", never, () => Promise.reject("no"))).rejects.toBe("no");
    expect(turns.keyCount).toBe(2);
    stop.abort();
    expect(turns.keyCount).toBe(1);
    await sim.sleep(TURN_MS_MAX + 10);
    expect(turns.keyCount).toBe(0);
  }, "cluster of 1"),
);
