/** What the consumer of a live query sees, and what its client sends. */
import { afterEach, describe, expect, test, vi } from "vitest";
import { SessionClient } from "../../../../src/lib/client/session/session-client.ts";
import { GraftError } from "../../../../src/lib/errors.ts";
import { deferred, follow } from "../simulated.ts";
import { consume, withHalls } from "./halls.ts";

afterEach(() => vi.restoreAllMocks());

/** Keeps the answer to the next query from its caller, until the returned function is called. */
function holdNextAnswer() {
  const { promise: released, resolve: release } = deferred();
  const { query } = SessionClient.prototype;
  vi.spyOn(SessionClient.prototype, "query").mockImplementationOnce(async function (...call) {
    const outcome = await query.apply(this, call);
    await released;
    return outcome;
  });
  return release;
}

/** Lets the next queries fail with these codes. */
function failNextQueries(...codes: GraftError["code"][]) {
  const query = vi.spyOn(SessionClient.prototype, "query");
  for (const code of codes) query.mockRejectedValueOnce(new GraftError(code, "the query has failed"));
}

describe("results", () => {
  test(
    "a live query yields the current result, and then only different ones",
    withHalls(async (sim) => {
      const { commands } = sim.hall();
      await commands.book("a");
      const seen = consume(sim.hall().watch.seats("a"));
      for (const hall of ["b", "a", "b", "a"]) {
        await sim.sleep(100);
        await commands.book(hall);
      }
      await sim.sleep(100);
      expect(seen).toEqual({ results: [[1], [1, 3], [1, 3, 5]], end: null });
    }),
  );

  test(
    "an absent result is yielded too, and differs from null",
    withHalls(async (sim) => {
      const { commands, watch } = sim.hall();
      const results = watch.absent();
      expect(await results.next()).toEqual({ done: false, value: undefined });
      await commands.book("a");
      expect(await results.next()).toEqual({ done: false, value: null });
    }),
  );

  test(
    "the query does not run again when time passes, a key changes, or a command changes nothing",
    withHalls(async (sim) => {
      const { client, commands, watch } = sim.hall();
      consume(watch.count());
      await sim.sleep(4000);
      await client.kv.put("key", "value");
      await commands.nothing();
      await sim.sleep(4000);
      expect(sim.runs).toBe(1);
    }),
  );

  test(
    "a consumer that does not read causes no query and no message, and then skips to the newest result",
    withHalls(async (sim) => {
      const { commands } = sim.hall();
      const { client, watch } = sim.hall();
      const results = watch.count();
      await results.next();
      const { sent } = client.traffic;
      for (let count = 0; count < 20; count++) await commands.book("a");
      await sim.sleep(4000);
      expect([sim.runs, client.traffic.sent]).toEqual([1, sent]);
      expect((await results.next()).value).toBe(20);
    }),
  );

  test(
    "a change arrives although it was made while the answer to the query before it was under way",
    withHalls(async (sim) => {
      const { commands } = sim.hall();
      const { watch } = sim.hall();
      const other = consume(watch.count("other"));
      await sim.until(() => other.results.length === 1);
      const release = holdNextAnswer();
      const seen = consume(watch.count());
      await sim.until(() => sim.runs === 2);
      await commands.book("a");
      await sim.until(() => other.results.length === 2);
      release();
      await sim.sleep(1000);
      expect(seen.results).toEqual([0, 1]);
    }),
  );

  test(
    "a live query that begins after a command does not join an equal query that was sent before it",
    withHalls(async (sim) => {
      const { commands, watch } = sim.hall();
      const release = holdNextAnswer();
      const early = watch.count().next();
      await sim.until(() => sim.runs === 1);
      await commands.book("a");
      const late = watch.count().next();
      await sim.sleep(100);
      release();
      expect([(await early).value, (await late).value]).toEqual([0, 1]);
    }),
  );

  test(
    "equal queries run once for each change, and each consumer gets a result of its own",
    withHalls(async (sim) => {
      const { commands, watch } = sim.hall();
      const all = Array.from({ length: 100 }, () => consume(watch.seats("a")));
      await sim.sleep(100);
      await commands.book("a");
      await sim.sleep(100);
      expect(all.map(({ results }) => results)).toEqual(all.map(() => [[], [1]]));
      expect([sim.runs, all[0].results[1] === all[1].results[1]]).toEqual([2, false]);
    }),
  );

  test(
    "equal queries whose consumers know different results each get what they lack",
    withHalls(async (sim) => {
      const { commands, watch } = sim.hall();
      const behind = watch.seats("a");
      await behind.next();
      await commands.book("a");
      const current = watch.seats("a");
      await current.next();
      await commands.book("b");
      consume(watch.count());
      await sim.sleep(100);
      const seen = [consume(current), consume(behind)];
      await sim.sleep(100);
      expect(seen.map(({ results }) => results)).toEqual([[], [[1]]]);
    }),
  );

  test(
    "an unchanged result is not sent again",
    withHalls(async (sim) => {
      const { client, watch } = sim.hall();
      const seen = consume(watch.large());
      await sim.until(() => seen.results.length === 1);
      const { received } = client.traffic;
      await sim.hall().commands.book("a");
      await sim.sleep(1000);
      expect([sim.runs, seen.results.length]).toEqual([2, 1]);
      expect(client.traffic.received - received).toBeLessThan(500);
    }),
  );

  test(
    "the input counts as it was at the call",
    withHalls(async (sim) => {
      const { commands, watch } = sim.hall();
      await commands.book("a");
      const input = ["a"];
      const results = watch.seats(input);
      input[0] = "b";
      expect((await results.next()).value).toEqual([1]);
    }),
  );
});

describe("faults", () => {
  test(
    "a new leader runs the query again, although the state is the same",
    withHalls(async (sim) => {
      const first = await sim.leader();
      const seen = consume(sim.hall().watch.node());
      await sim.sleep(100);
      await sim.replaceLeader();
      await sim.sleep(500);
      expect(seen.results).toEqual([first.id, (await sim.leader()).id]);
    }),
  );

  test(
    "a client that is cut off for longer than its calls may take keeps waiting, and then gets the last change",
    withHalls(async (sim) => {
      const { client, watch } = sim.hall();
      const old = consume(watch.count());
      await sim.sleep(100);
      const heal = sim.isolate(client.name);
      const fresh = consume(watch.count());
      await sim.hall().commands.book("a");
      await sim.sleep(12_000);
      heal();
      await sim.sleep(6000);
      expect([old, fresh]).toEqual([
        { results: [0, 1], end: null },
        { results: [1], end: null },
      ]);
    }),
  );

  test(
    "a deposed leader that the client still reaches does not answer from its old state",
    withHalls(async (sim) => {
      const old = await sim.leader();
      const { client, watch } = sim.hall();
      const results = watch.count();
      await results.next();
      const others = sim.nodes.filter((node) => node !== old);
      old.host.pause();
      const heals = others.flatMap(({ id }) => [sim.cut(id, old.id), sim.cut(id, client.name)]);
      await sim.hall({ callTimeoutMs: 30_000 }).commands.book("a");
      old.host.resume();
      const first = watch.count().next();
      await sim.sleep(3000);
      for (const heal of heals) heal();
      expect((await first).value).toBe(1);
    }),
  );

  test(
    "after a restore, the result goes back to that of the backup",
    withHalls(async (sim) => {
      const { commands, watch } = sim.hall({ callTimeoutMs: 30_000 });
      const restore = sim.backUp();
      const seen = consume(watch.count());
      await sim.until(() => seen.results.length === 1);
      await commands.book("a");
      await sim.until(() => seen.results.length === 2);
      restore();
      await sim.until(() => seen.results.length === 3);
      expect(seen.results).toEqual([0, 1, 0]);
    }),
  );
});

describe("a query that fails", () => {
  test.each(["first", "second"])(
    "a query that deposes each leader throws instead of its %s result, and the elections stop",
    (which) =>
      withHalls(async (sim) => {
        const results = sim.hall().watch.count();
        if (which === "second") await results.next();
        await sim.hall().commands.book("a");
        const query = vi.spyOn(SessionClient.prototype, "query");
        sim.queryMs = 1500;
        const seen = consume(results);
        await sim.until(() => seen.end !== null, 60_000);
        expect([seen.results, seen.end.code, query.mock.calls.length]).toEqual([[], "TIMED_OUT", 3]);
        await sim.sleep(5000);
        const { term } = (await sim.leader()).state;
        await sim.sleep(15_000);
        expect((await sim.leader()).state.term).toBe(term);
      })(),
  );

  test(
    "an outage counts as one failure however long it lasts, and the waiting live queries share one read",
    withHalls(async (sim) => {
      const { watch } = sim.hall();
      await watch.count().next();
      const start = sim.stopAll();
      const all = [1, 2, 3].map((input) => consume(watch.count(input)));
      await sim.sleep(6000);
      const reads = vi.spyOn(SessionClient.prototype, "queryStore");
      await sim.sleep(30_000);
      expect(reads.mock.calls.length).toBeLessThanOrEqual(6);
      start();
      await sim.sleep(6000);
      expect(all).toEqual(all.map(() => ({ results: [0], end: null })));
    }),
  );

  test(
    "the failures are counted anew after each answer",
    withHalls(async (sim) => {
      const { commands, watch } = sim.hall();
      const results = watch.count();
      for (const count of [0, 1, 2]) {
        failNextQueries("TIMED_OUT", "NO_LEADER");
        expect((await results.next()).value).toBe(count);
        await commands.book("a");
      }
    }),
  );

  test(
    "a query that an overloaded leader refuses does not count as a failure",
    withHalls(async (sim) => {
      failNextQueries("TIMED_OUT", "TIMED_OUT", "OVERLOADED", "OVERLOADED", "OVERLOADED");
      expect((await sim.hall().watch.count().next()).value).toBe(0);
    }),
  );
});

describe("the end of an iteration", () => {
  test(
    "a live query or a watch that nobody reads counts as open only until its signal aborts",
    withHalls(async (sim) => {
      const { client, watch } = sim.hall();
      const stop = new AbortController();
      const all = [watch.count(1, stop), client.kv.watch({ signal: stop.signal })];
      for (const results of all) await results.next();
      expect(client.stats().watches).toBe(2);
      stop.abort();
      expect(client.stats().watches).toBe(0);
      for (const results of all) expect((await results.next()).done).toBe(true);
      expect(client.stats().watches).toBe(0);
    }),
  );

  test(
    "it throws what the query throws, and the client's other live queries go on",
    withHalls(async (sim) => {
      const { commands, watch } = sim.hall();
      const dropped = consume(watch.seats("b"));
      const other = consume(watch.seats("a"));
      await sim.sleep(100);
      await commands.drop("b");
      await commands.book("a");
      await sim.sleep(100);
      expect(dropped).toMatchObject({ results: [[]], end: { code: "MACHINE_REJECTED", values: { handler: "seats" } } });
      expect(other).toEqual({ results: [[], [1]], end: null });
    }),
  );

  test(
    "an unknown query, an input that is not JSON, a wrong signal and another namespace are refused at the first result",
    withHalls(async (sim) => {
      const { watch } = sim.hall();
      const refused = [
        watch.missing(),
        watch.count(new Date(0)),
        watch.count(1, { signal: "now" as never }),
        sim.hall({ namespace: "shop" }).watch.count(),
      ].map(consume);
      await sim.sleep(100);
      expect(refused.map(({ end }) => [end.code, end.values.option])).toEqual([
        ["INVALID_REQUEST", undefined],
        ["INVALID_OPTION", "input"],
        ["INVALID_OPTION", "signal"],
        ["INVALID_OPTION", "namespace"],
      ]);
    }),
  );

  test(
    "the signal, return() and the client's close each end a waiting iteration at once, also during an outage",
    withHalls(async (sim) => {
      const { client, watch } = sim.hall();
      const stop = new AbortController();
      const returned = watch.count();
      const all = [watch.count(1, { signal: stop.signal }), returned, watch.count()].map(consume);
      await sim.sleep(100);
      sim.stopAll();
      await sim.sleep(100);
      for (const [ended, end] of [() => stop.abort(), () => returned.return(), () => client.close()].entries()) {
        expect(client.stats().watches).toBe(3 - ended);
        end();
        await sim.sleep(1);
        expect(all.map((seen) => seen.end === "done")).toEqual(all.map((_, at) => at <= ended));
      }
    }),
  );

  test(
    "nothing is sent again after the last consumer has left during an outage",
    withHalls(async (sim) => {
      const { client, watch } = sim.hall();
      const stop = new AbortController();
      consume(watch.count(1, stop));
      await sim.sleep(100);
      sim.stopAll();
      consume(watch.count(2, stop));
      await sim.sleep(500);
      stop.abort();
      await sim.sleep(600);
      const { retries } = client.stats();
      await sim.sleep(4000);
      expect(client.stats().retries).toEqual(retries);
    }),
  );
});

describe("the limit watchers", () => {
  test(
    "all live queries of a client take one slot, and those of the next client fail after their first result",
    withHalls(async (sim) => {
      const { client, commands, watch } = sim.hall();
      await client.limits.set({ watchers: 1 });
      const placed = [1, 2, 3].map((input) => consume(watch.count(input)));
      await sim.sleep(100);
      const refused = consume(sim.hall().watch.count());
      await sim.sleep(100);
      await commands.book("a");
      await sim.sleep(100);
      expect(refused).toMatchObject({ results: [0], end: { code: "LIMIT_EXCEEDED", values: { limit: "watchers" } } });
      expect(placed).toEqual(placed.map(() => ({ results: [0, 1], end: null })));
    }),
  );

  test(
    "a live query that begins just after the client's last one has ended takes over its slot",
    withHalls(async (sim) => {
      const { client, commands, watch } = sim.hall();
      await client.limits.set({ watchers: 1 });
      const stop = new AbortController();
      consume(watch.count(1, stop));
      await sim.sleep(100);
      stop.abort();
      await sim.sleep(10);
      const seen = consume(watch.count());
      await sim.sleep(100);
      await commands.book("a");
      await sim.sleep(100);
      expect(seen).toEqual({ results: [0, 1], end: null });
    }),
  );

  test(
    "a live query whose slot was taken between two results goes on, but a new one of its client fails",
    withHalls(async (sim) => {
      const { client, commands, watch } = sim.hall();
      await client.limits.set({ watchers: 1 });
      const results = watch.count();
      await results.next();
      const second = results.next();
      await sim.sleep(100);
      await commands.book("a");
      await second;
      follow(sim.client(), "key");
      await sim.sleep(500);
      const old = consume(results);
      const fresh = consume(watch.count());
      await sim.sleep(500);
      await commands.book("a");
      await sim.sleep(500);
      expect([old, fresh.end?.code]).toEqual([{ results: [2], end: null }, "LIMIT_EXCEEDED"]);
    }),
  );

  test(
    "a live query that waits for a slot gets a change that another one has learned of during its pause",
    withHalls(async (sim) => {
      const { client, commands, watch } = sim.hall();
      await client.limits.set({ watchers: 1 });
      const results = watch.count();
      await results.next();
      const second = results.next();
      await sim.sleep(100);
      await commands.book("a");
      await second;
      follow(sim.client(), "key");
      await sim.sleep(500);
      const paused = consume(results);
      await sim.sleep(10);
      await client.limits.set({ watchers: 2 });
      await commands.book("a");
      consume(watch.count());
      await sim.sleep(200);
      expect(paused).toEqual({ results: [2], end: null });
    }),
  );
});
