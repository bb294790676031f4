/** Draws the runs of one schedule on a time axis of its own, from the oldest run to the next tick. */

import { formatInZone, formatSpan } from "../../../i18n/format.ts";
import type { RunReport, ScheduleDetail } from "../../../lib/operations/jobs/report.ts";
import { html, svg } from "./dom.ts";
import { language, t } from "./text.ts";

/** In percent of the axis. A short run would otherwise be invisible. */
const MARK_WIDTH = 1.2;
const HEIGHT = 18;

/** Times are in the schedule's zone, and `graft job trigger --due-at` reads them. */
const dateAndTime = (wallMs: number, timeZone: string | undefined): string =>
  formatInZone(wallMs, timeZone).replace(".000", "");

export const tickText = ({ dueMs }: RunReport, timeZone: string | undefined): string =>
  t("jobs.tick", { time: dateAndTime(dueMs, timeZone) });

function runText(run: RunReport, nowMs: number, timeZone: string | undefined): string {
  const { startedMs, endedMs, outcome, runner, error } = run;
  const span = formatSpan(Math.max(0, (endedMs ?? nowMs) - startedMs), language);
  const started = t("jobs.started", { time: dateAndTime(startedMs, timeZone) });
  return [tickText(run, timeZone), started, t(`jobs.${outcome}`), runner, span, error].filter(Boolean).join(" · ");
}

export function runsAxis({ runs, nextMs, timeZone }: ScheduleDetail, nowMs: number, isPaused: boolean): HTMLElement {
  const times = [nowMs, ...(isPaused ? [] : [nextMs]), ...runs.map(({ startedMs }) => startedMs)];
  const fromMs = Math.min(...times);
  const untilMs = Math.max(...times);
  const percentAt = (ms: number): number => ((100 - MARK_WIDTH) * (ms - fromMs)) / Math.max(1, untilMs - fromMs);
  const mark = (kind: string, startMs: number, endMs: number, title: string): SVGElement => {
    const width = Math.max(MARK_WIDTH, percentAt(endMs) - percentAt(startMs));
    // A failure is taller, so that colour is not its only sign.
    const y = kind === "failed" ? 0 : 4;
    const place = { x: `${percentAt(startMs)}%`, y, width: `${width}%`, height: HEIGHT - 2 * y, rx: 2 };
    return svg("rect", { class: kind, ...place }, svg("title", {}, title));
  };
  const next = isPaused
    ? t("jobs.noTick")
    : t(nextMs < nowMs ? "jobs.due" : "jobs.next", { time: dateAndTime(nextMs, timeZone) });
  const failed = runs.filter(({ outcome }) => outcome === "failed").length;
  const now = `${percentAt(nowMs) + MARK_WIDTH / 2}%`;
  const axis = svg(
    "svg",
    { height: HEIGHT, role: "img", "aria-label": t("jobs.runs", { count: runs.length, failed }) },
    svg("line", { x1: now, x2: now, y1: 0, y2: HEIGHT }),
    !isPaused && mark("upcoming", nextMs, nextMs, next),
    ...runs
      .toReversed()
      .map((run) => mark(run.outcome, run.startedMs, run.endedMs ?? nowMs, runText(run, nowMs, timeZone))),
  );
  const first = runs.length === 0 ? t("jobs.noRuns") : dateAndTime(fromMs - (fromMs % 1000), timeZone);
  const ends = html("p", { class: "card-head note" }, html("span", {}, first), html("span", {}, next));
  return html("div", { class: "runs" }, runs.length > 0 && axis, ends);
}
