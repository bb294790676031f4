/**
 * Checks that `deletePrefix` deletes all keys that were written before the call and none that was written after it,
 * returns their number, and deletes nothing if it fails with another code than UNCERTAIN. The counts say nothing if the
 * namespace was deleted between them.
 */
import type { ReportViolation } from "../server-view.ts";
import type { CoordinationEvent, PrefixDeleted } from "./events.ts";

export function checkPrefixDeletes(events: readonly CoordinationEvent[], report: ReportViolation): void {
  const deletions = events.filter((each) => each.type === "namespace-deleted");
  for (const event of events.filter((each) => each.type === "prefix-deleted")) {
    if (deletions.some(({ atMs }) => event.calledMs <= atMs && atMs <= event.atMs)) continue;
    const problem = problemOf(event);
    if (problem !== null) return report(`the deletion of ${event.prefix} ${problem}`);
  }
}

function problemOf({ outcome, before, left, hasLaterKey }: PrefixDeleted): string | null {
  if (!hasLaterKey) return "took a key that was written after the call";
  if (outcome === "uncertain") return null;
  if (outcome === "refused") return left === before ? null : `was refused, but left ${left} of ${before} keys`;
  return outcome === before && left === 0 ? null : `returned ${outcome}, and left ${left} of ${before} keys`;
}
