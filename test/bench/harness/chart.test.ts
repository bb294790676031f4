import { describe, expect, test } from "vitest";
import { drawPng, drawSvg } from "../../../bench/harness/chart.ts";
import { benchTranslatorFor } from "../../../bench/harness/messages.ts";
import { type Curve, distributionOf, linesOf, type Picture } from "../../../bench/harness/picture.ts";
import { BenchRecorder } from "../../../bench/harness/record.ts";

const draw = (picture: Picture): string => drawSvg(picture, benchTranslatorFor("en"));
const PNG = [0x89, 0x50, 0x4e, 0x47];
const many = Array.from({ length: 10_000 }, (_, place) => 1 + place / 100);

const PICTURES: readonly Picture[] = [
  {
    type: "distribution",
    title: "Ten thousand",
    unit: "ms",
    curves: Array.from({ length: 10 }, (_, curve) => distributionOf(`curve ${curve}`, many)),
    marks: [{ name: "printed", x: 35, y: 50 }],
  },
  {
    type: "lines",
    title: "Rate by size",
    xName: "outstanding",
    yName: "commits/s",
    xLog: true,
    curves: [
      {
        name: "3 nodes",
        points: [
          [1, 1000],
          [16, 9000],
          [1024, 70_000],
        ],
      },
    ],
  },
  {
    type: "bars",
    title: "CPU",
    unit: "% of a core",
    bars: [
      { name: "idle", value: 2.5 },
      { name: "a hundred writes a second", value: 40 },
    ],
  },
];

describe("a chart", () => {
  test("with many bars has a label for each bar", () => {
    const bars = Array.from({ length: 40 }, (_, at) => ({ name: `bar ${at}`, value: at }));
    const svg = draw({ type: "bars", title: "Many", unit: "ms", bars });
    expect(svg.match(/>bar \d+</g)).toHaveLength(40);
  });

  test.each(PICTURES)("of type $type is drawn as an SVG with its labels, and as a PNG", async (picture) => {
    const svg = draw(picture);
    const png = (await drawPng(svg)) ?? [];
    expect(svg.startsWith("<svg ")).toBe(true);
    expect(svg).toContain(picture.title);
    for (const { name } of picture.type === "bars" ? picture.bars : picture.curves) expect(svg).toContain(`>${name}<`);
    expect(svg).not.toContain("NaN");
    expect(svg.length).toBeLessThan(60_000);
    expect([...png.slice(0, 4)]).toEqual(PNG);
    expect(png.length).toBeGreaterThan(5_000);
  });

  test("wraps a name that is too long for one line of the legend", () => {
    const curves = [distributionOf("word ".repeat(30), [1])];
    expect(draw({ type: "distribution", title: "Long", unit: "ms", curves }).match(/>word/g)).toHaveLength(2);
  });

  test("escapes markup in names, and has finite coordinates even if all samples are 0", () => {
    const svg = draw({ type: "distribution", title: "a & b", unit: "ms", curves: [distributionOf("<b>", [0, 0])] });
    expect(svg).not.toMatch(/<b>|a & b|NaN|Infinity/);
  });
});

describe("the points of a chart", () => {
  test("for a large distribution are fewer than 130, run from the smallest sample to the largest, and include the tail", () => {
    const { points } = distributionOf("x", many);
    expect(points.length).toBeLessThan(130);
    expect(points[0]).toEqual([1, 0.01]);
    expect(points.at(-1)).toEqual([100.99, 100]);
    expect(points.at(-2)?.[0]).toBeCloseTo(100.98, 2);
    for (const [place, [x, y]] of points.entries()) {
      expect(x).toBeGreaterThanOrEqual(points[place - 1]?.[0] ?? 0);
      expect(y).toBeGreaterThan(points[place - 1]?.[1] ?? 0);
    }
  });

  test("for a single sample are one point at 100%", () => {
    expect(distributionOf("x", [5]).points).toEqual([[5, 100]]);
  });

  test("for results that have an x position are joined into lines, sorted by x", () => {
    const record = new BenchRecorder();
    for (const x of [16, 1]) record.rate(`r${x}`, "c/s", x * 10, { better: "more", place: { line: "3", x } });
    record.rate("elsewhere", "c/s", 7, { better: "more" });
    const curves = linesOf(record.recorded, (one) => ("rate" in one ? one.rate : null));
    expect(curves).toEqual([
      {
        name: "3",
        points: [
          [1, 10],
          [16, 160],
        ],
      },
    ]);
  });
});

describe("the panels of a chart", () => {
  const curveOf = (group: string, name: string): Curve => ({
    group,
    name,
    points: [
      [1, 10],
      [2, 20],
    ],
  });
  const lines = (curves: Curve[], isUnordered = false): Picture => ({
    type: "lines",
    title: "",
    xName: "x axis",
    yName: "",
    isUnordered,
    curves,
  });
  /** Returns the entries of each panel's legend. A legend follows the name of its x axis. */
  const legendsOf = (svg: string) =>
    svg
      .split(">x axis<")
      .slice(1)
      .map((panel) =>
        Array.from(panel.matchAll(/<polyline points="[^"]*"([^>]*)>\n<text[^>]*>(line \d+)</g), ([, style, name]) => ({
          style,
          name,
        })),
      );

  test("each show one case, and a line has the same style in all of them", () => {
    const cases = ["crash", "kill", "pause", "isolate", "close", "transfer"];
    const svg = draw(lines(cases.flatMap((group) => [3, 5, 7, 9].map((nodes) => curveOf(group, `line ${nodes}`)))));
    const legends = legendsOf(svg);
    expect(new Set(legends[0]?.map(({ style }) => style)).size).toBe(4);
    expect(legends).toEqual(cases.map(() => legends[0]));
    for (const heading of cases) expect(svg.split(`>${heading}<`)).toHaveLength(2);
  });

  test.each([
    [false, [21, 4]],
    [true, [7, 7, 7, 4]],
  ])("never hold two lines that look the same (dots without lines: %s)", (isUnordered, sizes) => {
    const curves = Array.from({ length: 25 }, (_, at) => curveOf("crash", `line ${at}`));
    const legends = legendsOf(draw(lines(curves, isUnordered)));
    expect(legends.map((legend) => new Set(legend.map(({ style }) => style)).size)).toEqual(sizes);
  });
});
