/**
 * Leadership transfer (thesis 3.10).
 *
 * The leader accepts no commands while `leader.transfer` is set, so its log stops growing. It sends TimeoutNow when the
 * target's `matchIndex` reaches the end of that log. The leader stays in office until another server starts a new term;
 * if none does in time, the transfer is abandoned.
 */

import { contactOf, isResponsive } from "./contact.ts";
import type { Cause } from "./effect.ts";
import { successorOf } from "./extensions/succession.ts";
import { HUNG_SYNC_MS, majoritySyncMs, ownSyncMs, reportedSyncMs } from "./extensions/sync-time.ts";
import { becomeFollower } from "./follower.ts";
import { lastPosition } from "./log.ts";
import type { Progress } from "./progress.ts";
import { memberOf } from "./quorum.ts";
import { configurationIn, type Leader, type ServerState, type Transfer } from "./state.ts";
import { answer, refuse, send, type Turn } from "./turn.ts";
import type { NodeId } from "./types.ts";

export function transferLeadership(turn: Turn, requestId: number, to: NodeId | null): void {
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
  role.transfer = newTransfer(state, role, successor, nowMs);
  answer(turn, requestId, { type: "started" });
}

/** The target must finish its current sync and one more. The third is a margin. */
const CATCH_UP_SYNCS = 3;

/**
 * Returns how long commands may wait for `target`. That is more than the longest election timeout only while the target
 * answers and a majority is slow, because every command then waits for such syncs anyway.
 */
function allowedMs(state: ServerState, leader: Leader, target: Progress | undefined, nowMs: number): number {
  const { electionTimeoutMaxMs } = state.timing;
  if (target === undefined || !isResponsive(state, target, nowMs)) return electionTimeoutMaxMs;
  const majorityMs = majoritySyncMs(state, leader, ownSyncMs(state, nowMs), nowMs);
  return Math.max(electionTimeoutMaxMs, CATCH_UP_SYNCS * majorityMs);
}

/**
 * Returns how long a transfer may take: the time that the target needs for its syncs, as far as commands may wait, and
 * at least the shortest election timeout.
 */
export function transferTimeoutMs(state: ServerState, leader: Leader, to: NodeId | null, nowMs: number): number {
  const target = leader.progress.get(to ?? successorOf(state, leader, nowMs) ?? "");
  const neededMs = target === undefined ? 0 : CATCH_UP_SYNCS * Math.min(reportedSyncMs(target), HUNG_SYNC_MS);
  return Math.max(state.timing.electionTimeoutMinMs, Math.min(neededMs, allowedMs(state, leader, target, nowMs)));
}

export const newTransfer = (state: ServerState, leader: Leader, to: NodeId, nowMs: number): Transfer => ({
  to,
  startedMs: nowMs,
  deadlineMs: nowMs + transferTimeoutMs(state, leader, to, nowMs),
  timeoutNowSent: false,
});

/**
 * Abandons a transfer whose time is up. A majority may have become fast since the transfer began, or the target may
 * have failed. So the time that commands may wait is counted anew, from the target's last answer, and can only
 * shorten the transfer.
 */
export function expireTransfer(state: ServerState, leader: Leader, nowMs: number): void {
  const { transfer } = leader;
  if (transfer === null) return;
  const target = leader.progress.get(transfer.to);
  const fromMs = Math.max(transfer.startedMs, target === undefined ? 0 : contactOf(target).silentSinceMs);
  transfer.deadlineMs = Math.min(transfer.deadlineMs, fromMs + allowedMs(state, leader, target, nowMs));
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
  if (transfer === null || transfer.timeoutNowSent) return;
  if (leader.progress.get(transfer.to)?.matchIndex !== lastPosition(turn.state.log).index) return;
  transfer.timeoutNowSent = true;
  send(turn, transfer.to, { type: "timeoutNow" });
}
