/**
 * Handing over the lead (thesis 3.10). Law: the heir is told to campaign only once it has the whole log, and no command is
 * taken meanwhile, so the log stands still; the lead is kept until somebody wins it, or the wish is given up.
 */
import { canServe } from "./apply-lag.ts";
import type { Cause } from "./effect.ts";
import { becomeFollower } from "./follower.ts";
import { lastPosition } from "./log.ts";
import type { Progress } from "./progress.ts";
import { memberOf } from "./quorum.ts";
import { configurationIn, type Leader, progressOf, type ServerState, type Transfer } from "./state.ts";
import { successorOf } from "./succession.ts";
import { answer, refuse, send, type Turn } from "./turn.ts";
import type { NodeId } from "./types.ts";

/** Election timeouts between two offers of the lead by priority. */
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

/** A server of higher priority that keeps up is handed the lead; one that does not take it is asked again after a while. */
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
 * Heard within an election timeout, and with all that the log held that long ago: what it lacks arrives before the hand-over is given up,
 * since no command is taken meanwhile. While clients write, it always lacks something, and the more the farther away it is.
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

/** The heir has been told to campaign: it leads soon, unless the wish is given up. */
export const hasSentTimeoutNow = ({ role }: ServerState): boolean =>
  role.name === "leader" && role.transfer !== null && role.transfer.timeoutNowSent;

/** Ends its own lead, and has its heir take over: else all would have to miss this leader first, for an election timeout. */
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
