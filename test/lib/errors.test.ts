import { expect, test } from "vitest";
import { codeOf, GraftError, invalidOption, isGraftError, reasonOf } from "../../src/lib/errors.ts";
import { withoutCredentials } from "../../src/lib/given-value.ts";
import { UNREADABLE } from "../support/thrown-values.ts";

test.each([
  ["nats://h:4222", "nats://h:4222"],
  ["h", "h"],
  ["nats://me:s3cret@h:4222", "nats://h:4222"],
  ["NATS://me:s3cret@h", "NATS://h"],
  ["me:s3cret@h", "h"],
  ["tls://me:p@ss:s3cret@h", "tls://h"],
  ["nats://me:p/s3cret@h", "nats://h"],
  ["nats://me:s3cret\n@h", "nats://h"],
])("withoutCredentials turns the address %j into %j", (address, shown) =>
  expect(withoutCredentials(address)).toBe(shown),
);

const revoked = Proxy.revocable({}, {});
revoked.revoke();
const SEED = `SU${"A".repeat(56)}`;

test.each<[string, string, unknown, string | number]>([
  ["a number", "size", 0, 0],
  ["undefined", "size", undefined, "undefined"],
  ["a bigint", "size", 3n, "3n"],
  ["a symbol", "size", Symbol("three"), "Symbol(three)"],
  ["an object without a prototype", "size", Object.create(null), "an object"],
  ["a revoked proxy", "size", revoked.proxy, "an object"],
  ["an object that holds a password", "nats", { pass: "s3cret", toString: () => "s3cret" }, "an object"],
  ["an array of addresses", "nats", ["nats://me:s3cret@h"], "an array"],
  ["bytes", "credsFile", Buffer.from("s3cret"), "a byte array"],
  ["a promise", "nats.connection", Promise.resolve(), "a promise"],
  ["a function", "stateMachine", () => "s3cret", "a function"],
  ["a password", "nats.pass", 1234, "(hidden)"],
  ["a token", "token", "s3cret", "(hidden)"],
  ["an address with a token", "nats", "s3cret@h:4222", "h:4222"],
  ["a URL with a password, wherever it is passed", "cluster", "nats://me:s3cret@h", "nats://h"],
  ["the content of an nkey file", "nkeyFile", `${SEED} (ENOENT)`, "(hidden)"],
  ["the content of a PEM file", "tls.keyFile", "-----BEGIN PRIVATE KEY-----\ns3cret", "(hidden)"],
  ["a cluster key", "clusterKeyFile", `${"ab".repeat(32)} (ENOENT)`, "(hidden)"],
  ["a path with an @", "stateMachine", "file:///app/@scope/machine.js", "file:///app/@scope/machine.js"],
  ["a huge string", "key", "k".repeat(1_000_000), `${"k".repeat(400)}... (1000000 characters)`],
])("invalidOption describes %s in its message without throwing or revealing a secret", (_, option, given, value) => {
  expect(invalidOption(option, given, "another")).toMatchObject({
    code: "INVALID_OPTION",
    message: `Invalid ${option}: got ${value}, expected another.`,
    values: { option, value, allowed: "another" },
  });
});

test("invalidOption describes an empty string as an empty value, and adds the given details to the error's values", () => {
  expect(invalidOption("file", "", "a path", { reason: "ENOENT" })).toMatchObject({
    message: "Invalid file: got an empty value, expected a path.",
    values: { option: "file", value: "", allowed: "a path", reason: "ENOENT" },
  });
});

test("reasonOf describes a thrown object that has no prototype", () => {
  expect(reasonOf(Object.create(null))).toBe("an object");
});

test("a GraftError has a string message and a values object, even if it is constructed with arguments of the wrong types", () => {
  const error: GraftError = Reflect.construct(GraftError, ["TIMED_OUT", Symbol("late"), null]);
  expect([error.message, error.values]).toEqual(["Symbol(late)", {}]);
});

test.each(UNREADABLE)("%s has a reason, has no code, and is no GraftError", (_, make) => {
  expect([typeof reasonOf(make()), codeOf(make()), isGraftError(make())]).toEqual(["string", "", false]);
});
