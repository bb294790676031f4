/** Charts the last minutes of commits, commit latency, sync time and heartbeat gaps with uPlot. */
import uPlot from "uplot";
import type { Sample } from "../protocol.ts";
import { type ChartPoint, lonePositions, pointsOf } from "./chart-points.ts";
import type { Context, View } from "./context.ts";
import { html, label, setText } from "./dom.ts";
import { clockTime, t } from "./text.ts";

const NAMES = ["commits", "commit", "sync", "heartbeatGap"] as const;
type Name = (typeof NAMES)[number];

const SPAN_MIN_S = 30;
/** The latest sample stands for the present for this long. Any other value is shown with its time. */
const CURRENT_MS = 3000;

function valuesOf(name: Name, sample: Sample | null): readonly [mean: number | null, max: number | null] {
  if (sample === null) return [null, null];
  return name === "commits" ? [sample.commitsPerSecond, null] : (sample[name] ?? [null, null]);
}

function summaryOf(name: Name, sample: Sample | null): string {
  const [mean, max] = valuesOf(name, sample);
  if (mean === null) return t("charts.none");
  return max === null ? String(mean) : t("charts.values", { mean: mean.toFixed(1), max: max.toFixed(1) });
}

/** A canvas cannot use the style sheet, so the plot's element carries the colours as its own properties. */
function optionsFor(element: HTMLElement, onCursor: () => void): uPlot.Options {
  const style = getComputedStyle(element);
  const line = { stroke: () => style.outlineColor, width: 1 };
  const axis = { stroke: () => style.color, font: `11px ${style.fontFamily}`, grid: line, ticks: { show: false } };
  const stroke = () => style.caretColor;
  const filter = (plot: uPlot, series: number) => lonePositions(Array.from(plot.data[series] ?? []));
  return {
    width: element.clientWidth,
    height: element.clientHeight,
    padding: [8, 12, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false, y: false }, points: { show: false } },
    hooks: { setCursor: [onCursor] },
    scales: {
      x: { time: false, range: (_, min, max) => [min ?? 0, Math.max(max ?? 0, (min ?? 0) + SPAN_MIN_S)] },
      y: { range: (_, __, max) => [0, Math.max(1, max ?? 0) * 1.15] },
    },
    axes: [
      {
        ...axis,
        size: 22,
        gap: 2,
        space: 56,
        incrs: [5, 10, 30, 60, 300, 3600],
        values: (_, ticks) => ticks.map((tick) => clockTime(tick * 1000)),
      },
      { ...axis, size: 44, gap: 4, space: 24 },
    ],
    series: [
      {},
      { stroke, width: 2, points: { show: false, filter, size: 6, fill: stroke } },
      { stroke, width: 1, dash: [3, 3], points: { show: false, filter, size: 6, fill: "transparent" } },
    ],
  };
}

function chart(name: Name) {
  const summary = html("span");
  const canvas = html("div", { class: "plot" });
  const caption = html("figcaption", {}, html("b", {}, label(`charts.${name}`)), summary);
  let plot: uPlot | null = null;
  let drawn: readonly Sample[] = [];
  let points: readonly ChartPoint[] = [];
  let current: Sample | undefined;
  let colour = "";

  function summarize(): void {
    const hovered = points[plot?.cursor.idx ?? -1];
    const point = hovered ?? points.findLast(({ sample }) => valuesOf(name, sample)[0] !== null);
    const values = summaryOf(name, point?.sample ?? null);
    const needsTime = point !== undefined && point.sample !== current;
    setText(summary, needsTime ? t("charts.valuesAt", { values, time: clockTime(point.atMs) }) : values);
  }

  function show(samples: readonly Sample[], nowMs: number): void {
    const { clientWidth: width, clientHeight: height } = canvas;
    plot ??= new uPlot(optionsFor(canvas, summarize), [[], [], []], canvas);
    if (plot.width !== width || plot.height !== height) plot.setSize({ width, height });
    const { color } = getComputedStyle(canvas);
    if (samples !== drawn || color !== colour) {
      points = pointsOf(samples);
      const series = (at: 0 | 1) => points.map(({ sample }) => valuesOf(name, sample)[at]);
      plot.setData([points.map(({ atMs }) => atMs / 1000), series(0), series(1)]);
    }
    drawn = samples;
    current = samples.findLast(({ atMs }) => nowMs - atMs < CURRENT_MS);
    colour = color;
    summarize();
  }

  return { element: html("figure", { "data-chart": name }, caption, canvas), show };
}

export function chartsView({ model }: Context): View {
  const charts = NAMES.map(chart);
  const grid = html("div", { class: "columns" }, ...charts.map(({ element }) => element));
  return {
    element: html("div", { id: "charts" }, grid, html("p", { class: "note" }, label("charts.note"))),
    show() {
      const nowMs = model.isObserving ? model.latestMs : Number.POSITIVE_INFINITY;
      for (const { show } of charts) show(model.samples, nowMs);
    },
  };
}
