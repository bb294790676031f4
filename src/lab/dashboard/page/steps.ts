/** Says in a sentence what happened in one trace record. A record that has a sentence is a step of the slow motion. */
import type { MessageView, NodeView, TraceRecord } from "../../../lib/operations/diagnostics/trace/views.ts";
import { type DashboardHistory, shownTermAt } from "../history.ts";
import { t } from "./text.ts";

export const isHeartbeat = ({ kind }: MessageView): boolean => kind === "heartbeat" || kind === "heartbeatAck";

/** Names the entries in an AppendEntries. */
export const entriesOf = (
  { index, count = 0 }: Pick<MessageView, "index" | "count">,
  format: (index: number) => string = String,
): string =>
  t(count === 1 ? "message.entry" : "message.entries", { first: format(index + 1), last: format(index + count) });

/** Returns null if the record is not a step. A heartbeat that changes nothing is a step only `withHeartbeats`. */
export function describeStep(history: DashboardHistory, record: TraceRecord, withHeartbeats: boolean): string | null {
  const { node, status, received, view, isKey } = record;
  if (status !== undefined) return isKey && status !== "starting" ? t(`step.${status}`, { node }) : null;
  if (view === undefined || (received === undefined && !isKey)) return null;
  const change = changeOf(node, history.viewBefore(record), view);
  if (received === undefined) return change;
  if (isHeartbeat(received) && !isKey && !withHeartbeats) return null;
  const first = arrivalOf(node, received);
  return change === null ? first : t("step.join", { first, second: change });
}

function arrivalOf(node: string, message: MessageView): string {
  const { kind, from, term, index, ok, count } = message;
  const values = { node, from, term, index, entries: entriesOf(message) };
  if (kind === "preVoteResponse") return t(ok ? "step.preVoteGranted" : "step.preVoteRefused", values);
  if (kind === "voteResponse") return t(ok ? "step.voteGranted" : "step.voteRefused", values);
  return t(kind === "appendEntries" && count === 0 ? "step.probe" : `step.${kind}`, values);
}

function changeOf(node: string, before: NodeView | null, view: NodeView): string | null {
  const { role, term } = view;
  if (view.connected !== (before?.connected ?? false))
    return t(view.connected ? "step.connected" : "step.disconnected", { node });
  if (before === null || role === "stopped") return null;
  const candidate = view.votedFor;
  if (candidate !== null && candidate !== node && (candidate !== before.votedFor || term !== before.term))
    return t("step.votes", { node, candidate });
  if (role !== before.role || term !== before.term) return t(`step.${role}`, { node, term });
  if (role === "candidate" && view.votes.includes(node) && !before.votes.includes(node))
    return t("step.ownVote", { node });
  if (view.base > before.base) return t("step.compacted", { node, index: view.base });
  if (role === "leader" && view.commit > before.commit) return t("step.committed", { node, index: view.commit });
  const shared = Math.min(view.last, before.last);
  const was = shownTermAt(before, shared);
  const is = shownTermAt(view, shared);
  return was !== null && is !== null && was !== is ? t("step.replaced", { node }) : null;
}
