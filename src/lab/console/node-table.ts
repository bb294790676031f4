/**
 * Lays out the live table of nodes as lines of spans. The functions are pure. The lines never exceed the width or the
 * height of the terminal, so drawing them never scrolls.
 */

import { formatBytes, formatSpan } from "../../i18n/format.ts";
import { type NumberFormat, SHORT_NUMBERS, WHOLE_NUMBERS } from "../../i18n/large-numbers.ts";
import type { Translate } from "../../i18n/messages.ts";
import { padEndTo, padStartTo, textWidth } from "../../i18n/text-width.ts";
import type { RoleName } from "../../lib/raft/core/effect.ts";
import type { NodeReport } from "../../lib/raft/driver/report.ts";
import { clipSpans, type Span, type Style, span, spansWidth } from "../cluster/text/span.ts";

/** `noAnswer` means that the node's latest report is overdue. Its previous report is still shown, dimmed. */
export type NodeRowStatus = "starting" | "answering" | "noAnswer" | "hung" | "down";

export interface NodeRow {
  readonly id: string;
  /** Absent if the cluster has no sites. */
  readonly site?: string | undefined;
  readonly status: NodeRowStatus;
  /** Null until the first report after the node's start. */
  readonly report: Pick<
    NodeReport,
    | "role"
    | "term"
    | "leader"
    | "connected"
    | "heartbeats"
    | "lastContactMs"
    | "commitIndex"
    | "appliedIndex"
    | "logBytes"
    | "snapshotIndex"
  > | null;
}

export interface TableContent {
  readonly name: string;
  readonly nats: string;
  readonly rows: readonly NodeRow[];
  readonly runningMs: number;
}

export interface TerminalSize {
  readonly columns: number;
  readonly rows: number;
}

const ROLE_STYLES: Readonly<Record<RoleName, Style>> = {
  leader: "green",
  candidate: "yellow",
  preCandidate: "yellow",
  follower: "plain",
  stopped: "red",
};

const NONE = "-";

/**
 * Returns a blank line, the cluster summary, a blank line, the headings and the nodes. The last row is left for the
 * cursor.
 */
export function nodeTableLines(translate: Translate, content: TableContent, size: TerminalSize): Span[][] {
  const available = Math.max(1, size.rows - 1);
  const { columns } = size;
  const summary = fitted(columns, (numbers) => [clusterLine(translate, content, numbers)]);
  const table = fitted(columns, (numbers) =>
    nodeLines(translate, content.rows, { columns, rows: available - 3 }, numbers),
  );
  return (available < 5 ? summary : [[], ...summary, [], ...table]).map((line) => clipSpans(line, columns - 1));
}

/** Shortens terms and indexes only if a line would otherwise be cut off. */
function fitted(columns: number, linesWith: (numbers: NumberFormat) => Span[][]): Span[][] {
  const whole = linesWith(WHOLE_NUMBERS);
  return whole.every((line) => spansWidth(line) < columns) ? whole : linesWith(SHORT_NUMBERS);
}

const clusterLine = (translate: Translate, content: TableContent, numbers: NumberFormat): Span[] => [
  span(content.name, "bold"),
  span("  "),
  ...clusterSummary(translate, content, numbers),
];

/** Returns the summary of the cluster, without its name. */
export function clusterSummary(
  translate: Translate,
  { nats, rows, runningMs }: Omit<TableContent, "name">,
  numbers: NumberFormat = WHOLE_NUMBERS,
): Span[] {
  const terms = rows.flatMap(({ report }) => report?.term ?? []);
  const leader = currentLeader(rows);
  // `terms` is empty if no node has reported yet.
  const texts = [
    translate("table.nodes", { size: rows.length }),
    translate("table.term", { term: terms.length === 0 ? NONE : numbers.term(Math.max(...terms)) }),
  ];
  return [
    span(`${texts.join("  ")}  `),
    leader === null
      ? span(translate("table.noLeader"), "yellow")
      : span(translate("table.leads", { node: leader }), "green"),
    span(`  ${formatSpan(runningMs, translate.language)}  ${nats}`, "dim"),
  ];
}

/** Returns the leader of the highest reported term. An isolated leader of an earlier term does not count. */
export function currentLeader(rows: readonly NodeRow[]): string | null {
  const term = Math.max(0, ...rows.flatMap(({ report }) => report?.term ?? []));
  const leads = ({ status, report }: NodeRow) =>
    status === "answering" && report?.role === "leader" && report.term === term;
  return rows.find(leads)?.id ?? null;
}

interface Cell {
  readonly text: string;
  readonly style: Style;
  readonly align: "start" | "end";
}

const cell = (text: string, style: Style = "plain"): Cell => ({ text, style, align: "start" });
const numberCell = (text: string, style: Style = "plain"): Cell => ({ text, style, align: "end" });

function nodeLines(
  translate: Translate,
  rows: readonly NodeRow[],
  available: TerminalSize,
  numbers: NumberFormat,
): Span[][] {
  const shown = rows.length + 1 <= available.rows ? rows : rows.slice(0, Math.max(0, available.rows - 2));
  const cells = [
    headings(translate, rows),
    ...shown.map((row) => nodeCells(translate, haveSites(rows) ? { ...row, site: row.site ?? NONE } : row, numbers)),
  ];
  const lines = aligned(cells, [0, ...(haveSites(rows) ? [0] : []), roleColumns(translate)], available.columns);
  const hidden = rows.length - shown.length;
  return hidden === 0 ? lines : [...lines, [span(translate("table.more", { count: hidden }), "dim")]];
}

const haveSites = (rows: readonly NodeRow[]): boolean => rows.some(({ site }) => site !== undefined);

export const headings = (translate: Translate, rows: readonly NodeRow[]): Cell[] => [
  cell(translate("table.node"), "dim"),
  ...(haveSites(rows) ? [cell(translate("table.site"), "dim")] : []),
  cell(translate("table.role"), "dim"),
  numberCell(translate("table.currentTerm"), "dim"),
  cell(translate("table.leader"), "dim"),
  numberCell(translate("table.heartbeats"), "dim"),
  numberCell(translate("table.lastContact"), "dim"),
  numberCell(translate("table.commit"), "dim"),
  numberCell(translate("table.applied"), "dim"),
  numberCell(translate("table.log"), "dim"),
  numberCell(translate("table.snapshot"), "dim"),
];

export function nodeCells(
  translate: Translate,
  { id, site, status, report }: NodeRow,
  numbers: NumberFormat = WHOLE_NUMBERS,
): Cell[] {
  const style = status === "answering" ? "plain" : "dim";
  const known = status === "down" ? null : report;
  const number = (value: number | undefined, format: (value: number) => string = String): Cell =>
    numberCell(value === undefined ? NONE : format(value), style);
  return [
    cell(id, known?.role === "leader" && status === "answering" ? "bold" : "plain"),
    ...(site === undefined ? [] : [cell(site)]),
    roleCell(translate, status, report),
    number(known?.term, numbers.term),
    cell(known?.leader ?? NONE, style),
    number(known?.heartbeats),
    contactCell(translate, known, style),
    number(known?.commitIndex, numbers.index),
    number(known?.appliedIndex, numbers.index),
    number(known?.logBytes, formatBytes),
    number(known?.snapshotIndex, numbers.index),
  ];
}

function roleCell(translate: Translate, status: NodeRowStatus, report: NodeRow["report"]): Cell {
  if (status === "down") return cell(translate("table.down"), "red");
  if (status === "noAnswer") return cell(translate("table.noAnswer"), "red");
  if (status === "hung") return cell(translate("table.hung"), "red");
  if (report === null) return cell(translate("table.starting"), "dim");
  return cell(translate(`role.${report.role}`), ROLE_STYLES[report.role]);
}

function contactCell(translate: Translate, report: NodeRow["report"], style: Style): Cell {
  if (report?.connected === false) return numberCell(translate("table.noNats"), "red");
  const contactMs = report?.lastContactMs ?? null;
  return numberCell(contactMs === null ? NONE : formatSpan(contactMs, translate.language), style);
}

/** Returns a width that fits every role, so that the columns do not move when roles change. */
const roleColumns = (translate: Translate): number =>
  Math.max(
    ...(["follower", "preCandidate", "candidate", "leader"] as const).map((role) =>
      textWidth(translate(`role.${role}`)),
    ),
  );

/** Aligns the cells. They are two spaces apart if the terminal is wide enough, and one otherwise. */
function aligned(rows: readonly (readonly Cell[])[], columnsMin: readonly number[], columnsMax: number): Span[][] {
  const count = Math.max(0, ...rows.map((row) => row.length));
  const widths = Array.from({ length: count }, (_, column) =>
    Math.max(columnsMin[column] ?? 0, ...rows.map((row) => textWidth(row[column]?.text ?? ""))),
  );
  const apart = widths.reduce((sum, width) => sum + width, 2 * (count - 1)) < columnsMax ? "  " : " ";
  const gap = (column: number): Span[] => (column === 0 ? [] : [span(apart)]);
  return rows.map((row) => row.flatMap((part, column) => [...gap(column), padded(part, widths[column] ?? 0)]));
}

const padded = ({ text, style, align }: Cell, columns: number): Span =>
  span(align === "start" ? padEndTo(text, columns) : padStartTo(text, columns), style);
