/**
 * The leader answers one request with a *stream*: for a few seconds it pushes key changes or lock grants to the client.
 * These tests count the messages, and check what happens when a push is lost, repeated or late.
 */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { cutLink, type LinkRule } from "../../../src/lab/simulator/environment/link-conditions.ts";
import { HOLD_MS, StoreAccess } from "../../../src/lib/client/calls/store-access.ts";
import { ReplyRoute } from "../../../src/lib/client/session/reply-route.ts";
import { CREDIT_BYTES } from "../../../src/lib/client/session/stream.ts";
import { aborted, type Client, deferred, follow, hold, type Simulation, simulated } from "./simulated.ts";

/** Counts the messages that are published during `work`, by `client` or by anybody. */
async function messagesDuring(sim: Simulation, work: () => Promise<unknown>, client?: Client) {
  const spy = vi.spyOn(sim.environment.broker, "publish");
  await work();
  const count = spy.mock.calls.filter(([from]) => client === undefined || from === client.link).length;
  spy.mockRestore();
  return count;
}

/**
 * Applies the network fault `rule` to the messages to `client`, during `work` and for 50 ms more. The default drops
 * them all.
 */
async function disturbed(sim: Simulation, client: Client, work: () => unknown, rule: Partial<LinkRule> = {}) {
  const active = { ...cutLink(null, client.name), ...rule };
  sim.environment.conditions.begin(active);
  await work();
  await sim.sleep(50);
  sim.environment.conditions.end(active);
}

const lateBy = (ms: number) => ({ loss: 0, reordering: 1, reorderMinMs: ms, reorderMs: ms });

async function watching(sim: Simulation) {
  const { kv } = sim.client();
  const watcher = sim.client();
  await kv.put("other", "");
  const seen = follow(watcher, "a");
  await sim.sleep(200);
  return { kv, watcher, seen };
}

describe("changes that the leader pushes to a watch", () => {
  test(
    "one change reaches 64 clients in at most 80 messages, including the cluster's own Raft messages",
    simulated(async (sim) => {
      const { kv } = sim.client();
      const all = Array.from({ length: 64 }, () => follow(sim.client(), "a"));
      await sim.sleep(500);
      const changes = 130;
      const messages = await messagesDuring(sim, async () => {
        for (let value = 0; value < changes; value++) await Promise.all([kv.put("a", String(value)), sim.sleep(50)]);
        await sim.until(() => all.every(({ lines }) => lines.length === changes + 1));
      });
      expect(messages / changes).toBeGreaterThan(60);
      expect(messages / changes).toBeLessThanOrEqual(80);
    }),
  );

  test(
    "when a push is lost, the next push shows the gap, and the watch fetches the missing change at once",
    simulated(async (sim) => {
      const { kv, watcher, seen } = await watching(sim);
      await kv.put("a", "1");
      await sim.until(() => seen.state.size === 1);
      await disturbed(sim, watcher, () => kv.put("a", "2"));
      await kv.put("a", "3");
      await sim.sleep(200);
      expect(seen.lines).toEqual(["reset", "a=1", "a=2", "a=3"]);
    }),
  );

  test(
    "when the latest push is lost and no other follows, the watch still gets the change a few seconds later",
    simulated(async (sim) => {
      const { kv, watcher, seen } = await watching(sim);
      await disturbed(sim, watcher, () => kv.put("a", "1"));
      await sim.sleep(HOLD_MS);
      expect(seen.lines).toEqual(["reset", "a=1"]);
    }),
  );

  test(
    "a duplicated push is ignored, and causes no further request",
    simulated(async (sim) => {
      const { kv, watcher, seen } = await watching(sim);
      const write = async () => [await kv.put("a", "1"), await kv.put("a", "2")];
      const repeated = () => disturbed(sim, watcher, write, { loss: 0, duplication: 1, reorderMs: 30 });
      expect(await messagesDuring(sim, repeated, watcher)).toBe(0);
      expect(seen.lines).toEqual(["reset", "a=1", "a=2"]);
    }),
  );

  test(
    "a push that arrives late does not make a kv.mirror's ageMs claim that the mirror is fresher than it is",
    simulated(async (sim) => {
      const { kv } = sim.client();
      const reader = sim.client();
      const mirror = await reader.kv.mirror();
      await sim.sleep(100);
      await disturbed(sim, reader, () => kv.put("a", "1"), lateBy(1000));
      await disturbed(sim, reader, () => kv.put("b", "2"));
      const writtenAtMs = sim.now;
      await sim.until(() => mirror.has("a"));
      expect(mirror.has("b")).toBe(false);
      expect(mirror.ageMs).toBeGreaterThan(sim.now - writtenAtMs);
    }),
  );

  test(
    "the leader stops pushing after CREDIT_BYTES, until the client asks for more",
    simulated(async (sim) => {
      const { kv, watcher, seen } = await watching(sim);
      const heal = sim.cut(watcher.name, null);
      const before = watcher.traffic.received;
      for (const bytes of [50_000, 50_000, 200_000, 50_000, 50_000]) await kv.put("a", "x".repeat(bytes));
      await sim.sleep(100);
      expect(seen.revisions).toHaveLength(2);
      expect(watcher.traffic.received - before).toBeLessThanOrEqual(CREDIT_BYTES);
      heal();
      await sim.until(() => seen.revisions.length === 5);
    }),
  );

  test(
    "a new leader does not send again what the old one has pushed",
    simulated(async (sim) => {
      const { kv, watcher, seen } = await watching(sim);
      await kv.put("a", "x".repeat(50_000));
      await sim.until(() => seen.state.size === 1);
      await sim.replaceLeader();
      await kv.put("a", "2");
      await sim.until(() => seen.state.get("a") === "2", 500);
      expect(watcher.traffic.received).toBeLessThan(60_000);
    }),
  );
});

describe("lock grants that the leader pushes to a waiting client", () => {
  /**
   * Returns the client `owner`, which holds the locks "a" and "b", and the client `waiter`, which already has a lease.
   */
  async function contended(sim: Simulation) {
    const owner = sim.client({ ttlMs: 20_000 });
    const waiter = sim.client({ ttlMs: 20_000 });
    const a = await owner.locks.acquire("a");
    const b = await owner.locks.acquire("b");
    await waiter.locks.acquire("own");
    return { owner, waiter, a, b };
  }

  test(
    "an idle client sends as many messages with 10,000 waiting lock requests as with one",
    simulated(async (sim) => {
      const owner = sim.client();
      await owner.locks.acquire("a");
      const idle = async (claims: number) => {
        const client = sim.client({ ttlMs: 600_000 });
        for (let count = 0; count < claims; count++) hold(client, "a");
        await sim.sleep(20_000);
        // Begin counting just after the client has sent a request, so that both measurements contain equally many
        // requests.
        const { sent } = client.traffic;
        await sim.until(() => client.traffic.sent > sent);
        await sim.sleep(100);
        const messages = await messagesDuring(sim, () => sim.sleep(5.5 * HOLD_MS), client);
        // Each of the six messages also names the cluster, which takes 34 bytes.
        expect(client.traffic.sent - sent).toBeLessThan(500 + 6 * 34);
        return messages;
      };
      expect([await idle(1), await idle(10_000)]).toEqual([5, 5]);
      expect(await owner.locks.query()).toMatchObject([{ waiterCount: 10_001 }]);
    }, "cluster of 1"),
  );

  test(
    "a client that is already waiting for one lock needs only one message to wait for a second lock",
    simulated(async (sim) => {
      const { waiter, b } = await contended(sim);
      hold(waiter, "a");
      await sim.sleep(200);
      const waitForB = () => Promise.all([waiter.locks.acquire("b"), sim.sleep(100).then(() => b.release())]);
      expect(await messagesDuring(sim, waitForB, waiter)).toBe(1);
    }),
  );

  test(
    "if the message with the grant is lost, the client still gets the lock a few seconds later",
    simulated(async (sim) => {
      const { waiter, a } = await contended(sim);
      const waiting = hold(waiter, "a");
      await sim.sleep(200);
      await disturbed(sim, waiter, () => a.release());
      expect(waiting.grant).toBeNull();
      await sim.until(() => waiting.grant, HOLD_MS);
    }),
  );

  test.each(["before", "after"])(
    "a grant that overtakes the answer to the lock request still takes effect, with pushes subscribed to %s the grant",
    (opened) =>
      simulated(async (sim) => {
        const { waiter, b } = await contended(sim);
        if (opened === "before") hold(waiter, "a");
        await sim.sleep(200);
        let late: ReturnType<typeof hold> | undefined;
        await disturbed(sim, waiter, () => (late = hold(waiter, "b")), lateBy(500));
        await b.release();
        if (opened === "after") hold(waiter, "a");
        await sim.until(() => late?.grant, 700);
      })(),
  );

  test(
    "a client that misses the completion of a once() job learns of it from the next leader, and does not run the job",
    simulated(async (sim) => {
      const { owner, waiter } = await contended(sim);
      const finish = deferred();
      const work = vi.fn();
      const first = owner.once("job", () => finish.promise);
      await sim.sleep(100);
      const second = waiter.once("job", work);
      await sim.sleep(200);
      await disturbed(sim, waiter, () => Promise.all([finish.resolve(), first]));
      await Promise.all([sim.replaceLeader(), second]);
      expect(work).not.toHaveBeenCalled();
    }),
  );

  test(
    "a client asks separately for each lock while NATS carries only one reply to a request, and uses pushes again afterwards",
    simulated(async (sim) => {
      const spy = vi.spyOn(StoreAccess.prototype, "query");
      const carriesMany = vi.spyOn(ReplyRoute.prototype, "carriesMany", "get").mockReturnValue(false);
      onTestFinished(() => void vi.restoreAllMocks());
      const { waiter, a, b } = await contended(sim);
      const forA = hold(waiter, "a");
      const forB = hold(waiter, "b");
      await sim.sleep(1000);
      await a.release();
      await sim.until(() => forA.grant, 100);
      expect(spy.mock.calls.filter(([{ awaitClaim }]) => awaitClaim)).toHaveLength(2);
      carriesMany.mockRestore();
      await sim.sleep(40_000);
      await b.release();
      await sim.until(() => forB.grant, 100);
      expect(spy.mock.calls.findLast(([{ awaitClaim }]) => awaitClaim)?.[0].awaitClaim?.waiting).toEqual([2, 1]);
    }, "cluster of 1"),
  );
});

describe("election observers", () => {
  async function observing(sim: Simulation) {
    const candidate = sim.client();
    const observer = sim.client();
    const leaders = observer.election("chair").observe();
    const next = async () => (await leaders.next()).value?.value ?? null;
    expect(await next()).toBeNull();
    /** Enters the election with `value`, and returns a function that resigns. */
    const campaign = (value: string) => {
      const stop = new AbortController();
      void candidate.election("chair").run(({ signal }) => aborted(signal), { value, signal: stop.signal });
      return () => stop.abort();
    };
    return { observer, next, campaign };
  }

  test(
    "an observer learns of ten changes of the election's winner with a single request",
    simulated(async (sim) => {
      const { observer, next, campaign } = await observing(sim);
      const terms = async () => {
        for (const value of "abcde") {
          const elected = next();
          await sim.sleep(50);
          const resign = campaign(value);
          expect(await elected).toBe(value);
          resign();
          expect(await next()).toBeNull();
        }
      };
      expect(await messagesDuring(sim, terms, observer)).toBe(1);
    }),
  );

  test(
    "an observer recovers from a lost push, and does not wrongly report that the election has no winner",
    simulated(async (sim) => {
      const { observer, next, campaign } = await observing(sim);
      const resign = campaign("a");
      expect(await next()).toBe("a");
      campaign("b");
      const second = next();
      await sim.sleep(100);
      await disturbed(sim, observer, resign);
      expect(await second).toBe("b");
    }),
  );

  test(
    "an observer whose consumer was busy for several seconds yields the current winner, and skips the winners in between",
    simulated(async (sim) => {
      const { next, campaign } = await observing(sim);
      const resigns = [campaign("a"), campaign("b")];
      campaign("c");
      expect(await next()).toBe("a");
      for (const resign of resigns) {
        resign();
        await sim.sleep(2 * HOLD_MS);
      }
      expect(await next()).toBe("c");
    }),
  );
});
