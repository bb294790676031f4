/**
 * Log replication on the leader (§5.3), and the rule for committing entries (§5.4.2).
 *
 * Invariants:
 * - `commitIndex` advances only to an entry of the leader's own term. Earlier entries are committed along with that
 *   entry.
 * - The leader counts its own log up to `log.durableIndex`, although it sends entries before they are durable.
 * - A follower counts up to its `matchIndex`, which it has reported as durable, and only under the incarnation that the
 *   configuration names.
 */

import { type Entry, entryBytes } from "./entry.ts";
import {
  dataAcknowledged,
  heartbeatAcknowledged,
  messageBytes,
  probeIdleLink,
  windowBytes,
} from "./extensions/send-window.ts";
import { entryAt, lastIndexWithTermAtMost, lastPosition, slice, termAt } from "./log.ts";
import type { AppendAck, AppendRefusal, HeartbeatAck, Message } from "./message.ts";
import {
  bytesOnLink,
  lowerMatchIndex,
  maySend,
  messagesOnLink,
  type Progress,
  pace,
  probeFrom,
  recordMatch,
  recordReceived,
  recordSent,
} from "./progress.ts";
import { beginSnapshot, resumeSnapshot } from "./snapshot.ts";
import { configurationIn, type Leader, progressOf, quorumProgress, type ServerState } from "./state.ts";
import { send, type Turn } from "./turn.ts";
import { type LogPosition, sameMember } from "./types.ts";

export const BATCH_BYTES_MAX = 256 * 1024;

/**
 * The limit per follower and step. Each acknowledgement is a step, so the data in flight doubles with each round trip
 * until the window is full. A follower that is far behind never makes one step assemble a whole window.
 */
const BATCHES_PER_STEP_MAX = 2;

/** Learners get small batches, because a large one blocks the learner's thread and any process that shares its CPU. */
export const LEARNER_BATCH_BYTES_MAX = 64 * 1024;

/** Sends each member the entries that it lacks, as far as its window allows. */
export function replicate(turn: Turn, leader: Leader): void {
  const { learners } = configurationIn(turn.state);
  leader.learnersAtMs = Number.POSITIVE_INFINITY;
  for (const progress of leader.progress.values()) {
    timeHeartbeat(leader, progress);
    if (learners.some((learner) => sameMember(learner, progress.member))) sendAtPace(turn, leader, progress);
    else sendWhatFits(turn, leader, progress);
  }
}

/**
 * Starts timing the latest heartbeat for the follower's window, unless it is acknowledged or an earlier one is being
 * timed.
 */
function timeHeartbeat(leader: Leader, progress: Progress): void {
  const { window } = progress;
  const latest = leader.rounds.at(-1);
  if (window.heartbeat !== null || latest === undefined || latest.round <= progress.answeredRound) return;
  // The driver keeps the window full of snapshot chunks.
  const isSnapshot = progress.mode === "snapshot";
  window.heartbeat = {
    round: latest.round,
    sentAtMs: latest.sentAtMs,
    bytesAhead: isSnapshot ? windowBytes(window) : bytesOnLink(progress),
    isBehindOneMessage: !isSnapshot && messagesOnLink(progress) <= 1,
  };
}

/** Sends a learner its next batch if the rate limit allows. No commit waits for a learner. */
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

/** Sends one AppendEntries. Returns null if nothing more can be sent now, or if a snapshot was started instead. */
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
  if (progress.mode !== "snapshot") dataAcknowledged(progress.window, ack.matchIndex, turn.nowMs, turn.state.timing);
  recordMatch(progress, ack.matchIndex);
}

/**
 * Handles a follower whose log is shorter than the leader's or conflicts with it. The leader searches backwards for a
 * match, a term at a time rather than an entry at a time (§5.3).
 *
 * A follower that refuses a new probe for entries that it had acknowledged has lost those entries: its disk did not
 * keep them, or its data folder was restored from a copy. The leader lowers `matchIndex` and sends the entries again.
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
 * Uses a heartbeat acknowledgement to detect a lost AppendEntries. Messages between two servers keep their order. If a
 * heartbeat was sent after an AppendEntries, and the acknowledgement's `verifiedIndex` does not cover those entries,
 * they were lost. If the network did reorder the messages, sending the entries again is harmless.
 *
 * `verifiedIndex` can also be below entries that the follower has already acknowledged. The follower has then
 * restarted, and cannot advance its commit index until a new AppendEntries matches. The leader therefore probes even if
 * it has no entries to send (docs/internals/architecture.md, rule 4).
 *
 * A probe is repeated at most every half heartbeat interval, not with every round. Reads can start a round every
 * millisecond, and a follower with a full disk accepts no entries until it has space again.
 */
export function detectLostEntries(turn: Turn, leader: Leader, progress: Progress, ack: HeartbeatAck): void {
  measureLink(turn, progress, ack);
  if (ack.matchIndex > progress.matchIndex) recordMatch(progress, ack.matchIndex);
  if (progress.mode === "snapshot") return resumeSnapshot(turn, leader, progress, ack.round);
  const lastSent = progress.inFlight.at(-1)?.lastIndex ?? progress.matchIndex;
  if (ack.round <= progress.sentInRound) return;
  if (ack.verifiedIndex >= lastSent) return treatAsAppendAck(progress, ack);
  if (progress.mode === "probe" && turn.nowMs - progress.sentAtMs < turn.state.timing.heartbeatMs / 2) return;
  const known = progress.mode === "probe" ? progress.nextIndex : progress.matchIndex + 1;
  probeFrom(progress, ack.verifiedIndex > 0 ? ack.verifiedIndex + 1 : known);
}

/** The answer to a heartbeat shows the delay of the link, and which entries have left it. */
function measureLink({ state, nowMs }: Turn, progress: Progress, { round, verifiedIndex }: HeartbeatAck): void {
  const { window } = progress;
  probeIdleLink(window, round, nowMs, state.timing);
  heartbeatAcknowledged(window, round, nowMs, state.timing);
  if (progress.mode !== "stream") return;
  recordReceived(progress, verifiedIndex);
  dataAcknowledged(window, verifiedIndex, nowMs, state.timing);
}

/**
 * Lets a heartbeat acknowledgement stand in for a lost AppendAck. If the AppendAck for a probe without new entries were
 * lost, the leader would otherwise never send again.
 */
function treatAsAppendAck(progress: Progress, { matchIndex }: HeartbeatAck): void {
  const [oldest] = progress.inFlight;
  if (oldest !== undefined && matchIndex >= oldest.lastIndex) recordMatch(progress, matchIndex);
}

/**
 * "If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and log[N].term == currentTerm: set
 * commitIndex = N" (Figure 2). Figure 8 shows why the entry must be of the current term.
 */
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
