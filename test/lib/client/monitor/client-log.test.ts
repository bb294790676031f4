/** What different loggers make of an error in the client's log. */
import { pino } from "pino";
import { expect, test } from "vitest";
import { ClientLog } from "../../../../src/lib/client/monitor/client-log.ts";
import { errorText, WARNINGS } from "../../../../src/lib/client/monitor/log-text.ts";
import type { Logger } from "../../../../src/lib/raft/ports/log.ts";
import { UNREADABLE } from "../../../support/thrown-values.ts";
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
  ["an object without a message", { status: 503, body: "busy" }, "{ status: 503, body: 'busy' }"],
  [
    "an object that holds a request",
    { status: 401, request: { token: "s3cret" } },
    "{ status: 401, request: [Object] }",
  ],
  ["an object with a page of text", { body: "line\n".repeat(20) }, `{ body: '${"line\\n".repeat(20)}' }`],
  ["a list of objects", ["disk full", { field: "name" }], "disk full, { field: 'name' }"],
  ["an object that holds an error", { status: 503, error: new Error("down") }, "{ status: 503, error: down }"],
  ["an error whose cause is a list", new Error("bad", { cause: ["full", { path: "y" }] }), "bad: full, { path }"],
  ["an error whose cause is a login", new Error("down", { cause: { user: "u", pass: "p" } }), "down: { user, pass }"],
  ["an object with a text of its own", { toString: () => "HTTP 503" }, "HTTP 503"],
])("the text of %s says what was thrown", (_, thrown, text) => expect(errorText(thrown)).toBe(text));

test("pino prints the same err as when the application logs the error itself", () => {
  const lines: { err: unknown }[] = [];
  const logger = pino({}, { write: (line) => void lines.push(JSON.parse(line)) });
  const err = Object.assign(new TypeError("down", { cause: new Error("refused") }), { code: "E1" });
  logError(logger, err);
  logger.error({ err }, "failed");
  expect(lines[0]?.err).toMatchObject({ type: "TypeError", code: "E1" });
  expect(lines[0]?.err).toEqual(lines[1]?.err);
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
