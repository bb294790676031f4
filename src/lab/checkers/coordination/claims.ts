/** Collects the events of each granted claim into one record, which the checkers of locks read. */
import { type ClaimRequested, type CoordinationEvent, groupedBy } from "./events.ts";

/** The time from `fromMs` up to, but not including, `untilMs`. */
export interface Interval {
  readonly fromMs: number;
  readonly untilMs: number;
}

export interface GrantedClaim {
  readonly id: string;
  readonly lock: string;
  readonly otherLocks: readonly string[];
  readonly limit: number;
  readonly isFencedOnly: boolean;
  readonly requestedMs: number;
  readonly grantedMs: number;
  readonly token: number;
  /** The times in which the holder was running and was entitled to believe that it held the claim. */
  readonly held: readonly Interval[];
}

/**
 * `events` are sorted by time. A paused process cannot learn that it has lost a claim, so pauses do not count as held,
 * and neither do the first `reactionMs` after one. A claim whose call has reported success has no such excuse, nor that
 * of `releaseOnDisconnect`.
 */
export function grantedClaims(events: readonly CoordinationEvent[], reactionMs: number): Map<string, GrantedClaim> {
  const requests = new Map<string, ClaimRequested>();
  const endedMs = new Map<string, number>();
  const confirmed = new Set<string>();
  for (const event of events) {
    if (event.type === "requested") requests.set(event.claim, event);
    if (event.type === "confirmed" || (event.type === "once" && event.ran)) confirmed.add(event.claim);
    if (event.type === "ended" && !endedMs.has(event.claim)) endedMs.set(event.claim, event.atMs);
  }
  const stops = stopsByClient(events, reactionMs);
  const claims = new Map<string, GrantedClaim>();
  for (const event of events) {
    if (event.type !== "granted") continue;
    const { claim: id, token, atMs: grantedMs } = event;
    const request = requests.get(id);
    if (request === undefined) throw new RangeError(`claim ${id} is granted, but no "requested" event names it`);
    const { lock, otherLocks = [], limit = 1, atMs: requestedMs } = request;
    const whole = { fromMs: grantedMs, untilMs: endedMs.get(id) ?? Number.POSITIVE_INFINITY };
    const isFencedOnly = request.isFencedOnly === true && !confirmed.has(id);
    const held = confirmed.has(id) ? [whole] : without(whole, stops.get(request.client) ?? []);
    claims.set(id, { id, lock, otherLocks, limit, isFencedOnly, requestedMs, grantedMs, token, held });
  }
  return claims;
}

/**
 * Returns the claims of each lock. A claim on several names occurs under each of them, with that name as its `lock`.
 */
export function claimsByLock(claims: Iterable<GrantedClaim>): GrantedClaim[][] {
  const places = [...claims].flatMap((claim) => [claim, ...claim.otherLocks.map((lock) => ({ ...claim, lock }))]);
  return [...groupedBy(places, ({ lock }) => lock).values()];
}

/** Returns how many holders these claims tolerate together. */
export const smallestLimit = (claims: readonly GrantedClaim[]): number => Math.min(...claims.map(({ limit }) => limit));

/** Returns the times in which each client did not run, in order. */
function stopsByClient(events: readonly CoordinationEvent[], reactionMs: number): Map<string, Interval[]> {
  const stops = new Map<string, Interval[]>();
  const killed = new Set<string>();
  for (const event of events) {
    if (event.type !== "paused" && event.type !== "resumed" && event.type !== "killed") continue;
    if (killed.has(event.client)) continue;
    if (event.type === "killed") killed.add(event.client);
    const own = stops.get(event.client) ?? [];
    stops.set(event.client, own);
    const open = own.at(-1)?.untilMs === Number.POSITIVE_INFINITY ? own.pop() : undefined;
    const untilMs = event.type === "resumed" ? event.atMs + reactionMs : Number.POSITIVE_INFINITY;
    own.push({ fromMs: open?.fromMs ?? event.atMs, untilMs });
  }
  return stops;
}

function without(whole: Interval, gaps: readonly Interval[]): Interval[] {
  const parts: Interval[] = [];
  let { fromMs } = whole;
  for (const gap of gaps) {
    parts.push({ fromMs, untilMs: Math.min(gap.fromMs, whole.untilMs) });
    fromMs = Math.max(fromMs, gap.untilMs);
  }
  parts.push({ fromMs, untilMs: whole.untilMs });
  return parts.filter((part) => part.fromMs < part.untilMs);
}
