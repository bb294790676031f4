/** The simulator judges an application's error by the errors that it wraps. */
import { expect, test } from "vitest";
import { assertionIn, isInterruption } from "../../../../src/lab/simulator/application/blame.ts";

const named = (name: string, fields: object = {}): Error => Object.assign(new Error("failed"), { name, ...fields });

const vError = (cause: Error): Error =>
  Object.setPrototypeOf(new Error("failed"), named("VError", { cause: () => cause }));

const abort = named("AbortError");
const mistake = new TypeError("x is not a function");

test.each([
  ["an error whose cause is an abort", new Error("failed", { cause: abort })],
  ["a VError that wraps an abort", vError(abort)],
  ["an AggregateError of aborts", new AggregateError([abort, abort])],
  ["a SuppressedError of two aborts", named("SuppressedError", { suppressed: abort, error: abort })],
])("%s counts as an interruption", (_, error) => expect(isInterruption(error)).toBe(true));

test.each([
  ["an error without a cause", new Error("failed")],
  ["a VError that wraps a mistake", vError(mistake)],
  ["an AggregateError of an abort and a mistake", new AggregateError([abort, mistake], "failed", { cause: abort })],
  ["an AggregateError of an abort and undefined", new AggregateError([abort, undefined])],
  ["a mistake that suppresses an abort", named("SuppressedError", { suppressed: abort, error: mistake })],
  ["an abort that suppresses a mistake", named("SuppressedError", { suppressed: mistake, error: abort })],
])("%s does not count as an interruption", (_, error) => expect(isInterruption(error)).toBe(false));

test("a failed assertion is found inside a VError and a SuppressedError", () => {
  const assertion = named("AssertionError");
  const suppressed = vError(assertion);
  expect(assertionIn(named("SuppressedError", { suppressed, error: abort }))).toBe(assertion);
});
