/** The state of a client, its events and its log, in virtual time. */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import type { GraftEvents } from "../../../../src/lib/client/monitor/monitor.ts";
import type { Logger } from "../../../../src/lib/platform/log.ts";
import { aborted, type Client, follow, hold, present, type Simulation, simulated, TTL_MS } from "../simulated.ts";

function statesOf(client: Client) {
  const states: string[] = [];
  client.on("state", ({ state, cause }) => states.push(cause === null ? state : `${state} ${cause.code}`));
  return states;
}

function lossesOf(client: Client) {
  const losses: GraftEvents["claimLost"][] = [];
  client.on("claimLost", (loss) => losses.push(loss));
  return losses;
}

function recordingLogger() {
  const lines: Record<string, unknown>[] = [];
  const at = (level: string) => (values: object, msg: string) => void lines.push({ level, ...values, msg });
  const logger: Logger = { debug: at("debug"), info: at("info"), warn: at("warn"), error: at("error") };
  return { lines, logger };
}

/** Kinds of outage. Each function begins an outage, and returns a function that ends that outage. */
const OUTAGES: Record<string, (sim: Simulation) => Promise<() => unknown>> = {
  "both followers die": async (sim) => {
    const leader = await sim.leader();
    const followers = sim.nodes.filter((node) => node !== leader);
    for (const node of followers) node.die("kill");
    return () => followers.map((node) => sim.environment.cluster.start(node));
  },
  "all nodes die": async (sim) => sim.stopAll(),
  "all nodes fall silent": async (sim) => {
    const heals = sim.nodes.map(({ id }) => sim.isolate(id));
    return () => heals.map((heal) => heal());
  },
};

describe.each(Object.entries(OUTAGES))("when %s", (_, begin) => {
  test.each([200, TTL_MS, 30_000])(
    "a client with a lease TTL of %i ms goes to the state noLeader within that TTL, and back to ready after the outage",
    (ttlMs) =>
      simulated(async (sim) => {
        const client = sim.client({ ttlMs });
        const states = statesOf(client);
        await client.kv.put("alive", "x", { ephemeral: true });
        await sim.sleep(ttlMs / 4 + 20);
        const end = await begin(sim);
        await sim.until(() => client.state === "noLeader", Math.min(ttlMs, 12_000));
        await sim.sleep(3000);
        end();
        await sim.until(() => client.state === "ready", 10_000);
        expect(states).toEqual(["noLeader NO_LEADER", "ready"]);
      })(),
  );

  test(
    "every client with a watch goes to the state noLeader within 10 s, and back to ready after the outage",
    simulated(async (sim) => {
      const clients: Client[] = [];
      for (const callTimeoutMs of [1000, 2400, 5000, 5000, 5000, Number.POSITIVE_INFINITY]) {
        clients.unshift(sim.client({ callTimeoutMs }));
        await sim.sleep(550);
        follow(present(clients[0]), "config/");
      }
      const states = clients.map(statesOf);
      await sim.sleep(50);
      const end = await begin(sim);
      await sim.until(() => clients.every(({ state }) => state === "noLeader"), 10_000);
      end();
      await sim.until(() => clients.every(({ state }) => state === "ready"), 15_000);
      expect(states).toEqual(clients.map(() => ["noLeader NO_LEADER", "ready"]));
    }),
  );

  test(
    "an idle client goes to the state noLeader only when its next call fails, and back to ready when a ping succeeds",
    simulated(async (sim) => {
      const client = sim.client({ callTimeoutMs: 1500 });
      await client.ping();
      const end = await begin(sim);
      await sim.sleep(10_000);
      expect(client.state).toBe("ready");
      await expect(client.kv.get("a")).rejects.toMatchObject({ name: "GraftError" });
      expect(client.state).toBe("noLeader");
      end();
      await sim.sleep(3000);
      await client.ping();
      expect(client.state).toBe("ready");
    }),
  );
});

test(
  "when all nodes fall silent, a client with a kv.mirror reports noLeader within 10 s, and the mirror's ageMs grows until they are back",
  simulated(async (sim) => {
    const client = sim.client();
    const mirror = await client.kv.mirror();
    await sim.sleep(2900);
    const end = await present(OUTAGES["all nodes fall silent"])(sim);
    await sim.until(() => client.state === "noLeader", 10_000);
    await sim.until(() => mirror.ageMs > 20_000);
    end();
    await sim.until(() => client.state === "ready" && mirror.ageMs < 6500, 15_000);
  }),
);

test(
  "quick leader changes cause no state event in a client that holds a lock, watches or writes",
  simulated(async (sim) => {
    const holder = sim.client({ ttlMs: 5000 });
    const watcher = sim.client();
    const writer = sim.client();
    const states = [holder, watcher, writer].map(statesOf);
    hold(holder, "a");
    follow(watcher, "config/");
    for (let change = 0; change < 4; change++) {
      await sim.sleep(1200);
      const leader = await sim.leader();
      const heal = sim.isolate(leader.id);
      const written = writer.kv.put("other", "x");
      await sim.until(() => sim.nodes.some((node) => node !== leader && node.state?.role.name === "leader"));
      heal();
      await written;
    }
    await sim.sleep(10_000);
    expect(states).toEqual([[], [], []]);
    expect(watcher.stats().retries.TIMED_OUT).toBeGreaterThanOrEqual(4);
  }),
);

test(
  "a client in the state noLeader stays in it when a leader without a majority answers its stale read",
  simulated(async (sim) => {
    const client = sim.client({ ttlMs: 200 });
    await client.kv.put("alive", "x", { ephemeral: true });
    await present(OUTAGES["both followers die"])(sim);
    await sim.until(() => client.state === "noLeader");
    await client.kv.get("alive", "stale");
    expect(client.state).toBe("noLeader");
  }),
);

test(
  "a ping times out while the leader has no majority, and puts the client into the state noLeader",
  simulated(async (sim) => {
    const client = sim.client();
    await client.ping();
    await present(OUTAGES["both followers die"])(sim);
    const timeout = new AbortController();
    void sim.sleep(200).then(() => timeout.abort(new DOMException("too late", "TimeoutError")));
    await expect(client.ping({ signal: timeout.signal })).rejects.toThrow(/too late.*the cluster sim/);
    expect(client.state).toBe("noLeader");
  }),
);

test(
  "a ping that the caller aborts does not change the client's state, and a ping on a closing client fails with CLIENT_CLOSED",
  simulated(async (sim) => {
    const client = sim.client();
    const cancel = new AbortController();
    const cancelled = client.ping({ signal: cancel.signal });
    cancel.abort();
    await expect(cancelled).rejects.toMatchObject({ name: "AbortError" });
    const holder = hold(client, "a");
    await sim.until(() => holder.grant);
    const closed = client.close();
    await expect(client.ping()).rejects.toMatchObject({ code: "CLIENT_CLOSED" });
    expect(client.state).toBe("ready");
    holder.release();
    await closed;
    expect(client.state).toBe("closed");
  }, "cluster of 1"),
);

test(
  "a client that loses NATS for longer than its TTL and is later closed emits the states disconnected, ready and closed",
  simulated(async (sim) => {
    const client = sim.client();
    const states = statesOf(client);
    await client.kv.put("alive", "x", { ephemeral: true });
    client.link.lose(1, 2 * TTL_MS);
    await sim.sleep(4 * TTL_MS);
    await client.close();
    expect(states).toEqual(["disconnected NATS_LOST", "ready", "closed CLIENT_CLOSED"]);
  }, "cluster of 1"),
);

test(
  "a client that was paused for longer than its TTL emits claimLost, but does not report that the cluster has no leader",
  simulated(async (sim) => {
    const client = sim.client();
    const states = statesOf(client);
    const losses = lossesOf(client);
    const holder = hold(client, "a");
    await sim.until(() => holder.grant);
    client.host.pause();
    await sim.sleep(2 * TTL_MS);
    client.host.resume();
    await sim.sleep(4 * TTL_MS);
    expect([states, losses.length]).toEqual([[], 1]);
  }, "cluster of 1"),
);

test(
  "a client that is cut off emits one claimLost for each lock, election and once() job that it held, and none for a waiting request",
  simulated(async (sim) => {
    const client = sim.client();
    const other = sim.client();
    const losses = lossesOf(client);
    const busy = hold(other, "busy");
    await sim.until(() => busy.grant);
    hold(client, "busy");
    hold(client, "a");
    void client.election("b").run(({ lost }) => aborted(lost));
    client.once("c", ({ lost }) => aborted(lost)).catch(() => undefined);
    await sim.until(() => client.stats().claims === 3);
    sim.isolate(client.name);
    await sim.sleep(2 * TTL_MS);
    expect(losses.map(({ kind, name, cause }) => [kind, name, cause.code]).sort()).toEqual([
      ["election", "b", "LOCK_LOST"],
      ["lock", "a", "LOCK_LOST"],
      ["once", "c", "LOCK_LOST"],
    ]);
    expect(client.stats()).toMatchObject({ claims: 0, claimsLost: 3 });
  }, "cluster of 1"),
);

test(
  "a client emits no claimLost when it releases a lock, completes a once() job, or gives up a lock because close() has reached drainMs",
  simulated(async (sim) => {
    const client = sim.client();
    const losses = lossesOf(client);
    await client.locks.request("a", () => {});
    await client.once("b", () => {});
    const holder = hold(client, "c");
    await sim.until(() => holder.grant);
    await client.close({ drainMs: 10 });
    expect(holder.grant?.lost.aborted).toBe(true);
    expect(losses).toEqual([]);
    expect(client.stats()).toMatchObject({ claims: 0, claimsLost: 0 });
  }, "cluster of 1"),
);

test(
  "listeners that throw or reject cause one warning and keep getting events, and a removed listener gets none",
  simulated(async (sim) => {
    const emitWarning = vi.spyOn(process, "emitWarning").mockImplementation(() => undefined);
    onTestFinished(() => emitWarning.mockRestore());
    const client = sim.client();
    const throwing = vi.fn(() => {
      throw new Error("broken");
    });
    const removed = vi.fn();
    client.on("state", throwing).on("state", async () => throwing());
    client.on("state", removed).off("state", removed);
    const states = statesOf(client);
    client.link.lose(1, 100);
    await sim.sleep(1000);
    expect([states.length, throwing.mock.calls.length, removed.mock.calls.length]).toEqual([2, 4, 0]);
    expect(emitWarning.mock.calls).toEqual([["a listener of the client has thrown: broken", "GraftWarning"]]);
  }, "cluster of 1"),
);

test(
  "a watch with a misspelt cluster name is reported once: to the logger, to a state listener, or else to the onUnnoticed callback",
  simulated(async (sim) => {
    const { lines, logger } = recordingLogger();
    const onUnnoticed = vi.fn();
    const misspelt = { cluster: "garft", onUnnoticed };
    const logged = sim.client({ ...misspelt, logger });
    const listening = sim.client(misspelt);
    const bare = sim.client(misspelt);
    const states = statesOf(listening);
    for (const client of [logged, listening, bare]) follow(client, "");
    const caller = sim.client(misspelt);
    await expect(caller.kv.get("a")).rejects.toMatchObject({ code: "NO_LEADER" });
    await sim.sleep(20_000);
    const reason = expect.stringMatching(/cluster garft has no leader.*check its name/);
    expect(lines).toMatchObject([{ level: "warn", cluster: "garft", state: "noLeader", code: "NO_LEADER", reason }]);
    expect(states).toEqual(["noLeader NO_LEADER"]);
    expect(onUnnoticed.mock.calls).toMatchObject([[{ message: reason }]]);
  }, "cluster of 1"),
);

test(
  "when a hundred locks are lost, the logger gets only ten lines, and a later line counts the 90 that were suppressed",
  simulated(async (sim) => {
    const { lines, logger } = recordingLogger();
    const client = sim.client({ logger });
    await client.kv.put("key", "secret value", { ephemeral: true });
    for (const count of [100, 1]) {
      for (let index = 0; index < count; index++) hold(client, `${count}/${index}`);
      await sim.until(() => client.stats().claims === count);
      await sim.sleep(2 * TTL_MS).then(sim.isolate(client.name));
      await sim.sleep(60_000);
    }
    const losses = lines.filter(({ msg }) => msg === "the client has lost a claim");
    expect(losses.map(({ suppressed }) => suppressed)).toEqual([...Array(10).fill(undefined), 90]);
    expect(lines.flatMap(({ state }) => state ?? [])).toEqual(["noLeader", "ready", "noLeader", "ready"]);
    expect(JSON.stringify(lines)).not.toContain("secret");
  }, "cluster of 1"),
);

test(
  "a logger that throws does not keep a holder from learning that it has lost its lock",
  simulated(async (sim) => {
    const fail = () => {
      throw new Error("broken");
    };
    const client = sim.client({ logger: { debug: fail, info: fail, warn: fail, error: fail } });
    const losses = lossesOf(client);
    const holder = hold(client, "a");
    await sim.until(() => holder.grant);
    sim.isolate(client.name);
    await sim.until(() => holder.grant?.lost.aborted && losses.length === 1, TTL_MS);
    expect(client.state).toBe("noLeader");
  }, "cluster of 1"),
);
