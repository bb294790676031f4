/**
 * Checks that fencing tokens grow. A claim that is requested after another was granted gets a larger token. So does
 * the later of two holders if one is exclusive. Only as many grants can share a token as their smallest limit allows.
 */
import type { ReportViolation } from "../server-view.ts";
import { type GrantedClaim, smallestLimit } from "./claims.ts";

/** `claims` are the claims of one lock, in the order in which their work started. */
export function checkTokens(claims: readonly GrantedClaim[], report: ReportViolation): void {
  let largest = Number.NEGATIVE_INFINITY;
  for (const [at, claim] of claims.entries()) {
    const { id, lock, token } = claim;
    if (token > largest) {
      largest = token;
      continue;
    }
    const notSmaller = claims.slice(0, at).filter((earlier) => earlier.token >= token);
    const before = notSmaller.find((earlier) => isCertainlyBefore(earlier, claim));
    if (before !== undefined)
      return report(`${id} got ${lock} with token ${token} after ${before.id} had token ${before.token}`);
    const sharing = [...notSmaller.filter((earlier) => earlier.token === token), claim];
    const limit = smallestLimit(sharing);
    if (sharing.length > limit)
      return report(
        `${sharing.map((each) => each.id).join(" and ")} share token ${token} of ${lock}, but its limit is ${limit}`,
      );
  }
}

function isCertainlyBefore(earlier: GrantedClaim, later: GrantedClaim): boolean {
  if (earlier.grantedMs < later.requestedMs) return true;
  // A holder that is fenced only, or is paused as its work starts, may start after its successor.
  return smallestLimit([earlier, later]) === 1 && !later.isFencedOnly && later.held[0]?.fromMs === later.grantedMs;
}
