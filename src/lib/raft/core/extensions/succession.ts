/**
 * Decides who should lead next: which voters are fit to lead, and which one is the leader's successor.
 *
 * The leader names its successor in each heartbeat. When the leader is gone, the successor campaigns first and the
 * others follow by id, so that they do not all request votes at once. The order only avoids split votes. No vote is
 * granted because of it.
 */

import { answersPromptly, contactOf } from "../contact.ts";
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

/** What can keep a voter that answers promptly from leading well. A higher value is worse. */
const OBSTACLES = { none: 0, replaying: 1, neverAnswered: 2, fullDisk: 3 } as const;

/** Returns the worst obstacle of a voter. */
function obstacleOf(state: ServerState, progress: Progress, nowMs: number): number {
  if (!hasSpace(state, progress, nowMs)) return OBSTACLES.fullDisk;
  // A voter that is down reports no trouble, so it would otherwise look better than one that is up.
  if (!contactOf(progress).hasAnswered) return OBSTACLES.neverAnswered;
  return canServe(progress) ? OBSTACLES.none : OBSTACLES.replaying;
}

/** Returns the other voters that answer promptly. No other server is ever chosen as the next leader. */
function promptVoters(state: ServerState, leader: Leader, nowMs: number): Progress[] {
  const prompt: Progress[] = [];
  for (const voter of configurationIn(state).voters) {
    const progress = progressOf(leader, voter);
    if (progress !== undefined && answersPromptly(state, progress, nowMs)) prompt.push(progress);
  }
  return prompt;
}

/** Returns the voters that are fit to lead. A leader that is free to stay offers leadership only to these. */
export const fitVoters = (state: ServerState, leader: Leader, nowMs: number): Progress[] =>
  promptVoters(state, leader, nowMs).filter((progress) => obstacleOf(state, progress, nowMs) === OBSTACLES.none);

/**
 * Returns the successor, which leads if this leader cannot stay. It is the best voter that answers promptly, even if
 * none is fit. The first one wins a tie.
 */
export function successorOf(state: ServerState, leader: Leader, nowMs: number): NodeId | null {
  let successor: Progress | null = null;
  for (const progress of promptVoters(state, leader, nowMs))
    if (successor === null || isBetterSuccessor(state, progress, successor, nowMs)) successor = progress;
  return successor?.member.id ?? null;
}

/**
 * Compares two voters. In order of importance, the better successor:
 * 1. has the lesser obstacle;
 * 2. has a much faster disk;
 * 3. has all committed entries;
 * 4. responded more recently, since the other voter may be down;
 * 5. is in stream mode, so it also receives the newest entries;
 * 6. has the higher priority.
 */
function isBetterSuccessor(state: ServerState, one: Progress, other: Progress, nowMs: number): boolean {
  const isCaughtUp = ({ matchIndex }: Progress): number => (matchIndex >= state.commitIndex ? 1 : 0);
  const isStreamedTo = ({ mode }: Progress): number => (mode === "stream" ? 1 : 0);
  const isSlower = (a: Progress, b: Progress): number => Number(isMuchSlower(reportedSyncMs(a), reportedSyncMs(b)));
  const advantage =
    obstacleOf(state, other, nowMs) - obstacleOf(state, one, nowMs) ||
    isSlower(other, one) - isSlower(one, other) ||
    isCaughtUp(one) - isCaughtUp(other) ||
    contactOf(one).silentSinceMs - contactOf(other).silentSinceMs ||
    isStreamedTo(one) - isStreamedTo(other) ||
    one.priority - other.priority;
  return advantage > 0;
}
