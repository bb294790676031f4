/**
 * Tells a leader whether another server could do its work while disks are full.
 *
 * Reads and the renewals of leases need no disk, but a new leader serves neither before it has committed an entry of
 * its term (§8). So without a majority that has space, a leader that gave way would end them until space is freed.
 * Followers report a full disk with their heartbeat acknowledgements. Safety never depends on it.
 */
import { isResponsive } from "../contact.ts";
import type { Progress } from "../progress.ts";
import { sidesWithoutMajority } from "../quorum.ts";
import { configurationIn, type Leader, progressOf, type ServerState } from "../state.ts";
import { type Member, sameMember } from "../types.ts";

/**
 * A report of a full disk holds for an election timeout, so one late acknowledgement cannot unseat the leader. A member
 * that reports nothing counts as having space.
 */
export const hasSpace = ({ timing }: ServerState, { diskFullAtMs }: Progress, nowMs: number): boolean =>
  diskFullAtMs === undefined || nowMs - diskFullAtMs >= timing.electionTimeoutMaxMs;

/** Returns true if a majority answers and has space. The leader counts unless its own disk is full. */
export function majorityHasSpace(state: ServerState, leader: Leader, nowMs: number): boolean {
  const counts = (voter: Member): boolean => {
    if (sameMember(voter, state.self)) return state.disk.isFull !== true;
    const progress = progressOf(leader, voter);
    return progress !== undefined && isResponsive(state, progress, nowMs) && hasSpace(state, progress, nowMs);
  };
  return sidesWithoutMajority(configurationIn(state), counts).length === 0;
}
