/**
 * Leadership transfer (thesis 3.10).
 *
 * The leader accepts no commands while `leader.transfer` is set, so its log stops growing. It sends TimeoutNow when the
 * target's `matchIndex` reaches the end of that log. The leader stays in office until another server starts a new term;
 * if none does before `deadlineMs`, the transfer is abandoned.
 */

import type { Cause } from "./effect.ts";
import { canServe } from "./extensions/apply-lag.ts";
import { successorOf } from "./extensions/succession.ts";
import { becomeFollower } from "./follower.ts";
import { lastPosition } from "./log.ts";
import type { Progress } from "./progress.ts";
import { memberOf } from "./quorum.ts";
import { configurationIn, type Leader, progressOf, type ServerState, type Transfer } from "./state.ts";
import { answer, refuse, send, type Turn } from "./turn.ts";
import type { NodeId } from "./types.ts";

/** The number of election timeouts between two offers of leadership by priority. */
const OFFER_PAUSE_TIMEOUTS = 5;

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
  role.transfer = newTransfer(state, successor, nowMs);
  answer(turn, requestId, { type: "started" });
}

/**
 * Offers leadership to a voter that has a higher priority and keeps up. If the transfer fails, the offer is repeated
 * after a pause.
 */
export function offerLeadership(turn: Turn, leader: Leader): void {
  const { state, nowMs } = turn;
  if (nowMs < leader.offerAtMs || leader.transfer !== null || state.commitIndex < leader.firstIndex) return;
  let successor: Progress | null = null;
  for (const voter of configurationIn(state).voters) {
    const progress = progressOf(leader, voter);
    if (progress === undefined || progress.priority <= (successor ?? state).priority) continue;
    if (keepsUp(turn, leader, progress) && canServe(progress)) successor = progress;
  }
  if (successor === null) return;
  if (state.defersOffers === true) leader.offeredTo = successor.member.id;
  else leader.transfer = newTransfer(state, successor.member.id, nowMs);
  leader.offerAtMs = nowMs + OFFER_PAUSE_TIMEOUTS * state.timing.electionTimeoutMaxMs;
}

/**
 * Returns true if the follower responded within an election timeout and has the entries that the log held that long
 * ago. The rest will then arrive before the transfer times out, because the leader accepts no commands meanwhile.
 * Requiring the whole log would not work: while clients write, a follower always lacks some entries, and more so on a
 * longer link.
 */
function keepsUp({ state, nowMs }: Turn, { rounds }: Leader, { mode, matchIndex, answeredMs }: Progress): boolean {
  const cutoffMs = nowMs - state.timing.electionTimeoutMinMs;
  if (mode !== "stream" || answeredMs < cutoffMs) return false;
  const held = rounds.findLast(({ sentAtMs }) => sentAtMs <= cutoffMs)?.lastIndex ?? Number.POSITIVE_INFINITY;
  return matchIndex >= Math.min(state.commitIndex, held);
}

const newTransfer = ({ timing }: ServerState, to: NodeId, nowMs: number): Transfer => ({
  to,
  deadlineMs: nowMs + timing.electionTimeoutMinMs,
  timeoutNowSent: false,
});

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
