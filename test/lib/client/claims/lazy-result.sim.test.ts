/** A tick or a `once` whose work returns something that has not run yet. */
import { EventEmitter, on } from "node:events";
import { Readable } from "node:stream";
import { expect, onTestFinished, test } from "vitest";
import { checkNotLazy } from "../../../../src/lib/client/claims/lazy-result.ts";
import { onOneNode, replica } from "../jobs/schedule-replicas.ts";

const YEARLY = { cron: "0 3 1 7 *" };

const ignore = (): void => {};
const observable = (): object => ({ subscribe: ignore, "@@observable": ignore });

const LAZY: [what: string, work: () => unknown, advice: RegExp][] = [
  ["an Observable", observable, /an Observable.*lastValueFrom/],
  ["a promise of an Observable", async () => observable(), /an Observable/],
  ["an Observable of the web", () => ({ subscribe: ignore, [Symbol.toStringTag]: "Observable" }), /an Observable/],
  ["a generator", function* () {}, /a generator.*async function/],
  ["an async generator", async function* () {}, /a generator/],
];

test.each(LAZY)("a tick whose work returns %s fails, and onError is told what to return", (_, work, advice) =>
  onOneNode(async (sim) => {
    const reported: unknown[] = [];
    const { schedule } = replica(sim, YEARLY, work, { onError: (error) => reported.push(error) });
    const run = await schedule.trigger({ wait: true });
    expect(run).toMatchObject({ outcome: "failed", error: expect.stringMatching(advice) });
    expect(reported).toMatchObject([{ code: "INVALID_OPTION" }]);
  })(),
);

test.each(LAZY)("a once whose work returns %s rejects, and is not remembered", (_, work, advice) =>
  onOneNode(async (sim) => {
    const client = sim.client();
    await expect(client.once("job", work)).rejects.toThrow(advice);
    expect(await client.once("job", ignore)).toEqual({ ran: true });
  })(),
);

test("an Observable is recognized by Symbol.observable where a library has defined that", () => {
  const mark = Symbol("observable");
  Reflect.set(Symbol, "observable", mark);
  onTestFinished(() => void Reflect.deleteProperty(Symbol, "observable"));
  expect(() => checkNotLazy({ subscribe: ignore, [mark]: ignore })).toThrow(/an Observable/);
});

test.each<[string, unknown]>([
  ["null", null],
  ["a function", ignore],
  ["an array", [1]],
  ["a stream", Readable.from([])],
  ["a cursor", { next: ignore, [Symbol.asyncIterator]: ignore }],
  ["an iterator of events", on(new EventEmitter(), "data")],
  ["the client of a message broker", { subscribe: ignore }],
  ["a proxy that has every method", new Proxy({}, { get: () => ignore })],
])("work may return %s", (_, result) => {
  expect(() => checkNotLazy(result)).not.toThrow();
});
