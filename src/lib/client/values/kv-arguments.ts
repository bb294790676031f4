/**
 * Checks keys, values and expectations at run time, for JavaScript callers. An invalid argument is rejected
 * before anything is sent.
 */

import { types } from "node:util";
import { invalidOption } from "../../errors.ts";
import { type Oversized, tooLarge } from "../../limit-errors.ts";
import { checkOptionNames } from "../../platform/unknown-options.ts";
import { type ByteString, byteStringOf, textOf } from "../../store/keys/bytes.ts";
import { type Expectation, KEY_BYTES_MAX, VALUE_BYTES_MAX } from "../../store/keys/format.ts";

/** A string is stored as UTF-8. */
export type Value = string | Uint8Array;

export const checkedKey = (key: string, option = "key"): ByteString => checkedText(option, key, 1);

/** Rejects lone surrogates too, because UTF-8 encoding would silently turn such a key into another key. */
export function checkedText(option: string, text: string, bytesMin = 0, bytesMax = KEY_BYTES_MAX): ByteString {
  const bytes = typeof text === "string" ? byteStringOf(text) : null;
  if (bytes === null || bytes.length < bytesMin || bytes.length > bytesMax || textOf(bytes) !== text)
    throw invalidOption(option, text, `a text of ${bytesMin} to ${bytesMax} bytes in UTF-8`);
  return bytes;
}

const EXPECTATION_FIELDS = new Map([
  ["absent", ["type"]],
  ["revision", ["type", "revision"]],
  ["value", ["type", "value"]],
]);

/** An unknown expectation would be encoded as "absent" and might be met, so it is rejected. */
export function checkedExpectation(key: string, expectation: Expectation<Value>): Expectation {
  const fields = EXPECTATION_FIELDS.get(expectation?.type);
  if (fields !== undefined) checkOptionNames("an expectation", expectation, fields, ["ttlMs", "ephemeral"]);
  switch (expectation?.type) {
    case "absent":
      return expectation;
    case "revision":
      if (Number.isSafeInteger(expectation.revision) && expectation.revision >= 0) return expectation;
      throw invalidOption("expectation.revision", expectation.revision, "a revision");
    case "value":
      return { type: "value", value: checkedValue(expectation.value, { what: "expectedValue", key }) };
    default:
      throw invalidOption("expectation.type", Object(expectation).type, "absent, revision, value");
  }
}

const LONE_SURROGATE = /\p{Surrogate}/u;

/** `described` says what the value is for, in case it is too large. */
export function checkedValue(value: Value, described: Oversized, bytesMax = VALUE_BYTES_MAX): Uint8Array {
  if (typeof value === "string" && LONE_SURROGATE.test(value))
    throw invalidOption("value", "a string with a lone surrogate", "a well-formed string, or bytes");
  const bytes = typeof value === "string" ? Buffer.from(value) : value;
  if (!types.isUint8Array(bytes))
    throw invalidOption(
      "value",
      Object.prototype.toString.call(value).slice("[object ".length, -1),
      "string, Uint8Array, Buffer",
    );
  if (bytes.length > bytesMax) throw tooLarge(described, bytes.length, bytesMax);
  return bytes;
}
