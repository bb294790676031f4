/**
 * The SVG elements of the charts that `graft timing` and `graft bench` write. An installed package
 * has no library for charts.
 */

export const CHART_WIDTH = 860;
export const CHART_FONT = "DejaVu Sans";

/** The palette of Okabe and Ito, which colour-blind readers can tell apart. */
export const CHART_COLORS = {
  blue: "#0072b2",
  red: "#d55e00",
  green: "#009e73",
  purple: "#cc79a7",
  skyBlue: "#56b4e9",
  orange: "#e69f00",
  black: "#000000",
} as const;

export type SvgAttributes = Readonly<Record<string, string | number>>;
export type SvgPoint = readonly [x: number, y: number];

export const escaped = (text: string): string =>
  text.replace(/[<>&"]/g, (character) => `&#${character.charCodeAt(0)};`);

/** Numbers are coordinates, for which a tenth of a pixel is enough. */
const attributeValue = (value: string | number): string =>
  typeof value === "number" ? String(Math.round(value * 10) / 10) : escaped(value);

const attributeList = (attributes: SvgAttributes): string =>
  Object.entries(attributes)
    .map(([name, value]) => ` ${name}="${attributeValue(value)}"`)
    .join("");

export const svgText = (x: number, y: number, text: string, style: SvgAttributes = {}): string =>
  `<text${attributeList({ x, y, ...style })}>${escaped(text)}</text>`;

export const svgBox = (x: number, y: number, width: number, height: number, fill: string): string =>
  `<rect${attributeList({ x, y, width, height, fill })}/>`;

export const svgDot = ([cx, cy]: SvgPoint, fill: string): string =>
  `<circle${attributeList({ cx, cy, r: 3.5, fill })}/>`;

export function svgLine(points: readonly SvgPoint[], stroke: string, style: SvgAttributes = {}): string {
  const coordinates = points.map((point) => point.map(attributeValue).join(",")).join(" ");
  return `<polyline${attributeList({ points: coordinates, fill: "none", stroke, ...style })}/>`;
}

/** Returns the file of a chart, with a white background and the title at the top. */
export function svgChart(title: string, height: number, elements: readonly string[]): string {
  const root = { width: CHART_WIDTH, height, "font-family": `${CHART_FONT}, sans-serif`, "font-size": 12 };
  return [
    `<svg xmlns="http://www.w3.org/2000/svg"${attributeList(root)}>`,
    svgBox(0, 0, CHART_WIDTH, height, "#fff"),
    svgText(20, 28, title, { "font-size": 15 }),
    ...elements,
    "</svg>\n",
  ].join("\n");
}
