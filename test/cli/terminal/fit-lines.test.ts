/** How lines of text are fitted into the window of a terminal. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { fitLines } from "../../../src/cli/terminal/fit-lines.ts";
import { spansText, spansWidth } from "../../../src/lab/cluster/text/span.ts";

const moreText = (count: number): string => `${count} more`;
const LINES = ["one two three four five", "", "six seven eight", "ALARM"];

test.each([
  [8, ["one two", "three four", "five", "", "six seven", "eight", "ALARM"]],
  [7, ["one two", "three four", "five", "", "six seven…", "ALARM"]],
  [6, ["one two t…", "", "six seven", "eight", "ALARM"]],
  [5, ["one two t…", "", "six seven…", "ALARM"]],
  [4, ["one two t…", "", "2 more"]],
])("in a window of %i rows, long lines take only the rows that no other line needs", (rows, expected) => {
  expect(fitLines(LINES, { columns: 11, rows }, moreText).map((row) => spansText(row, false))).toEqual(expected);
});

test("the rows leave the last row and the last column of any window free", () => {
  const lines = fc.array(fc.string({ unit: fc.constantFrom("a", "word", " ", "领", "，"), maxLength: 60 }));
  const size = fc.record({ columns: fc.integer({ min: 2, max: 40 }), rows: fc.integer({ min: 2, max: 20 }) });
  fc.assert(
    fc.property(lines, size, (texts, { columns, rows }) => {
      const fitted = fitLines(texts, { columns, rows }, moreText);
      expect(fitted.length).toBeLessThan(rows);
      expect(Math.max(0, ...fitted.map(spansWidth))).toBeLessThan(columns);
    }),
  );
});
