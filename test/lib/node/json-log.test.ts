/** Tests the JSON logger that the main thread uses in place of pino. */
import { pino } from "pino";
import { expect, test } from "vitest";
import { GraftError } from "../../../src/lib/errors.ts";
import { jsonLog, pinoOptions, serializeError } from "../../../src/lib/node/json-log.ts";
import { SECRET, UNREADABLE, WITH_SECRET } from "../../support/thrown-values.ts";

const base = { cluster: "graft", node: "n1" };

test.each([
  ["no error", undefined],
  ["an error with a cause", new GraftError("APPLY_FAILED", "failed", { index: 7 }, { cause: new TypeError("bad") })],
  ["several errors", new AggregateError([new Error("one"), new Error("two")])],
  ["a thrown string", "text"],
])("jsonLog writes the same line as pino for a record with %s", (_, err) => {
  const lines: object[] = [];
  const write = (line: string): void => void lines.push({ ...JSON.parse(line), time: 0 });
  const inWorker = pino(pinoOptions(base, "warn"), { write });
  for (const log of [jsonLog(base, "warn", write), inWorker, pino({ base }, { write })])
    log.error({ err, term: 3 }, "stopped");
  expect(lines[0]).toEqual(lines[1]);
  expect(lines[0]).toMatchObject(lines[2] ?? []);
});

test("no value repeats or replaces a key of the line, in the main thread or in a worker", () => {
  const lines: string[] = [];
  const write = (line: string): void => void lines.push(line.trimEnd().replace(/"time":\d+/, '"time":0'));
  for (const log of [jsonLog(base, "warn", write), pino(pinoOptions(base, "warn"), { write })])
    log.warn({ cluster: "graft", node: "n2", level: 4, time: "late", msg: "other", term: 3 }, "hello");
  const values = '"_node":"n2","_level":4,"_time":"late","_msg":"other","term":3';
  expect(lines).toEqual(Array(2).fill(`{"level":40,"time":0,"cluster":"graft","node":"n1",${values},"msg":"hello"}`));
});

test.each([
  ["is frozen", Object.freeze(new Error("bad"))],
  ["holds a bigint", Object.assign(new Error("bad"), { amount: 1n })],
])("an error that %s is logged with its message and its stack", (_, err) => {
  const lines: object[] = [];
  jsonLog(base, "warn", (line) => lines.push(JSON.parse(line))).warn({ err }, "failed");
  expect(lines).toMatchObject([{ err: { message: "bad", stack: err.stack } }]);
});

test("an application's error is logged with its code and its cause, but without its other properties", () => {
  const lines: string[] = [];
  const err = Object.assign(new Error("outer", { cause: new Error("inner") }), {
    code: "E1",
    input: "secret",
    amount: 1n,
  });
  const log = jsonLog(base, "warn", (line) => lines.push(line));
  for (const each of [
    err,
    new AggregateError([err]),
    new GraftError("APPLY_FAILED", "failed", {}, { cause: err }),
    { ...err },
  ])
    log.warn({ err: each }, "failed");
  expect(JSON.parse(lines[0]).err).toMatchObject({ type: "Error", code: "E1", message: "outer: inner" });
  expect(lines.join()).not.toContain("secret");
});

test.each(WITH_SECRET)("the secret in %s is not logged, in the main thread or in a worker", (_, thrown) => {
  const lines: string[] = [];
  const write = (line: string): void => void lines.push(line);
  for (const log of [jsonLog(base, "warn", write), pino({ serializers: { err: serializeError } }, { write })])
    for (const err of [thrown, new GraftError("APPLY_FAILED", "entry 7", {}, { cause: thrown })])
      log.error({ err }, "stopped");
  expect(lines).toEqual(Array(4).fill(expect.not.stringContaining(SECRET)));
});

test.each(UNREADABLE)("an error that is caused by %s is logged, in the main thread and in a worker", (_, make) => {
  const lines: object[] = [];
  const write = (line: string): void => void lines.push(JSON.parse(line));
  for (const log of [jsonLog(base, "warn", write), pino({ serializers: { err: serializeError } }, { write })])
    log.error({ err: new GraftError("APPLY_FAILED", "entry 7", {}, { cause: make() }) }, "stopped");
  expect(lines).toMatchObject(Array(2).fill({ msg: "stopped", err: { message: expect.stringContaining("entry 7") } }));
});
