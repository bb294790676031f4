/** Leases, TTLs and ephemeral keys. Several tests reproduce bugs that other systems have shipped. */
import { expect, test } from "vitest";
import { CLUSTER_NAME } from "../../../../src/lab/simulator/scenario/environment.ts";
import { RENEWALS_PER_TTL } from "../../../../src/lib/client/lease/lease.ts";
import { commandsOver } from "../../../../src/lib/client/session/connect.ts";
import { storeClientOf } from "../../../../src/lib/client/session/session-client.ts";
import { DRIFT_MAX, SLEW_MAX } from "../../../../src/lib/raft/core/types.ts";
import { storeCommands } from "../../../../src/lib/wire/store-codec.ts";
import { repeats } from "../../../support/repeats.ts";
import { aborted, deferred, follow, hold, present, simulated, TTL_MS } from "../simulated.ts";

test.each([0.99, 1.01])(
  "a lock holder that is cut off, and whose clock runs at rate %d, is aborted before the next client gets the lock",
  (clockRate) =>
    simulated(async (sim) => {
      (await sim.leader()).setClockRate(2 - clockRate);
      const ttlMs = 20_000;
      const holder = sim.client({ clockRate, ttlMs });
      const first = hold(holder, "job");
      await sim.until(() => first.grant);
      const second = hold(sim.client(), "job");
      await sim.sleep(ttlMs / RENEWALS_PER_TTL + 100);
      sim.isolate(holder.name);
      const cutMs = sim.now;
      await aborted(present(first.grant).signal);
      expect(second.grant).toBeNull();
      expect(present(first.grant).lost.reason).toMatchObject({ code: "LOCK_LOST", values: { name: "job" } });
      await sim.until(() => second.grant);
      expect(sim.now - cutMs).toBeLessThan(ttlMs * 1.1);
      first.release();
      expect(await first.outcome).toBe("LOCK_LOST");
    })(),
);

test.each([
  ["its own host slews its clocks by 8.3%", 1 - SLEW_MAX, 1 + DRIFT_MAX],
  ["the leader's host slews its clocks by 8.3%", 1 - DRIFT_MAX, 1 + SLEW_MAX],
])("a lock holder that is cut off while %s is aborted before the next client gets the lock", (_, own, leaders) =>
  simulated(async (sim) => {
    (await sim.leader()).slew(leaders);
    const holder = sim.client({ ttlMs: 20_000 });
    holder.host.slew(own);
    const first = hold(holder, "job");
    await sim.until(() => first.grant);
    const second = hold(sim.client(), "job");
    await sim.sleep(10_000);
    sim.isolate(holder.name);
    await aborted(present(first.grant).signal);
    expect(second.grant).toBeNull();
    await sim.until(() => second.grant, 1000);
  })(),
);

test(
  "a lock survives a pause of 70% of its TTL, wherever between two renewals the pause begins",
  simulated(async (sim) => {
    const client = sim.client();
    const holder = hold(client, "job");
    await sim.until(() => holder.grant);
    // The renewals begin anew at the end of each pause.
    for (let afterMs = TTL_MS / 2; afterMs < TTL_MS; afterMs += TTL_MS / 100) {
      await sim.sleep(afterMs);
      client.host.pause();
      await sim.sleep(0.7 * TTL_MS);
      client.host.resume();
    }
    await sim.sleep(TTL_MS);
    expect(holder.grant?.lost.aborted).toBe(false);
  }),
);

test(
  "lease renewals add no entry to the Raft log",
  simulated(async (sim) => {
    const holder = hold(sim.client(), "job");
    await sim.until(() => holder.grant);
    const before = sim.committed;
    await sim.sleep(5 * TTL_MS);
    expect([sim.committed, holder.grant?.signal.aborted]).toEqual([before, false]);
  }),
);

test(
  "a holder that is cut off gives up its lock before the next client gets it, even if its last renewal was answered late",
  simulated(async (sim) => {
    const holder = sim.client();
    const first = hold(holder, "job");
    await sim.until(() => first.grant);
    const second = hold(sim.client(), "job");
    const { deliver } = holder.link;
    holder.link.deliver = (_, receive) => deliver.call(holder.link, 700, receive);
    await sim.sleep(TTL_MS);
    expect(first.grant?.lost.aborted).toBe(false);
    sim.cut(holder.name, null);
    await aborted(present(first.grant).lost);
    expect(second.grant).toBeNull();
  }),
);

test(
  "no live lease is revoked when the leader's disk stalls for longer than the TTL",
  simulated(async (sim) => {
    const client = sim.client({ ttlMs: 4000 });
    const holder = hold(client, "job");
    await client.kv.put("alive", "x", { ephemeral: true });
    const old = await sim.leader();
    old.disk.stuck = [];
    await client.kv.put("stalls", "x");
    await sim.sleep(12_000);
    expect(await sim.leader()).not.toBe(old);
    const stuck = old.disk.stuck;
    delete old.disk.stuck;
    for (const resume of stuck) resume();
    await sim.sleep(5000);
    expect(holder.grant?.lost.aborted).toBe(false);
    expect(await client.kv.get("alive")).not.toBeNull();
  }),
);

test(
  "a leader that has lost its majority acknowledges no renewal, even before it steps down",
  simulated(async (sim) => {
    const client = sim.client({ ttlMs: 300 });
    const holder = hold(client, "job");
    await sim.until(() => holder.grant);
    const old = await sim.leader();
    for (const { name } of sim.nodes.filter((node) => node !== old)) sim.isolate(name);
    await sim.until(() => holder.grant?.lost.aborted, 310);
    expect(old.isLeader).toBe(true);
  }),
);

test(
  "a new leader gives every lease a full TTL",
  simulated(async (sim) => {
    const client = sim.client();
    await client.kv.put("alive", "x", { ephemeral: true });
    const seen = follow(sim.client(), "alive");
    await sim.sleep(100);
    client.kill();
    await sim.sleep(TTL_MS / 2);
    const replacedMs = sim.now;
    await sim.replaceLeader();
    await sim.until(() => seen.lines.includes("alive expired"));
    expect(sim.now - replacedMs).toBeGreaterThan(TTL_MS);
  }),
);

test(
  "a key expires although the leader changes every half TTL, and not early",
  simulated(async (sim) => {
    const { kv } = sim.client();
    const putMs = sim.now;
    await kv.put("otp", "x", { ttlMs: 3000 });
    while ((await kv.get("otp")) !== null && sim.now - putMs < 30_000) {
      await sim.sleep(1400);
      await sim.replaceLeader();
    }
    expect(sim.now - putMs).toBeGreaterThan(3000);
    expect(sim.now - putMs).toBeLessThan(7000);
  }),
);

test(
  "a key never expires before its TTL, even when the leader's clock is fast and the cluster was idle",
  simulated(async (sim) => {
    (await sim.leader()).setClockRate(1.01);
    const { kv } = sim.client();
    const seen = follow(sim.client(), "otp");
    await kv.put("long", "x", { ttlMs: 1_000_000 });
    await sim.sleep(20_000);
    const putMs = sim.now;
    await kv.put("otp", "x", { ttlMs: 10_000 });
    await sim.until(() => seen.lines.includes("otp expired"));
    expect(sim.now - putMs).toBeGreaterThanOrEqual(10_000);
    expect(sim.now - putMs).toBeLessThan(10_200);
  }, "cluster of 1"),
);

test(
  "after the cluster has had no majority for three TTLs, a client regains its ephemeral key and wins its election again",
  simulated(async (sim) => {
    const client = sim.client();
    const terms: boolean[] = [];
    await client.kv.put("workers/a", "x", { ephemeral: true });
    void client.election("job").run(async ({ signal }) => {
      terms.push(true);
      await aborted(signal);
      terms.push(false);
    });
    await sim.until(() => terms.length === 1);
    const leader = await sim.leader();
    const heals = sim.nodes.filter((node) => node !== leader).map(({ name }) => sim.isolate(name));
    await sim.sleep(3 * TTL_MS);
    expect(terms).toEqual([true, false]);
    for (const heal of heals) heal();
    await sim.until(() => terms.length === 3);
    await sim.sleep(3 * TTL_MS);
    expect(terms).toEqual([true, false, true]);
    expect(await client.kv.get("workers/a")).not.toBeNull();
  }),
);

test(
  "a client whose lease has expired writes its ephemeral keys again, except those that were overwritten or deleted",
  simulated(async (sim) => {
    const client = sim.client();
    const other = sim.client();
    await Promise.all(["back", "taken", "deleted"].map((key) => client.kv.put(key, "mine", { ephemeral: true })));
    await client.kv.delete("deleted");
    await client.kv.transact({
      expect: [{ key: "mutex", absent: true }],
      write: [{ put: "mutex", value: "x", ephemeral: true }],
    });
    client.host.pause();
    await sim.sleep(2 * TTL_MS);
    expect((await other.kv.list()).items).toEqual([]);
    await other.kv.put("taken", "theirs");
    client.host.resume();
    await sim.sleep(TTL_MS);
    const values = async () => (await other.kv.list()).items.map((entry) => `${entry.key}=${entry.string()}`);
    expect(await values()).toEqual(["back=mine", "taken=theirs"]);
    await client.close();
    expect(await values()).toEqual(["taken=theirs"]);
  }),
);

test(
  "a key with a TTL or a lease is not deleted at its old expiry time once it has been overwritten",
  simulated(async (sim) => {
    const client = sim.client();
    const other = sim.client();
    await client.kv.put("ttl", "old", { ttlMs: 500 });
    await client.kv.put("longer", "old", { ttlMs: 500 });
    await client.kv.put("leased", "old", { ephemeral: true });
    await sim.sleep(200);
    await other.kv.put("ttl", "new");
    await other.kv.put("longer", "new", { ttlMs: 60_000 });
    await other.kv.transact({ write: [{ put: "leased", value: "new" }] });
    client.kill();
    await sim.sleep(2 * TTL_MS);
    expect((await other.kv.list()).items.map((entry) => entry.string())).toEqual(["new", "new", "new"]);
  }),
);

test(
  "when lease renewal and expiry race, a lease whose renewal was acknowledged does not expire",
  simulated(async (sim) => {
    // Slow disks lengthen the time in which a lease's expiry is in the log but not yet applied.
    for (const node of sim.nodes) node.disk.slowMs = 40;
    const outcomes = new Set<boolean>();
    for (let lateMs = -24; lateMs <= 60; lateMs += repeats(6, 1)) {
      const client = sim.client({ ttlMs: 1000 });
      await client.kv.put(`k${lateMs}`, "x", { ephemeral: true });
      await sim.sleep(300);
      // Hold back the client's renewals, and later send a single one that arrives close to the lease's deadline.
      const { publish } = client.link;
      const renewals: Parameters<typeof publish>[] = [];
      client.link.publish = (...message) => renewals.push(message) > 0;
      await sim.until(() => renewals.length === 1);
      client.host.pause();
      await sim.sleep(1000 - 1000 / RENEWALS_PER_TTL + lateMs);
      let answer = "";
      const inbox = client.link.newInbox();
      const listener = sim.client().link;
      listener.subscribe(
        inbox,
        ({ bytes }) => {
          answer = Buffer.from(bytes).toString("hex");
        },
        () => {},
      );
      listener.publish(present(renewals[0])[0], present(renewals[0])[1], inbox);
      await sim.sleep(700);
      const isRefused = answer.includes("12020802");
      outcomes.add(isRefused);
      expect([lateMs, (await sim.client().kv.get(`k${lateMs}`)) === null]).toEqual([lateMs, isRefused]);
    }
    expect(outcomes.size).toBe(2);
  }),
);

test(
  "a node that restarts from a snapshot has the same leases, lock queues and TTLs as the other nodes",
  simulated(async (sim) => {
    const clients = [sim.client(), sim.client(), sim.client()];
    const seen = follow(sim.client(), "");
    const holders = clients.flatMap((client) => [hold(client, "one"), hold(client, "two", { limit: 2 })]);
    for (const [at, { kv, name }] of clients.entries())
      for (const key of "zam") await kv.put(`${name}/${key}`, "x", { ephemeral: true, ttlMs: 100_000 + at });
    await clients[0]?.once("done", () => {});
    await clients[0]?.limits.set({ leases: 77 });
    const leader = await sim.leader();
    const restarted = present(sim.nodes.find((node) => node !== leader));
    restarted.driver?.takeSnapshot();
    await sim.until(() => restarted.state?.snapshot);
    restarted.die("kill");
    sim.environment.cluster.start(restarted);
    await sim.expectEqualStates();
    const first = holders.findIndex(({ grant }) => grant?.name === "one");
    clients[first / 2]?.kill();
    await sim.until(() => seen.lines.filter((line) => line.endsWith("expired")).length === 3);
    await sim.expectEqualStates();
    await leader.driver?.transferLeadership(restarted.id);
    const survivor = present(clients[(first / 2 + 1) % 3]);
    expect(await survivor.locks.query()).toMatchObject([
      { holderCount: 1, waiterCount: 1 },
      { holderCount: 2, waiterCount: 0 },
    ]);
    expect(await survivor.once("done", () => {})).toEqual({ ran: false });
    expect(await survivor.limits.get()).toMatchObject({ leases: 77 });
  }),
);

test(
  "when an older backup is restored, a lock taken since the backup is reported lost, and a lock released since becomes free again",
  simulated(async (sim) => {
    const early = sim.client({ ttlMs: 8000 });
    const late = sim.client({ ttlMs: 8000 });
    const released = hold(early, "a");
    await late.kv.put("has a lease", "x", { ephemeral: true });
    await sim.until(() => released.grant);
    const restore = sim.backUp();
    released.release();
    await released.outcome;
    const lost = hold(late, "b");
    await sim.until(() => lost.grant);
    restore();
    await sim.until(() => lost.grant?.lost.aborted, 4000);
    const next = hold(sim.client(), "a");
    await sim.until(() => next.grant);
    expect(await late.kv.get("has a lease")).not.toBeNull();
  }),
);

test(
  "an ephemeral key survives a restore from a backup in which the key belongs to an earlier lease of the same client",
  simulated(async (sim) => {
    const client = sim.client();
    await client.kv.put("workers/a", "x", { ephemeral: true });
    const restore = sim.backUp();
    const seen = follow(sim.client(), "workers/");
    await sim.until(() => seen.state.size === 1);
    client.host.pause();
    await sim.until(() => seen.state.size === 0);
    client.host.resume();
    await sim.until(() => seen.state.size === 1);
    restore();
    await sim.sleep(3 * TTL_MS);
    expect(await client.kv.get("workers/a")).not.toBeNull();
  }),
);

test(
  "releaseOnDisconnect passes a lock on as soon as its holder's connection is gone, and only then",
  simulated(async (sim) => {
    const client = sim.client({ releaseOnDisconnect: true, ttlMs: 60_000 });
    const first = hold(client, "job");
    await sim.until(() => first.grant);
    const successor = sim.client({ releaseOnDisconnect: true, ttlMs: 60_000 });
    const second = hold(successor, "job");
    await sim.sleep(3000);
    expect(second.grant).toBeNull();
    client.kill();
    await sim.until(() => second.grant, 150);
    successor.link.lose(1, 1000);
    await sim.until(() => second.grant?.signal.aborted, 10);
  }),
);

test(
  "heartbeats and writes go on while 10,000 leases end at once",
  simulated(async (sim) => {
    const client = sim.client();
    const { client: raw } = commandsOver({
      cluster: CLUSTER_NAME,
      link: sim.client().link,
      clock: client.host.clock,
      random: () => 0.5,
    });
    const count = 10_000;
    const grant = (at: number) =>
      storeCommands.encode({ grantLease: { id: String(at).padStart(16, "0"), ttlMs: 5000 } });
    await Promise.all(Array.from({ length: count }, (_, at) => storeClientOf(raw).execute(grant(at))));
    // The next leader gives all leases the same deadline.
    await sim.replaceLeader();
    const { state } = await sim.leader();
    const term = state?.term;
    const before = sim.committed;
    const beganMs = sim.now;
    let writes = 0;
    let slowestMs = 0;
    while (sim.now - beganMs < 5500) {
      const sentMs = sim.now;
      await client.kv.put("a", "x");
      slowestMs = Math.max(slowestMs, sim.now - sentMs);
      writes += 1;
      await sim.sleep(sim.now - beganMs < 4800 ? 300 : 1);
    }
    expect([state?.term, slowestMs < 100]).toEqual([term, true]);
    // The leases end in batches, each small enough to be applied between two heartbeats.
    expect(sim.committed - before - writes - 1).toBe(count / 500);
    await client.limits.set({ leases: 1 });
    await client.kv.put("only lease", "x", { ephemeral: true });
  }),
);

test(
  "a client whose host was suspended for longer than its TTL does not start work on a lock that was granted meanwhile",
  simulated(async (sim) => {
    const first = hold(sim.client(), "job");
    await sim.until(() => first.grant);
    const sleeper = sim.client();
    const second = hold(sleeper, "job");
    await sim.sleep(100);
    const third = hold(sim.client(), "job");
    sleeper.host.suspend();
    first.release();
    await sim.until(() => third.grant);
    sleeper.host.resume();
    await sim.sleep(TTL_MS);
    expect(second.grant).toBeNull();
  }),
);

test(
  "a client whose lease has expired retries slowly while a new lease is refused, and then writes its ephemeral keys again",
  simulated(async (sim) => {
    const client = sim.client();
    const other = sim.client({ ttlMs: 500 });
    await Promise.all([..."abc"].map((key) => client.kv.put(key, "first", { ephemeral: true })));
    await client.kv.compareAndSet("a", { type: "absent" }, "x");
    const start = sim.stopAll();
    await expect(client.kv.put("b", "second", { ephemeral: true })).rejects.toMatchObject({ code: "NO_LEADER" });
    client.host.pause();
    start();
    await other.limits.set({ leaseTtlMs: 1000 });
    await sim.sleep(2 * TTL_MS);
    const before = sim.committed;
    client.host.resume();
    await sim.sleep(10_000);
    expect(sim.committed - before).toBeLessThan(50);
    await other.limits.set({ leaseTtlMs: TTL_MS });
    await sim.sleep(6000);
    expect((await other.kv.list()).items.map((entry) => entry.string())).toEqual(["first", "first", "first"]);
  }),
);

test(
  "when a backup from the middle of a once() job is restored, a client that was waiting then does not block a new caller",
  simulated(async (sim) => {
    const worker = sim.client({ ttlMs: 8000 });
    const waiter = sim.client({ ttlMs: 8000 });
    const work = deferred();
    void worker.once("report", () => work.promise);
    await sim.sleep(100);
    const waited = waiter.once("report", () => {});
    await sim.sleep(100);
    const restore = sim.backUp();
    work.resolve();
    expect(await waited).toEqual({ ran: false });
    restore();
    let hasRun = false;
    void sim.client().once("report", () => {
      hasRun = true;
    });
    await sim.until(() => hasRun, 20_000);
  }),
);
