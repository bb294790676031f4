/** Finds the parts of an update's result whose origin is certain, wherever the function has put them. */
import { contentOf, idFieldOf, isContainer } from "./likeness.ts";
import type { Origin, Origins } from "./origins.ts";

/** Those are the objects and arrays that the function has received, and unchanged copies of objects with an `id`. */
export function knownObjects(origins: Origins, next: unknown): Map<unknown, Origin> {
  const known = new Map<unknown, Origin>();
  const others: object[] = [];
  const parts = [next].filter(isContainer);
  for (const part of parts) {
    const origin = origins.byOutput.get(part);
    if (origin === undefined) others.push(part);
    else known.set(part, origin);
    for (const inner of Object.values(part)) if (isContainer(inner)) parts.push(inner);
  }
  const returned = new Set(known.values());
  const ids = new Set(others.map(idFieldOf));
  const candidates = [...origins.byOutput.values()].filter(({ seen }) => ids.has(idFieldOf(seen)));
  const originals = byUniqueContent(candidates, ({ seen }) => seen);
  for (const [content, copy] of byUniqueContent(others, (value) => value)) {
    const origin = originals.get(content);
    if (copy && origin && !returned.has(origin)) known.set(copy, origin);
  }
  return known;
}

/** Leaves out the values without an `id`. A content that occurs twice maps to null. */
function byUniqueContent<T>(all: readonly T[], jsonOf: (each: T) => unknown): Map<unknown, T | null> {
  const byContent = new Map<unknown, T | null>();
  for (const each of all) {
    if (idFieldOf(jsonOf(each)) === undefined) continue;
    const content = contentOf(jsonOf(each));
    byContent.set(content, byContent.has(content) ? null : each);
  }
  return byContent;
}
