import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { objectLine } from "../../src/cli/terminal/json-lines.ts";
import { formatBytes, formatMoment, formatSpan, formatTime } from "../../src/i18n/format.ts";
import { clipText, padEndTo, padStartTo, printable, textWidth } from "../../src/i18n/text-width.ts";
import { clipSpans, span, spansText, spansWidth } from "../../src/lab/cluster/text/span.ts";
import { editDistance } from "../../src/lib/platform/edit-distance.ts";

describe("the width of a text", () => {
  test.each([
    ["", 0],
    ["leader", 6],
    ["领导者", 6],
    ["n1 领导者", 9],
    ["ＡＢ", 4],
    ["한국", 4],
    ["ひらカタ", 8],
    ["e\u0301", 1],
    ["😀", 2],
    ["👩‍💻", 2],
    ["𠀀", 2],
    ["，。（）", 8],
    ["→…", 2],
    ["\u200b\x1b", 0],
  ])("%j takes %i columns", (text, columns) => expect(textWidth(text)).toBe(columns));

  test("a clipped text fits, and is as long as it can be", () => {
    fc.assert(
      fc.property(fc.string({ unit: "grapheme" }), fc.nat(12), (text, columnsMax) => {
        const clipped = clipText(text, columnsMax);
        expect(text.startsWith(clipped)).toBe(true);
        expect(textWidth(clipped)).toBeLessThanOrEqual(columnsMax);
        const next = new Intl.Segmenter().segment(text).containing(clipped.length)?.segment;
        if (next !== undefined) expect(textWidth(clipped + next)).toBeGreaterThan(columnsMax);
      }),
    );
  });

  test("a padded text has the requested width, or its own width if that is greater", () => {
    fc.assert(
      fc.property(fc.string({ unit: "grapheme" }), fc.nat(20), (text, columns) => {
        expect(textWidth(padEndTo(text, columns))).toBe(Math.max(columns, textWidth(text)));
        expect(textWidth(padStartTo(text, columns))).toBe(Math.max(columns, textWidth(text)));
      }),
    );
  });
});

describe("a line of styled text", () => {
  test("is cut to the available columns, and ends with an ellipsis", () => {
    const line = [span("n1", "bold"), span("  领导者", "green")];
    expect(spansText(clipSpans(line, 10), false)).toBe("n1  领导者");
    expect(spansText(clipSpans(line, 9), false)).toBe("n1  领导…");
    expect(spansText(clipSpans(line, 8), false)).toBe("n1  领…");
    expect(spansText(clipSpans(line, 1), false)).toBe("…");
    expect(clipSpans(line, 0)).toEqual([]);
  });

  test("never takes more columns than allowed", () => {
    const spans = fc.array(fc.string({ unit: "grapheme" }).map((text) => span(text)));
    fc.assert(
      fc.property(spans, fc.nat(30), (line, columnsMax) => {
        expect(spansWidth(clipSpans(line, columnsMax))).toBeLessThanOrEqual(columnsMax);
      }),
    );
  });

  test("is coloured only when asked", () => {
    const line = [span("a"), span("b", "red")];
    expect(spansText(line, false)).toBe("ab");
    expect(spansText(line, true)).toBe("a\x1b[31mb\x1b[0m");
  });
});

test("user input is printed without control characters", () => {
  expect(printable("a\tb\x1b[0m\u009b")).toBe("a\\x09b\\x1b[0m\\x9b");
});

test("bidirectional controls are escaped, and right-to-left letters and joined emoji are not", () => {
  const controls = "\u061c\u200e\u200f\u202a\u202b\u202c\u202d\u202e\u2066\u2067\u2068\u2069\u2028";
  expect(printable(`a${controls}`)).toMatch(/^a\\u061c(\\u20[0-9a-f]{2}){12}$/);
  expect(printable("שלום 👩\u200d💻")).toBe("שלום 👩\u200d💻");
});

test("a JSON line holds no raw control character, and parses to the same text", () => {
  const key = "a\u202eb\u009b\x7f\n\\";
  const line = objectLine(0, "item", { key });
  expect(line).toBe(`${String.raw`{"at":0,"type":"item","key":"a\u202eb\u009b\u007f\n\\"}`}\n`);
  expect(JSON.parse(line).key).toBe(key);
});

test.each([
  [0, "0 ms"],
  [12.4, "12 ms"],
  [999.4, "999 ms"],
  [999.6, "1.0 s"],
  [59_949, "59.9 s"],
  [59_951, "1 m 00 s"],
  [306_000, "5 m 06 s"],
  [3_599_400, "59 m 59 s"],
  [3_599_600, "1 h 00 m"],
  [7_380_000, "2 h 03 m"],
])("a span of %d ms is formatted as %s", (spanMs, text) => expect(formatSpan(spanMs)).toBe(text));

test.each([
  [3400, "3.4 s"],
  [59_951, "1 分钟"],
  [306_000, "5 分 6 秒"],
  [3_599_600, "1 小时"],
  [7_380_000, "2 小时 3 分钟"],
])("in a Chinese sentence, a span of %d ms is written as %s", (spanMs, text) =>
  expect(formatSpan(spanMs, "zh")).toBe(text),
);

test.each([
  [999, "999"],
  [1000, "1.0K"],
  [256 * 1024, "256K"],
  [3.5 * 2 ** 20, "3.5M"],
  [17 * 2 ** 30, "17.0G"],
  [900 * 2 ** 40, "900T"],
])("a size of %d bytes is formatted as %s", (bytes, text) => expect(formatBytes(bytes)).toBe(text));

test("a time since the start is formatted in seconds with three decimals", () => {
  expect(formatMoment(12.3456)).toBe("   0.012");
  expect(formatMoment(7_200_000)).toBe("7200.000");
});

describe("the edit distance", () => {
  test.each([
    ["size", "size", 0],
    ["szie", "size", 1],
    ["siz", "size", 1],
    ["sizes", "size", 1],
    ["sise", "size", 1],
    ["", "size", 4],
  ])("of %s and %s is %i", (a, b, distance) => expect(editDistance(a, b)).toBe(distance));

  test("is symmetric, zero only for equal strings, and at most the longer length", () => {
    const word = fc.string({ unit: fc.constantFrom("a", "b", "c"), maxLength: 8 });
    fc.assert(
      fc.property(word, word, (a, b) => {
        const distance = editDistance(a, b);
        expect(editDistance(b, a)).toBe(distance);
        expect(distance === 0).toBe(a === b);
        expect(distance).toBeLessThanOrEqual(Math.max(a.length, b.length));
      }),
    );
  });
});

test("a time is formatted as local time, in summer and in winter", () => {
  for (const month of [0, 6]) {
    const wallMs = new Date(2026, month, 2, 3, 4, 5, 6).getTime();
    expect(formatTime(wallMs)).toBe(`2026-0${month + 1}-02 03:04:05.006`);
  }
});

test("a long text of characters without width is clipped too, and not within a cluster", () => {
  for (const character of ["\t", "\r\n", "\u200b"])
    expect(clipText(character.repeat(5000), 10)).toBe(character.repeat(160 / character.length));
  expect(clipText(`a${"\r\n".repeat(5000)}`, 10)).toBe(`a${"\r\n".repeat(79)}`);
});
