/**
 * Checks that a lock never has more holders in real time than the smallest limit among them, so a writer has no reader
 * beside it. Holders with `releaseOnDisconnect` may learn late that they have lost their claim, so they count only if
 * their call reported success.
 */
import type { ReportViolation } from "../server-view.ts";
import { type GrantedClaim, smallestLimit } from "./claims.ts";

/** `claims` are the claims of one lock. */
export function checkExclusion(claims: readonly GrantedClaim[], report: ReportViolation): void {
  const holds = claims
    .filter(({ isFencedOnly }) => !isFencedOnly)
    .flatMap((claim) => claim.held.map((interval) => ({ claim, ...interval })))
    .sort((a, b) => a.fromMs - b.fromMs);
  let current: typeof holds = [];
  for (const hold of holds) {
    current = [...current.filter(({ untilMs }) => untilMs > hold.fromMs), hold];
    const { lock } = hold.claim;
    const limit = smallestLimit(current.map(({ claim }) => claim));
    if (current.length <= limit) continue;
    const holders = current.map(({ claim }) => claim.id).join(" and ");
    return report(`${holders} hold ${lock} together at ${hold.fromMs.toFixed(3)} ms, but its limit is ${limit}`);
  }
}
