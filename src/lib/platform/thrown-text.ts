/** Describes what the application's work has thrown, which can be any value. */
import { inspect } from "node:util";
import { reasonOf, textPropertyOf } from "../errors.ts";

const ONE_LINE = { breakLength: Number.POSITIVE_INFINITY, customInspect: false } as const;

/** Matches what `reasonOf` returns for a plain object, for a list of such, and for an object without a prototype. */
const SAYS_NOTHING = /\[object Object\]|^an object$/;

/**
 * Returns the `message` of a thrown value. Some libraries throw a plain object without one, such as `{ status: 503 }`,
 * whose fields are then shown. Nested objects are left out, because they may hold a request with its secrets.
 */
export const thrownText = (thrown: unknown): string =>
  textOr(thrown, (object) => inspect(object, { ...ONE_LINE, depth: Array.isArray(object) ? 1 : 0 }));

/**
 * Returns the `message` of an error's cause. Applications attach any context as a cause, such as the options of a
 * login, so an object without a message shows only the names of its fields.
 */
export const causeText = (cause: unknown): string => textOr(cause, (object) => `{ ${Object.keys(object).join(", ")} }`);

/** Never throws. */
function textOr(thrown: unknown, describe: (object: object) => string): string {
  const message = textPropertyOf(thrown, "message");
  if (message !== undefined) return message;
  const text = reasonOf(thrown);
  if (typeof thrown !== "object" || thrown === null || !SAYS_NOTHING.test(text)) return text;
  try {
    return describe(thrown);
  } catch {
    return text;
  }
}
