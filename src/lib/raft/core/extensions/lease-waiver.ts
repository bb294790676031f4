/**
 * The lease waiver: after a transfer, the new leader need not wait for the old leader's lease to run out.
 *
 * A leader gives up its lease when it sees a higher term, and says so in its vote response. The waiver promises that no
 * lease of an earlier term is running or will begin. Three conditions make that true:
 *
 * 1. The sender's own wait (`leaseFromMs`) was over. Otherwise the lease of a leader before it may still be running.
 * 2. The waiver holds only for the term right after the sender's. A term in between may have a leader with a lease.
 * 3. The sender takes no further lease in its term. It has left that term before it sends the waiver. TimeoutNow could
 *    not carry the waiver, because a leader whose transfer times out goes on leading, and the message may arrive later.
 *
 * A lost waiver only costs the usual wait. The driver withholds the waiver while the application's work is running.
 */

import type { VoteResponse } from "../message.ts";
import type { Leader, ServerState } from "../state.ts";

/** Call this just before the server adopts a higher term. */
export function recordLeaseEnd(state: ServerState, nowMs: number): void {
  const { role } = state;
  if (role.name !== "leader") return;
  if (nowMs >= role.leaseFromMs) state.leasesEndedInTerm = state.term;
}

/** Returns the part of a vote response of the current term that holds the waiver, if this server can give one. */
export const waiverOf = (state: ServerState): Pick<VoteResponse, "waivesLease"> =>
  state.leasesEndedInTerm === state.term - 1 ? { waivesLease: true } : {};

/** Ends the wait of a leader that was elected before the waiver arrived. */
export function acceptWaiver(leader: Leader, nowMs: number): void {
  if (nowMs >= leader.leaseFromMs) return;
  leader.leaseFromMs = nowMs;
  if (leader.lease !== null) leader.lease = { ...leader.lease, fromMs: nowMs };
}
