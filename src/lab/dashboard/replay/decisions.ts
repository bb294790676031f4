/**
 * Explains a node's response to a request. A response says only yes or no, so the reason is read from the node's state
 * right after the step that has handled the request.
 */

import type { NodeView } from "../../../lib/operations/diagnostics/trace/views.ts";
import type { Effect } from "../../../lib/raft/core/effect.ts";
import { isUpToDate } from "../../../lib/raft/core/log.ts";
import type { Body, Message, PreVoteRequest, VoteRequest } from "../../../lib/raft/core/message.ts";
import type { LogPosition } from "../../../lib/raft/core/types.ts";
import { shownTermAt } from "../history.ts";
import type { Decision, DecisionReason } from "./format.ts";

const RESPONSES: readonly Body["type"][] = [
  "preVoteResponse",
  "voteResponse",
  "heartbeatAck",
  "appendAck",
  "appendRefusal",
];

/** Returns the response among the effects of a step, whether it leaves at once or waits for the disk. */
export const responseIn = (effects: readonly Effect[]): Message | undefined =>
  effects
    .flatMap((effect) => (effect.type === "send" ? [effect.message] : effect.type === "persist" ? effect.release : []))
    .find(({ body }) => RESPONSES.includes(body.type));

/**
 * Returns undefined if there is nothing to explain, as for an ordinary heartbeat. `before` and `view` are the
 * receiver's state before and after the step.
 */
export function decisionOf(
  request: Message,
  response: Message | undefined,
  receiver: string,
  before: NodeView,
  view: NodeView,
): Decision | undefined {
  const reason = response === undefined ? reasonToIgnore(request, view) : reasonOf(request, response.body, view);
  if (reason === null) return undefined;
  const { term, votedFor, commit } = view;
  const sender = request.from.id;
  const decision = { reason, sender, receiver, term, votedFor, commit, own: endOf(view), offered: offerOf(request) };
  const deleted = reason === "matches" ? firstDeleted(request, before) : null;
  return deleted === null ? decision : { ...decision, reason: "overwrites", deleted };
}

/** Returns the first entry of the receiver's log that an entry of the request has replaced. */
function firstDeleted({ body }: Message, before: NodeView): LogPosition | null {
  if (body.type !== "appendEntries") return null;
  for (const { index, term: offeredTerm } of body.entries) {
    const term = shownTermAt(before, index);
    if (term !== null && term !== offeredTerm) return { index, term };
  }
  return null;
}

const endOf = ({ last, terms }: NodeView): LogPosition => ({ index: last, term: terms.at(-1)?.[1] ?? 0 });

function offerOf({ body }: Message): LogPosition {
  if (body.type === "appendEntries") return body.prev;
  return "last" in body ? body.last : { index: 0, term: 0 };
}

const reasonToIgnore = ({ term, body }: Message, view: NodeView): DecisionReason | null =>
  body.type === "voteRequest" && term > view.term && view.leader !== null ? "protectsLeader" : null;

function reasonOf({ from, term, body }: Message, response: Body, view: NodeView): DecisionReason | null {
  if ("granted" in response && response.granted) return "upToDate";
  if (body.type === "preVoteRequest") return preVoteRefusal(body, view);
  if (term < view.term) return "staleTerm";
  if (body.type === "voteRequest") return voteRefusal(body, from.id, view);
  if (body.type === "heartbeat") return body.commitIndex > view.commit ? "unverifiedCommit" : null;
  if (body.type !== "appendEntries") return null;
  if (response.type === "appendAck") return "matches";
  return body.prev.index > view.last ? "missingEntry" : "otherEntry";
}

/** Follows `answerVote` of the core. */
function voteRefusal({ last }: VoteRequest, candidate: string, view: NodeView): DecisionReason {
  if (view.votedFor !== null && view.votedFor !== candidate) return "votedForOther";
  return logRefusal(last, view) ?? (view.leader === null ? "lostDisk" : "hasLeader");
}

/** Follows `answerPreVote` of the core. */
function preVoteRefusal({ nextTerm, last }: PreVoteRequest, view: NodeView): DecisionReason {
  if (nextTerm <= view.term) return "staleTerm";
  const reason = logRefusal(last, view);
  if (reason !== null) return reason;
  if (view.leader !== null) return "hasLeader";
  return view.role === "preCandidate" ? "tieBreak" : "lostDisk";
}

function logRefusal(offered: LogPosition, view: NodeView): DecisionReason | null {
  const own = endOf(view);
  if (isUpToDate(offered, own)) return null;
  return offered.term < own.term ? "olderLastTerm" : "shorterLog";
}
