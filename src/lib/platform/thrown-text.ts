/**
 * Describes what the application's work has thrown, which can be any value. Nothing here throws.
 *
 * The text is stored where all clients can read it. So it leaves out nested objects, which may hold a request with its
 * secrets.
 */
import { inspect } from "node:util";
import { reasonOf, textPropertyOf } from "../errors.ts";

/** Matches what `reasonOf` returns for a plain object, for a list with one, and for an object without a prototype. */
const SAYS_NOTHING = /\[object Object\]|^an object$/;

/**
 * Returns the `message` of a thrown value. Some libraries throw a plain object without one, such as `{ status: 503 }`,
 * whose fields are then shown.
 */
export const thrownText = (thrown: unknown): string => textOf(thrown, (name, value) => `${name}: ${fieldText(value)}`);

/**
 * Returns the `message` of an error's cause. Applications attach any context as a cause, such as the options of a
 * login, so an object without a message shows only the names of its fields.
 */
export const causeText = (cause: unknown): string => textOf(cause, (name) => name);

function textOf(thrown: unknown, showField: (name: string, value: unknown) => string): string {
  const itemText = (item: unknown): string => {
    if (!saysNothing(item)) return messageOf(item);
    const fields = Object.entries(item).map(([name, value]) => showField(name, value));
    return `{ ${fields.join(", ")} }`;
  };
  try {
    return Array.isArray(thrown) && saysNothing(thrown) ? thrown.map(itemText).join(", ") : itemText(thrown);
  } catch {
    return messageOf(thrown);
  }
}

const messageOf = (thrown: unknown): string => textPropertyOf(thrown, "message") ?? reasonOf(thrown);

const isObject = (value: unknown): value is object => Object(value) === value;

const saysNothing = (thrown: unknown): thrown is object =>
  isObject(thrown) && textPropertyOf(thrown, "message") === undefined && SAYS_NOTHING.test(reasonOf(thrown));

/** A nested error shows its message, as a cause does. */
const fieldText = (value: unknown): string =>
  isObject(value)
    ? (textPropertyOf(value, "message") ?? "[Object]")
    : inspect(value, { breakLength: Number.POSITIVE_INFINITY });
