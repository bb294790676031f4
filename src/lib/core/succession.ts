/**
 * Who follows a leader that is gone, so that those who learn of it together do not ask for votes together. Law: it is an order of
 * politeness; nothing is granted because of it. The leader names the first, its heir, in each heartbeat; the others follow by id.
 */
import { canServe } from "./apply-lag.ts";
import type { Progress } from "./progress.ts";
import { configurationIn, type Follower, type Leader, progressOf, type ServerState } from "./state.ts";
import type { Index, NodeId } from "./types.ts";

/** Of this server behind a leader that is gone, from 0. */
export function placeInSuccession(state: ServerState, { leader, successor }: Follower): number {
  const { id } = state.self;
  if (id === successor) return 0;
  const before = configurationIn(state).voters.filter((voter) => voter.id < id && voter.id !== leader?.id);
  return before.filter((voter) => voter.id !== successor).length + (successor === null ? 0 : 1);
}

/** Who should follow this leader: of the voters that it hears, the one that leads soonest; of equals, the first. */
export function successorOf(state: ServerState, leader: Leader, nowMs: number): NodeId | null {
  let successor: Progress | null = null;
  for (const voter of configurationIn(state).voters) {
    const progress = progressOf(leader, voter);
    if (progress === undefined || nowMs - progress.answeredMs >= state.timing.electionTimeoutMinMs) continue;
    if (successor === null || isBetterSuccessor(progress, successor, state.commitIndex)) successor = progress;
  }
  return successor?.member.id ?? null;
}

/**
 * First, who is not replaying its log; then, who has all that is committed, and need not be caught up; then, who was heard of last: others may be down. Just after
 * an election nobody has answered yet, and those who voted for this leader are up: they are streamed to from the beginning.
 */
function isBetterSuccessor(one: Progress, other: Progress, commitIndex: Index): boolean {
  const isCaughtUp = ({ matchIndex }: Progress): number => (matchIndex >= commitIndex ? 1 : 0);
  const isStreamedTo = ({ mode }: Progress): number => (mode === "stream" ? 1 : 0);
  const advantage =
    Number(canServe(one)) - Number(canServe(other)) ||
    isCaughtUp(one) - isCaughtUp(other) ||
    one.answeredMs - other.answeredMs ||
    isStreamedTo(one) - isStreamedTo(other) ||
    one.priority - other.priority;
  return advantage > 0;
}
