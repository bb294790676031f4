/** Every false assertion fails its line, and the table of them covers the whole language. */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { TokenCursor } from "../../../src/lab/scenario/language/cursor.ts";
import { parseScenario, STATEMENT_KEYWORDS } from "../../../src/lab/scenario/language/parse.ts";
import { FAULT_KEYWORDS } from "../../../src/lab/scenario/language/parse-fault.ts";
import { simulateScenario } from "../../../src/lab/simulator/scenario/backend.ts";
import { FALSE_CONDITIONS, FALSE_STATEMENTS, REQUESTS, START } from "./false-assertions.ts";

/** Puts the last part of each row into each of the forms, in the place of `_`. */
const inForms = (rows: readonly string[], ...forms: string[]): string[] =>
  rows.flatMap((row) => {
    const lines = row.split("; ");
    const last = lines.pop();
    return forms.map((form) => [...lines, form.replace("_", last)].join("; "));
  });

const ROWS = [
  ...inForms(FALSE_CONDITIONS, "expect _", "expect _ for 5ms", "expect _ within 5ms", "wait _ within 5ms"),
  ...inForms(
    REQUESTS,
    "_ fails",
    "_ fails with OVERLOADED",
    "crash all; _",
    "crash all; _ fails with OVERLOADED",
    "disk all slow 1s; pause all for 1s; _ within 500ms",
  ),
  ...FALSE_STATEMENTS,
];

const linesOf = (row: string): string[] => (row.startsWith("cluster") ? row : `${START}; ${row}`).split("; ");

test.each(ROWS)("only the last line fails: %s", async (row) => {
  const lines = linesOf(row);
  const { failure } = await simulateScenario(parseScenario(lines.join("\n")), { seed: 1 });
  expect(failure).toMatchObject({
    line: lines.length,
    type: expect.stringMatching(/^(notTrue|notInTime|answer|noFailure|value)$/),
  });
});

describe("the table of false assertions", () => {
  /** These begin a statement that asserts nothing, as the keywords of faults do. */
  const NOT_ASSERTING = ["cluster", "let", "client", "begin", "try"];

  test("has a row for each keyword that begins an asserting statement", () => {
    const used = new Set(ROWS.map((row) => linesOf(row).at(-1).split(" ")[0]));
    const known = [...used, ...FAULT_KEYWORDS, ...NOT_ASSERTING];
    expect(STATEMENT_KEYWORDS.filter((keyword) => !known.includes(keyword))).toEqual([]);
  });

  // The parser tries each keyword that may come next. So a rule or a clause without a row is tried while the last line
  // of another row is parsed, and is never taken.
  test("takes each keyword that the parser tries in an asserting statement, at each place where it tries it", () => {
    const tried = new Set<string>();
    const taken = new Set<string>();
    let lastLine = 0;
    for (const method of ["take", "takeAll"] as const) {
      const original = TokenCursor.prototype[method];
      const spy = vi.spyOn(TokenCursor.prototype, method).mockImplementation(function (...keywords) {
        const isTaken = original.apply(this, keywords);
        if (this.line !== lastLine || NOT_ASSERTING.includes(keywords[0])) return isTaken;
        const [place] = /(?<=language.)(?!cursor)[\w-]+\.ts:\d+/.exec(new Error().stack);
        (isTaken ? taken : tried).add(`${keywords.join(" ")} (${place})`);
        return isTaken;
      });
      onTestFinished(() => spy.mockRestore());
    }
    for (const lines of ROWS.map(linesOf)) {
      lastLine = lines.length;
      parseScenario(lines.join("\n"));
    }
    expect(taken.size).toBeGreaterThan(100);
    expect([...tried].filter((keyword) => !taken.has(keyword))).toEqual([]);
  });
});
