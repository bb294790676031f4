/**
 * A query has no effect, so it can run twice. If views (`views.ts`) serve it badly, it runs again on a plain copy of
 * the state. That is so if it fails with an error that only a proxy causes, or reads the same items again and again.
 */
import { reasonOf } from "../../../errors.ts";
import type { CanonicalObject, Json } from "./json.ts";
import { isView, limitingReads, withoutProxy } from "./views.ts";

/** The engine's errors that only a proxy causes. Its cloning refuses any proxy without calling a trap. */
const PROXY_ERROR = /could not be cloned|' on proxy: /;

export function withSecondRun<Result>(state: Json, query: (state: Json) => Result): Result {
  const run = { isAbandoned: false };
  try {
    const result = limitingReads(run, () => query(state));
    // The query may have caught the error that should end it.
    if (!run.isAbandoned) return result;
  } catch (error) {
    if (!run.isAbandoned && !PROXY_ERROR.test(reasonOf(error))) throw error;
  }
  return query(withoutViews(state));
}

/** The result for a smaller container is not kept, because a large state has very many of them. */
const KEPT_ITEMS_MIN = 32;

const plainCopies = new WeakMap<object, Json>();

/**
 * Returns `value` with a plain copy in place of each view. A view inside it is copied only when it is read, so a query
 * does not pay for the large containers that it ignores.
 */
function withoutViews(value: Json): Json {
  if (typeof value !== "object" || value === null) return value;
  const kept = plainCopies.get(value);
  if (kept !== undefined) return kept;
  const source = withoutProxy(value) as CanonicalObject;
  let copy = source;
  let size = 0;
  for (const key of Array.isArray(source) ? source.keys() : Object.keys(source)) {
    size += 1;
    const replacement = replacementOf(source[key] ?? null);
    if (replacement === null) continue;
    if (copy === source) copy = Array.isArray(source) ? [...source] : Object.assign(Object.create(null), source);
    Object.defineProperty(copy, key, replacement);
  }
  if (size >= KEPT_ITEMS_MIN || source !== value) plainCopies.set(value, copy);
  return Object.freeze(copy);
}

/** Returns null if `item` holds no view. */
function replacementOf(item: Json): PropertyDescriptor | null {
  if (typeof item !== "object" || item === null) return null;
  if (isView(item)) return { get: () => withoutViews(item) };
  const value = withoutViews(item);
  return value === item ? null : { value };
}
