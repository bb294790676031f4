/**
 * The order in which followers campaign when their leader is gone, so that they do not all request votes at once. The
 * leader names the first one, its successor, in each heartbeat; the others follow by id. The order only avoids split
 * votes. No vote is granted because of it.
 */

import type { Progress } from "../progress.ts";
import { configurationIn, type Follower, type Leader, progressOf, type ServerState } from "../state.ts";
import type { NodeId } from "../types.ts";
import { canServe } from "./apply-lag.ts";
import { hasSpace } from "./full-disks.ts";
import { isMuchSlower, reportedSyncMs } from "./sync-time.ts";

/** Returns this server's position in the order, from 0. */
export function placeInSuccession(state: ServerState, { leader, successor }: Follower): number {
  const { id } = state.self;
  if (id === successor) return 0;
  const before = configurationIn(state).voters.filter((voter) => voter.id < id && voter.id !== leader?.id);
  return before.filter((voter) => voter.id !== successor).length + (successor === null ? 0 : 1);
}

/**
 * Returns the successor: the best choice among the voters that responded within an election timeout. The first one wins
 * a tie.
 */
export function successorOf(state: ServerState, leader: Leader, nowMs: number): NodeId | null {
  let successor: Progress | null = null;
  for (const voter of configurationIn(state).voters) {
    const progress = progressOf(leader, voter);
    if (progress === undefined || nowMs - progress.answeredMs >= state.timing.electionTimeoutMinMs) continue;
    if (successor === null || isBetterSuccessor(state, progress, successor, nowMs)) successor = progress;
  }
  return successor?.member.id ?? null;
}

/** Just after an election nobody has responded yet, but the servers that voted for this leader start in stream mode. */
const wasHeard = ({ answeredRound, matchIndex, mode }: Progress): boolean =>
  answeredRound > 0 || matchIndex > 0 || mode === "stream";

/**
 * Compares two voters. In order of importance, the better successor:
 * 1. has space on its disk;
 * 2. has shown in this term that it is up. A voter that is down reports no trouble, and would win the next two points;
 * 3. is not replaying its log;
 * 4. has a much faster disk;
 * 5. has all committed entries;
 * 6. responded more recently, since the other voter may be down;
 * 7. is in stream mode;
 * 8. has the higher priority.
 */
function isBetterSuccessor(state: ServerState, one: Progress, other: Progress, nowMs: number): boolean {
  const isCaughtUp = ({ matchIndex }: Progress): number => (matchIndex >= state.commitIndex ? 1 : 0);
  const isStreamedTo = ({ mode }: Progress): number => (mode === "stream" ? 1 : 0);
  const isSlower = (a: Progress, b: Progress): number => Number(isMuchSlower(reportedSyncMs(a), reportedSyncMs(b)));
  const advantage =
    Number(hasSpace(state, one, nowMs)) - Number(hasSpace(state, other, nowMs)) ||
    Number(wasHeard(one)) - Number(wasHeard(other)) ||
    Number(canServe(one)) - Number(canServe(other)) ||
    isSlower(other, one) - isSlower(one, other) ||
    isCaughtUp(one) - isCaughtUp(other) ||
    one.answeredMs - other.answeredMs ||
    isStreamedTo(one) - isStreamedTo(other) ||
    one.priority - other.priority;
  return advantage > 0;
}
