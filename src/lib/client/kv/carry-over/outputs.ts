/** Compares the outputs of a schema with each other, and with the stored value. */
import { isDeepStrictEqual } from "node:util";
import { DEPTH_MAX } from "../../../store/machine/json.ts";

/** Returns what the schema makes of a JSON text, and rejects if the text fails the schema. */
export type OutputOf = (text: string) => Promise<unknown>;

export const isContainer = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null;

/** A quick test that spares most updates the tracing. It is true if `output` has each field that is stored. */
export function showsAll(stored: unknown, output: unknown, depth = 0): boolean {
  if (!isContainer(stored) || depth > DEPTH_MAX) return true;
  if (!isContainer(output)) return false;
  if (output instanceof Map) return !Array.isArray(stored) && showsAll(stored, Object.fromEntries(output), depth);
  return Object.keys(stored).every(
    (name) => Object.hasOwn(output, name) && showsAll(stored[name], output[name], depth + 1),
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

/** Counts the fields of each name, at all depths. */
export function nameCounts(value: unknown, counts = new Map<string, number>(), depth = 0): Map<string, number> {
  if (!isContainer(value) || depth > DEPTH_MAX) return counts;
  for (const [name, part] of Object.entries(value)) {
    if (!Array.isArray(value)) counts.set(name, (counts.get(name) ?? 0) + 1);
    nameCounts(part, counts, depth + 1);
  }
  return counts;
}
