/**
 * Snapshots (§7): taken, sent in pieces, installed.
 *
 * Laws: the log is cut only up to what a durable snapshot holds, less a margin for followers that are a little behind, which is
 * bounded in entries and in bytes. A snapshot is installed only where the log does not hold its last entry; then the whole log
 * goes, since what stands there conflicts with what is committed. Pieces are sent from where the follower says, never again from
 * the start; the driver keeps as many under way as the follower's send window allows.
 */
import { entryBytes } from "./entry.ts";
import { commitThrough, recordLeaderContact, resetElectionTimer } from "./follower.ts";
import { compactTo, entryAt, resetTo, termAt } from "./log.ts";
import type { InstallSnapshot, Message, SnapshotAck } from "./message.ts";
import { type Progress, probeFrom, recordMatch, startSnapshot } from "./progress.ts";
import { dataAcknowledged, restartWindow, timeData } from "./send-window.ts";
import { type Leader, progressOf, type ServerState, TRAILING_BYTES_MAX } from "./state.ts";
import { sendAfterAppend, sendAfterHardState, type Turn } from "./turn.ts";
import type { Index, LogPosition, NodeId, SnapshotMeta } from "./types.ts";

/** Rounds of heartbeats answered without news of a piece before it is sent again; not of those that reads add. */
const RESEND_AFTER_ROUNDS = 3;

/** This server's own snapshot is durable. */
export function snapshotSaved(turn: Turn, snapshot: SnapshotMeta): void {
  const { state } = turn;
  if (snapshot.last.index <= (state.snapshot?.last.index ?? 0)) return;
  state.snapshot = snapshot;
  const before = state.log.base.index;
  compactTo(state.log, snapshot.last.index - trailingCount(state, snapshot.last.index));
  if (state.log.base.index > before) turn.effects.push({ type: "compactLog", base: state.log.base });
}

/** How many entries up to `last` stay for those who lag. */
function trailingCount({ log, trailingEntries }: ServerState, last: Index): number {
  let bytes = 0;
  for (let count = 0; count < trailingEntries; count += 1) {
    const entry = entryAt(log, last - count);
    bytes += entry === undefined ? 0 : entryBytes(entry);
    if (entry === undefined || bytes > TRAILING_BYTES_MAX) return count;
  }
  return trailingEntries;
}

/** A follower needs entries that the log no longer holds. */
export function beginSnapshot(turn: Turn, leader: Leader, progress: Progress): void {
  const { snapshot } = turn.state;
  if (snapshot === null) return;
  startSnapshot(progress, snapshot.last);
  sendChunk(turn, leader, progress);
}

function sendChunk(turn: Turn, leader: Leader, progress: Progress): void {
  if (progress.snapshot === null) return;
  const { last, offset } = progress.snapshot;
  progress.sentInRound = leader.round;
  progress.sentAtMs = turn.nowMs;
  turn.effects.push({ type: "sendSnapshot", to: progress.member.id, last, offset });
}

/** A piece or its answer may be lost; a newer snapshot may have taken the place of the one that was being sent. */
export function resumeSnapshot(turn: Turn, leader: Leader, progress: Progress, answeredRound: number): void {
  const resendAfterMs = (RESEND_AFTER_ROUNDS - 1) * turn.state.timing.heartbeatMs;
  if (answeredRound < progress.sentInRound + RESEND_AFTER_ROUNDS || turn.nowMs - progress.sentAtMs < resendAfterMs)
    return;
  if (progress.window !== undefined) restartWindow(progress.window);
  if (progress.snapshot?.last.index === turn.state.snapshot?.last.index) sendChunk(turn, leader, progress);
  else beginSnapshot(turn, leader, progress);
}

export function countSnapshotAck(turn: Turn, leader: Leader, { from }: Message, ack: SnapshotAck): void {
  const progress = progressOf(leader, from);
  if (progress === undefined || progress.snapshot?.last.index !== ack.lastIndex) return;
  if (ack.installed) {
    probeFrom(progress, ack.lastIndex + 1);
    recordMatch(progress, ack.lastIndex);
    return;
  }
  if (ack.offset === progress.snapshot.offset) return;
  if (ack.offset > progress.snapshot.offset) timeChunks(turn, leader, progress, ack.offset);
  progress.snapshot.offset = ack.offset;
  sendChunk(turn, leader, progress);
}

/** The follower has the snapshot up to `offset`, and the driver is about to fill the window from there. */
function timeChunks({ state, nowMs }: Turn, { round }: Leader, { window }: Progress, offset: number): void {
  if (window === undefined) return;
  dataAcknowledged(window, offset, nowMs, state.timing);
  timeData(window, { end: offset + window.limitBytes, bytes: window.limitBytes, round, sentAtMs: nowMs });
}

/** Figure 13, receiver. A follower that has the snapshot's last entry needs no snapshot: all before it is the same (§5.3). */
export function handleInstallSnapshot(turn: Turn, message: Message, chunk: InstallSnapshot): void {
  recordLeaderContact(turn, message);
  const { state } = turn;
  if (containsPosition(state, chunk.last)) return confirm(turn, message.from.id, chunk.last);
  turn.effects.push({ type: "saveSnapshotChunk", chunk });
}

const containsPosition = (state: ServerState, last: LogPosition): boolean =>
  last.index <= state.commitIndex || termAt(state.log, last.index) === last.term;

/** What a snapshot holds is committed, and verified by the leader that sent it (DESIGN 3.4). */
function confirm(turn: Turn, leader: NodeId, last: LogPosition): void {
  const { state } = turn;
  state.verifiedIndex = Math.max(state.verifiedIndex, last.index);
  commitThrough(turn, last.index);
  sendAfterAppend(turn, leader, { type: "snapshotAck", lastIndex: last.index, offset: 0, installed: true });
}

export function snapshotChunkSaved(turn: Turn, last: LogPosition, offset: number): void {
  const { role } = turn.state;
  if (role.name !== "follower" || role.leader === null) return;
  sendAfterHardState(turn, role.leader.id, { type: "snapshotAck", lastIndex: last.index, offset, installed: false });
}

/** "Discard the entire log; reset state machine using snapshot contents" (Figure 13, 7 and 8). */
export function installSnapshot(turn: Turn, snapshot: SnapshotMeta): void {
  const { state } = turn;
  const { last, configuration } = snapshot;
  if (!containsPosition(state, last)) {
    resetTo(state.log, last, configuration);
    state.snapshot = snapshot;
    state.applyingIndex = last.index;
    state.commitIndex = last.index;
    turn.restartFrom = last;
    turn.effects.push({ type: "restoreSnapshot", snapshot });
    resetElectionTimer(turn);
  } else {
    // Whoever leads now: what a leader has put into a snapshot is committed. And this is the one on disk.
    commitThrough(turn, last.index);
    if (last.index > (state.snapshot?.last.index ?? 0)) state.snapshot = snapshot;
  }
  const { role } = state;
  if (role.name === "follower" && role.leader !== null) confirm(turn, role.leader.id, last);
}

/** Where a snapshot of what has been applied up to `index` would end; null where the log does not reach there. */
export function positionAt(state: ServerState, index: number): LogPosition | null {
  const term = termAt(state.log, index);
  return term === null ? null : { index, term };
}
