/** Lists the fields of a message under the names that Figures 2 and 13 of the Raft paper give them. */
import type { Entry } from "../../../lib/raft/core/entry.ts";
import type { Message } from "../../../lib/raft/core/message.ts";
import type { MessageFields } from "./format.ts";

const ENTRIES_LISTED_MAX = 4;

export function fieldsOf({ from, term, body }: Message): MessageFields {
  switch (body.type) {
    case "preVoteRequest":
      return { term: body.nextTerm, candidateId: from.id, lastLogIndex: body.last.index, lastLogTerm: body.last.term };
    case "voteRequest":
      return { term, candidateId: from.id, lastLogIndex: body.last.index, lastLogTerm: body.last.term };
    case "preVoteResponse":
    case "voteResponse":
      return { term, voteGranted: body.granted };
    case "heartbeat":
      return { term, leaderId: from.id, leaderCommit: body.commitIndex };
    case "appendEntries":
      return {
        term,
        leaderId: from.id,
        prevLogIndex: body.prev.index,
        prevLogTerm: body.prev.term,
        entries: entriesText(body.entries),
        leaderCommit: body.commitIndex,
      };
    case "appendAck":
      return { term, success: true, matchIndex: body.matchIndex };
    case "appendRefusal":
      return { term, success: false };
    case "heartbeatAck":
      return { term, matchIndex: body.matchIndex };
    case "installSnapshot":
      return {
        term,
        leaderId: from.id,
        lastIncludedIndex: body.last.index,
        lastIncludedTerm: body.last.term,
        offset: body.offset,
        done: body.offset + body.data.length >= body.totalBytes,
      };
    case "snapshotAck":
    case "readIndexRequest":
    case "readIndexResponse":
    case "timeoutNow":
      return { term };
  }
}

function entriesText(entries: readonly Entry[]): string {
  const listed = entries.slice(0, ENTRIES_LISTED_MAX).map(({ index, term }) => `{index ${index}, term ${term}}`);
  if (entries.length > listed.length) listed.push(`… +${entries.length - listed.length}`);
  return `[${listed.join(", ")}]`;
}
