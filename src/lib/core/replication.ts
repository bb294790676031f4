/**
 * The leader's log to everybody's (§5.3), and what of it is committed (§5.4.2).
 *
 * Laws: only entries of the leader's own term are counted, those before are committed with them; the leader counts its own
 * copy once it is durable, though it sends it before; a follower is counted for what it has said is durable, under the
 * incarnation that the configuration names.
 */
import { type Entry, entryBytes } from "./entry.ts";
import { entryAt, lastIndexWithTermAtMost, lastPosition, slice, termAt } from "./log.ts";
import type { AppendAck, AppendRefusal, HeartbeatAck, Message } from "./message.ts";
import { lowerMatchIndex, maySend, type Progress, pace, probeFrom, recordMatch, recordSent } from "./progress.ts";
import { dataAcknowledged, heartbeatAcknowledged, messageBytes, newWindow } from "./send-window.ts";
import { beginSnapshot, resumeSnapshot } from "./snapshot.ts";
import { configurationIn, type Leader, progressOf, quorumProgress, type ServerState } from "./state.ts";
import { send, type Turn } from "./turn.ts";
import { type LogPosition, sameMember } from "./types.ts";

export const BATCH_BYTES_MAX = 256 * 1024;

/**
 * To one follower in one step. Each answer is a step, so what is in flight doubles with each round trip, up to its bound; and one
 * that lags far behind never holds up a step for as long as it takes to put all of that together.
 */
const BATCHES_PER_STEP_MAX = 2;

/** To a learner: small, since a large one keeps its thread, and whoever shares a core with that, from everything else. */
export const LEARNER_BATCH_BYTES_MAX = 64 * 1024;

/** Sends to each member what it lacks, as far as its window allows. */
export function replicate(turn: Turn, leader: Leader): void {
  const { learners } = configurationIn(turn.state);
  leader.learnersAtMs = Number.POSITIVE_INFINITY;
  for (const progress of leader.progress.values()) {
    if (turn.state.sizesWindows) timeHeartbeat(leader, progress);
    if (learners.some((learner) => sameMember(learner, progress.member))) sendAtPace(turn, leader, progress);
    else sendWhatFits(turn, leader, progress);
  }
}

/** Has the follower's window time the latest heartbeat, unless that is answered or an earlier one is being timed. */
function timeHeartbeat(leader: Leader, progress: Progress): void {
  progress.window ??= newWindow();
  const { window } = progress;
  const latest = leader.rounds.at(-1);
  if (window.heartbeat !== null || latest === undefined || latest.round <= progress.answeredRound) return;
  // The driver keeps the window full of snapshot chunks.
  const isSnapshot = progress.mode === "snapshot";
  window.heartbeat = {
    round: latest.round,
    sentAtMs: latest.sentAtMs,
    bytesAhead: isSnapshot ? window.limitBytes : progress.inFlightBytes,
    isBehindOneMessage: !isSnapshot && progress.inFlight.length <= 1,
  };
}

/** Nobody waits for a learner: it gets what it lacks at its pace. */
function sendAtPace(turn: Turn, leader: Leader, progress: Progress): void {
  const { index: lastIndex } = lastPosition(turn.state.log);
  const isDue = turn.nowMs >= progress.paceUntilMs;
  const batch = isDue ? sendBatch(turn, leader, progress, LEARNER_BATCH_BYTES_MAX) : null;
  if (batch !== null) pace(progress, batch.count, batch.bytes, lastIndex, turn.nowMs);
  if (maySend(progress) && progress.nextIndex <= lastIndex)
    leader.learnersAtMs = Math.min(leader.learnersAtMs, progress.paceUntilMs);
}

function sendWhatFits(turn: Turn, leader: Leader, progress: Progress): void {
  for (let batches = 0; batches < BATCHES_PER_STEP_MAX; batches += 1)
    if (sendBatch(turn, leader, progress, BATCH_BYTES_MAX) === null) return;
}

interface Batch {
  readonly count: number;
  readonly bytes: number;
}

/** null: nothing was sent, or a snapshot; there is nothing more to send now. */
function sendBatch(turn: Turn, leader: Leader, progress: Progress, bytesMax: number): Batch | null {
  if (!maySend(progress)) return null;
  const { log, batchEntries } = turn.state;
  const prevIndex = progress.nextIndex - 1;
  const prevTerm = termAt(log, prevIndex);
  if (prevTerm === null) {
    beginSnapshot(turn, leader, progress);
    return null;
  }
  const entries = slice(log, progress.nextIndex, Math.min(bytesMax, messageBytes(progress.window)), batchEntries);
  if (entries.length === 0 && progress.mode === "stream") return null;
  return sendEntries(turn, leader, progress, { index: prevIndex, term: prevTerm }, entries);
}

function sendEntries(
  turn: Turn,
  leader: Leader,
  progress: Progress,
  prev: LogPosition,
  entries: readonly Entry[],
): Batch {
  send(turn, progress.member.id, { type: "appendEntries", prev, entries, commitIndex: turn.state.commitIndex });
  const bytes = entries.reduce((sum, entry) => sum + entryBytes(entry), 0);
  recordSent(progress, prev.index + entries.length, bytes, leader.round, turn.nowMs);
  return { count: entries.length, bytes };
}

export function countAppendAck(turn: Turn, leader: Leader, { from }: Message, ack: AppendAck): void {
  const progress = progressOf(leader, from);
  if (progress === undefined || ack.matchIndex > lastPosition(turn.state.log).index) return;
  if (progress.window !== undefined && progress.mode !== "snapshot")
    dataAcknowledged(progress.window, ack.matchIndex, turn.nowMs, turn.state.timing);
  recordMatch(progress, ack.matchIndex);
}

/**
 * Its log is shorter or other than ours: look where they may agree, a term at a time rather than an entry (§5.3).
 *
 * Who refuses, asked anew, what it had acknowledged has lost it: its disk has not kept it, or its folder was put back from a
 * copy. It gets that again, and counts for no more than it has.
 */
export function handleAppendRefusal(
  turn: Turn,
  leader: Leader,
  { from }: Message,
  { prevIndex, hint }: AppendRefusal,
): void {
  const progress = progressOf(leader, from);
  if (progress === undefined) return;
  const { mode, matchIndex, nextIndex } = progress;
  if (mode === "probe" ? prevIndex !== nextIndex - 1 : prevIndex <= matchIndex) return;
  const agreedIndex = lastIndexWithTermAtMost(turn.state.log, hint.index, hint.term);
  if (agreedIndex < matchIndex) {
    turn.effects.push({ type: "reportLoss", member: from.id, index: matchIndex });
    lowerMatchIndex(progress, agreedIndex);
  }
  probeFrom(progress, agreedIndex + 1);
}

/**
 * An answered heartbeat that was sent after an AppendEntries, and does not show that one verified, tells that it was lost:
 * between two servers messages keep their order, and where they do not, sending again does no harm. Where it has been
 * acknowledged, the follower has restarted since and forgotten what it had verified; until it is asked again, though there be
 * nothing to send, it follows no commit (DESIGN 3.4).
 *
 * What was sent again for that is repeated at the pace of heartbeats, not of rounds: reads have those follow each other within a
 * millisecond, and a follower whose disk is full takes no entries for as long as that lasts.
 */
export function detectLostEntries(turn: Turn, leader: Leader, progress: Progress, ack: HeartbeatAck): void {
  if (progress.window !== undefined) heartbeatAcknowledged(progress.window, ack.round, turn.nowMs, turn.state.timing);
  if (ack.matchIndex > progress.matchIndex) recordMatch(progress, ack.matchIndex);
  if (progress.mode === "snapshot") return resumeSnapshot(turn, leader, progress, ack.round);
  const lastSent = progress.inFlight.at(-1)?.lastIndex ?? progress.matchIndex;
  if (ack.round <= progress.sentInRound) return;
  if (ack.verifiedIndex >= lastSent) return treatAsAppendAck(progress, ack);
  if (progress.mode === "probe" && turn.nowMs - progress.sentAtMs < turn.state.timing.heartbeatMs / 2) return;
  const known = progress.mode === "probe" ? progress.nextIndex : progress.matchIndex + 1;
  probeFrom(progress, ack.verifiedIndex > 0 ? ack.verifiedIndex + 1 : known);
}

/**
 * What was sent has arrived. Who is asked by a probe that brought nothing new answers it in an acknowledgement that may be lost:
 * nothing would then ever be sent again.
 */
function treatAsAppendAck(progress: Progress, { matchIndex }: HeartbeatAck): void {
  const [oldest] = progress.inFlight;
  if (oldest !== undefined && matchIndex >= oldest.lastIndex) recordMatch(progress, matchIndex);
}

/** "If there exists an N > commitIndex, a majority of matchIndex[i] >= N, and log[N].term == currentTerm" (Figure 2). */
export function advanceCommit(state: ServerState, leader: Leader): void {
  const { log } = state;
  const reached = quorumProgress(state, leader, log.durableIndex, ({ matchIndex }) => matchIndex);
  if (reached <= state.commitIndex || termAt(log, reached) !== state.term) return;
  for (let index = state.commitIndex + 1; index <= reached; index++) {
    const entry = entryAt(log, index);
    if (entry !== undefined) leader.uncommittedBytes -= entryBytes(entry);
  }
  state.commitIndex = reached;
}
