/**
 * The leader role: send heartbeats at once and regularly, and step down when a majority no longer responds
 * (CheckQuorum, thesis 6.2).
 *
 * Invariants:
 * - A leader steps down when `quorumContactMs` is more than `electionTimeoutMaxMs` old, so a partitioned leader does
 *   not stay in office forever.
 * - `answeredMs` is the time at which the acknowledged round was *sent*, never the time at which the response arrived.
 *   A response that was in flight during a pause proves nothing about the present.
 */
import { contactOf } from "./contact.ts";
import { entryBytes } from "./entry.ts";
import { heartbeatIntervalMs, leaseFromMs, renewLease } from "./extensions/lease.ts";
import { offerLeadership } from "./extensions/priority.ts";
import { suspendPriority } from "./extensions/priority-suspension.ts";
import { leaderDiskHangs } from "./extensions/slow-leader.ts";
import { successorOf } from "./extensions/succession.ts";
import { becomeFollower } from "./follower.ts";
import { lastPosition, slice } from "./log.ts";
import { advanceMembership } from "./membership.ts";
import type { HeartbeatAck, Message } from "./message.ts";
import { newProgress, recordAnswer } from "./progress.ts";
import { allMembers } from "./quorum.ts";
import { assignReadIndexes, assignReadRound, confirmReads, needsReadRound } from "./read-index.ts";
import { advanceCommit, detectLostEntries } from "./replication.ts";
import { type Candidate, configurationIn, type Leader, progressOf, quorumProgress, type ServerState } from "./state.ts";
import { driveTransfer, expireTransfer, stepDown } from "./transfer.ts";
import { appendToLog, send, type Turn } from "./turn.ts";

/**
 * "Once a candidate wins an election, it becomes leader. It then sends heartbeat messages to all of the other servers"
 * (§5.2). The first heartbeat leaves in this step.
 */
export function becomeLeader(turn: Turn, { granted, early, hasWaiver }: Candidate): void {
  const { state, nowMs } = turn;
  const { index } = lastPosition(state.log);
  const others = allMembers(configurationIn(state)).filter(({ id }) => id !== state.self.id);
  const mustWait = hasWaiver !== true && [...granted].some((id) => early.has(id));
  const leader: Leader = {
    name: "leader",
    granted: new Set(granted),
    round: 0,
    rounds: [],
    heartbeatAtMs: nowMs,
    firstIndex: index + 1,
    progress: new Map(others.map((member) => [member.id, newProgress(member, index, nowMs, granted.has(member.id))])),
    uncommittedBytes: 0,
    reads: [],
    transfer: null,
    electedAtMs: nowMs,
    leaseFromMs: leaseFromMs(state, mustWait, nowMs),
    lease: null,
    offerAtMs: nowMs + state.timing.electionTimeoutMaxMs,
    learnersAtMs: Number.POSITIVE_INFINITY,
  };
  state.role = leader;
  turn.cause = "electionWon";
  sendHeartbeat(turn, leader);
  appendToLog(turn, [{ type: "noOp", index: index + 1, term: state.term }]);
  for (const entry of slice(state.log, state.commitIndex + 1)) leader.uncommittedBytes += entryBytes(entry);
}

export function sendHeartbeat(turn: Turn, leader: Leader): void {
  const { state, nowMs } = turn;
  leader.round += 1;
  leader.rounds.push({ round: leader.round, sentAtMs: nowMs, lastIndex: lastPosition(state.log).index });
  while (leader.rounds.length > 1 && nowMs - (leader.rounds[0]?.sentAtMs ?? 0) > state.timing.electionTimeoutMaxMs)
    leader.rounds.shift();
  leader.heartbeatAtMs = nowMs + heartbeatIntervalMs(state);
  assignReadRound(leader);
  renewLease(state, leader);
  const successor = successorOf(state, leader, nowMs);
  const { connection } = state;
  send(turn, null, {
    type: "heartbeat",
    round: leader.round,
    commitIndex: state.commitIndex,
    ...(successor === null ? {} : { successor }),
    ...(connection === "" ? {} : { connection }),
    ...(state.disk.isFull === true && { isDiskFull: true }),
  });
}

/** Returns the send time of the newest heartbeat round that a majority, including the leader, has acknowledged. */
export const quorumContactMs = (state: ServerState, leader: Leader, nowMs: number): number =>
  quorumProgress(state, leader, nowMs, (progress) => contactOf(progress).silentSinceMs);

/**
 * Handles a deadline of the leader: a transfer that has timed out, a lost quorum, a disk that hangs, or the next
 * heartbeat.
 */
export function wakeLeader(turn: Turn, leader: Leader): void {
  const { state, nowMs } = turn;
  expireTransfer(state, leader, nowMs);
  if (nowMs - quorumContactMs(state, leader, nowMs) > state.timing.electionTimeoutMaxMs)
    becomeFollower(turn, "lostQuorum");
  else if (leaderDiskHangs(state, leader, nowMs)) stepDownForDisk(turn, leader);
  else if (nowMs >= leader.heartbeatAtMs) sendHeartbeat(turn, leader);
}

function stepDownForDisk(turn: Turn, leader: Leader): void {
  suspendPriority(turn.state, turn.nowMs, "slowDisk");
  stepDown(turn, leader, "diskStalled");
}

export function countHeartbeatAck(turn: Turn, leader: Leader, { from }: Message, ack: HeartbeatAck): void {
  const progress = progressOf(leader, from);
  if (progress === undefined) return;
  const answered = leader.rounds.findLast(({ round }) => round === ack.round);
  // Round 0 is the refusal of a heartbeat from an older term.
  if (ack.round > 0) recordAnswer(progress, answered?.sentAtMs);
  progress.answeredRound = Math.max(progress.answeredRound, Math.min(ack.round, leader.round));
  progress.priority = ack.priority;
  if (ack.status !== undefined) progress.status = ack.status;
  else if (progress.status !== undefined && ack.round > 0) delete progress.status;
  if (ack.status?.isDiskFull === true) progress.diskFullAtMs = turn.nowMs;
  renewLease(turn.state, leader);
  detectLostEntries(turn, leader, progress, ack);
}

/**
 * Runs after every event, and advances the commit index, membership changes, reads and leadership transfer as far as
 * possible.
 */
export function advanceLeader(turn: Turn, leader: Leader): void {
  advanceCommit(turn.state, leader);
  advanceMembership(turn, leader);
  if (turn.state.role !== leader) return;
  driveReads(turn, leader);
  if (turn.state.role !== leader) return;
  offerLeadership(turn, leader);
  driveTransfer(turn, leader);
}

function driveReads(turn: Turn, leader: Leader): void {
  if (leader.reads.length === 0) return;
  assignReadIndexes(turn.state, leader);
  confirmReads(turn, leader);
  if (!needsReadRound(leader)) return;
  // Each round postpones the deadline at which `wakeLeader` checks the disk. Under constant reads that check would
  // never run.
  if (leaderDiskHangs(turn.state, leader, turn.nowMs)) return stepDownForDisk(turn, leader);
  sendHeartbeat(turn, leader);
  confirmReads(turn, leader);
}
