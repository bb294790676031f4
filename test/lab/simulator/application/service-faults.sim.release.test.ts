import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, test } from "vitest";
import { type SimulateOptions, simulate } from "../../../../src/index.ts";
import type { ApplicationFault } from "../../../../src/lab/simulator/application/faults.ts";
import { ANY_CALL } from "../../../../src/lab/simulator/application/moments.ts";
import { simulateSettings } from "../../../../src/lab/simulator/application/options.ts";
import { passLines } from "../../../../src/lab/simulator/application/report.ts";
import { failureStory } from "../../../../src/lab/simulator/application/story.ts";
import { runApplication } from "../../../../src/lab/simulator/application/workload.ts";

const play = (create, plan: ApplicationFault[], options?: SimulateOptions, hasSchedules = false) =>
  runApplication(
    { ...simulateSettings(create, { replicas: 1, forMs: 500, calmMs: 0, ...options }), hasSchedules },
    1,
    plan,
  );

const oneCall = ({ service }) => {
  const db = service("db", { get() {} });
  return { replica: () => db.get().catch(() => {}) };
};

/**
 * Searches the seeds for a fault that hits the first call of a service, and causes an event of `type` that lasts at
 * least `forMs`.
 */
async function faultThatCauses(type: string, forMs = 0): Promise<ApplicationFault> {
  for (let seed = 0; seed < 200; seed++) {
    const fault = {
      kind: "service",
      trigger: { aim: ANY_CALL, skips: 0 },
      delayMs: 0,
      forMs: 0,
      seed: `${seed}`,
    } as const;
    const { events } = await play(oneCall, [fault]);
    if (events.some((event) => event.type === type && Number(event.forMs) >= forMs)) return fault;
  }
  throw new Error(`no fault causes ${type}`);
}

const late = await faultThatCauses("requestLate", 6000);
const outage = await faultThatCauses("serviceDown", 16_000);
const eventsOf = ({ events }, type) => events.filter((event) => event.type === type);

test("a late request reaches a fake service at most 3 s after the caller's timeout, and an outage lasts 5 to 20 s", async () => {
  const lateMs: number[] = [];
  const downMs: number[] = [];
  for (let seed = 0; seed < 60; seed++) {
    const record = await play(oneCall, [{ ...late, seed: `${seed}` }]);
    for (const { atMs } of eventsOf(record, "arrivesLate")) lateMs.push(atMs - eventsOf(record, "callFails")[0].atMs);
    for (const { forMs } of eventsOf(record, "serviceDown")) downMs.push(forMs);
  }
  expect([lateMs.length > 0, lateMs.filter((ms) => ms < 0 || ms > 3000)]).toEqual([true, []]);
  expect([downMs.length > 0, downMs.filter((ms) => ms < 5000 || ms > 20_000)]).toEqual([true, []]);
});

describe("a request to a fake service that is delayed past its timeout", () => {
  test("still arrives before the simulation ends", async () => {
    const { events } = await play(oneCall, [late]);
    expect(events.map(({ type }) => type).join(" ")).toContain("requestLate callFails arrivesLate allStop");
  });

  test("arrives with its original arguments, even if the caller has changed them since", async () => {
    const handle = { ids: new Set([1]), at: new Date(0) };
    const received: unknown[] = [];
    const create = ({ service }) => {
      const db = service("db", { write: (...args) => received.push(...args) });
      const batch = [Buffer.from("row")];
      return { replica: () => db.write(batch, handle).catch(() => batch.pop()) };
    };
    await play(create, [late]);
    expect(received[0]).toEqual([Buffer.from("row")]);
    expect(received[1]).toBe(handle);
  });

  test.each<[string, (signal: AbortSignal) => unknown, (argument) => unknown]>([
    ["as an argument", (signal) => signal, (argument) => argument],
    ["in its options", (signal) => ({ signal }), ({ signal }) => signal],
    ["deep inside", (signal) => [new Map([["http", { signal }]])], ([byName]) => byName.get("http").signal],
  ])("arrives with the very signal of a lock that it has %s", async (_, wrap, unwrap) => {
    const signals: unknown[] = [];
    const create = ({ service }) => {
      const bank = service("bank", { pay: (argument) => signals.push(unwrap(argument)) });
      const pay = ({ signal }) => {
        signals.push(signal);
        return bank.pay(wrap(signal)).catch(() => {});
      };
      return { replica: ({ graft }) => graft.locks.request("a", pay) };
    };
    const record = await play(create, [late]);
    expect([eventsOf(record, "arrivesLate").length, record.tally.noLateRequestsAt.size]).toEqual([1, 0]);
    expect(signals[1]).toBe(signals[0]);
  });

  test.each([
    ["an instance of a class", new (class Invoice {})()],
    ["hidden state", new URLSearchParams("id=1")],
    ["a function deep inside", { hooks: { onRetry() {} } }],
    ["an instance in a Map", new Map([[1, new URL("db://a")]])],
    ["a getter", Object.defineProperty({}, "id", { enumerable: true, get: () => 1 })],
    ["a property that is not enumerable", Object.defineProperty({}, "id", { value: 1 })],
    ["a symbol as a key", { [Symbol("or")]: 1 }],
    ["an AbortController", new AbortController()],
    ["an instance at the end of a long batch", [...Array(5000).keys(), new URL("db://a")]],
  ])("is dropped, and its method is listed, if its argument cannot be copied (%s)", async (_, argument) => {
    const create = ({ service }) => {
      const db = service("db", { write() {} });
      return { replica: () => db.write(argument).catch(() => {}) };
    };
    const record = await play(create, [late]);
    expect([eventsOf(record, "arrivesLate").length, eventsOf(record, "requestLost").length]).toEqual([0, 1]);
    expect([...record.tally.noLateRequestsAt]).toEqual(["db.write"]);
  });

  test.each([
    ["a pool has created the service", true, undefined, "requestLost"],
    ["a pool has created the service with lateRequests: true", true, { lateRequests: true }, "requestLate"],
    ["the service has lateRequests: false", false, { lateRequests: false }, "requestLost"],
    ["the setup has created the service", false, undefined, "requestLate"],
  ])(
    "is dropped or delivered, depending on connection pooling and the option lateRequests: %s",
    async (_, isPooled, options, type) => {
      const create = ({ service }) => {
        const connect = () => service("connection", { query() {} }, options);
        const single = connect();
        const pool = service("pool", { connect: () => sleep(1).then(isPooled ? connect : () => single) });
        return { replica: async () => (await pool.connect()).query().catch(() => {}) };
      };
      const record = await play(create, [{ ...late, trigger: { aim: ANY_CALL, skips: 1 } }], { forMs: 2000 });
      expect(eventsOf(record, type)).toMatchObject([{ text: "connection.query()" }]);
    },
  );

  test("is dropped if it uses a pooled connection, even from a pool without service()", async () => {
    const create = ({ service }) => {
      const pool = { connect: async () => service("connection", { query() {} }) };
      return { replica: async () => (await pool.connect()).query().catch(() => {}) };
    };
    expect(eventsOf(await play(create, [late]), "requestLost")).toMatchObject([{ text: "connection.query()" }]);
  });

  test("can have an argument without a prototype, such as a parsed query string", async () => {
    const create = ({ service }) => {
      const db = service("db", { write() {} });
      return { replica: () => db.write(Object.create(null)).catch(() => {}) };
    };
    expect(eventsOf(await play(create, [late]), "arrivesLate")).toHaveLength(1);
  });

  test.each([
    ["db", true],
    ["cache", false],
  ])(
    "is pointed out in the failure report only if another call to that service overtook it (next call to %s: %s)",
    async (next, isNamed) => {
      const create = ({ service }) => {
        const services = { db: service("db", { get() {} }), cache: service("cache", { get() {} }) };
        return { replica: () => services.db.get("a.b(").catch(() => services[next].get()) };
      };
      const { events } = await play(create, [late]);
      const message = failureStory({ seed: 1, reason: "error", who: "check", error: "", events }, "en", "");
      expect(/late request to db\..*lateRequests: false/.test(message)).toBe(isNamed);
    },
  );

  test("is dropped if it has a callback, so that no transaction begins late", async () => {
    const create = ({ service }) => {
      const db = service("db", { transaction: (work) => work() });
      return { replica: () => db.transaction(() => assert.fail("it has begun")).catch(() => {}) };
    };
    const record = await play(create, [late], { calmMs: 5000 });
    expect([record.failure, eventsOf(record, "requestLost").length]).toEqual([null, 1]);
  });
});

describe("an outage of a fake service", () => {
  const polling = ({ service }) => {
    const db = service("db", { get() {} });
    const cache = service("cache", { get() {} });
    async function poll(client, signal) {
      while (!signal.aborted) await client.get().then(() => sleep(500), String);
    }
    return { replica: ({ signal }) => Promise.all([poll(db, signal), poll(cache, signal)]) };
  };

  test("fails every replica's calls to that service, but no calls to other services", async () => {
    const record = await play(polling, [outage], { replicas: 2 });
    const [{ atMs, forMs }] = eventsOf(record, "serviceDown");
    const failures = eventsOf(record, "callFails");
    expect(new Set(failures.map(({ who, text }) => `${who} ${text}`))).toEqual(
      new Set(["replica-1 db.get(): TimeoutError", "replica-2 db.get(): TimeoutError"]),
    );
    expect(failures).toHaveLength(8);
    expect(eventsOf(record, "arrives").find(({ text }) => text === "db.get()").atMs).toBeGreaterThan(atMs + forMs);
    expect(eventsOf(record, "allStop")[0].atMs).toBeGreaterThan(failures.at(-1).atMs);
  });

  test("does not fail the run if it makes a replica throw its own timeout error", async () => {
    const create = ({ service }) => {
      const db = service("db", { get() {} });
      const giveUp = () => sleep(1000).then(() => Promise.reject(new Error("too slow")));
      return { replica: () => Promise.race([db.get(), giveUp()]) };
    };
    const record = await play(create, [outage]);
    expect([record.failure, eventsOf(record, "meetsOutage")[0]?.text]).toEqual([null, "db.get()"]);
  });

  test("does not begin within 20 s after the previous outage of that service", async () => {
    const retrying = ({ service }) => {
      const db = service("db", { get() {} });
      return {
        async replica({ signal }) {
          while (!signal.aborted) await db.get().then(() => sleep(500), String);
        },
      };
    };
    const record = await play(retrying, Array(12).fill(outage), { forMs: 60_000 });
    const [first, second] = eventsOf(record, "serviceDown");
    expect(second.atMs - first.atMs - first.forMs).toBeGreaterThanOrEqual(20_000);
  });

  test("does not prevent a job's first run, even if replicas need the service before they can create the schedule", async () => {
    const create = ({ service }) => {
      const db = service("db", { connect() {} });
      return {
        async replica({ graft, signal }) {
          await db.connect();
          await graft.schedule("report", { cron: "0 3 * * *" }).run(() => {}, { signal });
        },
      };
    };
    const record = await play(create, [outage], { replicas: 2, forMs: 2000, startAt: "2030-01-01T02:59:55Z" }, true);
    expect([eventsOf(record, "serviceDown").length, record.tally.work.get("schedule report")?.runs]).toEqual([1, 1]);
  });

  test.each([
    ["an error without a cause at once", undefined, () => Promise.reject(new Error("gave up"))],
    ["a failed assertion", "error", () => assert.fail("a bug")],
    ["a TypeError", "error", () => Promise.reject(new TypeError("a bug"))],
    ["an error 30 s later", "error", () => sleep(30_001).then(() => Promise.reject(new Error("a bug")))],
    [
      "an error after the service has answered again",
      "error",
      (db) => sleep(16_000).then(async () => Promise.reject(new Error(`a bug ${await db.get()}`))),
    ],
  ])(
    "excuses only errors that it could have caused: after a timeout, throwing %s gives the failure %s",
    async (_, reason, onTimeout) => {
      const create = ({ service }) => {
        const db = service("db", { get() {} });
        return { replica: () => db.get().catch(() => onTimeout(db)) };
      };
      expect((await play(create, [outage], { calmMs: 20_000 })).failure?.reason).toBe(reason);
    },
  );
});

test("the report counts the calls and the faults of each service, and does not warn of a service that is never called", async () => {
  const create = ({ service }) => {
    const db = service("db", { get() {} });
    service("idle", { get() {} });
    return { replica: () => Promise.allSettled([db.get(), db.get()]), check: () => db.get() };
  };
  const report = await simulate(create, { seeds: 3, replicas: 1, forMs: 500, calmMs: 0, faults: ["service"] });
  expect(report.faults).toBeGreaterThan(0);
  expect(report).toMatchObject({
    warnings: [],
    services: [
      { name: "db", calls: 6, struck: report.faults },
      { name: "idle", calls: 0, struck: 0 },
    ],
  });
});

test("the report lists the methods whose arguments rule out late requests, even if no fault has hit them", async () => {
  const reportOf = (argument) =>
    simulate(
      ({ service }) => {
        const db = service("db", { get() {}, find() {} });
        const connection = service("connection", { find() {} }, { lateRequests: false });
        return { replica: () => Promise.all([db.get("a"), db.find(argument), connection.find(argument)]) };
      },
      { seeds: 2, replicas: 1, forMs: 0, calmMs: 1000 },
    );
  const report = await reportOf({ where: () => true });
  expect(report).toMatchObject({ noLateRequestsAt: ["db.find"], warnings: [] });
  for (const language of ["en", "zh"] as const) expect(passLines(report, language).at(-1)).toContain("db.find");
  expect(await reportOf({ id: 1 })).not.toHaveProperty("noLateRequestsAt");
});
