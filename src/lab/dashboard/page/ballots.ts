/** Reads from the recorded history how each voter has voted in one election. */
import type { DashboardHistory, ElectionMoments, NodeAt } from "../history.ts";
import type { Leadership } from "../protocol.ts";

export interface ShownBallot {
  readonly id: string;
  /** `voted` and `votedLate` are votes for the winner, of which only the first kind was counted. */
  readonly outcome: "voted" | "votedLate" | "votedForItself" | "votedForOther" | "down" | "noVote";
  /** The node that has received the vote, or null if no vote was recorded. */
  readonly candidate: string | null;
  /** The end of the voter's log when the winner began to campaign. */
  readonly index: number;
  readonly term: number;
}

/** A vote that is given within this time after the win is still shown. */
const LATE_VOTE_MS = 250;

function uncountedOutcome({ id, isDown }: NodeAt, candidate: string | null, winner: string): ShownBallot["outcome"] {
  if (candidate === null) return isDown ? "down" : "noVote";
  if (candidate === winner) return "votedLate";
  return candidate === id ? "votedForItself" : "votedForOther";
}

export function ballotsOf(
  history: DashboardHistory,
  { leader, term }: Leadership,
  { candidateMs, wonMs }: ElectionMoments,
): ShownBallot[] {
  const counted = history.nodesAt(wonMs).find(({ id }) => id === leader)?.view?.votes ?? [];
  const records = history.between(candidateMs, wonMs + LATE_VOTE_MS);
  const voters = history.nodesAt(candidateMs).filter(({ view }) => view?.isVoter !== false);
  return voters.map((voter) => {
    const { id, view } = voter;
    // A voter may have voted before the winner campaigned, and may have reached a later term since.
    const views = [view, ...records.filter(({ node }) => node === id).map((record) => record.view)];
    const candidate = views.find((one) => one?.term === term && one.votedFor !== null)?.votedFor ?? null;
    const outcome = counted.includes(id) ? "voted" : uncountedOutcome(voter, candidate, leader);
    return { id, outcome, candidate, index: view?.last ?? 0, term: view?.terms.at(-1)?.[1] ?? 0 };
  });
}
