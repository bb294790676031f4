/**
 * Leadership transfer (thesis 3.10).
 *
 * The leader accepts no commands while `leader.transfer` is set, so its log stops growing. It sends TimeoutNow when the
 * target's `matchIndex` reaches the end of that log. The leader stays in office until another server starts a new term;
 * if none does in time, the transfer is abandoned.
 */

import type { Cause } from "./effect.ts";
import { successorOf } from "./extensions/succession.ts";
import { HUNG_SYNC_MS, majoritySyncMs, ownSyncMs, reportedSyncMs } from "./extensions/sync-time.ts";
import { becomeFollower } from "./follower.ts";
import { lastPosition } from "./log.ts";
import { memberOf } from "./quorum.ts";
import { configurationIn, type Leader, type ServerState, type Transfer } from "./state.ts";
import { answer, refuse, send, type Turn } from "./turn.ts";
import type { NodeId, TransferBy } from "./types.ts";

export function transferLeadership(turn: Turn, requestId: number, to: NodeId | null, by: TransferBy = "request"): void {
  const { state, nowMs } = turn;
  const { role } = state;
  if (role.name !== "leader") return refuse(turn, requestId, "notLeader");
  if (to === state.self.id) return answer(turn, requestId, { type: "done" });
  const successor = to ?? successorOf(state, role, nowMs);
  if (successor === null) return refuse(turn, requestId, "nobodyToTakeOver");
  const { voters } = configurationIn(state);
  if (!voters.some(({ id }) => id === successor))
    return refuse(
      turn,
      requestId,
      memberOf(configurationIn(state), successor) === undefined ? "unknownMember" : "notAVoter",
    );
  role.transfer = newTransfer(state, role, successor, by, nowMs);
  answer(turn, requestId, { type: "started" });
}

/** The target must finish its current sync and one more. The third is a margin. */
const CATCH_UP_SYNCS = 3;

/** Returns the time of three syncs of `syncMs`, or the shortest election timeout if that is longer. */
const catchUpMs = ({ timing }: ServerState, syncMs: number): number =>
  Math.max(timing.electionTimeoutMinMs, CATCH_UP_SYNCS * Math.min(syncMs, HUNG_SYNC_MS));

/**
 * Estimates how long a transfer that began now could wait for its target. A slow majority adds to the leader's own
 * syncs, because it delays the commit of the log. A target whose single sync takes longer is not worth the attempt.
 */
export function expectedWaitMs(state: ServerState, leader: Leader, nowMs: number): number {
  const ownMs = ownSyncMs(state, nowMs);
  return catchUpMs(state, Math.max(ownMs, majoritySyncMs(state, leader, ownMs, nowMs)));
}

/**
 * A transfer ends after three syncs of its target at the latest (`latestMs`). A sync counts as `HUNG_SYNC_MS` at most,
 * so that is within 75 s, unless the shortest election timeout is longer.
 */
export function newTransfer(state: ServerState, leader: Leader, to: NodeId, by: TransferBy, nowMs: number): Transfer {
  const target = leader.progress.get(to);
  const latestMs = nowMs + catchUpMs(state, target === undefined ? 0 : reportedSyncMs(target));
  return { to, by, startedMs: nowMs, latestMs, committedAtMs: null, deadlineMs: latestMs, timeoutNowSent: false };
}

/**
 * A transfer may hold commands for three of the leader's own syncs. That time counts from the moment at which the log
 * is committed, because until then new commands would wait anyway.
 */
function updateDeadline(state: ServerState, transfer: Transfer, nowMs: number): void {
  if (state.commitIndex === lastPosition(state.log).index) transfer.committedAtMs ??= nowMs;
  if (transfer.committedAtMs === null) return;
  transfer.deadlineMs = Math.min(transfer.latestMs, transfer.committedAtMs + catchUpMs(state, ownSyncMs(state, nowMs)));
}

/** Abandons a transfer whose time is up. */
export function expireTransfer(state: ServerState, leader: Leader, nowMs: number): void {
  const { transfer } = leader;
  if (transfer === null) return;
  updateDeadline(state, transfer, nowMs);
  if (nowMs >= transfer.deadlineMs) leader.transfer = null;
}

/** Returns true if the target was told to campaign. It will lead soon, unless the transfer times out. */
export const hasSentTimeoutNow = ({ role }: ServerState): boolean =>
  role.name === "leader" && role.transfer !== null && role.transfer.timeoutNowSent;

/**
 * Steps down and tells the successor to campaign at once. Otherwise the cluster would have no leader for an election
 * timeout.
 */
export function stepDown(turn: Turn, leader: Leader, cause: Cause): void {
  const { state, nowMs } = turn;
  const successor = hasSentTimeoutNow(state) ? null : successorOf(state, leader, nowMs);
  if (successor !== null) send(turn, successor, { type: "timeoutNow" });
  becomeFollower(turn, cause);
}

export function driveTransfer(turn: Turn, leader: Leader): void {
  const { transfer } = leader;
  if (transfer === null) return;
  updateDeadline(turn.state, transfer, turn.nowMs);
  if (transfer.timeoutNowSent) return;
  if (leader.progress.get(transfer.to)?.matchIndex !== lastPosition(turn.state.log).index) return;
  transfer.timeoutNowSent = true;
  send(turn, transfer.to, { type: "timeoutNow" });
}
