/** A pass has checked what it says: a false assertion fails the seed, and what was not checked gets a warning. */
import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, test, vi } from "vitest";
import { connect, defineMachine, type SimulateOptions, simulate } from "../../../../src/index.ts";
import { simulateSettings } from "../../../../src/lab/simulator/application/options.ts";
import { reportOfTally } from "../../../../src/lab/simulator/application/report.ts";
import { emptyTally } from "../../../../src/lab/simulator/application/tally.ts";
import { runApplication } from "../../../../src/lab/simulator/application/workload.ts";
import { invalidOption } from "../../../../src/lib/errors.ts";

expect.extend({ toBePaid: (state) => ({ pass: state === "paid", message: () => "not paid" }) });

const BRIEF: SimulateOptions = { seeds: 1, replicas: 1, forMs: 0, calmMs: 1500 };
const run = (create, options?: SimulateOptions) => simulate(create, { ...BRIEF, ...options });
const write = ({ graft }) => graft.kv.put("a", "open");
const connectToShop = () => connect({ cluster: "shop", connection: {} as never });

describe("an application whose replicas make no call", () => {
  const IDLE = [expect.stringMatching(/^No replica called its client or a service.*raise forMs/)];

  test("gets a warning, although it closes its client and its check makes calls", async () => {
    const create = ({ service }) => {
      const bank = service("bank", { pay() {} });
      return {
        async replica({ graft, signal }) {
          await sleep(300_000, null, { signal }).finally(() => graft.close());
          await bank.pay();
        },
        check: ({ graft }) => Promise.all([graft.kv.get("a"), bank.pay()]),
      };
    };
    expect((await run(create)).warnings).toEqual(IDLE);
  });

  test.each([
    ["reads a key", ({ graft }) => graft.kv.get("a")],
    ["pings the cluster", ({ graft }) => graft.ping()],
    ["watches a key", ({ graft, signal }) => graft.kv.watch({ prefix: "a", signal }).next()],
    ["uses a client that it has connected", async () => (await connectToShop()).kv.get("a")],
    ["calls a service", (_, bank) => bank.pay()],
    ["uses its client in the listener of a fake", ({ graft }, _, queue) => queue.on("job", () => write({ graft }))],
  ])("gets no warning once a replica %s", async (_, use) => {
    const create = ({ service }) => {
      const bank = service("bank", { pay() {} });
      const queue = new EventEmitter();
      setTimeout(() => queue.emit("job"), 100);
      return { replica: (context) => use(context, bank, queue) };
    };
    expect((await run(create)).warnings).toEqual([]);
  });

  test("gets no warning if the search was stopped before its first seed", () => {
    expect(reportOfTally(emptyTally(), { forMs: 0, faults: [] }, "en").warnings).toEqual([]);
  });
});

describe.each([
  ["schedule report", (graft) => graft.schedule("report", { everyMs: 500 })],
  ["shards mail", (graft) => graft.shards("mail", 2)],
])("an error that the work of %s passes to onError", (_, jobOf) => {
  const rejecting = (error: unknown) => () => Promise.reject(error);
  const failed = new assert.AssertionError({ message: "sent twice" });
  const fake = {
    nothing: () => undefined,
    refuse: rejecting(new TypeError("the address is invalid")),
    transaction: (work) => work(),
  };
  const runJob = (work, onError = (_: unknown) => {}) =>
    run(({ service }) => {
      const db = service("db", fake);
      return { replica: ({ graft, signal }) => jobOf(graft).run(() => work(db), { signal, onError }) };
    });
  const readsNothing = async (db) => (await db.nothing()).id;
  const wrappedIn = (Class: ErrorConstructor) => (cause: unknown) => Promise.reject(new Class("gave up", { cause }));

  test.each([
    ["is a failed assertion", rejecting(failed)],
    ["wraps one", rejecting(new Error("gave up", { cause: new AggregateError([new Error("down"), failed]) }))],
    ["is a TypeError of the work", readsNothing],
    ["wraps such a TypeError", (db) => readsNothing(db).catch(wrappedIn(Error))],
    ["is INVALID_OPTION", rejecting(invalidOption("ttlMs", -1, "a positive number"))],
    ["is a ReferenceError", rejecting(new ReferenceError("total is not defined"))],
    ["is a TypeError of a callback that a service passes on", (db) => db.transaction(() => readsNothing(db))],
  ])("fails the seed if it %s", (_, work) =>
    expect(runJob(work)).rejects.toMatchObject({ code: "SIMULATION_FAILED", values: { reason: "error" } }),
  );

  test.each([
    ["is an ordinary Error", rejecting(new Error("the mailer is down"))],
    ["is a TypeError of a service", (db) => db.refuse()],
    ["wraps such a TypeError", (db) => db.refuse().catch(wrappedIn(TypeError))],
    ["is such a TypeError that has passed through a callback", (db) => db.transaction(() => db.refuse())],
    ["wraps a timeout in a TypeError", () => wrappedIn(TypeError)(new DOMException("late", "TimeoutError"))],
    ["is the TypeError of a failed fetch", rejecting(new TypeError("fetch failed"))],
  ])("lets the seed pass if it %s", async (_, work) => {
    const onError = vi.fn();
    await runJob(work, onError);
    expect(onError).toHaveBeenCalled();
  });

  test("fails the seed if onError throws it again", () => {
    const cause = new Error("the mailer is down");
    return expect(runJob(rejecting(cause), (error) => Promise.reject(error))).rejects.toMatchObject({ cause });
  });
});

test("a TypeError that a service throws while the work stops lets the seed pass", async () => {
  const refuse = vi.fn(() => Promise.reject(new TypeError("the address is invalid")));
  await run(({ service }) => {
    const db = service("db", { refuse });
    const work = ({ signal }) => once(signal, "abort").then(() => db.refuse());
    return { replica: ({ graft, signal }) => graft.election("e").run(work, { signal }) };
  });
  expect(refuse).toHaveBeenCalled();
});

describe("after check has returned", () => {
  const runCheck = (check, options?: SimulateOptions) => run(() => ({ replica: write, check }), options);
  const later = (ms: number, work: () => unknown) => void sleep(ms).then(work);
  const FAILED = { code: "SIMULATION_FAILED", values: { process: "check" } };

  test.each([
    ["after a read", ({ graft }) => void graft.kv.get("a").then((entry) => expect(entry.string()).toBe("paid"))],
    ["after 4.9 s", () => later(4900, () => assert.fail("late"))],
    ["in a matcher of expect.extend", () => later(1000, () => expect("open").toBePaid())],
    ["in a timer", () => void setTimeout(() => assert.fail("late"), 1000)],
    ["inside another error", () => later(1000, () => Promise.any([(async () => assert.fail("late"))()]))],
    [
      "after another error",
      () => {
        later(1000, () => Promise.reject(new Error("ignored")));
        later(2000, () => assert.fail("late"));
      },
    ],
  ])("an assertion that fails %s fails the seed", async (_, check) => {
    await expect(runCheck(check)).rejects.toMatchObject(FAILED);
  });

  test("a TypeError that comes before an assertion gets one warning for all seeds", async () => {
    const check = ({ graft }) => void graft.kv.get("missing").then((entry) => assert.equal(entry.string(), "paid"));
    const { warnings } = await runCheck(check, { seeds: 2 });
    expect(warnings).toEqual([expect.stringMatching(/^Code that check has not awaited.*TypeError: .*null/)]);
  });

  test("any error that is thrown before time passes fails the seed", async () => {
    await expect(runCheck(() => void Promise.reject(new Error("not paid")))).rejects.toMatchObject(FAILED);
  });

  test.each([
    ["an assertion fails after more than 5 s", () => later(5100, () => assert.fail("too late"))],
    ["an assertion holds", ({ graft }) => void graft.kv.get("a").then((entry) => assert.ok(entry))],
    ["another error is thrown", ({ graft }) => void graft.kv.get("a").then(() => Promise.reject(new Error("a")))],
    ["a call stays open", ({ graft }) => void graft.election("a").run(({ signal }) => once(signal, "abort"))],
    ["its code does not repeat", ({ log }) => later(1000 + (Number(process.hrtime()[1]) % 1000), () => log("a"))],
    [
      "a loop retries the calls of a closed client",
      async ({ graft }) => {
        await graft.close();
        later(1000, async () => {
          for (;;) await graft.kv.get("a").catch(() => {});
        });
      },
    ],
  ])("the seed passes without a warning if %s", async (_, check) => {
    expect((await runCheck(check)).warnings).toEqual([]);
  });

  test("a fake that asserts in a timer that the replicas are alive does not fail the seed", async () => {
    const create = ({ service }) => {
      let beatMs = Date.now();
      const monitor = service("monitor", { beat: () => (beatMs = Date.now()) });
      setInterval(() => assert.ok(Date.now() - beatMs < 3000), 100);
      return {
        async replica({ signal }) {
          while (!signal.aborted) await monitor.beat();
        },
        check() {},
      };
    };
    expect((await run(create)).warnings).toEqual([]);
  });

  test("a fake that wakes a dead replica causes no warning", async () => {
    const create = () => {
      const queue = new EventEmitter();
      return {
        replica: (context) => Promise.all([write(context), once(queue, "job", { signal: context.signal })]),
        script: ({ replicas }) => sleep(100).then(() => replicas.killAll()),
        check: () => later(1000, () => queue.emit("job")),
      };
    };
    const { tally, failure } = await runApplication(simulateSettings(create, BRIEF), 1, []);
    expect([tally.wokenDead, failure]).toEqual([0, null]);
  });

  test("a handler of the state machine may read the clock and draw random numbers", async () => {
    const stateMachine = defineMachine({
      initial: () => ({ id: Math.random(), atMs: 0 }),
      commands: { stamp: (state) => (state.atMs = Date.now()) },
      queries: { atMs: (state) => state.atMs },
    });
    const check = async ({ graft }) => {
      const beforeMs = Date.now();
      const atMs = await graft.machine().commands.stamp();
      expect(Math.abs(atMs - beforeMs)).toBeLessThan(60_000);
      expect(await graft.machine().queries.atMs()).toBe(atMs);
    };
    await runCheck(check, { stateMachine });
  });
});
