import { expect, test } from "vitest";
import { isAnswerable, isOperatorInbox, mayReplyTo, REPLY_BYTES_MAX } from "../../../src/lib/nats/subjects.ts";

const verdicts = (end: string): boolean[] => [
  isAnswerable("c", { subject: "graft.c.who", reply: `_INBOX.${end}` }),
  isAnswerable("c", { subject: "graft.c.ns.shop.who", reply: `graft-ns.c.shop.${end}` }),
  mayReplyTo("c", "shop", `graft-ns.c.shop.${end}`),
  isOperatorInbox("c", `graft-operator.c.${end}`),
];

test.each([
  ["bytes that were not UTF-8", Buffer.of(0xe9).toString()],
  ["too many bytes", "é".repeat(REPLY_BYTES_MAX / 2)],
  ["a line break", "a\rb"],
  ["a space", "a b"],
  ["a wildcard", "*.a"],
  ["a final wildcard", ">"],
  ["an empty token", "a..b"],
])("a node does not answer a request whose reply subject contains %s", (_, end) => {
  expect(verdicts(end)).toEqual([false, false, false, false]);
});

test("a node answers a request whose reply subject is long and contains non-ASCII characters", () => {
  expect(verdicts(`收件箱.a*b.${"x".repeat(1900)}`)).toEqual([true, true, true, true]);
});
