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
import { heirOf } from "./succession.ts";
import { answer, refuse, say, type Turn } from "./turn.ts";
import type { NodeId } from "./types.ts";

/** Election timeouts between two offers of the lead by priority. */
const OFFER_PAUSE_TIMEOUTS = 5;

export function transferLeadership(turn: Turn, requestId: number, to: NodeId | null): void {
  const { state, nowMs } = turn;
  const { role } = state;
  if (role.name !== "leader") return refuse(turn, requestId, "notLeader");
  if (to === state.self.id) return answer(turn, requestId, { type: "done" });
  const heir = to ?? heirOf(state, role, nowMs);
  if (heir === null) return refuse(turn, requestId, "nobodyToTakeOver");
  const { voters } = configurationIn(state);
  if (!voters.some(({ id }) => id === heir))
    return refuse(
      turn,
      requestId,
      memberOf(configurationIn(state), heir) === undefined ? "unknownMember" : "notAVoter",
    );
  role.transfer = handOver(state, heir, nowMs);
  answer(turn, requestId, { type: "started" });
}

/** A server of higher priority that keeps up is handed the lead; one that does not take it is asked again after a while. */
export function offerLead(turn: Turn, leader: Leader): void {
  const { state, nowMs } = turn;
  if (nowMs < leader.offerAtMs || leader.transfer !== null || state.commitIndex < leader.firstIndex) return;
  let heir: Progress | null = null;
  for (const voter of configurationIn(state).voters) {
    const progress = progressOf(leader, voter);
    if (progress === undefined || progress.priority <= (heir ?? state).priority) continue;
    if (keepsUp(turn, leader, progress) && canServe(progress)) heir = progress;
  }
  if (heir === null) return;
  if (state.defersOffers === true) leader.offeredTo = heir.member.id;
  else leader.transfer = handOver(state, heir.member.id, nowMs);
  leader.offerAtMs = nowMs + OFFER_PAUSE_TIMEOUTS * state.timing.electionTimeoutMaxMs;
}

/**
 * Heard within an election timeout, and with all that the log held that long ago: what it lacks arrives before the hand-over is given up,
 * since no command is taken meanwhile. While clients write, it always lacks something, and the more the farther away it is.
 */
function keepsUp({ state, nowMs }: Turn, { rounds }: Leader, { mode, matchIndex, answeredMs }: Progress): boolean {
  const latelyMs = nowMs - state.timing.electionTimeoutMinMs;
  if (mode !== "stream" || answeredMs < latelyMs) return false;
  const held = rounds.findLast(({ sentAtMs }) => sentAtMs <= latelyMs)?.lastIndex ?? Number.POSITIVE_INFINITY;
  return matchIndex >= Math.min(state.commitIndex, held);
}

const handOver = ({ timing }: ServerState, to: NodeId, nowMs: number): Transfer => ({
  to,
  deadlineMs: nowMs + timing.electionTimeoutMinMs,
  asked: false,
});

/** The heir has been told to campaign: it leads soon, unless the wish is given up. */
export const isGivenAway = ({ role }: ServerState): boolean =>
  role.name === "leader" && role.transfer !== null && role.transfer.asked;

/** Ends its own lead, and has its heir take over: else all would have to miss this leader first, for an election timeout. */
export function layDownLead(turn: Turn, leader: Leader, cause: Cause): void {
  const { state, nowMs } = turn;
  const heir = isGivenAway(state) ? null : heirOf(state, leader, nowMs);
  if (heir !== null) say(turn, heir, { type: "timeoutNow" });
  becomeFollower(turn, cause);
}

export function driveTransfer(turn: Turn, leader: Leader): void {
  const { transfer } = leader;
  if (transfer === null || transfer.asked) return;
  if (leader.progress.get(transfer.to)?.matchIndex !== lastPosition(turn.state.log).index) return;
  transfer.asked = true;
  say(turn, transfer.to, { type: "timeoutNow" });
}
