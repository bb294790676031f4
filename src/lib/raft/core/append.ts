/**
 * Log replication on the follower: the receiver's side of AppendEntries (Figure 2).
 *
 * Invariants:
 * - No entry at or below `commitIndex` is ever truncated.
 * - A leader's commit index raises `commitIndex` no further than `verifiedIndex`. Beyond `verifiedIndex` the log may
 *   still hold entries from a deposed leader (docs/internals/architecture.md, rule 4).
 */
import type { Entry } from "./entry.ts";
import { commitThrough, recordLeaderContact, resetElectionTimer } from "./follower.ts";
import { broken } from "./invariants.ts";
import { lastIndexWithTermAtMost, lastPosition, termAt, truncateFrom } from "./log.ts";
import type { AppendEntries, Message } from "./message.ts";
import { configurationIn, type ServerState } from "./state.ts";
import { appendToLog, sendAfterAppend, sendAfterHardState, type Turn } from "./turn.ts";
import type { Index, LogPosition } from "./types.ts";

/** Handles an AppendEntries of the current term. */
export function handleAppendEntries(turn: Turn, message: Message, request: AppendEntries): void {
  recordLeaderContact(turn, message);
  const { state } = turn;
  if (!matches(state, request.prev)) return refusePrev(turn, message, request.prev);
  const configuration = configurationIn(state);
  storeEntries(turn, request.entries);
  if (configurationIn(state) !== configuration) resetElectionTimer(turn);
  const lastIndex = request.prev.index + request.entries.length;
  state.verifiedIndex = Math.max(state.verifiedIndex, lastIndex);
  followCommit(turn, request.commitIndex);
  sendAfterAppend(turn, message.from.id, { type: "appendAck", matchIndex: lastIndex });
}

/**
 * "Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm" (Figure 2). Every later
 * leader has all committed entries (§5.4.3), so any `prev` at or below `commitIndex` matches.
 */
const matches = (state: ServerState, prev: LogPosition): boolean =>
  prev.index <= state.commitIndex || termAt(state.log, prev.index) === prev.term;

function refusePrev(turn: Turn, { from }: Message, prev: LogPosition): void {
  const { log } = turn.state;
  const index = lastIndexWithTermAtMost(log, prev.index, prev.term);
  const hint = { index, term: termAt(log, index) ?? 0 };
  sendAfterHardState(turn, from.id, { type: "appendRefusal", prevIndex: prev.index, hint });
}

/**
 * "If an existing entry conflicts with a new one (same index but different terms), delete the existing entry and all
 * that follow it" (Figure 2).
 */
function storeEntries(turn: Turn, entries: readonly Entry[]): void {
  const { state } = turn;
  const firstNew = entries.findIndex(
    ({ index, term }) => index > state.log.base.index && termAt(state.log, index) !== term,
  );
  const first = entries[firstNew];
  if (first === undefined) return;
  if (first.index <= state.commitIndex) throw broken("committedIsKept", `entry ${first.index} is committed already`);
  if (first.index <= lastPosition(state.log).index) truncateFrom(state.log, first.index);
  appendToLog(turn, entries.slice(firstNew));
}

/**
 * "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)" (Figure 2). Heartbeats
 * carry no entries, so `verifiedIndex` takes the place of the last new entry.
 */
export const followCommit = (turn: Turn, leaderCommit: Index): void =>
  commitThrough(turn, Math.min(leaderCommit, turn.state.verifiedIndex));
