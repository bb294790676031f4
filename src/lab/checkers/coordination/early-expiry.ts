/**
 * Checks that no lease or TTL ends early. A key with a TTL lives at least that long after its `put` was called, and a
 * key with neither a TTL nor a lease never expires. The cluster ends a claim, or the lease under it, only after the
 * holder has stopped relying on it.
 */

import type { ReportViolation } from "../server-view.ts";
import type { GrantedClaim } from "./claims.ts";
import type { CoordinationEvent, PutCalled } from "./events.ts";
import { isWatchBatch } from "./watches.ts";

interface Expiry {
  readonly put: PutCalled;
  readonly seenMs: number;
}

/** With `areAllWritesReported`, the `written` events are read like the batches of one more watcher. */
export function checkEarlyExpiry(
  events: readonly CoordinationEvent[],
  claims: ReadonlyMap<string, GrantedClaim>,
  areAllWritesReported: boolean,
  clockRateMax: number,
  report: ReportViolation,
): void {
  const revocations: { readonly claim: string; readonly atMs: number }[] = events.filter(
    (event) => event.type === "revoked",
  );
  for (const { put, seenMs } of expiries(events, areAllWritesReported)) {
    const { key, value, ttlMs, claim } = put;
    const livedMs = seenMs - put.atMs;
    if (put.isEphemeral === true) {
      if (claim !== undefined) revocations.push({ claim, atMs: seenMs });
    } else if (ttlMs === undefined) return report(`${key} expired, but its value ${value} was put without a TTL`);
    else if (livedMs < ttlMs / clockRateMax)
      return report(`${key} expired within ${livedMs.toFixed(3)} ms, but ${value} was put with a TTL of ${ttlMs} ms`);
  }
  for (const { claim: id, atMs } of revocations) {
    const claim = claims.get(id);
    const untilMs = claim?.held.at(-1)?.untilMs ?? atMs;
    if (claim === undefined || claim.isFencedOnly || untilMs <= atMs) continue;
    return report(
      `the cluster had ended ${id} by ${atMs.toFixed(3)} ms, but its holder relied on ${claim.lock} until ${untilMs.toFixed(3)} ms`,
    );
  }
}

/** Each watcher knows which value an expiry has removed, because it has seen the change before. */
function expiries(events: readonly CoordinationEvent[], areAllWritesReported: boolean): Expiry[] {
  const puts = new Map<string, PutCalled>();
  const valuesByWatcher = new Map<string | null, Map<string, string | null>>();
  const found: Expiry[] = [];
  for (const event of events) {
    if (event.type === "put") puts.set(JSON.stringify([event.key, event.value]), event);
    if (!isWatchBatch(event) && !(event.type === "written" && areAllWritesReported)) continue;
    const watcher = event.type === "written" ? null : event.watcher;
    const kept = event.type === "reset" ? undefined : valuesByWatcher.get(watcher);
    const values = kept ?? new Map<string, string | null>();
    valuesByWatcher.set(watcher, values);
    for (const { key, value, isExpired } of event.changes) {
      const put = isExpired === true ? puts.get(JSON.stringify([key, values.get(key)])) : undefined;
      if (put !== undefined) found.push({ put, seenMs: event.atMs });
      values.set(key, value);
    }
  }
  return found;
}
