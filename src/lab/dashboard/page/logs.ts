/** Shows the ends of all logs side by side, as in the figures of the Raft paper. */
import type { PlainPageKey } from "../../../i18n/page-messages.ts";
import type { NodeView } from "../../../lib/raft/ports/trace.ts";
import { type NodeAt, shownTermAt } from "../history.ts";
import type { ShownEntry } from "../replay/format.ts";
import type { View } from "./context.ts";
import { html, label, rebuild, set, termClass } from "./dom.ts";
import { quorumText } from "./members-text.ts";
import { shownLeaderOf } from "./model.ts";
import { roleName, stateClass } from "./ring-nodes.ts";
import { t } from "./text.ts";

export interface LogsSource {
  entry(index: number, term: number): ShownEntry | undefined;
  isAttached(): boolean;
  /** The highest index that any log will reach. */
  lastIndex(): number;
  hasSnapshots(): boolean;
  /** Whether the cells need room to name a change of the members. */
  hasWideCells?(): boolean;
  /** The legend's note on how a cell shows its term. */
  readonly termNote: PlainPageKey;
}

const CELL_PX = 48;
const WIDE_CELL_PX = 64;
const HEADING_PX = 110;
const COLUMNS_MIN = 4;

/**
 * Chooses about `count` indexes: the end of each log, the ends of snapshots that a node lags behind, and then the
 * newest entries. Null stands for indexes that are left out.
 */
export function columnsOf(views: readonly NodeView[], count: number): (number | null)[] {
  const ends = views.map(({ last }) => last);
  const shortest = Math.min(...ends);
  const longest = Math.max(count, ...ends);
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
  if (view?.isPartial) return { classes: "unknown" };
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
    term !== undefined && html("b", {}, String(term)),
    term !== undefined && html("small", {}, text),
  );

export function logsView(source: LogsSource): View {
  const table = html("table", { id: "logs" });
  const sample = (classes: string, key: PlainPageKey) =>
    html("li", {}, html("i", { class: `entry ${classes}` }), label(key));
  const snapshotSample = sample("snapshot", "logs.snapshot");
  const legend = html(
    "ul",
    { class: "legend" },
    sample("term-1 uncommitted", "logs.uncommitted"),
    sample("term-1 committed", "logs.committed"),
    sample("term-1 applied", "logs.applied"),
    sample("term-1 uncommitted conflict", "logs.conflict"),
    snapshotSample,
    html("li", {}, label(source.termNote)),
  );
  const element = html("div", {}, table, legend);
  let cellsPx = 8 * CELL_PX;
  new ResizeObserver(([entry]) => {
    if (entry?.contentRect.width) cellsPx = entry.contentRect.width - HEADING_PX;
  }).observe(element);

  const headingOf = (node: NodeAt) => ({
    id: node.id,
    role: roleName(node, source.isAttached()),
    commit: node.view === null || node.view.isPartial ? "" : t("logs.position", { commit: node.view.commit }),
    classes: stateClass(node),
  });

  return {
    element,
    show({ nodes }) {
      set(snapshotSample, { hidden: !source.hasSnapshots() });
      const leader = shownLeaderOf(nodes)?.view ?? null;
      const count = Math.floor(cellsPx / (source.hasWideCells?.() ? WIDE_CELL_PX : CELL_PX));
      const columns = columnsOf(
        nodes.flatMap(({ view }) => view ?? []),
        Math.max(COLUMNS_MIN, Math.min(count, source.lastIndex())),
      );
      const rows = nodes.map((node) => ({
        ...headingOf(node),
        cells: columns.map((index) => cellOf(source, node.view, leader, index)),
      }));
      rebuild(table, [columns, rows], () => [
        html(
          "thead",
          {},
          html(
            "tr",
            {},
            ...[t("logs.index"), ...columns].map((text) => html("th", { scope: "col" }, String(text ?? "…"))),
          ),
        ),
        html(
          "tbody",
          {},
          ...rows.map(({ id, role, commit, classes, cells }) =>
            html(
              "tr",
              { class: classes, "data-node": id },
              html("th", { scope: "row", title: id }, html("b", {}, id), ` ${role}`, html("small", {}, commit)),
              ...cells.map((cell) => html("td", {}, cellElement(cell))),
            ),
          ),
        ),
      ]);
    },
  };
}
