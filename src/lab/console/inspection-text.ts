/** The answers to `show` and `log`: the state of one node, and the end of its log. */

import { formatSpan } from "../../i18n/format.ts";
import type { Translate } from "../../i18n/messages.ts";
import { printable, tableLines } from "../../i18n/text-width.ts";
import type { NodeInspection } from "../../lib/operations/diagnostics/trace/tracing.ts";
import type { NodeView } from "../../lib/operations/diagnostics/trace/views.ts";
import type { Member } from "../../lib/raft/core/types.ts";
import type { NodeReport } from "../../lib/raft/driver/report.ts";

/** A value that is null does not apply to the node at this moment, and its row is left out. */
type Row = readonly [label: string, value: string | null];

const idsOf = (members: readonly Member[]): string | null => members.map(({ id }) => id).join(", ") || null;

export function stateLines(translate: Translate, report: NodeReport, view: NodeView): string[] {
  const { term, last, commit, applied } = view;
  const none = translate("show.none");
  const timeOf = (ms: number | null): string | null => (ms === null ? null : formatSpan(ms, translate.language));
  const rows: Row[] = [
    [translate("show.leader"), view.leader ?? none],
    [translate("show.votedFor"), view.votedFor ?? none],
    [translate(view.role === "preCandidate" ? "show.preVotes" : "show.votes"), view.votes.join(", ") || null],
    [translate("show.log"), translate("show.indexes", { last, commit, applied })],
    [
      translate("show.snapshot"),
      report.snapshotIndex === 0 ? null : translate("show.upTo", { index: report.snapshotIndex }),
    ],
    [translate("show.voters"), idsOf(report.voters)],
    [translate("show.outgoing"), idsOf(report.outgoing)],
    [translate("show.learners"), idsOf(report.learners)],
    [translate("show.timer"), timeOf(view.timerMs)],
    [translate("show.lease"), timeOf(view.leaseMs)],
    [translate(view.role === "leader" ? "show.quorumContact" : "show.leaderContact"), timeOf(report.lastContactMs)],
    ["NATS", translate(view.connected ? "show.connected" : "show.disconnected")],
    [translate("show.disk"), report.diskFull ? translate("show.full") : null],
  ];
  return [
    translate("show.head", { node: report.id, role: translate(`role.${view.role}`), term }),
    ...tableLines(rows.flatMap(([label, value]) => (value === null ? [] : [[label, value]]))),
  ];
}

export function logLines(translate: Translate, node: string, { view, entries }: NodeInspection): string[] {
  const { base, last } = view;
  const [first] = entries;
  if (first === undefined)
    return [base === 0 ? translate("log.empty", { node }) : translate("log.onlySnapshot", { node, base })];
  const rows = entries.map(({ index, term, kind, name }) => [
    String(index),
    String(term),
    translate(progressOf(index, view)),
    `${translate(`log.entry.${kind}`)} ${printable(name)}`,
  ]);
  const headings = [
    translate("log.index"),
    translate("table.currentTerm"),
    translate("log.status"),
    translate("log.entry"),
  ];
  return [translate("log.head", { node, first: first.index, last }), ...tableLines([headings, ...rows])];
}

function progressOf(index: number, { commit, applied }: NodeView): "log.applied" | "log.committed" | "log.uncommitted" {
  if (index <= applied) return "log.applied";
  return index <= commit ? "log.committed" : "log.uncommitted";
}
