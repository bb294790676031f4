/**
 * Log compaction and the InstallSnapshot RPC (§7), on both the leader and the follower.
 *
 * Invariants:
 * - `log.base.index` <= `snapshot.last.index`: the log is compacted only as far as a durable snapshot reaches. A
 *   trailing margin, bounded in entries and in bytes, stays for followers that are slightly behind.
 * - A follower installs a snapshot only if its log does not contain the snapshot's last entry. It then discards the
 *   whole log, because any remaining entries conflict with committed ones.
 *
 * A transfer resumes at the offset that the follower reports. The driver keeps as many chunks in flight as the
 * follower's send window allows.
 */
import { entryBytes } from "./entry.ts";
import { dataAcknowledged, restartWindow, timeData, windowBytes } from "./extensions/send-window.ts";
import { commitThrough, recordLeaderContact, resetElectionTimer } from "./follower.ts";
import { compactTo, entryAt, resetTo, termAt } from "./log.ts";
import type { InstallSnapshot, Message, SnapshotAck } from "./message.ts";
import { type Progress, probeFrom, recordMatch, startSnapshot } from "./progress.ts";
import { type Leader, progressOf, type ServerState, TRAILING_BYTES_MAX } from "./state.ts";
import { sendAfterAppend, sendAfterHardState, type Turn } from "./turn.ts";
import type { Index, LogPosition, NodeId, SnapshotMeta } from "./types.ts";

/**
 * A chunk is sent again after this many acknowledged heartbeat rounds without progress. The extra rounds for reads do
 * not shorten the wait.
 */
const RESEND_AFTER_ROUNDS = 3;

/** Compacts the log after a snapshot of this server's own state machine has become durable. */
export function snapshotSaved(turn: Turn, snapshot: SnapshotMeta): void {
  const { state } = turn;
  if (snapshot.last.index <= (state.snapshot?.last.index ?? 0)) return;
  state.snapshot = snapshot;
  dropEntries(turn, snapshot.last.index - trailingCount(state, snapshot.last.index));
}

/** Compacts the log up to `index`, or as far as the latest snapshot reaches. */
export function dropEntries(turn: Turn, index: Index): void {
  const { state } = turn;
  const before = state.log.base.index;
  // A leader's snapshot can be ahead of its log on disk, and storage can drop only entries that it has.
  compactTo(state.log, Math.min(index, state.snapshot?.last.index ?? 0, state.log.durableIndex));
  if (state.log.base.index > before) turn.effects.push({ type: "compactLog", base: state.log.base });
}

/** Returns how many entries up to `last` stay in the log for lagging followers. */
function trailingCount({ log, trailingEntries }: ServerState, last: Index): number {
  let bytes = 0;
  for (let count = 0; count < trailingEntries; count += 1) {
    const entry = entryAt(log, last - count);
    bytes += entry === undefined ? 0 : entryBytes(entry);
    if (entry === undefined || bytes > TRAILING_BYTES_MAX) return count;
  }
  return trailingEntries;
}

/** Starts sending the latest snapshot to a follower that needs compacted entries. */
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

/**
 * Restarts a stalled transfer. A chunk or its acknowledgement may have been lost, or a newer snapshot may have replaced
 * the one being sent.
 */
export function resumeSnapshot(turn: Turn, leader: Leader, progress: Progress, answeredRound: number): void {
  const resendAfterMs = (RESEND_AFTER_ROUNDS - 1) * turn.state.timing.heartbeatMs;
  if (answeredRound < progress.sentInRound + RESEND_AFTER_ROUNDS || turn.nowMs - progress.sentAtMs < resendAfterMs)
    return;
  restartWindow(progress.window);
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
  dataAcknowledged(window, offset, nowMs, state.timing);
  const bytes = windowBytes(window);
  timeData(window, { end: offset + bytes, bytes, round, sentAtMs: nowMs });
}

/**
 * The receiver's side of InstallSnapshot (Figure 13). A follower that has the snapshot's last entry needs no snapshot,
 * because all earlier entries match too (§5.3).
 */
export function handleInstallSnapshot(turn: Turn, message: Message, chunk: InstallSnapshot): void {
  recordLeaderContact(turn, message);
  const { state } = turn;
  if (containsPosition(state, chunk.last)) return confirm(turn, message.from.id, chunk.last);
  turn.effects.push({ type: "saveSnapshotChunk", chunk });
}

const containsPosition = (state: ServerState, last: LogPosition): boolean =>
  last.index <= state.commitIndex || termAt(state.log, last.index) === last.term;

/**
 * Acknowledges a snapshot. Its entries are committed, and count as verified by the leader that sent it
 * (docs/internals/architecture.md, rule 4).
 */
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

/** "Discard the entire log" and "reset state machine using snapshot contents" (Figure 13, steps 7 and 8). */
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
    // The log already covers the snapshot. Its entries are committed whichever server leads now, and it is now the
    // snapshot on disk.
    commitThrough(turn, last.index);
    if (last.index > (state.snapshot?.last.index ?? 0)) state.snapshot = snapshot;
  }
  const { role } = state;
  if (role.name === "follower" && role.leader !== null) confirm(turn, role.leader.id, last);
}

/** Returns the position at which a snapshot taken at `index` would end, or null if the log does not contain `index`. */
export function positionAt(state: ServerState, index: number): LogPosition | null {
  const term = termAt(state.log, index);
  return term === null ? null : { index, term };
}
