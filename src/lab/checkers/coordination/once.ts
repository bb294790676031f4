/**
 * Checks the promises of `once`. A call returns only after some replica has finished the work. After a call has
 * reported that it ran the work, nobody runs it again for `keepMs`, unless the namespace is deleted.
 */

import type { ReportViolation } from "../server-view.ts";
import type { GrantedClaim } from "./claims.ts";
import type { CoordinationEvent } from "./events.ts";

/** `events` are sorted by time. The clock that measures `keepMs` may run at `clockRateMax`. */
export function checkOnce(
  events: readonly CoordinationEvent[],
  claims: ReadonlyMap<string, GrantedClaim>,
  clockRateMax: number,
  report: ReportViolation,
): void {
  const names = new Map<string, string>();
  const finishedMs = new Map<string, number>();
  const finishedNames = new Set<string | undefined>();
  const deletions = events.filter((event) => event.type === "namespace-deleted");
  for (const event of events) {
    if (event.type === "requested") names.set(event.claim, event.lock);
    if (event.type === "finished") {
      finishedMs.set(event.claim, event.atMs);
      finishedNames.add(names.get(event.claim));
    }
    if (event.type !== "once") continue;
    const name = names.get(event.claim);
    const isFinished = event.ran ? finishedMs.has(event.claim) : finishedNames.has(name);
    if (!isFinished) return report(`${event.claim} was told that ${name} is done, but the work had not finished`);
    const runner = claims.get(event.claim);
    if (!event.ran || runner === undefined) continue;
    const keptUntilMs = (finishedMs.get(runner.id) ?? 0) + event.keepMs / clockRateMax;
    const forgottenAt = deletions.find(({ revision }) => revision > runner.token)?.revision ?? Number.POSITIVE_INFINITY;
    for (const { id, lock, token, grantedMs } of claims.values())
      if (lock === name && token > runner.token && token < forgottenAt && grantedMs < keptUntilMs)
        return report(`${id} ran ${name} again within ${event.keepMs} ms of its completion by ${runner.id}`);
  }
}
