/** Compares the outputs of a schema with each other, and with the stored value. */
import { isDeepStrictEqual } from "node:util";
import { DEPTH_MAX } from "../../../store/machine/json.ts";

/** Returns what the schema makes of a JSON text, and rejects if the text fails the schema. */
export type OutputOf = (text: string) => Promise<unknown>;

export const isContainer = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null;

export const partIn = (value: unknown, name: string): unknown =>
  value instanceof Map ? value.get(name) : Object(value)[name];

/** Returns the items of a list, a Map or a Set, or the values of any other object. */
export function innerParts(value: unknown): readonly unknown[] {
  if (value instanceof Map || value instanceof Set) return [...value.values()];
  return isContainer(value) ? Object.values(value) : [];
}

/** Returns `values` and all that can be reached from them, each once. It does not look inside the keys of `closed`. */
export function reachableFrom(values: readonly unknown[], closed?: ReadonlyMap<unknown, unknown>): unknown[] {
  const reached = new Set(values);
  for (const value of reached) if (!closed?.has(value)) for (const part of innerParts(value)) reached.add(part);
  return [...reached];
}

/**
 * A quick test that spares most updates the tracing. It is true if `output` has each field that is stored. Inside a
 * list the values must be the stored ones too, because another item may have taken the place.
 */
export function showsAll(stored: unknown, output: unknown, depth = 0, isInList = false): boolean {
  if (!isContainer(stored) || depth > DEPTH_MAX) return !isInList || stored === output;
  if (!isContainer(output)) return false;
  const isList = Array.isArray(stored);
  if (output instanceof Map) return !isList && showsAll(stored, Object.fromEntries(output), depth, isInList);
  return Object.keys(stored).every(
    (name) => Object.hasOwn(output, name) && showsAll(stored[name], output[name], depth + 1, isInList || isList),
  );
}

/**
 * Compares `output` with `before`, except where `before` differs from `after`. Those two are outputs for one text, so
 * they differ only in what the schema draws at random or reads from the clock.
 */
export function agrees(output: unknown, before: unknown, after: unknown, depth = 0): boolean {
  if (isDeepStrictEqual(output, before)) return true;
  if (isDeepStrictEqual(before, after)) return false;
  if (typeof before !== "object" || depth > DEPTH_MAX) return true;
  return Object.keys({ ...Object(output), ...before }).every((name) =>
    agrees(Object(output)[name], Object(before)[name], Object(after)[name], depth + 1),
  );
}
