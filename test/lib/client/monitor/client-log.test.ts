/** What different loggers make of an error in the client's log. */
import { inspect } from "node:util";
import { pino } from "pino";
import { expect, onTestFinished, test, vi } from "vitest";
import { ClientLog } from "../../../../src/lib/client/monitor/client-log.ts";
import { errorText, WARNINGS } from "../../../../src/lib/client/monitor/log-text.ts";
import { invalidValue } from "../../../../src/lib/errors.ts";
import type { Logger } from "../../../../src/lib/platform/log.ts";
import { SECRET, UNREADABLE, WITH_SECRET } from "../../../support/thrown-values.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";
import { recordWarnings } from "../../../support/warnings.ts";

const logError = (logger: Logger, err: unknown) =>
  new ClientLog(logger, "zy", new VirtualClock()).write("error", { err }, "failed");

function circularError() {
  const error = new Error("down");
  return Object.assign(error, { request: { error } });
}

test.each([
  ["a plain error", new Error("down"), "down"],
  ["an error with a cause", new Error("fetch failed", { cause: new Error("down") }), "fetch failed: down"],
  ["an error with a cycle", circularError(), "down"],
  ["an error with a bigint", Object.assign(new Error("down"), { id: 1n }), "down"],
])("a logger that only calls JSON.stringify prints the message of %s, once", (_, err, reason) => {
  const lines: string[] = [];
  const write = (values: object, message: string) => void lines.push(JSON.stringify({ ...values, message }));
  logError({ debug: write, info: write, warn: write, error: write }, err);
  expect(lines.map((line) => JSON.parse(line))).toMatchObject([{ cluster: "zy", reason, message: "failed" }]);
});

test.each([
  ["an object without a message", { status: 503, body: "busy" }, "{ status: 503, body }"],
  ["an object whose status is a text", { status: "s3cret" }, "{ status }"],
  ["an object whose error is a plain object", { error: { message: "boom", token: "s3cret" } }, "{ error: boom }"],
  ["an object with a code", { code: 401, token: "s3cret" }, "{ code: 401, token }"],
  ["an object with many fields", { ...Array(30).fill("x") }, `{ ${[...Array(20).keys()].join(", ")}, ... }`],
  ["a list of objects", ["disk full", { field: "name" }], "disk full, { field }"],
  ["an object that holds an error", { status: 503, error: new Error("down") }, "{ status: 503, error: down }"],
  ["an error whose cause is a list", new Error("bad", { cause: ["full", { path: "y" }] }), "bad: full, { path }"],
  ["an error whose cause is a login", new Error("down", { cause: { user: "u", pass: "p" } }), "down: { user, pass }"],
  ["an instance of a class", new URL("https://example.org"), "URL {}"],
])("the text of %s says what was thrown", (_, thrown, text) => expect(errorText(thrown)).toBe(text));

/** Like a VError, it keeps its cause behind a method. */
const wrapping = (wrapped: unknown): Error =>
  Object.assign(Object.create(VERROR_PROTOTYPE), { message: "failed", stack: "VError: failed", wrapped });

const VERROR_PROTOTYPE = Object.assign(Object.create(Error.prototype), {
  cause(this: { wrapped: unknown }) {
    return this.wrapped;
  },
});

/** The error that TypeScript builds for `using` where Node lacks the class. */
const suppressing = (suppressed: unknown, error: unknown = new Error("not closed")): Error =>
  Object.assign(new Error("failed"), { name: "SuppressedError", error, suppressed });

/** The refusal of a schema, which keeps `detail` in a field of its cause. */
const refusal = (field: string, detail: unknown): Error =>
  invalidValue(
    "user",
    "it fails the schema",
    {},
    { cause: Object.defineProperty(new Error("refused"), field, { value: detail }) },
  );

const withToken = (): Error => Object.assign(new Error("refused"), { token: SECRET });

test.each<readonly [string, unknown]>([
  ...WITH_SECRET,
  ["a field of the error that a VError wraps", wrapping(withToken())],
  ["a text that a method `cause` returns", wrapping(SECRET)],
  ["the fields of the errors of a SuppressedError", suppressing(withToken(), { token: SECRET })],
  ["the field `error` of another error", Object.assign(new Error("failed"), { error: { message: SECRET } })],
  ["a status that is a text", Object.assign(new Error("failed"), { status: SECRET, statusCode: [SECRET] })],
  ["the issues of a schema", refusal("issues", [{ message: SECRET }])],
  ["the error that a schema has thrown", refusal("thrown", new Error(SECRET))],
  ["the issues of a schema behind other errors", suppressing(wrapping(refusal("issues", [{ message: SECRET }])))],
])("no logger and no warning gets the secret in %s", (_, err) => {
  const warnings = recordWarnings();
  const lines: string[] = [];
  const write = (values: object) => void lines.push(inspect(values, { depth: null, showHidden: true }));
  logError(pino({}, { write: (line) => void lines.push(line) }), err);
  logError({ debug: write, info: write, warn: write, error: write }, err);
  logError(WARNINGS, err);
  expect([...lines, ...warnings()]).toEqual(Array(3).fill(expect.not.stringContaining(SECRET)));
});

test("a logger gets the name, the code and the stack of an error, of its cause and of its aggregated errors", () => {
  const write = vi.fn();
  const inner = Object.assign(new RangeError("refused"), { code: "E2" });
  const err = new AggregateError([new Error("one", { cause: inner }), "two"], "all failed");
  inner.cause = err;
  logError({ debug: write, info: write, warn: write, error: write }, err);
  const copy = write.mock.calls[0]?.[0].err;
  expect([copy.name, copy.stack, copy.errors[1]]).toEqual(["AggregateError", err.stack, "two"]);
  const { name, code, stack, cause } = copy.errors[0].cause;
  expect([name, code, stack, cause]).toEqual(["RangeError", "E2", inner.stack, undefined]);
});

/** Returns the line that pino writes for the error in the client's log. */
function pinoLine(err: unknown): { err: unknown; reason: string } {
  const lines: string[] = [];
  logError(pino({}, { write: (line) => void lines.push(line) }), err);
  return JSON.parse(lines.join());
}

const diskFull = new Error("disk full");

test.each([
  ["a VError", wrapping(diskFull), "failed: disk full"],
  ["a VError in a VError", wrapping(wrapping(diskFull)), "failed: failed: disk full"],
  ["a SuppressedError", suppressing(diskFull), "failed: disk full: not closed"],
  ["a VError in a SuppressedError", suppressing(wrapping(diskFull)), "failed: failed: not closed: disk full"],
])("the logged copy, the text and the process warning of %s show the error that it wraps", (_, err, reason) => {
  const line = pinoLine(err);
  expect(line.reason).toBe(reason);
  expect(JSON.stringify(line.err)).toContain(JSON.stringify(diskFull.stack).slice(1, -1));
  const emitWarning = vi.spyOn(process, "emitWarning").mockImplementation(() => undefined);
  onTestFinished(() => emitWarning.mockRestore());
  logError(WARNINGS, err);
  const detail = expect.stringContaining(`Caused by: ${diskFull.stack}`);
  expect(emitWarning).toHaveBeenCalledWith(expect.stringContaining(reason), expect.objectContaining({ detail }));
});

test("the logged copy of a SuppressedError has both errors in their fields, also if the original hides them", () => {
  const hidden = { enumerable: false };
  const err = Object.defineProperties(suppressing(diskFull), { error: hidden, suppressed: hidden });
  expect(pinoLine(err).err).toMatchObject({ error: { message: "not closed" }, suppressed: { message: "disk full" } });
});

test.each<[string, () => unknown]>([
  ["returns nothing", () => undefined],
  ["throws", () => JSON.parse("")],
  ["rejects", () => Promise.reject(diskFull)],
  [
    "returns the error itself",
    function (this: unknown) {
      return this;
    },
  ],
])("an error whose method `cause` %s is logged without a cause", (_, cause) => {
  const line = pinoLine(Object.setPrototypeOf(new Error("failed"), Object.assign(new Error(), { cause })));
  expect(line).toMatchObject({ err: { message: "failed" }, reason: "failed" });
});

test("logging an error does not call a function that is stored in its field `cause`", () => {
  const retry = vi.fn();
  expect(pinoLine(new Error("failed", { cause: retry })).reason).toBe("failed");
  expect(pinoLine(Object.assign(new Error("failed"), { cause: retry })).reason).toBe("failed");
  expect(retry).not.toHaveBeenCalled();
});

test.each(["status", "statusCode"])("the logged copy of an HTTP error keeps its numeric %s", (field) => {
  expect(pinoLine(Object.assign(new Error("refused"), { [field]: 503 })).err).toMatchObject({ [field]: 503 });
});

test("a logger gets at most 100 causes of an error whose causes never end", () => {
  const write = vi.fn();
  const endless = (): Error => Object.defineProperty(new Error("again"), "cause", { get: endless });
  logError({ debug: write, info: write, warn: write, error: write }, endless());
  let causes = 0;
  for (let { cause } = write.mock.calls[0][0].err; cause !== undefined; cause = cause.cause) causes += 1;
  expect(causes).toBe(100);
});

test("pino prints the same type, message, stack and code as when the application logs the error itself", () => {
  const lines: { err: unknown }[] = [];
  const logger = pino({}, { write: (line) => void lines.push(JSON.parse(line)) });
  const err = Object.assign(new TypeError("down", { cause: new Error("refused") }), { code: "E1" });
  logError(logger, err);
  logger.error({ err }, "failed");
  expect(lines[0]?.err).toMatchObject({ type: "TypeError", code: "E1" });
  expect(lines[0]?.err).toEqual({ ...Object(lines[1]?.err), name: "TypeError" });
});

test("a process warning has the error's message only once", () => {
  const warnings = recordWarnings();
  logError(WARNINGS, new Error("down"));
  expect(warnings()).toEqual(['failed: down {"cluster":"zy"}']);
});

test("the text of a thrown plain object is its message", () => {
  expect(errorText({ status: 503, message: "unavailable" })).toBe("unavailable");
});

test.each(UNREADABLE)("%s is logged once by pino, and once as a process warning", (_, make) => {
  const warnings = recordWarnings();
  const lines: object[] = [];
  logError(pino({}, { write: (line) => void lines.push(JSON.parse(line)) }), make());
  logError(WARNINGS, make());
  expect(lines).toMatchObject([{ msg: "failed", reason: errorText(make()) }]);
  expect(warnings()).toEqual([`failed: ${errorText(make())} {"cluster":"zy"}`]);
});
