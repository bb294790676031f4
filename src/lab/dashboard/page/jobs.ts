/**
 * Shows the schedules and shards of all namespaces as they are now. The node sends only the first few, and a
 * filter finds the others.
 */
import { formatSpan } from "../../../i18n/format.ts";
import {
  type DetailedSchedule,
  type GroupReport,
  type JobName,
  type JobsView,
  OVERDUE_MS,
  type OwnedShards,
} from "../../../lib/operations/jobs/report.ts";
import type { Context, View } from "./context.ts";
import { type Child, html, KeyedChildren, label, rebuild, set, setText } from "./dom.ts";
import { filterField } from "./fields.ts";
import { runsAxis, tickText } from "./job-runs.ts";
import { language, t } from "./text.ts";

const MARKS = ["succeeded", "failed", "running", "upcoming", "now"] as const;

const tag = (text: string, isBad = false): HTMLElement => html("span", { class: isBad ? "tag bad" : "tag" }, text);

const title = ({ namespace, name }: JobName, note: string, ...tags: Child[]): Child[] => [
  namespace !== "default" && tag(namespace),
  html("code", {}, name),
  html("small", {}, note),
  ...tags,
];

function scheduleTitle(schedule: DetailedSchedule): Child[] {
  const { detail, hasFailed, overdueMs, isPaused } = schedule;
  if (detail === null) return title(schedule, "", tag(t("jobs.damaged"), true));
  return title(
    schedule,
    typeof detail.times === "string" ? detail.times : t("jobs.every", { span: formatSpan(detail.times, language) }),
    hasFailed && tag(t("jobs.failed"), true),
    overdueMs > OVERDUE_MS && tag(t("jobs.overdue", { span: formatSpan(overdueMs, language) }), true),
    isPaused && tag(t("jobs.paused")),
    detail.runs[0]?.outcome === "running" && tag(t("jobs.running")),
  );
}

/** The parts are rebuilt apart, so that an error stays selected while the axis moves. */
function scheduleRow() {
  const head = html("p", { class: "job-title" });
  const axis = html("div");
  const error = html("p");
  return {
    element: html("li", { class: "job" }, head, axis, error),
    show(schedule: DetailedSchedule, nowMs: number): void {
      const { detail, isPaused, hasFailed } = schedule;
      rebuild(head, schedule, () => scheduleTitle(schedule));
      rebuild(axis, [schedule, nowMs], () => [detail && runsAxis(detail, nowMs, isPaused)]);
      const failure = detail?.runs.find(({ outcome }) => outcome === "failed");
      set(error, { class: hasFailed ? "job-error red" : "job-error dim", hidden: failure === undefined });
      setText(
        error,
        failure ? `${tickText(failure, detail?.timeZone)} · ${failure.runner} · ${detail?.error ?? ""}` : "",
      );
    },
  };
}

const shareRow = ({ client, count, shards }: OwnedShards): HTMLElement =>
  html(
    "p",
    { class: client === null ? "share red" : "share" },
    client === null ? html("span", {}, t("jobs.noOwner")) : html("code", {}, client),
    html("b", {}, String(count)),
    html("small", {}, shards),
  );

function groupRow(group: GroupReport): HTMLElement {
  const { shards, unserved, failing, shares, failures } = group;
  const hidden = shares.reduce((left, { count }) => left - count, shards);
  const tags = [
    unserved > 0 && tag(t("jobs.unserved", { count: unserved }), true),
    failing > 0 && tag(t("jobs.failing", { count: failing }), true),
  ];
  return html(
    "li",
    { class: "job" },
    html("p", { class: "job-title" }, ...title(group, t("jobs.shardCount", { count: shards }), ...tags)),
    ...shares.map(shareRow),
    hidden > 0 && html("small", {}, t("store.others", { count: hidden })),
    ...failures.map(({ shard, error }) => html("p", { class: "job-error red" }, `${shard} · ${error}`)),
  );
}

function noteOf(view: JobsView | null): string {
  if (view === null) return t("jobs.unknown");
  const total = view.totals.schedules + view.totals.shards;
  const shown = view.groups.reduce((sum, { shards }) => sum + shards, view.schedules.length);
  return total === 0 ? t("jobs.none") : shown < total ? t("jobs.more") : "";
}

export function jobsView({ model, act, toast }: Context): View {
  const filter = filterField("jobs.filter", toast, (text) => act({ type: "jobs", filter: text }));
  const schedules = html("ul", { id: "schedules" });
  const groups = html("ul", { id: "shards" });
  const scheduleTotals = html("small");
  const shardTotals = html("small");
  const note = html("p", { class: "note" });
  const legend = MARKS.map((kind) => html("li", {}, html("i", { class: kind }), label(`jobs.${kind}`)));
  const rows = new KeyedChildren(schedules, scheduleRow);
  const scheduleSection = html(
    "div",
    {},
    html("h3", {}, label("jobs.schedules"), " ", scheduleTotals),
    html("ul", { class: "legend" }, ...legend),
    schedules,
  );
  const shardSection = html("div", {}, html("h3", {}, label("jobs.shards"), " ", shardTotals), groups);

  return {
    element: html(
      "div",
      { id: "jobs" },
      filter,
      note,
      html("div", { class: "job-lists" }, scheduleSection, shardSection),
    ),
    show() {
      if (model.jobs === null) return;
      const { view } = model.jobs;
      // All pages share one filter.
      if (document.activeElement !== filter) filter.value = model.jobs.filter;
      setText(note, noteOf(view));
      set(scheduleSection, { hidden: !view?.schedules.length });
      set(shardSection, { hidden: !view?.groups.length });
      if (view === null) return;
      setText(scheduleTotals, t("jobs.scheduleTotals", view.totals));
      setText(shardTotals, t("jobs.shardTotals", view.totals));
      rows.update(Object.entries(view.schedules), (row, schedule) => row.show(schedule, view.atMs));
      rebuild(groups, view.groups, () => view.groups.map(groupRow));
    },
  };
}
