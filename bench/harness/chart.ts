/**
 * Draws a picture as SVG, which needs no package, and converts that to PNG if the optional
 * packages for it are installed.
 */
import { createRequire } from "node:module";
import {
  CHART_COLORS,
  CHART_FONT,
  CHART_WIDTH,
  type SvgAttributes,
  type SvgPoint,
  svgBox,
  svgChart,
  svgDot,
  svgLine,
  svgText,
} from "../../src/cli/svg.ts";
import { textWidth } from "../../src/i18n/text-width.ts";
import { span, spansText } from "../../src/lab/cluster/text/span.ts";
import { wrapSpans } from "../../src/lab/console/wrap.ts";
import { codeOf } from "../../src/lib/errors.ts";
import { axisOfTicks, type ChartAxis, linearAxis, logAxis, shortFigure } from "./axis.ts";
import type { BenchTranslate } from "./messages.ts";
import { type CurvePicture, type Panel, panelsOf } from "./panels.ts";
import type { Curve, Picture } from "./picture.ts";

/** The rectangle in which the data is drawn, in pixels. */
interface Plot {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

const MARGIN = 20;
const ROW_HEIGHT = 18;
/** Text cannot be measured without its font, so this is a generous width of one column. */
const COLUMN_PIXELS = 7;
const CURVE_PLOT: Plot = { left: 70, right: CHART_WIDTH - 40, top: 80, bottom: 420 };
/** Each of several panels has a heading, and a plot this far below it. */
const PANEL = { firstTop: 60, plotOffset: 48, plotHeight: 200, gap: 28 };
/** The ticks and the name of the x axis take this much space below the plot. */
const X_AXIS_HEIGHT = 64;
const LEGEND = { strokeRight: MARGIN + 26, textLeft: MARGIN + 34 };
const BAR = { left: 420, top: 50, rowHeight: 30, thickness: 16, nameColumns: 62 };
/** The ranges of neighbouring lines stand this many pixels apart, so that they do not hide each other. */
const RANGE_SHIFT = { each: 5, total: 40 };
/** If the largest sample exceeds the smallest by this factor, the axis of a distribution is logarithmic. */
const LOG_FROM = 20;
const COLORS = Object.values(CHART_COLORS);
const DASHES = ["none", "7 4", "2 3"];
const GRID_COLOR = "#e2e2e2";
const CENTERED = { "text-anchor": "middle" };
const HEADING = { "font-size": 14 };
const HEADING_COLUMN_PIXELS = 8;
const RIGHT_ALIGNED = { "text-anchor": "end" };

/** `notes` say how the figures were measured, and stand at the bottom. */
export function drawSvg(picture: Picture, translate: BenchTranslate, notes: readonly string[] = []): string {
  const { elements, bottom } = picture.type === "bars" ? drawBars(picture) : drawPanels(picture, translate);
  const lines = notes.flatMap((note) => wrapped(note, (CHART_WIDTH - 2 * MARGIN) / COLUMN_PIXELS));
  const footer = lines.map((line, row) => svgText(MARGIN, bottom + 8 + row * ROW_HEIGHT, line, { fill: "#555" }));
  return svgChart(picture.title, bottom + 4 + lines.length * ROW_HEIGHT, [...elements, ...footer]);
}

/** Returns null if the packages are not installed. Their font has no Chinese characters. */
export async function drawPng(svg: string): Promise<Uint8Array | null> {
  try {
    const { Resvg } = await import("@resvg/resvg-js");
    const file = createRequire(import.meta.url).resolve("dejavu-fonts-ttf/ttf/DejaVuSans.ttf");
    const font = { fontFiles: [file], loadSystemFonts: false, defaultFontFamily: CHART_FONT };
    return new Resvg(svg, { font }).render().asPng();
  } catch (error) {
    if (["ERR_MODULE_NOT_FOUND", "MODULE_NOT_FOUND"].includes(codeOf(error))) return null;
    throw error;
  }
}

interface Drawing {
  readonly elements: readonly string[];
  readonly bottom: number;
}

const wrapped = (text: string, columns: number): string[] =>
  wrapSpans([span(text)], columns).map((row) => spansText(row, false));

const xOn = ({ left, right }: Plot, axis: ChartAxis, value: number): number =>
  left + (right - left) * axis.shareOf(value);
const yOn = ({ top, bottom }: Plot, axis: ChartAxis, value: number): number =>
  bottom - (bottom - top) * axis.shareOf(value);

/** The text of a tick is left out if it would run into the one before it. */
function drawXAxis(plot: Plot, axis: ChartAxis, name: string): string[] {
  const elements = [svgText((plot.left + plot.right) / 2, plot.bottom + 38, name, CENTERED)];
  let freeFrom = 0;
  for (const [value, text] of axis.ticks) {
    const x = xOn(plot, axis, value);
    const halfWidth = ((textWidth(text) + 1) * COLUMN_PIXELS) / 2;
    elements.push(svgBox(x - 0.5, plot.top, 1, plot.bottom - plot.top, GRID_COLOR));
    if (x - halfWidth < freeFrom) continue;
    elements.push(svgText(x, plot.bottom + 18, text, CENTERED));
    freeFrom = x + halfWidth;
  }
  return elements;
}

const drawYAxis = (plot: Plot, axis: ChartAxis, name: string): string[] => [
  svgText(MARGIN, plot.top - 20, name),
  ...axis.ticks.flatMap(([value, text]) => [
    svgBox(plot.left, yOn(plot, axis, value) - 0.5, plot.right - plot.left, 1, GRID_COLOR),
    svgText(plot.left - 8, yOn(plot, axis, value) + 4, text, RIGHT_ALIGNED),
  ]),
];

/** Ratios stand on a logarithmic axis, and their bars start at 1. */
function drawBars({ unit, isRatio = false, bars }: Extract<Picture, { type: "bars" }>): Drawing {
  const plot = { left: BAR.left, right: CHART_WIDTH - 60, top: BAR.top, bottom: BAR.top + bars.length * BAR.rowHeight };
  const base = isRatio ? 1 : 0;
  const axis = (isRatio ? logAxis : linearAxis)([base, ...bars.map(({ value }) => value).filter(Number.isFinite)]);
  const rows = bars.flatMap(({ name, value }, row) => {
    const middle = plot.top + (row + 0.5) * BAR.rowHeight;
    const ends = [base, Number.isFinite(value) ? value : base].map((end) => xOn(plot, axis, end));
    const from = Math.min(...ends);
    const to = Math.max(...ends);
    const lines = wrapped(name, BAR.nameColumns);
    const firstLineY = middle + 4 - 6.5 * (lines.length - 1);
    return [
      ...lines.map((line, at) => svgText(plot.left - 8, firstLineY + 13 * at, line, RIGHT_ALIGNED)),
      svgBox(from, middle - BAR.thickness / 2, to - from, BAR.thickness, CHART_COLORS.blue),
      svgText(to + 4, middle + 4, shortFigure(value)),
    ];
  });
  return { elements: [...drawXAxis(plot, axis, unit), ...rows], bottom: plot.bottom + X_AXIS_HEIGHT };
}

function axesOf(picture: CurvePicture): { readonly x: ChartAxis; readonly y: ChartAxis } {
  const points = picture.curves.flatMap(({ points }) => points);
  const xs = [...points, ...(picture.marks ?? []).map(({ x }) => [x])].map(([x = 0]) => x);
  if (picture.type === "distribution") {
    const isWide = Math.min(...xs) > 0 && Math.max(...xs) > LOG_FROM * Math.min(...xs);
    return { x: isWide ? logAxis(xs) : linearAxis(xs), y: linearAxis([100]) };
  }
  const ys = points.flatMap(([, y, upTo = y]) => [y, upTo]);
  const x = picture.xTicks === undefined ? (picture.xLog ? logAxis : linearAxis)(xs) : axisOfTicks(picture.xTicks);
  return { x, y: (picture.yLog ? logAxis : linearAxis)(ys) };
}

const colorOf = (style: number): string => COLORS[style % COLORS.length] ?? CHART_COLORS.black;

/** The colours repeat, so later curves are dashed. */
const strokeOf = (style: number): SvgAttributes => ({
  "stroke-width": 1.8,
  "stroke-dasharray": DASHES[Math.floor(style / COLORS.length) % DASHES.length] ?? "none",
});

function drawLegend(
  { picture: { curves, marks = [] }, styles }: Panel,
  top: number,
  translate: BenchTranslate,
): Drawing {
  const elements: string[] = [];
  let y = top;
  const addText = (left: number, text: string): void => {
    for (const line of wrapped(text, (CHART_WIDTH - MARGIN - left) / COLUMN_PIXELS)) {
      elements.push(svgText(left, y + 4, line));
      y += ROW_HEIGHT;
    }
  };
  for (const [at, { group, name }] of curves.entries()) {
    if (group !== undefined && group !== curves[at - 1]?.group) addText(MARGIN, group);
    const ends = [MARGIN, LEGEND.strokeRight].map((x): SvgPoint => [x, y]);
    elements.push(svgLine(ends, colorOf(styles[at] ?? 0), strokeOf(styles[at] ?? 0)));
    addText(LEGEND.textLeft, name);
  }
  if (marks.length > 0) {
    elements.push(svgDot([(MARGIN + LEGEND.strokeRight) / 2, y], CHART_COLORS.black));
    addText(LEGEND.textLeft, translate("chart.published"));
  }
  return { elements, bottom: y + 4 };
}

/** The panels stand below each other. They share the x axis, and each has its own y axis and legend. */
function drawPanels(picture: CurvePicture, translate: BenchTranslate): Drawing {
  // Dots that are not joined have no dashes, so only their colours tell them apart.
  const dashes = picture.type === "lines" && picture.isUnordered === true ? 1 : DASHES.length;
  const panels = panelsOf(picture, COLORS.length * dashes);
  const { x } = axesOf(picture);
  if (panels.length === 1 && panels[0] !== undefined) return drawCurves(panels[0], CURVE_PLOT, x, translate);
  const elements: string[] = [];
  let bottom = PANEL.firstTop - PANEL.gap;
  for (const panel of panels) {
    const headingY = bottom + PANEL.gap;
    const lines = wrapped(panel.heading, (CHART_WIDTH - 2 * MARGIN) / HEADING_COLUMN_PIXELS);
    const top = headingY + (lines.length - 1) * ROW_HEIGHT + PANEL.plotOffset;
    const drawing = drawCurves(panel, { ...CURVE_PLOT, top, bottom: top + PANEL.plotHeight }, x, translate);
    const heading = lines.map((line, row) => svgText(MARGIN, headingY + row * ROW_HEIGHT, line, HEADING));
    elements.push(...heading, ...drawing.elements);
    bottom = drawing.bottom;
  }
  return { elements, bottom };
}

function drawCurves(panel: Panel, plot: Plot, xAxis: ChartAxis, translate: BenchTranslate): Drawing {
  const { picture, styles } = panel;
  const axes = { x: xAxis, y: axesOf(picture).y };
  const pixelOf = (x: number, y: number): SvgPoint => [xOn(plot, axes.x, x), yOn(plot, axes.y, y)];
  const { curves, marks = [] } = picture;
  const isDistribution = picture.type === "distribution";
  const isUnordered = picture.type === "lines" && picture.isUnordered === true;

  /** The share of samples at or below x rises in steps, from 0 at the smallest sample. */
  const drawSteps = ({ points }: Curve, curve: number): string[] => {
    const corners = points.flatMap(([x, y], at) => [pixelOf(x, points[at - 1]?.[1] ?? 0), pixelOf(x, y)]);
    const style = styles[curve] ?? 0;
    return [svgLine(corners, colorOf(style), strokeOf(style))];
  };
  const drawLine = ({ points }: Curve, curve: number): string[] => {
    const style = styles[curve] ?? 0;
    const color = colorOf(style);
    const hasRanges = points.some(([, , upTo]) => upTo !== undefined);
    const gap = hasRanges ? Math.min(RANGE_SHIFT.each, RANGE_SHIFT.total / curves.length) : 0;
    const shifted = ([x, y]: SvgPoint): SvgPoint => [x + gap * (curve - (curves.length - 1) / 2), y];
    const dots = points.map(([x, y]) => shifted(pixelOf(x, y)));
    const ranges = points.flatMap(([x, y, upTo]) => {
      if (upTo === undefined) return [];
      const [endX, endY] = shifted(pixelOf(x, upTo));
      return [svgLine([shifted(pixelOf(x, y)), [endX, endY]], color), svgBox(endX - 4, endY - 0.75, 8, 1.5, color)];
    });
    const line = isUnordered ? [] : [svgLine(dots, color, strokeOf(style))];
    return [...ranges, ...line, ...dots.map((dot) => svgDot(dot, color))];
  };

  const legend = drawLegend(panel, plot.bottom + X_AXIS_HEIGHT, translate);
  const published = marks.flatMap(({ name, x, y }) => {
    const [dotX, dotY] = pixelOf(x, y);
    return [svgDot([dotX, dotY], CHART_COLORS.black), svgText(dotX, dotY - 7, name, { ...CENTERED, "font-size": 10 })];
  });
  return {
    elements: [
      ...drawXAxis(plot, axes.x, isDistribution ? picture.unit : picture.xName),
      ...drawYAxis(plot, axes.y, isDistribution ? translate("axis.share") : picture.yName),
      ...curves.flatMap(isDistribution ? drawSteps : drawLine),
      ...published,
      ...legend.elements,
    ],
    bottom: legend.bottom,
  };
}
