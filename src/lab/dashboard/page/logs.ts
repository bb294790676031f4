/** Shows the ends of all logs side by side, as in the figures of the Raft paper. */
import type { PlainPageKey } from "../../../i18n/page-messages.ts";
import type { NodeView } from "../../../lib/operations/diagnostics/trace/views.ts";
import type { LogPosition } from "../../../lib/raft/core/types.ts";
import { type NodeAt, shownTermAt } from "../history.ts";
import type { AppliedState, ShownEntry } from "../replay/format.ts";
import { appliedStateElement, cutToColumn } from "./applied-state.ts";
import type { View } from "./context.ts";
import { html, label, rebuild, set, setText, termClass } from "./dom.ts";
import { quorumText } from "./members-text.ts";
import { shownLeaderOf } from "./model.ts";
import { roleName, stateClass } from "./ring-nodes.ts";
import { isLargeTerm, shortIndex, shortIndexInText, shortTerm, tooltipFor } from "./short-numbers.ts";
import { t } from "./text.ts";

/** The states stand in a narrow or a wide column beside the logs, or on a line below each log. */
export type StatePlace = "narrowColumn" | "wideColumn" | "below";

export interface LogsSource {
  entry(index: number, term: number): ShownEntry | undefined;
  isAttached(): boolean;
  /** The highest index that any log will reach. */
  lastIndex(): number;
  hasSnapshots(): boolean;
  /** Whether the cells need room to name a change of the members. */
  hasWideCells?(): boolean;
  /** Only a replay knows the state machine and the snapshot of each node. */
  readonly states?: {
    at(node: string, atMs: number): AppliedState | undefined;
    place(): StatePlace;
  };
}

const CELL_PX = 48;
const WIDE_CELL_PX = 64;
const HEADING_PX = 110;
const STATE_PX: Readonly<Record<StatePlace, number>> = { narrowColumn: 70, wideColumn: 140, below: 0 };
const COLUMNS_MIN = 4;

/**
 * Chooses about `count` indexes: the end of each log, the ends of snapshots that a node lags behind, and then the
 * newest entries. Null stands for indexes that are left out.
 */
export function columnsOf(views: readonly NodeView[], count: number): (number | null)[] {
  const ends = views.map(({ last }) => last);
  const longest = Math.max(count, ...ends);
  const shortest = Math.min(longest, ...ends);
  const bases = views.flatMap(({ base }) => (base > shortest && base < longest ? [base, base + 1] : []));
  const indexes = new Set<number>();
  const columns = () =>
    [...indexes]
      .sort((a, b) => a - b)
      .flatMap((index, at) => (at > 0 && !indexes.has(index - 1) ? [null, index] : [index]));
  const newest = Array.from({ length: count }, (_, back) => longest - back);
  for (const index of [longest, shortest, ...ends, ...bases, ...newest]) {
    if (index < 1 || indexes.has(index)) continue;
    indexes.add(index);
    if (columns().length > count) indexes.delete(index);
  }
  return columns();
}

interface Cell {
  readonly classes: string;
  readonly term?: number;
  readonly text?: string;
  readonly title?: string;
}

/** Returns the few words that fit into an entry's cell, and the longer text of its tooltip. */
function wordsOf(entry: ShownEntry | undefined): { readonly text: string; readonly detail: string } {
  if (entry === undefined) return { text: "", detail: "" };
  const { name, value, configuration } = entry;
  const kind = t(`entry.${entry.kind}`);
  if (configuration !== undefined) {
    const { type, node = "" } = configuration.change;
    return { text: t(`entry.members.${type}`, { node }), detail: `${kind} · ${quorumText(configuration)}` };
  }
  const assigned = value === undefined ? "" : ` = ${value}`;
  const text = entry.kind === "put" ? `${name.split("/").at(-1)}${assigned}` : kind;
  return { text, detail: `${kind} ${name}${assigned}`.trim() };
}

function cellOf(source: LogsSource, view: NodeView | null, leader: NodeView | null, index: number | null): Cell {
  if (index === null) return { classes: "gap" };
  if (view === null || index > view.last) return { classes: "empty" };
  if (index <= view.base) return { classes: "snapshot", title: t("logs.snapshot") };
  const term = shownTermAt(view, index);
  if (term === null) return { classes: "unknown" };
  const state = index <= view.applied ? "applied" : index <= view.commit ? "committed" : "uncommitted";
  // Beyond the leader's log, an entry of an older term can never be committed either.
  const leaderTerm = leader === null ? null : index > leader.last ? leader.term : shownTermAt(leader, index);
  const isConflict = leaderTerm !== null && leaderTerm !== term && view.term <= (leader?.term ?? 0);
  const { text, detail } = wordsOf(source.entry(index, term));
  const facts = [t("logs.entry", { index, term }), detail, t(`logs.${state}`)];
  return {
    classes: `${termClass(term)} ${state}${isConflict ? " conflict" : ""}`,
    term,
    text,
    title: [...facts, isConflict && t("logs.conflict")].filter(Boolean).join(" · "),
  };
}

const cellElement = ({ classes, term, text = "", title }: Cell): HTMLElement =>
  html(
    "div",
    { class: `entry ${classes}`, title: title ?? null },
    term !== undefined && html("b", { class: isLargeTerm(term) && "large" }, shortTerm(term)),
    term !== undefined && html("small", {}, text),
  );

interface Row {
  readonly id: string;
  readonly role: string;
  readonly commit: number | null;
  readonly classes: string;
  readonly cells: readonly Cell[];
  readonly keys: AppliedState["keys"];
  readonly snapshot: LogPosition | null;
  /** The number of leading cells that are merged into one, which names the snapshot. With 0, the heading names it. */
  readonly snapshotSpan: number;
}

const isColumn = (place: StatePlace | undefined): boolean => place === "narrowColumn" || place === "wideColumn";

/** The snapshot's name needs two columns, and would mislead if the log has kept entries that the snapshot covers. */
function snapshotSpanOf(view: NodeView | null, snapshot: LogPosition | null, columns: readonly (number | null)[]) {
  if (snapshot === null || snapshot.index !== view?.base) return 0;
  const span = columns.findLastIndex((index) => index !== null && index <= snapshot.index) + 1;
  return span < 2 ? 0 : span;
}

function indexHeading(index: number | null): HTMLElement {
  if (index === null) return html("th", { scope: "col" }, "…");
  const text = shortIndex(index);
  return html("th", { scope: "col", title: tooltipFor(text, String(index)) }, text);
}

function commitElement(commit: number | null): HTMLElement {
  if (commit === null) return html("small");
  const text = t("logs.position", { commit: shortIndexInText(commit) });
  return html("small", { title: tooltipFor(text, t("logs.position", { commit })) }, text);
}

/** Explains how terms and indexes are written. It spells out the newest ones, because a phone shows no tooltips. */
function notationOf(views: readonly NodeView[]): { readonly terms: string; readonly indexes: string } {
  const term = Math.max(0, ...views.map((view) => view.term));
  const index = Math.max(0, ...views.map(({ last }) => last));
  const example = isLargeTerm(term) ? term : 1;
  const short = shortIndex(index);
  return {
    terms: t("logs.termPrefix", { short: shortTerm(example), term: example }),
    indexes: short === String(index) ? "" : t("logs.shortIndex", { short, index }),
  };
}

function headElement(columns: readonly (number | null)[], statePlace: StatePlace | undefined): HTMLElement {
  return html(
    "tr",
    {},
    html("th", { scope: "col" }, t("logs.index")),
    ...columns.map(indexHeading),
    isColumn(statePlace) &&
      html("th", { scope: "col", class: `state-column${statePlace === "wideColumn" ? " wide" : ""}` }, t("logs.state")),
  );
}

function rowElements(row: Row, statePlace: StatePlace | undefined): HTMLElement[] {
  const { id, role, commit, classes, cells, keys, snapshot, snapshotSpan } = row;
  const snapshotName = snapshot === null ? "" : t("logs.snapshotEnd", { ...snapshot });
  const heading = html("th", { scope: "row", title: id }, html("b", {}, id), ` ${role}`, commitElement(commit));
  if (snapshot !== null && snapshotSpan === 0)
    heading.append(
      html("small", { class: "snapshot-end", title: snapshotName }, t("logs.snapshotShort", { ...snapshot })),
    );
  const log = html(
    "tr",
    { class: classes, "data-node": id },
    heading,
    snapshotSpan > 0 &&
      html(
        "td",
        { colspan: snapshotSpan },
        html("div", { class: "entry snapshot" }, html("span", { class: "snapshot-end" }, snapshotName)),
      ),
    ...cells.slice(snapshotSpan).map((cell) => html("td", {}, cellElement(cell))),
    isColumn(statePlace) && html("td", { "data-state-of": id }, appliedStateElement(keys && cutToColumn(keys))),
  );
  if (statePlace !== "below") return [log];
  const state = html(
    "tr",
    { class: "state-line" },
    html("th", { scope: "row" }, t("logs.stateOf", { node: id })),
    html("td", { colspan: cells.length, "data-state-of": id }, appliedStateElement(keys)),
  );
  return [log, state];
}

export function logsView(source: LogsSource): View {
  const table = html("table", { id: "logs" });
  const sample = (classes: string, key: PlainPageKey) =>
    html("li", {}, html("i", { class: `entry ${classes}` }), label(key));
  const snapshotSample = sample("snapshot", "logs.snapshot");
  const termNotation = html("li");
  const indexNotation = html("li", { hidden: true });
  const legend = html(
    "ul",
    { class: "legend" },
    sample("term-1 uncommitted", "logs.uncommitted"),
    sample("term-1 committed", "logs.committed"),
    sample("term-1 applied", "logs.applied"),
    sample("term-1 uncommitted conflict", "logs.conflict"),
    snapshotSample,
    indexNotation,
    termNotation,
  );
  const element = html("div", {}, table, legend);
  let cellsPx = 8 * CELL_PX;
  new ResizeObserver(([entry]) => {
    if (entry?.contentRect.width) cellsPx = entry.contentRect.width - HEADING_PX;
  }).observe(element);

  const headingOf = (node: NodeAt) => ({
    id: node.id,
    role: roleName(node, source.isAttached()),
    commit: node.view?.commit ?? null,
    classes: stateClass(node),
  });

  return {
    element,
    show({ nodes, atMs }) {
      set(snapshotSample, { hidden: !source.hasSnapshots() });
      const views = nodes.flatMap(({ view }) => view ?? []);
      const { terms, indexes } = notationOf(views);
      setText(termNotation, terms);
      setText(set(indexNotation, { hidden: indexes === "" }), indexes);
      const leader = shownLeaderOf(nodes)?.view ?? null;
      const { states } = source;
      const statePlace = states?.place();
      const roomPx = cellsPx - (statePlace === undefined ? 0 : STATE_PX[statePlace]);
      const count = Math.floor(roomPx / (source.hasWideCells?.() ? WIDE_CELL_PX : CELL_PX));
      const columns = columnsOf(views, Math.max(COLUMNS_MIN, Math.min(count, source.lastIndex())));
      const rows = nodes.map((node): Row => {
        const { keys = null, snapshot = null } = states?.at(node.id, atMs) ?? {};
        const cells = columns.map((index) => cellOf(source, node.view, leader, index));
        const snapshotSpan = snapshotSpanOf(node.view, snapshot, columns);
        return { ...headingOf(node), cells, keys, snapshot, snapshotSpan };
      });
      rebuild(table, [columns, rows, statePlace], () => [
        html("thead", {}, headElement(columns, statePlace)),
        html("tbody", {}, ...rows.flatMap((row) => rowElements(row, statePlace))),
      ]);
    },
  };
}
