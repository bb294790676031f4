/**
 * Finds "did you mean" suggestions. A synonym comes first, because the nearest spelling of a real word may mean its
 * opposite: "set" is one letter from "get". Otherwise a known name is suggested only if the typed text is an obvious
 * slip: either a prefix of that name alone, or so close that about a third of the letters at most (and never more than
 * two) differ.
 */
import { editDistance } from "../lib/platform/edit-distance.ts";

/** Words that people guess, each with the name to suggest instead. They are never accepted in place of that name. */
export type Synonyms = Readonly<Record<string, string>>;

export function suggest(typed: string, known: readonly string[], synonyms: Synonyms = {}): string | null {
  if (Object.hasOwn(synonyms, typed)) return synonyms[typed] ?? null;
  const completed = known.filter((candidate) => typed.length >= 2 && candidate.startsWith(typed));
  if (completed.length === 1 && completed[0] !== undefined) return completed[0];
  let best: string | null = null;
  let bestDistance = Math.min(2, Math.floor((typed.length - 1) / 2)) + 1;
  for (const candidate of known) {
    const distance = editDistance(typed, candidate);
    if (distance < bestDistance && distance * 3 <= Math.max(candidate.length, typed.length) + 2) {
      best = candidate;
      bestDistance = distance;
    }
  }
  return best;
}
