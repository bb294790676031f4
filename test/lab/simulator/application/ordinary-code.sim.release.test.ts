import { AssertionError } from "node:assert";
import { AsyncLocalStorage } from "node:async_hooks";
import { randomBytes, randomInt, randomUUID } from "node:crypto";
import { EventEmitter, once } from "node:events";
import { write } from "node:fs";
import { readFile } from "node:fs/promises";
import { type AddressInfo, connect, createServer } from "node:net";
import { setInterval as every, scheduler, setTimeout as sleep, setImmediate as yieldTurn } from "node:timers/promises";
import { promisify } from "node:util";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { GraftError, type ReplicaContext, type SimulateOptions, simulate } from "../../../../src/index.ts";
import type { ScriptedApplication } from "../../../../src/lab/simulator/application/workload.ts";
import { ClientLease } from "../../../../src/lib/client/lease/lease.ts";
import { UNREADABLE } from "../../../support/thrown-values.ts";

type Main = (context: ReplicaContext) => unknown;

const BRIEF: SimulateOptions = { seeds: 1, replicas: 1, forMs: 0, calmMs: 1000 };
const run = (replica: Main, options?: SimulateOptions) => simulate(() => ({ replica }), { ...BRIEF, ...options });
const runScript = (create: () => ScriptedApplication, options?: SimulateOptions) =>
  simulate(create, { ...BRIEF, ...options });
const failure = (reason: string, process = "replica-1") => ({ code: "SIMULATION_FAILED", values: { reason, process } });
const never = () => new Promise(() => {});

describe("in a simulated application", () => {
  const keptSleep = sleep;
  const keptTimeout = setTimeout;
  const promisified = promisify(setTimeout);

  test.each<[string, (ms: number) => Promise<unknown>]>([
    ["setTimeout", (ms) => new Promise((resolve) => setTimeout(resolve, ms))],
    ["a named import of timers/promises", (ms) => sleep(ms)],
    ["a promise timer that was kept beforehand", keptSleep],
    ["a setTimeout that was kept beforehand", (ms) => new Promise((resolve) => keptTimeout(resolve, ms))],
    ["promisify(setTimeout)", promisified],
    ["an interval of timers/promises", (ms) => every(ms)[Symbol.asyncIterator]().next()],
    ["scheduler.wait", (ms) => scheduler.wait(ms)],
    ["AbortSignal.timeout", (ms) => once(AbortSignal.timeout(ms), "abort")],
    [
      "a loop of immediates",
      async (ms) => {
        for (const end = Date.now() + ms; Date.now() < end; ) await yieldTurn();
      },
    ],
  ])("%s waits in virtual time", async (_, wait) => {
    let seen: unknown;
    await run(
      async () => {
        const before = performance.now();
        await wait(700);
        seen = [new Date().toISOString(), Math.round(performance.now() - before)];
      },
      { startAt: "2031-05-05T00:00Z" },
    );
    expect(seen).toEqual(["2031-05-05T00:00:00.700Z", 700]);
  });

  test("timers can be cleared, refreshed and aborted, and keep their arguments and context", () =>
    run(async () => {
      const calls = [] as unknown[];
      const storage = new AsyncLocalStorage();
      clearTimeout(setTimeout(() => calls.push("cleared"), 1));
      clearTimeout(Number(setTimeout(() => calls.push("cleared by id"), 1)));
      clearImmediate(setImmediate(() => calls.push("cleared immediate")));
      const interval = setInterval(() => calls.push("tick") === 2 && clearInterval(interval), 10);
      const timer = storage.run("a", () => setTimeout((given) => calls.push(storage.getStore() + given), 50, "b"));
      await sleep(100);
      timer.refresh();
      await keptSleep(500, null, { signal: AbortSignal.timeout(100) }).catch(({ name }) => calls.push(name));
      expect(calls).toEqual(["tick", "tick", "ab", "ab", "AbortError"]);
    }));

  test("the simulated Date keeps its name and its constructor, and can be subclassed", () =>
    run(() => {
      class Day extends Date {}
      expect([new Day() instanceof Day, new Date(5).constructor === Date, Date.name]).toEqual([true, true, "Date"]);
      expect([new Day().getUTCFullYear(), Date.parse(Date()), +new Date(5)]).toEqual([2030, Date.now(), 5]);
    }));

  test("a replica's timers stop while the replica is frozen, and end when it dies", () =>
    runScript(() => {
      let ticks = 0;
      return {
        replica: () => setInterval(() => ticks++, 100),
        async script({ replicas }) {
          await sleep(250);
          replicas.alive[0].block(1000);
          await sleep(1050);
          await replicas.stop(replicas.alive[0], 0);
        },
        check: () => expect(ticks).toBe(3),
      };
    }));

  test("a replica's timer survives the death of another replica, even one that resolved the promise which started the timer", () =>
    runScript(
      () => {
        let wake = (): void => {};
        const woken = new Promise<void>((resolve) => (wake = resolve));
        const done = vi.fn();
        return {
          replica: ({ name }) =>
            name === "replica-1" ? sleep(10).then(wake) : woken.then(() => sleep(500)).then(done),
          script: ({ replicas }) => sleep(100).then(() => replicas.stop(replicas.alive[0], 0)),
          check: () => expect(done).toHaveBeenCalled(),
        };
      },
      { replicas: 2 },
    ));

  test("the fake timers of the test runner have no effect", async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    await run(async () => {
      await new Promise((resolve) => setTimeout(resolve, 100));
      await sleep(100);
      expect(new Date().toISOString()).toBe("2030-01-01T12:00:00.200Z");
    });
  });

  test("virtual time does not affect the surrounding test, which can abort the simulation and gets all globals back", async () => {
    const globals = () => [
      Date,
      Date.now,
      Date.prototype.constructor,
      setTimeout,
      sleep,
      Math.random,
      randomUUID,
      performance.now,
      process.exit,
      ...process.listeners("unhandledRejection"),
    ];
    const before = globals();
    const controller = new AbortController();
    const main = vi.fn();
    const search = run(main, { seeds: 1000, calmMs: 3_600_000, startAt: 0, signal: controller.signal });
    while (main.mock.calls.length === 0) await sleep(1);
    expect(new Date().getFullYear()).toBeGreaterThan(2020);
    controller.abort(new Error("enough"));
    await expect(search).rejects.toThrow("enough");
    expect(globals()).toEqual(before);
  });
});

test("the random numbers of a simulated application depend only on the seed and the replica", async () => {
  const drawn: unknown[] = [];
  await run(() => drawn.push(Math.random(), randomUUID(), crypto.randomUUID()), { seeds: 2, replicas: 2 });
  expect(drawn.slice(6, 12)).toEqual(drawn.slice(0, 6));
  expect(new Set(drawn).size).toBe(12);
});

test("a failure report shows the application's own writes, and not the writes that graft-ts makes internally for its jobs", async () => {
  const { message } = await run(({ graft }) =>
    graft.shards("s", 1).run(async ({ kv }) => {
      await kv.transact({ write: [{ put: "mine", value: "" }] });
      throw new Error("a bug");
    }),
  ).catch((error) => error);
  expect(message.match(/calls [^,\n]*/g)).toEqual(["calls kv.transact mine"]);
});

describe("when simulate() judges an application", () => {
  const cause = new Error("a bug");
  const fail = () => {
    throw cause;
  };

  test.each<[string, Main, string]>([
    ["the main function", fail, "error"],
    ["a timer", () => setTimeout(fail, 5), "error"],
    ["a promise without a handler", () => void sleep(5).then(fail), "error"],
    ["a microtask", () => queueMicrotask(fail), "error"],
    ["a listener of the signal", ({ signal }) => signal.addEventListener("abort", fail), "error"],
    ["a shard without onError", ({ graft }) => graft.shards("s", 1).run(fail), "unhandled"],
    ["a schedule without onError", ({ graft }) => graft.schedule("s", { everyMs: 1000 }).run(fail), "unhandled"],
  ])("an error that is thrown in %s fails the run", (_, main, reason) =>
    expect(run(main)).rejects.toMatchObject({ ...failure(reason), cause }),
  );

  const mistake = new TypeError("a bug");
  const failLate = ({ signal }: { signal: AbortSignal }) => once(signal, "abort").then(() => Promise.reject(mistake));

  test.each<[string, Main]>([
    ["an election", ({ graft }) => graft.election("e").run(failLate)],
    ["a shard", ({ graft }) => graft.shards("s", 1).run(failLate, { onError() {} })],
    [
      "a schedule",
      ({ graft, signal }) => graft.schedule("s", { everyMs: 1000 }).run(() => failLate({ signal }), { signal }),
    ],
  ])("a TypeError in the callback of %s fails the run even if it is thrown during shutdown", (_, main) =>
    expect(run(main, { calmMs: 2000 })).rejects.toMatchObject({ ...failure("error"), cause: mistake }),
  );

  const throwAfterFreeze = (error: unknown) =>
    runScript(
      () => ({
        replica: ({ graft }) =>
          graft.election("e").run(vi.fn().mockImplementationOnce(() => sleep(600).then(() => Promise.reject(error)))),
        script: ({ replicas }) => sleep(500).then(() => replicas.alive[0].block(9000)),
      }),
      { calmMs: 11_000 },
    );

  test.each([mistake, new AssertionError({ message: "a bug" })])(
    "a leader that was replaced while frozen fails the run by throwing a programming error on waking: %s",
    (error) => expect(throwAfterFreeze(error)).rejects.toMatchObject({ cause: error }),
  );

  test("a leader that was replaced while frozen may throw an ordinary Error on waking, and the run passes", () =>
    expect(throwAfterFreeze(new Error("the database has refused a stale token"))).resolves.toMatchObject({ seeds: 1 }));

  test("a check() that returns false fails the run", () =>
    expect(runScript(() => ({ replica() {}, check: async () => false }))).rejects.toMatchObject(
      failure("error", "check"),
    ));

  test("a replica's event listener may throw an error caused by NO_LEADER, but an unrelated error fails the run", async () => {
    const emitTo = (listener: () => unknown) =>
      runScript(() => {
        const bus = new EventEmitter();
        setInterval(() => bus.emit("order"), 100);
        return { replica: () => bus.on("order", listener), script() {} };
      });
    await emitTo(timedOut);
    await expect(emitTo(fail)).rejects.toMatchObject({ cause });
  });

  test("the listeners that a replica adds to `process` are not added to the real process", async () => {
    const listener = vi.fn();
    const replica = vi.fn(() => {
      process.on("unhandledRejection", listener).once("SIGTERM", listener);
      void timedOut();
    });
    await runScript(() => ({ replica, script() {} }), { calmMs: 10_000 });
    expect(listener).not.toHaveBeenCalled();
    expect(process.listeners("SIGTERM")).not.toContain(listener);
  });

  const timedOut = () => Promise.reject(new Error("wrapped", { cause: new GraftError("NO_LEADER", "") }));

  test.each<[string, Main]>([
    ["an error that faults explain", timedOut],
    ["such an error without a handler", () => void timedOut()],
    ["process.exit", () => process.exit(1)],
  ])("a replica is restarted, and the run passes, after %s", (_, main) =>
    runScript(() => {
      const replica = vi.fn().mockImplementationOnce((context) => void main(context));
      return { replica, script: () => sleep(2000), check: () => expect(replica).toHaveBeenCalledTimes(2) };
    }),
  );

  test.each<[string, Main]>([
    ["a lock that is left to close", ({ graft }) => graft.locks.acquire("a", { drainMs: 100 })],
    [
      "an error that reaches the caller",
      ({ graft }) =>
        graft
          .election("e")
          .run(fail)
          .catch(() => {}),
    ],
    ["an ordinary error that reaches onError", ({ graft }) => graft.shards("s", 1).run(fail, { onError() {} })],
    [
      "work that ends with its signal",
      ({ graft }) => graft.election("e").run(({ signal }) => sleep(1e6, null, { signal })),
    ],
    [
      "a request that its library cancels at the stop",
      ({ graft, signal }) =>
        graft.locks.request("a", () =>
          once(signal, "abort").then(() => Promise.reject(Object.assign(new Error(), { name: "CanceledError" }))),
        ),
    ],
    [
      "a random id of any length in a key, a value or the log",
      async ({ graft, log }) => {
        const id = randomBytes(1 + randomInt(100)).toString("hex");
        await graft.locks.request(id, ({ kv }) => kv.put(id, id));
        log(id);
      },
    ],
    ["a logger that writes to the standard output", () => write(1, "", () => {})],
  ])("the run passes with %s", (_, main) => expect(run(main)).resolves.toMatchObject({ seeds: 1 }));

  test("an error that a fault could explain, such as NO_LEADER, fails the run if no fault was injected", () =>
    expect(run(timedOut)).rejects.toMatchObject(failure("error")));

  test("an error that also occurs without faults fails the run, even if faults were injected", async () => {
    const writeAfterRelease: Main = async ({ graft }) => {
      // Faults are triggered by writes. These writes go on past forMs, so that no fault hits the buggy write below.
      for (let count = 0; count < 25; count++) await graft.kv.put("beat", "yes").then(() => sleep(200));
      await graft.locks.request("a", ({ kv }) => void sleep(100).then(() => kv.put("a", "late")));
    };
    const error = await run(writeAfterRelease, { forMs: 4000, calmMs: 10_000 }).catch((error) => error);
    expect(error).toMatchObject({ ...failure("error"), cause: { code: "LOCK_LOST" } });
  });

  test("by default, check() runs late enough for a dead lock holder's 60 s lease to expire first", () =>
    runScript(
      () => {
        const work = vi.fn().mockImplementationOnce(() => process.exit(1));
        return {
          replica: ({ graft, signal }) => graft.locks.request("a", { signal }, work),
          check: () => expect(work).toHaveBeenCalledTimes(2),
        };
      },
      { calmMs: undefined, client: { ttlMs: 60_000 } },
    ));

  test.each<[string, Main, string]>([
    ["a main function that never returns", never, "neverEnds"],
    ["a shard that outlasts its drain for ever", ({ graft }) => graft.shards("s", 1).run(never), "neverEnds"],
    [
      "a lock that waits for itself",
      ({ graft: { locks } }) => locks.request("a", () => locks.request("a", () => {})),
      "deadlock",
    ],
    [
      "a loop that awaits only values",
      async ({ signal }) => {
        while (!signal.aborted) await null;
      },
      "endlessLoop",
    ],
    [
      "a loop that swallows the errors of a closed client",
      async ({ graft }) => {
        for (;;) await graft.kv.get("a").catch(() => {});
      },
      "endlessLoop",
    ],
    [
      "a tick that awaits only values",
      ({ graft }) =>
        graft.schedule("s", { everyMs: 500 }).run(async ({ signal }) => {
          while (!signal.aborted) await null;
        }),
      "endlessLoop",
    ],
    [
      "a loop that waits for the clock",
      () => {
        for (const end = Date.now() + 1; Date.now() < end; );
      },
      "endlessLoop",
    ],
  ])("%s fails the run, and the failure names the replica", (_, main, reason) =>
    expect(run(main)).rejects.toMatchObject(failure(reason)),
  );

  test("nested locks are reported as a deadlock only if two replicas take them in opposite orders", async () => {
    const nested =
      (second: string): Main =>
      ({ graft: { locks }, name, signal }) => {
        const [outer, inner] = name === "replica-1" ? "ab" : second;
        return locks.request(outer, () =>
          sleep(300).then(() => locks.request(inner, () => sleep(1e6, null, { signal }))),
        );
      };
    await run(nested("ab"), { replicas: 2 });
    await expect(run(nested("ba"), { replicas: 2 })).rejects.toMatchObject(failure("deadlock"));
  });

  test("two simultaneous holders of one lock are blamed on graft-ts, not on the application", async () => {
    const broken = vi.spyOn(ClientLease.prototype, "remainingMs", "get").mockReturnValue(1000);
    onTestFinished(() => broken.mockRestore());
    const result = runScript(
      () => ({
        replica: ({ graft }) => graft.locks.request("a", () => sleep(10_000)),
        script: ({ replicas }) =>
          sleep(500).then(() => replicas.alive.find(({ holding }) => holding.length > 0)?.block(9000)),
      }),
      { replicas: 2, calmMs: 10_000 },
    );
    await expect(result).rejects.toMatchObject(failure("graft", "cluster"));
  });
});

describe("a simulation fails if the application depends on", () => {
  test("reading a real file, even if nothing waits for the result", () =>
    expect(run(() => void readFile(import.meta.filename))).rejects.toMatchObject(failure("realIo")));

  test("a new real socket, or data from a socket that was already open", async () => {
    const server = createServer((peer) => peer.pipe(peer)).listen(0, "127.0.0.1");
    await once(server, "listening");
    const open = () => connect((server.address() as AddressInfo).port, "127.0.0.1").on("error", () => {});
    const sockets = [open()];
    onTestFinished(() => {
      for (const socket of sockets) socket.destroy();
      server.close();
    });
    await once(sockets[0], "connect");
    const query = () => sockets[0].write("query") && once(sockets[0], "data");
    await expect(run(query)).rejects.toMatchObject(failure("realIo"));
    await expect(run(() => sockets.push(open()))).rejects.toMatchObject(failure("realIo"));
  });

  test("an event from outside the simulation", async () => {
    const outside = new EventTarget();
    const timer = setInterval(() => outside.dispatchEvent(new Event("tick")), 1);
    onTestFinished(() => clearInterval(timer));
    await expect(run(() => once(outside, "tick"))).rejects.toMatchObject(failure("realIo"));
  });

  test("real randomness that decides how long it sleeps", () =>
    expect(run(({ log }) => sleep(1 + randomInt(2 ** 40) / 2 ** 31).then(log))).rejects.toMatchObject(
      failure("notRepeatable", "setup"),
    ));

  test("state that survives from one run to the next, and the report shows the first event that differs", async () => {
    let runs = 0;
    const error = await run(({ graft, log }) => (++runs === 1 ? log("hello") : graft.kv.put("a", ""))).catch(
      (error) => error,
    );
    expect(error).toMatchObject(failure("notRepeatable", "setup"));
    expect(error.message).toMatch(/run 1: .* s replica-1: hello\n.*run 2: .* s replica-1 calls kv.put a\n/);
  });
});

test("the option `client` of simulate() configures the client of each replica", () =>
  runScript(
    () => {
      const work = vi.fn(({ signal }) => once(signal, "abort"));
      return {
        replica: ({ graft, signal }) => graft.election("a").run(work, { signal }),
        async script({ replicas }) {
          await sleep(500);
          await replicas.stop(replicas.alive[0], 0);
          replicas.start();
        },
        check: () => expect(work).toHaveBeenCalledTimes(2),
      };
    },
    { client: { ttlMs: 600 } },
  ));

test.each<object>([
  { seeds: 0 },
  { replicas: 21 },
  { startAt: "soon" },
  { faults: ["flood"] },
  { faults: "kill" },
  { client: { ttlMs: 1 } },
  { client: { servers: "a" } },
  { stateMachine: "a.js" },
  { sedes: 1 },
])("simulate() refuses the invalid options %j", (options) =>
  expect(run(() => {}, options)).rejects.toMatchObject({ code: "INVALID_OPTION" }),
);

test.each([undefined, {}, { replica() {}, chekc() {} }])(
  "simulate() refuses a setup function that does not return a valid application (case %#)",
  (application) => expect(runScript(() => application as never)).rejects.toMatchObject({ code: "INVALID_OPTION" }),
);

test.each(UNREADABLE)("an application that throws %s fails its seed like any other", async (_, make) => {
  const fail = () => Promise.reject(make());
  const inJob: Main = ({ graft }) => graft.shards("s", 1).run(fail);
  const errors = [await run(fail).catch((error) => error), await run(inJob).catch((error) => error)];
  expect(errors.map(({ code, values }) => ({ code, values }))).toMatchObject([failure("error"), failure("unhandled")]);
});
