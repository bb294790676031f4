/** How a client recovers its claims and its ephemeral keys after it was cut off, or after a rollback. */
import { expect, test } from "vitest";
import { deferred, hold, simulated, TTL_MS } from "./simulated.ts";

test(
  "a waiting once() caller that is cut off while another completes the job does not run it again, even after keepMs",
  simulated(async (sim) => {
    const runner = sim.client();
    const waiter = sim.client({ ttlMs: 20_000 });
    const finish = deferred();
    const first = runner.once("job", () => finish.promise, { keepMs: 500 });
    await sim.sleep(100);
    const second = waiter.once("job", () => {}, { keepMs: 500 });
    await sim.sleep(100);
    const heal = sim.isolate(waiter.name);
    finish.resolve();
    await sim.sleep(3000);
    heal();
    expect([await first, await second]).toEqual([{ ran: true }, { ran: false }]);
  }, "cluster of 1"),
);

test.each(["its lease has ended", "a rollback has undone its claim"])(
  "a waiter of a once() job that nobody completed runs the job, although %s",
  (cause) =>
    simulated(async (sim) => {
      const runner = sim.client();
      const waiter = sim.client({ ttlMs: cause.includes("lease") ? TTL_MS : 60_000 });
      await waiter.kv.put("has a lease", "x", { ephemeral: true });
      const restore = cause.includes("rollback") ? sim.backUp() : null;
      void runner.once("job", () => deferred().promise);
      await sim.sleep(3000);
      const second = waiter.once("job", () => {});
      await sim.sleep(100);
      runner.kill();
      if (restore === null) void sim.sleep(2 * TTL_MS).then(sim.cut(waiter.name, null));
      else restore();
      expect(await second).toEqual({ ran: true });
    })(),
);

test(
  "a holder learns that a restored backup has undone its lock, even while it is still retrying a request for another lock",
  simulated(async (sim) => {
    const client = sim.client({ ttlMs: 60_000, callTimeoutMs: 30_000 });
    await client.kv.put("has a lease", "x", { ephemeral: true });
    const restore = sim.backUp();
    await sim.sleep(3000);
    // Request the second lock while the first request is in flight, and drop the second request until the restore.
    const firstSent = deferred();
    const { publish } = client.link;
    client.link.publish = (...message) => {
      const bytes = Buffer.from(message[1]);
      if (bytes.includes("first lock")) firstSent.resolve();
      return bytes.includes("second lock") || publish.apply(client.link, message);
    };
    const first = hold(client, "first lock");
    await firstSent.promise;
    hold(client, "second lock");
    await sim.until(() => first.grant !== null);
    restore();
    client.link.publish = publish;
    await sim.until(() => first.grant?.lost.aborted);
  }),
);

test(
  "a client recreates its ephemeral key after an outage, even if a second outage interrupts the first attempt",
  simulated(async (sim) => {
    const client = sim.client({ callTimeoutMs: 30_000 });
    const other = sim.client();
    await client.kv.put("workers/a", "x", { ephemeral: true });
    void sim.sleep(2 * TTL_MS).then(sim.isolate(client.name));
    // Begin a second outage at the moment when the client writes its ephemeral key again.
    const secondOutage = deferred();
    const { publish } = client.link;
    client.link.publish = (...message) => {
      if (Buffer.from(message[1]).includes("workers/a")) secondOutage.resolve();
      return publish.apply(client.link, message);
    };
    await secondOutage.promise;
    const heal = sim.cut(null, client.name);
    await sim.sleep(100);
    expect(await other.kv.get("workers/a")).not.toBeNull();
    await sim.sleep(2 * TTL_MS).then(sim.cut(client.name, null));
    expect(await other.kv.get("workers/a")).toBeNull();
    heal();
    // This write makes the client notice that its lease has ended, and take a new lease.
    await client.kv.put("status/a", "fine", { ephemeral: true });
    await sim.sleep(2 * TTL_MS);
    expect((await other.kv.get("workers/a"))?.string()).toBe("x");
  }, "cluster of 1"),
);

test(
  "a client restores an ephemeral key after an outage, even while failing compareAndSet calls on that key are in flight",
  simulated(async (sim) => {
    const client = sim.client();
    await client.kv.put("workers/a", "x", { ephemeral: true });
    await client.kv.put("workers/b", "x", { ephemeral: true });
    await sim.sleep(2 * TTL_MS).then(sim.isolate(client.name));
    let isUpdating = true;
    const updates = (async () => {
      while (isUpdating) await client.kv.compareAndSet("workers/a", { type: "value", value: "other" }, "y");
    })();
    while ((await client.kv.get("workers/b")) === null) await sim.sleep(20);
    isUpdating = false;
    await updates;
    await sim.sleep(2 * TTL_MS);
    expect((await client.kv.get("workers/a"))?.string()).toBe("x");
  }, "cluster of 1"),
);
