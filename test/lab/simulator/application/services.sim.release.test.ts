import assert from "node:assert/strict";
import { AsyncLocalStorage } from "node:async_hooks";
import { EventEmitter, on } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, test, vi } from "vitest";
import { type SimulateOptions, simulate } from "../../../../src/index.ts";

const BRIEF: SimulateOptions = { seeds: 1, replicas: 1, forMs: 0, calmMs: 2000 };
const run = (create, options?: SimulateOptions) => simulate(create, { ...BRIEF, ...options });

describe("a replica's call to a fake service", () => {
  test("takes time for the request and for the reply, and these times differ from call to call", () =>
    run(
      ({ service }) => {
        const clock = service("clock", { now: () => performance.now() });
        const delaysMs: number[] = [];
        return {
          async replica() {
            for (let count = 0; count < 5; count++) {
              const sentMs = performance.now();
              const arrivedMs = await clock.now();
              delaysMs.push(arrivedMs - sentMs, performance.now() - arrivedMs);
            }
          },
          check: () => expect(new Set(delaysMs.filter((ms) => ms >= 1)).size).toBe(10),
        };
      },
      { calmMs: 5000 },
    ));

  test("works if the fake is a class instance with private fields, and passes the fake's errors to the caller", () =>
    run(({ service }) => {
      class Counter {
        #count = 0;
        add(step) {
          if (step < 0) throw new Error("refused");
          this.#count += step;
        }
        get count() {
          return this.#count;
        }
      }
      const counter = service("counter", new (class extends Counter {})());
      const onError = vi.fn();
      return {
        replica: () => counter.add(2).then(() => counter.add(-1).catch(onError)),
        check: () => expect([counter.count, onError.mock.calls]).toEqual([2, [[new Error("refused")]]]),
      };
    }));

  test("takes effect before check() runs even if the replica has died, and the dead replica gets no reply", () =>
    run(({ service }) => {
      const done = vi.fn();
      const onReply = vi.fn();
      const bank = service("bank", { pay: () => sleep(1000).then(done) });
      return {
        replica: ({ signal }) => signal.addEventListener("abort", () => void bank.pay().then(onReply)),
        async check() {
          expect(done).toHaveBeenCalledOnce();
          await sleep(1000);
          expect(onReply).not.toHaveBeenCalled();
        },
      };
    }));

  test("arrives only after the replica wakes up, if the replica freezes while it makes the call", async () => {
    const create = ({ service }) => {
      const device = service("device", { send: (sentMs) => assert(Date.now() - sentMs < 1000, "a command was late") });
      return { replica: () => device.send(Date.now()).catch(() => {}) };
    };
    const error = await run(create, { seeds: 20, forMs: 500, faults: ["freeze"] }).catch((error) => error);
    expect(error.values).toMatchObject({ reason: "error", process: "device.send" });
    expect(error.message).toMatch(/replica-1 wakes up\n.* device\.send\(\d+\) arrives from replica-1/);
  });

  test("can lose its request or its reply and time out, whereas calls from check() never do", async () => {
    const outcomes = new Set();
    const create = ({ service }) => {
      const stored = new Set();
      const db = service("db", { add: (id) => void stored.add(id), has: (id) => stored.has(id) });
      const errors = new Map();
      return {
        replica: () => Promise.all([1, 2, 3].map((id) => db.add(id).catch(({ name }) => errors.set(id, name)))),
        async check() {
          for (const id of [1, 2, 3]) outcomes.add(`${errors.get(id) ?? "answered"} ${await db.has(id)}`);
        },
      };
    };
    await run(create, { seeds: 6, forMs: 500, faults: ["service"] });
    expect(outcomes).toEqual(new Set(["answered true", "TimeoutError true", "TimeoutError false"]));
  });
});

describe("a callback that a replica passes to a fake service", () => {
  const busOf = (service) => {
    const subscribers = new Set<(id: number) => unknown>();
    const bus = service("bus", {
      subscribe: ({ onMessage }) => void subscribers.add(onMessage),
      unsubscribe: (onMessage) => subscribers.delete(onMessage),
    });
    return { bus, publish: (id) => Array.from(subscribers, (onMessage) => onMessage(id)) };
  };

  test("is not called while the replica is frozen, and times out once the replica is dead", async () => {
    const { warnings } = await run(({ service }) => {
      const { bus, publish } = busOf(service);
      const seen: number[] = [];
      return {
        replica: () => bus.subscribe({ onMessage: (id) => seen.push(id) }),
        async script({ replicas }) {
          await sleep(1000);
          replicas.alive[0].block(2000);
          const answers = [1, 2, 3, 4].flatMap(publish);
          await sleep(1900);
          expect(seen).toEqual([]);
          expect(await Promise.all(answers)).toEqual([1, 2, 3, 4]);
          const [inTransit] = publish(5);
          await replicas.stop(replicas.alive[0], 0);
          for (const { reason } of (await Promise.allSettled([inTransit, ...publish(6)])) as PromiseRejectedResult[])
            expect(reason.name).toBe("TimeoutError");
          expect(seen).toEqual([1, 2, 3, 4]);
        },
      };
    });
    expect(warnings).toEqual([]);
  });

  test("can be unsubscribed", () =>
    run(({ service }) => {
      const { bus, publish } = busOf(service);
      const onMessage = () => {};
      return {
        replica: () => bus.subscribe({ onMessage }).then(() => bus.unsubscribe(onMessage)),
        check: () => expect(publish(1)).toEqual([]),
      };
    }));

  test("keeps its `this` if it is a method of a subscriber object", () =>
    run(({ service }) => {
      const subscribers = new Set<{ onMessage(id: number): unknown }>();
      const bus = service("bus", {
        subscribe: (subscriber) => subscribers.add(subscriber),
        unsubscribe: (subscriber) => subscribers.delete(subscriber),
        publish: (id) => Promise.all(Array.from(subscribers, (subscriber) => subscriber.onMessage(id))),
      });
      const subscriber = {
        lastId: 0,
        onMessage(id) {
          this.lastId = id;
        },
      };
      return {
        async replica() {
          await bus.subscribe(subscriber);
          await bus.publish(1);
          await bus.unsubscribe(subscriber);
        },
        check: () => expect([subscriber.lastId, subscribers.size]).toEqual([1, 0]),
      };
    }));

  test("runs in the AsyncLocalStorage context of the call that passed it, even if concurrent calls pass the same function", () =>
    run(({ service }) => {
      const tenants = new AsyncLocalStorage();
      const db = service("db", { transaction: (work) => sleep(600).then(work) });
      const work = () => tenants.getStore();
      let seen: unknown;
      return {
        async replica() {
          seen = await Promise.all(["a", "b"].map((tenant) => tenants.run(tenant, () => db.transaction(work))));
        },
        check: () => expect(seen).toEqual(["a", "b"]),
      };
    }));

  test("runs in the subscriber's AsyncLocalStorage context, not the publisher's", () =>
    run(({ service }) => {
      const tenants = new AsyncLocalStorage();
      const subscribers: (() => unknown)[] = [];
      const bus = service("bus", {
        subscribe: (onMessage) => void subscribers.push(onMessage),
        publish: (_onSent) => subscribers[0]?.(),
      });
      let seen: unknown;
      return {
        async replica() {
          await tenants.run("subscriber", () => bus.subscribe(() => tenants.getStore()));
          seen = await tenants.run("publisher", () => bus.publish(() => {}));
        },
        check: () => expect(seen).toBe("subscriber"),
      };
    }));

  test("is wrapped by the simulator, but another service passed as an argument arrives unchanged", () =>
    run(({ service }) => {
      const connection = service("connection", { query() {} });
      const release = vi.fn();
      const pool = service("pool", { release });
      return {
        replica: () => pool.release(connection),
        check: () => expect(release.mock.calls[0]?.[0]).toBe(connection),
      };
    }));

  test("is wrapped by the simulator, but a class passed as an argument arrives unchanged", () =>
    run(({ service }) => {
      class User {}
      const find = vi.fn();
      const db = service("db", { find });
      return {
        replica: () => db.find(User, { type: String }),
        check: () => expect(find).toHaveBeenCalledWith(User, { type: String }),
      };
    }));

  test("fails the run if it throws, even if the fake ignores the error", async () => {
    const create = ({ service }) => {
      const { bus, publish } = busOf(service);
      setTimeout(publish, 1000);
      return { replica: () => bus.subscribe({ onMessage: () => assert.fail("a bug") }) };
    };
    await expect(run(create)).rejects.toThrow("replica-1 threw: a bug");
  });
});

test.each([
  ["", {}],
  ["bank", () => {}],
  ["bank", undefined],
])("service() refuses an invalid name or fake: service(%j, %s)", (name, fake) =>
  expect(run(({ service }) => service(name, fake))).rejects.toMatchObject({ cause: { code: "INVALID_OPTION" } }),
);

test.each([{ lateRequests: "no" }, { late: false }, "no"])("service() refuses the invalid options %j", (options) =>
  expect(run(({ service }) => service("db", {}, options))).rejects.toMatchObject({ cause: { code: "INVALID_OPTION" } }),
);

describe("if a fake without service() runs the code of a replica that has died", () => {
  const readAfterDeath = (check) => () => {
    const bus = new EventEmitter();
    const seen: unknown[] = [];
    return {
      async replica() {
        for await (const message of on(bus, "message")) seen.push(message);
      },
      async script({ replicas }) {
        await sleep(100);
        await replicas.stop(replicas.alive[0], 0);
        await sleep(100);
        bus.emit("message");
      },
      check: () => check(seen),
    };
  };

  test("a resulting error is reported with the advice to wrap the fake in service()", async () => {
    const error = await run(readAfterDeath((seen) => assert.equal(seen.length, 0, "a dead replica read"))).catch(
      (error) => error,
    );
    expect(error.values).toMatchObject({ reason: "wokenDead", process: "replica-1" });
    expect(error.message).toMatch(/Wrap the fake with service.*a dead replica read/);
  });

  test("a run without errors passes with a warning", async () => {
    const { warnings } = await run(readAfterDeath(() => {}));
    expect(warnings).toEqual([expect.stringContaining("A fake woke 1 dead replica,")]);
  });
});
