/** The wording of the errors for a wrong argument. */
import { expect, test } from "vitest";
import { checkClientOptions } from "../../../../src/lib/client/session/connect.ts";
import { checkedOptions } from "../../../../src/lib/client/values/arguments.ts";
import { checkNatsOptions } from "../../../../src/lib/nats/option-checks.ts";
import { checkedStoreOptions } from "../../../../src/lib/platform/unknown-options.ts";

test.each([
  ["checkedOptions", checkedOptions],
  ["checkedStoreOptions", checkedStoreOptions],
])("%s refuses an unknown field, and names it and the known ones", (_, check) => {
  expect(() => check<Record<string, number>>("options", { ttl: 5 }, ["ttlMs", "signal"])).toThrow(
    expect.objectContaining({
      code: "INVALID_OPTION",
      message: 'Invalid options: got the unknown field "ttl", expected one of ttlMs, signal.',
      values: expect.objectContaining({ option: "options", value: "ttl", allowed: "only the fields ttlMs, signal" }),
    }),
  );
});

test.each([
  ["Invalid options: got a string,", () => checkClientOptions("s3cret" as never)],
  ["Invalid options: got an array,", () => checkClientOptions([] as never)],
  ["Invalid options: got undefined,", () => checkClientOptions(undefined as never)],
  ["Invalid tls: got a string,", () => checkNatsOptions({ servers: "h", tls: "s3cret" as never })],
  ["Invalid user: got a number,", () => checkNatsOptions({ servers: "h", user: 5 as never })],
])("a value of the wrong type that may be a secret is named by its type: %s", (message, check) => {
  expect(check).toThrow(message);
});
