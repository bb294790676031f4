/**
 * Checks that claims are granted first come, first served. A claim that was seen in the queue is ahead of the
 * claims behind it there, and of all claims that were requested later. Tokens give the order of the grants, because
 * two holders of a semaphore may hear of theirs in either order. A reader that overtakes a writer breaks this
 * order, so no writer starves.
 */
import type { ReportViolation } from "../server-view.ts";
import type { GrantedClaim } from "./claims.ts";
import type { QueueSeen } from "./events.ts";

/** `claims` are the claims of one lock. Other claims in the queues are ignored. */
export function checkGrantOrder(
  claims: readonly GrantedClaim[],
  queues: readonly QueueSeen[],
  report: ReportViolation,
): void {
  const byId = new Map(claims.map((claim) => [claim.id, claim]));
  for (const queue of queues) {
    const waiting = queue.claims.flatMap((id) => byId.get(id) ?? []);
    if (waiting.length === 0) continue;
    const later = claims.filter(({ requestedMs }) => requestedMs > queue.atMs);
    for (const [place, first] of waiting.entries()) {
      const overtaker = [...waiting.slice(place + 1), ...later].find(({ token }) => token < first.token);
      if (overtaker === undefined) continue;
      return report(
        `${overtaker.id} got ${first.lock} at revision ${overtaker.token}, but ${first.id} was ahead of it and got it at ${first.token}`,
      );
    }
  }
}
