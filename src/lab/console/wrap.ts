/** Breaks a styled line between words, so that a terminal does not break it in the middle of one. */
import { textWidth } from "../../i18n/text-width.ts";
import { type Span, span, spansText, spansWidth } from "../cluster/text/span.ts";

/**
 * Matches a run of spaces or one word. Each Chinese character is a word, together with the punctuation that may not be
 * separated from it.
 */
const PIECE = / +|[（“《]*(?:\p{Script=Han}|[^ \p{Script=Han}（“《，。；：、！？）”》]+)[，。；：、！？）”》]*|./gsu;

/** Matches the indentation of a line, with the timestamp if the line begins with one. */
const MARGIN = /^ *(?:\d+\.\d{3} {2})?/;

/**
 * Returns the rows of `line` for a terminal of `columns`. Later rows are indented like the text of the first. A word
 * that is longer than a row, such as an address, stays whole, so that it can still be clicked and copied.
 */
export function wrapSpans(line: readonly Span[], columns: number): (readonly Span[])[] {
  if (spansWidth(line) <= columns) return [line];
  const margin = MARGIN.exec(line.map(({ text }) => text).join(""))?.[0].length ?? 0;
  const indent = margin <= columns / 3 ? margin : 0;
  let row: Span[] = [];
  const rows = [row];
  let width = 0;
  let gap = "";
  for (const { text, style } of line)
    for (const [piece] of text.matchAll(PIECE)) {
      if (piece.startsWith(" ")) {
        gap += piece;
        continue;
      }
      const pieceWidth = textWidth(piece);
      if (width > indent && width + gap.length + pieceWidth > columns) {
        row = [];
        rows.push(row);
        width = 0;
        gap = " ".repeat(indent + pieceWidth <= columns ? indent : 0);
      }
      const before = row.at(-1)?.style === style ? (row.pop()?.text ?? "") : "";
      row.push(span(before + gap + piece, style));
      width += gap.length + pieceWidth;
      gap = "";
    }
  return rows;
}

/** The width that the reports of `graft timing` and `graft bench` fit. */
export const REPORT_COLUMNS = 100;

/** Breaks each line of a report that is too long. */
export const wrapReport = (text: string): string =>
  text
    .split("\n")
    .flatMap((line) => wrapSpans([span(line)], REPORT_COLUMNS))
    .map((row) => spansText(row, false))
    .join("\n");
