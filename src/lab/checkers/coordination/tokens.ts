/**
 * Checks that fencing tokens grow. A claim that is requested after another was granted gets a larger token. So does
 * the later of two exclusive holders. Only grants of a semaphore can share a token, and at most `limit` of them.
 */
import type { ReportViolation } from "../server-view.ts";
import type { GrantedClaim } from "./claims.ts";

/** `claims` are the claims of one lock, in the order in which their work started. */
export function checkTokens(claims: readonly GrantedClaim[], report: ReportViolation): void {
  for (const [at, claim] of claims.entries()) {
    const { id, lock, limit, token } = claim;
    const notSmaller = claims.slice(0, at).filter((earlier) => earlier.token >= token);
    const before = notSmaller.find((earlier) => isCertainlyBefore(earlier, claim));
    if (before !== undefined)
      return report(`${id} got ${lock} with token ${token} after ${before.id} had token ${before.token}`);
    const sharing = notSmaller.filter((earlier) => earlier.token === token).map((earlier) => earlier.id);
    if (sharing.length >= limit)
      return report(`${[...sharing, id].join(" and ")} share token ${token} of ${lock}, but its limit is ${limit}`);
  }
}

function isCertainlyBefore(earlier: GrantedClaim, later: GrantedClaim): boolean {
  if (earlier.grantedMs < later.requestedMs) return true;
  // A holder that is fenced only, or is paused as its work starts, may start after its successor.
  return later.limit === 1 && !later.isFencedOnly && later.held[0]?.fromMs === later.grantedMs;
}
