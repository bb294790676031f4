/**
 * A client must notice that the cluster was rolled back to a backup, even if one of its commands was sent before the
 * rollback and arrives after it.
 */
import { expect, test } from "vitest";
import { type Client, deferred, simulated } from "./simulated.ts";

const OPTIONS = { ttlMs: 20_000, callTimeoutMs: 2000 };

/**
 * Makes an ephemeral put, and holds back the request and all its retries. Resolves with a function that sends the first
 * request. When applied, the put raises the lease's version, the counter by which a client detects a rollback.
 */
async function delayedPut({ link, kv }: Client): Promise<() => void> {
  const publish = link.publish.bind(link);
  const copies: (() => void)[] = [];
  link.publish = (subject, bytes, reply) => {
    const copy = Buffer.from(bytes);
    return copy.includes("delayed")
      ? copies.push(() => publish(subject, copy, reply)) > 0
      : publish(subject, bytes, reply);
  };
  await expect(kv.put("delayed", "", { ephemeral: true })).rejects.toMatchObject({ code: "UNCERTAIN" });
  return () => copies[0]?.();
}

test(
  "when a restored backup undoes a lock's release, a delayed put that the client sent after that release is refused",
  simulated(async (sim) => {
    const client = sim.client(OPTIONS);
    const other = sim.client();
    const lock = await client.locks.acquire("job");
    const kept = await client.locks.acquire("kept");
    const restore = sim.backUp();
    await sim.leader();
    // The large write and the release use up the limit on bytes in flight, so the put is sent only after the release is
    // answered.
    const large = () => client.kv.put("large", Buffer.alloc(250_000));
    const [, , deliver] = await Promise.all([lock.release(), large(), delayedPut(client)]);
    restore();
    await sim.leader();
    deliver();
    await sim.sleep(100);
    expect(await other.kv.get("delayed")).toBeNull();
    await other.locks.request("job", () => {});
    expect(kept.lost.reason.values.reason).toBe("rolledBack");
  }, "cluster of 1"),
);

test(
  "a client notices that an older backup was restored, even if one of its earlier puts arrives late and is applied",
  simulated(async (sim) => {
    const client = sim.client(OPTIONS);
    const other = sim.client(OPTIONS);
    const finished = deferred();
    const running = other.once("job", () => finished.promise);
    const kept = await client.locks.acquire("kept");
    const waiting = client.once("job", () => {});
    await sim.sleep(100);
    const restore = sim.backUp();
    await sim.leader();
    const deliver = await delayedPut(client);
    finished.resolve();
    expect(await Promise.all([running, waiting])).toEqual([{ ran: true }, { ran: false }]);
    restore();
    await sim.leader();
    deliver();
    await sim.sleep(100);
    expect(await other.kv.get("delayed")).not.toBeNull();
    await sim.until(() => kept.lost.aborted);
    expect(await sim.client().once("job", () => {})).toEqual({ ran: true });
  }, "cluster of 1"),
);
