/**
 * Tells control traffic from bulk traffic. Both a client and the leader let control traffic overtake, so that a claim
 * is never lost or left waiting because of large reads and writes.
 */

/** A "renewal" keeps a lease alive, and a "claim" query waits for a grant. Everything else is "bulk". */
export type Priority = "renewal" | "claim" | "bulk";

/** The tags with which the bodies `renew_lease` and `await_claim` of a StoreQuery begin. */
const RENEW_LEASE = (4 << 3) | 2;
const AWAIT_CLAIM = (5 << 3) | 2;

/**
 * Returns the priority of a query for the built-in store. The bytes must come from our own encoder
 * (`canonical-request.ts`).
 */
export function priorityOf(query: Uint8Array): Priority {
  if (query[0] === RENEW_LEASE) return "renewal";
  return query[0] === AWAIT_CLAIM ? "claim" : "bulk";
}
