/**
 * Checks that a fenced write never lands late. A claim lasts in the log at least from its token to its last fenced
 * write, so no more of these ranges may contain one revision than the smallest limit among them. No clock is involved,
 * and the promise holds for paused holders and with `releaseOnDisconnect` too.
 */
import type { ReportViolation } from "../server-view.ts";
import { type GrantedClaim, smallestLimit } from "./claims.ts";
import type { FencedWrite } from "./events.ts";

/** `claims` are the claims of one lock. Writes under other locks are ignored. */
export function checkFencing(
  claims: readonly GrantedClaim[],
  writes: readonly FencedWrite[],
  report: ReportViolation,
): void {
  const lastWrites = new Map<string, number>();
  for (const { claim, revision } of writes) lastWrites.set(claim, Math.max(revision, lastWrites.get(claim) ?? 0));
  let writers: GrantedClaim[] = [];
  for (const claim of [...claims].sort((a, b) => a.token - b.token)) {
    writers = writers.filter(({ id }) => (lastWrites.get(id) ?? 0) > claim.token);
    if (writers.length >= smallestLimit([...writers, claim])) {
      const late = writers.map(({ id }) => `${id} wrote at revision ${lastWrites.get(id)}`).join(" and ");
      return report(`${late}, after ${claim.id} got ${claim.lock} at revision ${claim.token}`);
    }
    writers.push(claim);
  }
}
