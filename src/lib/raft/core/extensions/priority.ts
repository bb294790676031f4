/** Moves leadership to the voter with the highest priority, by an ordinary transfer (`../transfer.ts`). */
import type { Progress } from "../progress.ts";
import { configurationIn, type Leader, progressOf } from "../state.ts";
import { newTransfer } from "../transfer.ts";
import type { Turn } from "../turn.ts";
import { canServe } from "./apply-lag.ts";

/** The number of election timeouts between two offers of leadership by priority. */
const OFFER_PAUSE_TIMEOUTS = 5;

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
