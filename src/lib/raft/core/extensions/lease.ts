/**
 * Leader leases: leadership that is exclusive in real time, for applications that act on something outside the log.
 * Reads never depend on a lease (docs/internals/architecture.md, The leader's lease).
 *
 * When a majority has acknowledged a heartbeat round, any new leader needs a vote from one member of that majority. The
 * lease therefore runs from the time at which the round was *sent*, and every server marks its vote as early if it
 * votes less than `leaseMs` after it last acknowledged any leader.
 *
 * Invariants:
 * - A leader elected with an early vote, including its own, holds no lease before `leaseFromMs`. By then every lease
 *   that could have been running at the election has ended. Only the previous leader can shorten that wait
 *   (`lease-waiver.ts`).
 * - Once initialized, `lastAckAtMs` never decreases, whichever server leads. A restarted server assumes that it
 *   acknowledged a leader at the moment of its start.
 *
 * Clocks are assumed to be monotonic and to drift by at most DRIFT_MAX, except for one that is slewed by up to
 * SLEW_MAX. That may be the clock of the holder, a voter or the successor. `holderMarginMs` covers all three.
 */
import { configurationIn, type Leader, quorumProgress, type ServerState } from "../state.ts";
import { awaitedLeaseMs, heldLeaseMs, holderMarginMs, waitMarginMs } from "../types.ts";

/**
 * Records that this server acknowledges a leader, by any kind of response. A leader acknowledges itself in every step.
 */
export function raiseLastAck(state: ServerState, nowMs: number): void {
  state.lastAckAtMs = Math.max(state.lastAckAtMs, nowMs);
}

/** Sets `lastAckAtMs` after a restart. The previous run may have acknowledged a leader up to this moment. */
export function initializeLastAck(state: ServerState, nowMs: number): void {
  if (state.lastAckAtMs === Number.POSITIVE_INFINITY) state.lastAckAtMs = nowMs;
}

/** Returns true if a vote given now is early: a lease that this server helped to grant may still be running. */
export const isEarly = (state: ServerState, nowMs: number): boolean =>
  nowMs < state.lastAckAtMs + awaitedLeaseMs(configurationIn(state));

/** Returns the earliest time at which a leader elected now may hold a lease. */
export function leaseFromMs(state: ServerState, withEarlyVote: boolean, nowMs: number): number {
  const leaseMs = awaitedLeaseMs(configurationIn(state));
  return withEarlyVote ? nowMs + leaseMs + waitMarginMs(leaseMs) : nowMs;
}

/** Timers have no finer resolution than this. */
const RENEWAL_MS_MIN = 1;

/**
 * Returns the time between two heartbeats. Heartbeats renew the lease, so at least three fit into one lease, even if
 * `heartbeatMs` is longer.
 */
export const cappedHeartbeatMs = (heartbeatMs: number, leaseMs: number): number =>
  leaseMs === 0 ? heartbeatMs : Math.min(heartbeatMs, Math.max(leaseMs / 3, RENEWAL_MS_MIN));

/** Returns the time between two heartbeats under the lease that is in force. */
export const heartbeatIntervalMs = (state: ServerState): number =>
  cappedHeartbeatMs(state.timing.heartbeatMs, heldLeaseMs(configurationIn(state)));

/** Extends the lease according to the newest heartbeat round that a majority has acknowledged. */
export function renewLease(state: ServerState, leader: Leader): void {
  const leaseMs = heldLeaseMs(configurationIn(state));
  const round = quorumProgress(state, leader, leader.round, ({ answeredRound }) => answeredRound);
  const sentAtMs = leader.rounds.findLast((sent) => sent.round === round)?.sentAtMs;
  if (leaseMs === 0 || sentAtMs === undefined) return;
  const marginMs = holderMarginMs(leaseMs);
  const untilMs = sentAtMs + leaseMs - marginMs;
  if (untilMs <= (leader.lease?.untilMs ?? Number.NEGATIVE_INFINITY)) return;
  leader.lease = { fromMs: leader.leaseFromMs, untilMs, term: state.term, marginMs };
}

/** Drops the lease after the host was suspended. Rounds sent before the suspension prove nothing about the present. */
export function suspended(state: ServerState): void {
  if (state.role.name !== "leader") return;
  state.role.rounds.length = 0;
  state.role.lease = null;
}
