/** A tick or a `once` whose work returns something that may not have run yet. */
import { EventEmitter, on } from "node:events";
import { Readable } from "node:stream";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { performTask } from "../../../../src/lib/client/claims/lazy-result.ts";
import type { Grant } from "../../../../src/lib/client/claims/work.ts";
import { onOneNode, replica } from "../jobs/schedule-replicas.ts";
import { present } from "../simulated.ts";

const YEARLY = { cron: "0 3 1 7 *" };

interface Observer {
  next(value: unknown): void;
  error(error: unknown): void;
  complete(): void;
}

const ignore = (): void => {};

function observable(onSubscribe: (observer: Observer) => unknown = ignore) {
  const unsubscribe = vi.fn();
  const subscribe = vi.fn((observer: Observer) => {
    onSubscribe(observer);
    return { unsubscribe };
  });
  return { subscribe, unsubscribe, "@@observable": () => ({ subscribe }) };
}

const perform = (result: unknown, signal = new AbortController().signal): Promise<void> =>
  performTask(() => result, { signal } as Grant);

describe("work that returns an Observable", () => {
  test(
    "a once subscribes once, and the other callers wait until the Observable has completed",
    onOneNode(async (sim) => {
      const event = observable((observer) => {
        observer.next("sent");
        void sim.sleep(1000).then(() => observer.complete());
      });
      const startMs = sim.now;
      const results = await Promise.all([1, 2, 3].map(() => sim.client().once("job", async () => event)));
      expect([results.filter(({ ran }) => ran).length, event.subscribe.mock.calls.length]).toEqual([1, 1]);
      expect(sim.now - startMs).toBeGreaterThan(1000);
    }),
  );

  test.each([
    ["has no subscribe itself", {}],
    ["has a subscribe of another kind", { subscribe: ignore }],
    ["is a function", () => {}],
  ])("the client subscribes to what the method of a stream returns, if that %s", async (_, stream) => {
    const inner = observable((observer) => observer.complete());
    const interop = vi.fn(() => inner);
    await perform(Object.assign(stream, { "@@observable": interop }));
    expect([interop.mock.contexts, inner.subscribe.mock.calls.length]).toEqual([[stream], 1]);
  });

  test("work fails if the method of its stream returns nothing to subscribe to", async () => {
    await expect(perform({ "@@observable": () => ({}) })).rejects.toMatchObject({ code: "INVALID_OPTION" });
  });

  test(
    "a tick fails with the error of its Observable, and succeeds when that completes without a value",
    onOneNode(async (sim) => {
      const results = [
        observable((observer) => observer.error(new Error("no broker"))),
        observable((observer) => observer.complete()),
      ];
      const reported: unknown[] = [];
      const { schedule } = replica(sim, YEARLY, () => results.shift(), { onError: (error) => reported.push(error) });
      expect(await schedule.trigger({ wait: true })).toMatchObject({ outcome: "failed", error: "no broker" });
      expect(await schedule.trigger({ wait: true })).toMatchObject({ outcome: "succeeded" });
      expect(reported).toMatchObject([{ message: "no broker" }]);
    }),
  );

  test(
    "close unsubscribes when it interrupts a once, which is not remembered",
    onOneNode(async (sim) => {
      const client = sim.client();
      const endless = observable();
      const code = client.once("job", () => endless).catch((error) => error.code);
      await sim.until(() => endless.subscribe.mock.calls.length > 0);
      await client.close();
      expect([await code, endless.unsubscribe.mock.calls.length]).toEqual(["CLIENT_CLOSED", 1]);
      expect(await sim.client().once("job", ignore)).toEqual({ ran: true });
    }),
  );

  test(
    "a tick that has timed out unsubscribes at once, and is not repeated before its drainMs are over",
    onOneNode(async (sim) => {
      const endless = observable();
      const results = [endless];
      const options = { drainMs: 4000, onError: ignore };
      const settings = { ...YEARLY, timeoutMs: 1000, retries: 1, retryDelayMs: 100 };
      const { schedule, ticks } = replica(sim, settings, () => results.shift(), options);
      await schedule.trigger();
      await sim.until(() => ticks.length === 1);
      await sim.until(() => endless.unsubscribe.mock.calls.length === 1, 1100);
      await sim.sleep(3800);
      expect(ticks).toHaveLength(1);
      await sim.until(() => ticks.length === 2);
    }),
  );

  test(
    "a tick that loses its claim unsubscribes, does not reach onError, and runs again",
    onOneNode(async (sim) => {
      const endless = observable();
      const results = [endless];
      const onError = vi.fn();
      const { client, schedule, ticks } = replica(sim, YEARLY, () => results.shift(), { onError });
      await schedule.trigger();
      await sim.until(() => ticks.length === 1);
      const heal = sim.isolate(client.name);
      await sim.until(() => endless.unsubscribe.mock.calls.length === 1);
      heal();
      await sim.until(() => ticks.length === 2);
      expect(onError).not.toHaveBeenCalled();
    }),
  );

  test(
    "a lock resolves with it, and nobody subscribes",
    onOneNode(async (sim) => {
      const result = observable();
      expect(await sim.client().locks.request("job", () => result)).toBe(result);
      expect(result.subscribe).not.toHaveBeenCalled();
    }),
  );

  test("the client does not subscribe if the signal has aborted already", async () => {
    const result = observable();
    await expect(perform(result, AbortSignal.abort("stop"))).rejects.toBe("stop");
    expect(result.subscribe).not.toHaveBeenCalled();
  });

  test("an Observable of the web gets the work's signal", async () => {
    const stop = new AbortController();
    const subscribe = vi.fn((_: Observer, _options: { signal: AbortSignal }) => stop.abort("stop"));
    await expect(perform({ subscribe, [Symbol.toStringTag]: "Observable" }, stop.signal)).rejects.toBe("stop");
    expect(present(subscribe.mock.calls[0])[1].signal).toBe(stop.signal);
  });

  test("an Observable is recognized by Symbol.observable where a library has defined that", async () => {
    const mark = Symbol("observable");
    Reflect.set(Symbol, "observable", mark);
    onTestFinished(() => void Reflect.deleteProperty(Symbol, "observable"));
    const { subscribe } = observable((observer) => observer.error("failed"));
    await expect(perform({ subscribe, [mark]: ignore })).rejects.toBe("failed");
  });
});

const GENERATORS: [what: string, work: () => unknown][] = [
  ["a generator", function* () {}],
  ["an async generator", async function* () {}],
];
const ADVICE = /a generator.*async function/;

test.each(GENERATORS)("a tick whose work returns %s fails, and onError is told what to return", (_, work) =>
  onOneNode(async (sim) => {
    const reported: unknown[] = [];
    const { schedule } = replica(sim, YEARLY, work, { onError: (error) => reported.push(error) });
    const run = await schedule.trigger({ wait: true });
    expect(run).toMatchObject({ outcome: "failed", error: expect.stringMatching(ADVICE) });
    expect(reported).toMatchObject([{ code: "INVALID_OPTION" }]);
  })(),
);

test.each(GENERATORS)("a once whose work returns %s rejects, and is not remembered", (_, work) =>
  onOneNode(async (sim) => {
    const client = sim.client();
    await expect(client.once("job", work)).rejects.toThrow(ADVICE);
    expect(await client.once("job", ignore)).toEqual({ ran: true });
  })(),
);

test.each<[string, unknown]>([
  ["null", null],
  ["a function", ignore],
  ["an array", [1]],
  ["a stream", Readable.from([])],
  ["a cursor", { next: ignore, [Symbol.asyncIterator]: ignore }],
  ["an iterator of events", on(new EventEmitter(), "data")],
  ["the client of a message broker", { subscribe: ignore }],
  ["a proxy that has every method", new Proxy({}, { get: (_, name) => (name === "then" ? undefined : ignore) })],
])("work may return %s", async (_, result) => {
  await expect(perform(result)).resolves.toBeUndefined();
});
