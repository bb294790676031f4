/** Describes what the application's work has thrown, which can be any value. */
import { inspect } from "node:util";
import { reasonOf, textPropertyOf } from "../errors.ts";

const ONE_LINE = { breakLength: Number.POSITIVE_INFINITY, customInspect: false } as const;

/** Matches what `reasonOf` returns for a plain object, for a list of such, and for an object without a prototype. */
const SAYS_NOTHING = /\[object Object\]|^an object$/;

/**
 * Returns the `message` of a thrown value. Some libraries throw a plain object without one, such as `{ status: 503 }`,
 * whose fields are then shown. It never throws.
 */
export function thrownText(thrown: unknown): string {
  const message = textPropertyOf(thrown, "message");
  if (message !== undefined) return message;
  const text = reasonOf(thrown);
  if (typeof thrown !== "object" || !SAYS_NOTHING.test(text)) return text;
  try {
    // Nested objects are left out, because they may hold a request with its secrets.
    return inspect(thrown, { ...ONE_LINE, depth: Array.isArray(thrown) ? 1 : 0 });
  } catch {
    return text;
  }
}
