/** Defines the time without writes before a new leader. The timeline, the card and the story all show this time. */
import { formatSpan } from "../../i18n/format.ts";
import type { Language } from "../../i18n/language.ts";
import type { Leadership } from "./protocol.ts";

/**
 * The start of the outage is counted back from the report of the election, so it must not end before that report, which
 * a busy command may receive after the first commit.
 */
export const outageUntilMs = ({ fromMs, firstCommit }: Leadership): number => Math.max(fromMs, firstCommit?.atMs ?? 0);

export const formatOutage = (leadership: Leadership, language?: Language): string =>
  formatSpan(outageUntilMs(leadership) - leadership.outageFromMs, language);

/**
 * Returns the leadership with its whole time without writes. That goes back through the leaders before it that never
 * committed. `isWhole` is false if the start or the end of that time is not known.
 */
export function wholeOutage(
  leadership: Leadership,
  all: readonly Leadership[],
): Leadership & { readonly isWhole: boolean } {
  let { outageFromMs } = leadership;
  for (const earlier of all.filter(({ term }) => term < leadership.term).reverse()) {
    if (earlier.firstCommit?.isDone !== false) break;
    if ((earlier.why?.previous ?? null) === null) return { ...leadership, outageFromMs, isWhole: false };
    outageFromMs = Math.min(outageFromMs, earlier.outageFromMs);
  }
  return { ...leadership, outageFromMs, isWhole: leadership.firstCommit?.isDone === true };
}
