/** Long lines in the terminal, and the label of a node's first pre-vote. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { Screen } from "../../../src/cli/terminal/screen.ts";
import { eventLine } from "../../../src/lab/cluster/text/event-line.ts";
import { span, spansText, spansWidth } from "../../../src/lab/cluster/text/span.ts";
import { wrapSpans } from "../../../src/lab/console/wrap.ts";
import { isFirstPreVote } from "../../../src/lib/operations/diagnostics/first-pre-vote.ts";

const rowsOf = (text: string, columns: number): string[] =>
  wrapSpans([span("   1.250  ", "dim"), span(text)], columns).map((row) => spansText(row, false));

test("a long line is wrapped between words, and the following rows are indented past the timestamp", () => {
  expect(rowsOf("n2 leads term 2: n1 lost its connection to NATS", 32)).toEqual([
    "   1.250  n2 leads term 2: n1",
    "          lost its connection to",
    "          NATS",
  ]);
});

test("Chinese text is wrapped between characters, but not before punctuation or inside a node id", () => {
  expect(rowsOf("领导者已从网络上断开，n10 接任", 30)).toEqual([
    "   1.250  领导者已从网络上断",
    "          开，n10 接任",
  ]);
});

test("a URL that is longer than a terminal row is not split", () => {
  const url = `http://127.0.0.1:8080/#${"a".repeat(32)}`;
  expect(rowsOf(`dashboard: ${url}`, 40)).toEqual(["   1.250  dashboard:", url]);
});

test("every row of wrapped text fits the terminal's width, and no word is lost or split", () => {
  const words = fc.array(fc.stringMatching(/^[a-z0-9:;]{1,12}$/), { minLength: 1, maxLength: 40 });
  fc.assert(
    fc.property(words, fc.integer({ min: 14, max: 100 }), (list, columns) => {
      const rows = wrapSpans([span(list.join(" "))], columns);
      expect(Math.max(...rows.map(spansWidth))).toBeLessThanOrEqual(columns);
      expect(rows.flatMap((row) => spansText(row, false).split(" "))).toEqual(list);
    }),
  );
});

test("the screen keeps the colours of a line that it wraps", () => {
  let written = "";
  const write = (text: string): void => {
    written += text;
  };
  new Screen({ write, columns: 10, rows: 24, isTTY: true }, true).print([span("first word", "red"), span(" second")]);
  expect(written).toContain("\x1b[31mfirst word\x1b[0m\nsecond\n");
});

test('the console gives "just connected" as the cause of a node\'s first pre-vote, and "election timeout" for later ones', () => {
  expect(isFirstPreVote("electionTimeout", null)).toBe(true);
  expect(isFirstPreVote("electionTimeout", "disconnected")).toBe(true);
  expect(isFirstPreVote("electionTimeout", "heardLeader")).toBe(false);
  expect(isFirstPreVote("heardLeader", null)).toBe(false);
  const change = { type: "stateChange", node: "n1", from: "follower", to: "preCandidate", term: 0 } as const;
  const lineOf = (more: object) =>
    spansText(eventLine("en", { ...change, cause: "electionTimeout", ...more }, 0), false);
  expect(lineOf({})).toContain("election timeout");
  expect(lineOf({ isFirstPreVote: true })).toContain("just connected");
});
