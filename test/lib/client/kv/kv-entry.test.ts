/** How the value of an entry is read as text. */
import { expect, test } from "vitest";
import { entryOf } from "../../../../src/lib/client/values/kv-entry.ts";

/** The value is a part of a larger buffer, as it is in a decoded message. */
const entryWith = (bytes: Iterable<number>) => entryOf("key", 1, new Uint8Array([1, ...bytes, 2]).subarray(1, -1));

/** The types have no arguments, but JavaScript callers can pass them. */
type ToText = (...args: unknown[]) => string;

test("a value is read as UTF-8 if no encoding is given", () => {
  const entry = entryWith(Buffer.from('"发票"'));
  expect([`${entry.value}`, entry.string(), entry.json()]).toEqual(['"发票"', '"发票"', "发票"]);
});

test.each([
  [["base64"], "//5BgA=="],
  [["HEX"], "fffe4180"],
  [["hex", 1, 3], "fe41"],
  [[undefined, 2, 3], "A"],
])("value.toString and string with the arguments %o give %s, as a Buffer would", (args, text) => {
  const entry = entryWith([0xff, 0xfe, 0x41, 0x80]);
  expect([(entry.value.toString as ToText)(...args), (entry.string as ToText)(...args)]).toEqual([text, text]);
});

test.each(["base32", 16])("value.toString refuses the unknown encoding %o", (encoding) => {
  expect(() => (entryWith([0x41]).value.toString as ToText)(encoding)).toThrow(
    expect.objectContaining({ code: "INVALID_OPTION", message: expect.stringContaining(`${encoding}`) }),
  );
});
