/**
 * Describes what the application has thrown, which can be any value. Nothing here throws.
 *
 * The text is logged, and stored where all clients can read it. So it holds only messages: the other fields of an
 * object may be a token or a stored value, and so may its `toString()`, as that of a URL or a Buffer is.
 */

import { reasonOf } from "../errors.ts";
import { isInstanceOf, propertyOf, textPropertyOf } from "../thrown-value.ts";

/** The most fields of an object, or items of a list, that a text shows. */
const PARTS_MAX = 20;

/** The fields in which HTTP libraries give the status of a response. They are safe to show if they hold a number. */
export const STATUS_FIELDS: readonly string[] = ["status", "statusCode"];

/**
 * Returns the `message` of a thrown value. Some libraries throw a plain object without one, which then shows its
 * `code`, its HTTP status, the message of its `error`, and the names of its other fields, as in
 * `{ status: 401, token }`.
 */
export const thrownText = (thrown: unknown): string => textOf(thrown, errorCodeOf(thrown));

/**
 * Works like `thrownText` for an error's cause, but shows no `code`. Applications attach any context as a cause, such
 * as the options of a login, whose `code` is a secret.
 */
export const causeText = (cause: unknown): string => textOf(cause, undefined);

/** Returns the `code` of a thrown value if it is a text or a number. */
export function errorCodeOf(thrown: unknown): string | number | undefined {
  const code = propertyOf(thrown, "code");
  return typeof code === "string" || typeof code === "number" ? code : undefined;
}

export const isObjectOrFunction = (value: unknown): value is object => Object(value) === value;

function textOf(thrown: unknown, code: string | number | undefined): string {
  try {
    if (!Array.isArray(thrown)) return itemText(thrown, code);
    return listed(thrown, (item) => itemText(item, undefined));
  } catch {
    return "an object";
  }
}

function itemText(item: unknown, code: string | number | undefined): string {
  if (!isObjectOrFunction(item)) return reasonOf(item);
  const message = textPropertyOf(item, "message");
  if (message !== undefined) return message;
  if (ArrayBuffer.isView(item)) return "a byte array";
  const fields = listed(Object.keys(item), (name) => {
    if (name === "code" && code !== undefined) return `code: ${code}`;
    const shown = safeText(name, propertyOf(item, name));
    return shown === undefined ? name : `${name}: ${shown}`;
  });
  const type = textPropertyOf(propertyOf(item, "constructor"), "name") || "Object";
  const braces = fields === "" ? "{}" : `{ ${fields} }`;
  return type === "Object" ? braces : `${type} ${braces}`;
}

/** The `message` of any other plain object may be data, such as a message between users. */
function safeText(name: string, value: unknown): string | undefined {
  if (name === "error" && typeof value === "string") return value;
  if (name === "error" || isInstanceOf(value, Error)) return textPropertyOf(value, "message");
  const isStatus = STATUS_FIELDS.includes(name) && typeof value === "number";
  return isStatus ? String(value) : undefined;
}

function listed<T>(parts: readonly T[], show: (part: T) => string): string {
  const shown = parts.slice(0, PARTS_MAX).map(show);
  return (parts.length > PARTS_MAX ? [...shown, "..."] : shown).join(", ");
}
