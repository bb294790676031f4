/**
 * Linearizable reads without a log entry (ReadIndex, thesis 6.4).
 *
 * Invariants:
 * - `read.index` is the leader's `commitIndex` when the read arrived. If the leader has not yet committed an entry of
 *   its own term, the read waits for that commit.
 * - A read is served only after a majority has acknowledged `read.round`, a heartbeat round *sent after* `read.index`
 *   was taken. This proves that no other leader had committed more at that time.
 *
 * No clock is involved, so a clock fault cannot make a stale read pass as linearizable. Reads that arrive while a round
 * is in flight share the next round.
 */
import { memberOf } from "./quorum.ts";
import { configurationIn, type Leader, quorumProgress, type Read, type ServerState } from "./state.ts";
import { answer, refuse, send, type Turn } from "./turn.ts";
import type { NodeId } from "./types.ts";

/** The maximum number of reads that wait for a majority. */
export const READS_MAX = 32_768;

/**
 * Starts reads for this server's own clients. A follower forwards the request to its leader and matches the response by
 * `requestId`. A server that knows it was removed refuses the read, because it receives no more entries.
 */
export function readIndex(turn: Turn, requestIds: readonly number[]): void {
  const { role, self } = turn.state;
  const isMember = memberOf(configurationIn(turn.state), self.id) !== undefined;
  for (const requestId of requestIds) {
    if (role.name === "leader") {
      if (!addRead(role, requestId, null)) refuse(turn, requestId, "overloaded");
    } else if (role.name === "follower" && role.leader !== null && isMember)
      send(turn, role.leader.id, { type: "readIndexRequest", requestId });
    else refuse(turn, requestId, "notLeader");
  }
}

/**
 * Queues a read, or returns false if the queue is full. A follower's read that is not queued times out on the follower.
 */
export function addRead(leader: Leader, requestId: number, from: NodeId | null): boolean {
  if (leader.reads.length >= READS_MAX) return false;
  leader.reads.push({ requestId, from, index: null, round: null });
  return true;
}

/**
 * Gives waiting reads their index. The leader's `commitIndex` is up to date only once it has committed in its own term
 * (§8).
 */
export function assignReadIndexes(state: ServerState, leader: Leader): void {
  if (state.commitIndex < leader.firstIndex) return;
  for (const read of leader.reads) read.index ??= state.commitIndex;
}

/** Assigns the round that is about to be sent to every read that has an index and no round yet. */
export function assignReadRound(leader: Leader): void {
  for (const read of leader.reads) if (read.index !== null) read.round ??= leader.round;
}

/** Returns true if a read waits for a round and no earlier round for reads is still in flight. */
export const needsReadRound = (leader: Leader): boolean =>
  leader.reads.some(({ index, round }) => index !== null && round === null) &&
  !leader.reads.some(({ round }) => round !== null);

export function confirmReads(turn: Turn, leader: Leader): void {
  const { state } = turn;
  const confirmed = quorumProgress(state, leader, leader.round, ({ answeredRound }) => answeredRound);
  const done = (read: Read): boolean => read.round !== null && read.round <= confirmed;
  for (const read of leader.reads) if (done(read)) serve(turn, read);
  leader.reads = leader.reads.filter((read) => !done(read));
}

function serve(turn: Turn, { requestId, from, index }: Read): void {
  if (index === null) return;
  if (from === null) answer(turn, requestId, { type: "readAt", index });
  else send(turn, from, { type: "readIndexResponse", requestId, index });
}
