/**
 * Measures, cuts and aligns text in terminal columns. Use these functions instead of `length`, because a Chinese
 * character takes two columns and a combining mark takes none.
 */
import stringWidth from "string-width";

/** Characters of ambiguous width (UAX #11, class A) count as one column, which is the default of terminals. */
export const textWidth = (text: string): number => stringWidth(text);

/** Returns the longest prefix of `text` that fits in `columnsMax` columns. It never splits a grapheme cluster. */
export function clipText(text: string, columnsMax: number): string {
  let width = 0;
  for (const { segment, index } of GRAPHEMES.segment(text)) {
    width += textWidth(segment);
    if (width > columnsMax) return text.slice(0, index);
  }
  return text;
}

const GRAPHEMES = new Intl.Segmenter();

export const padEndTo = (text: string, columns: number): string =>
  text + " ".repeat(Math.max(0, columns - textWidth(text)));

export const padStartTo = (text: string, columns: number): string =>
  " ".repeat(Math.max(0, columns - textWidth(text))) + text;

/** Escapes control characters, with which untrusted text could move the cursor or change colours. */
export const printable = (text: string): string =>
  text.replace(/\p{Cc}/gu, (c) => `\\x${(c.codePointAt(0) ?? 0).toString(16).padStart(2, "0")}`);

/** Lays out two indented columns. The first is as wide as its widest cell. */
export function columns(rows: readonly (readonly [string, string])[]): string[] {
  const firstWidth = Math.max(...rows.map(([first]) => textWidth(first)));
  return rows.map(([first, second]) => `  ${padEndTo(first, firstWidth)}  ${second}`);
}
