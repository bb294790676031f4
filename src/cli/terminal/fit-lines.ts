/** Fits lines of text into the window of a terminal, so that they can be redrawn in place. */
import { clipSpans, type Span, span } from "../../lab/cluster/text/span.ts";
import type { TerminalSize } from "../../lab/console/node-table.ts";
import { wrapSpans } from "../../lab/console/wrap.ts";

/**
 * Returns the rows to draw. A long line is broken between words if enough rows are spare, and cut otherwise, so it
 * never pushes another line out. If there are more lines than rows, the last row has the text of `moreText`. Lines are
 * then left out from the bottom up, first those that `mayGiveWay` accepts.
 */
export function fitLines(
  lines: readonly string[],
  size: TerminalSize,
  moreText: (count: number) => string,
  mayGiveWay: (line: string, at: number) => boolean = () => false,
): Span[][] {
  // The cursor needs a row, and some terminals wrap as soon as the last column is written.
  const rowsMax = Math.max(1, size.rows - 1);
  const columnsMax = size.columns - 1;
  const hiddenCount = lines.length - (rowsMax - 1);
  const givingWay = lines.flatMap((line, at) => (mayGiveWay(line, at) ? at : [])).slice(-hiddenCount);
  const kept = lines.filter((_, at) => !givingWay.includes(at)).slice(0, rowsMax - 1);
  const shown = lines.length <= rowsMax ? lines : [...kept, moreText(hiddenCount)];
  let spareRows = rowsMax - shown.length;
  const rows: (readonly Span[])[] = [];
  for (const text of shown) {
    const line = [span(text)];
    const wrapped = wrapSpans(line, columnsMax);
    const taken = wrapped.length - 1 <= spareRows ? wrapped : [line];
    spareRows -= taken.length - 1;
    rows.push(...taken);
  }
  return rows.map((row) => clipSpans(row, columnsMax));
}
