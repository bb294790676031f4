/** Describes one message of a step: its way, its fields, and why its receiver has decided as it did. */

import type { MessageKind } from "../../../../lib/operations/diagnostics/trace/views.ts";
import type { LogPosition } from "../../../../lib/raft/core/types.ts";
import { CLIENT_END, type Decision, type ReplayStep, type Transit, type TransitMessage } from "../../replay/format.ts";
import { html, svg } from "../dom.ts";
import { messageLabel, messageShape } from "../ring-messages.ts";
import { t } from "../text.ts";
import type { RecordedRun } from "./run.ts";

/** The names that the paper and the thesis use, and whether the message is a reply. */
const RPCS: Readonly<Record<MessageKind, readonly [name: string, isReply: boolean]>> = {
  preVoteRequest: ["PreVote", false],
  preVoteResponse: ["PreVote", true],
  voteRequest: ["RequestVote", false],
  voteResponse: ["RequestVote", true],
  heartbeat: ["Heartbeat", false],
  heartbeatAck: ["Heartbeat", true],
  appendEntries: ["AppendEntries", false],
  appendAck: ["AppendEntries", true],
  appendRefusal: ["AppendEntries", true],
  installSnapshot: ["InstallSnapshot", false],
  snapshotAck: ["InstallSnapshot", true],
  readIndexRequest: ["ReadIndex", false],
  readIndexResponse: ["ReadIndex", true],
  timeoutNow: ["TimeoutNow", false],
};

const endName = (end: string): string => (end === CLIENT_END ? t("replay.client") : end);

/** Returns a text such as `n5 → n2 RequestVote`. */
export function messageTitle(message: TransitMessage): string {
  const { kind, from, to, ok } = message;
  const [name, isReply] = kind === "client" ? [messageLabel(message), ok !== undefined] : RPCS[kind];
  return `${endName(from)} → ${endName(to)} ${isReply ? t("inspector.reply", { name }) : name}`;
}

/** Returns what has become of the message at the end of the step. */
export function fateOf(transit: Transit, { untilMs }: ReplayStep): "arrived" | "lost" | "held" | "underWay" {
  const { heldMs, releasedMs, arrivedMs } = transit;
  if (heldMs !== undefined && (releasedMs === undefined || releasedMs > untilMs))
    return heldMs <= untilMs ? "held" : "underWay";
  if (arrivedMs === undefined) return "lost";
  return arrivedMs <= untilMs ? "arrived" : "underWay";
}

/** Names an entry by its index, and by what it writes if that is known. */
function entryText({ index, term }: LogPosition, run: RecordedRun): string {
  const { name, value } = run.entry(index, term) ?? {};
  return name === undefined || value === undefined
    ? t("inspector.entry", { index, term })
    : t("inspector.put", { index, term, name, value });
}

function decisionText(decision: Decision, run: RecordedRun): string {
  const { reason, sender, receiver, term, votedFor, commit, own, offered, deleted } = decision;
  return t(`decision.${reason}`, {
    sender,
    receiver,
    term,
    votedFor: votedFor ?? "",
    commit,
    deleted: deleted === undefined ? "" : entryText(deleted, run),
    ownIndex: own.index,
    ownTerm: own.term,
    index: offered.index,
    entryTerm: offered.term,
  });
}

export function messageCard(transit: Transit, step: ReplayStep, run: RecordedRun): HTMLElement {
  const { message, decision } = transit;
  const fate = fateOf(transit, step);
  // The decision about a request that is still on its way belongs to a later step.
  const isDecided = fate === "arrived" || decision?.receiver === message.from;
  const fields = Object.entries(message.fields ?? {}).map(([name, value]) =>
    html("div", {}, html("dt", {}, name), html("dd", {}, String(value))),
  );
  return html(
    "li",
    {},
    html(
      "h3",
      {},
      svg("svg", { viewBox: "-13 -13 26 26", "aria-hidden": "true" }, messageShape(message)),
      messageTitle(message),
      " ",
      html("small", {}, t(`inspector.${fate}`)),
    ),
    fields.length > 0 && html("dl", { lang: "en" }, ...fields),
    decision !== undefined && isDecided && html("p", {}, decisionText(decision, run)),
  );
}
