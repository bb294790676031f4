/**
 * Measures, cuts and aligns text in terminal columns. Use these functions instead of `length`, because a Chinese
 * character takes two columns and a combining mark takes none.
 */
import stringWidth from "string-width";

/** The build loads `string-width` on its first call, which such text avoids. */
const PRINTABLE_ASCII = /^[ -~]*$/;

/** Characters of ambiguous width (UAX #11, class A) count as one column, which is the default of terminals. */
export const textWidth = (text: string): number => (PRINTABLE_ASCII.test(text) ? text.length : stringWidth(text));

/** Created on first use, because it loads Unicode data. */
let graphemes: Intl.Segmenter | undefined;

/** No visible text needs this many code units for a column. The longest emoji has 15, and takes two columns. */
const UNITS_PER_COLUMN_MAX = 16;

/**
 * Returns the longest prefix of `text` that fits in `columnsMax` columns. It never splits a grapheme cluster.
 *
 * Line breaks and tabs take no column, and the time to segment a text grows with the square of its length. So the
 * prefix also ends at a length that no visible text reaches.
 */
export function clipText(text: string, columnsMax: number): string {
  graphemes ??= new Intl.Segmenter();
  const lengthMax = UNITS_PER_COLUMN_MAX * Math.max(1, columnsMax);
  let width = 0;
  // One more code point shows whether the last cluster goes on.
  for (const { segment, index } of graphemes.segment(text.slice(0, lengthMax + 2))) {
    width += textWidth(segment);
    if (width > columnsMax || index + segment.length > lengthMax) return text.slice(0, index);
  }
  return text;
}

/** Like `clipText`, but an ellipsis follows a text that was cut. */
export function shortenText(text: string, columnsMax: number): string {
  const start = clipText(text, columnsMax);
  return start === text ? text : `${start}…`;
}

export const padEndTo = (text: string, columns: number): string =>
  text + " ".repeat(Math.max(0, columns - textWidth(text)));

export const padStartTo = (text: string, columns: number): string =>
  " ".repeat(Math.max(0, columns - textWidth(text))) + text;

/**
 * With these characters, untrusted text could move the cursor, change colours, begin a line, or
 * reorder the text around it.
 */
const CONTROLS = /[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu;

const hexOf = (character: string, digits: number): string => character.charCodeAt(0).toString(16).padStart(digits, "0");

/** Escapes control characters, as in `\x1b` and `\u202e`. */
export const printable = (text: string): string =>
  text.replace(CONTROLS, (control) => (control <= "\xff" ? `\\x${hexOf(control, 2)}` : `\\u${hexOf(control, 4)}`));

/**
 * Like `JSON.stringify`, but also escapes the control characters that JSON allows in a string. The
 * parsed value is the same.
 */
export const printableJson = (value: object): string => printableJsonText(JSON.stringify(value));

/** Does the same to JSON text, or to a piece of it. A line break can only lie between values there, so it stays. */
export const printableJsonText = (text: string): string =>
  text.replace(CONTROLS, (control) => (control === "\n" ? control : `\\u${hexOf(control, 4)}`));

/** Lays out two indented columns. The first is as wide as its widest cell. */
export function columns(rows: readonly (readonly [string, string])[]): string[] {
  const firstWidth = Math.max(...rows.map(([first]) => textWidth(first)));
  return rows.map(([first, second]) => `  ${padEndTo(first, firstWidth)}  ${second}`);
}

/** Lays out rows in columns that are each as wide as their widest cell. */
export function tableLines(rows: readonly (readonly string[])[]): string[] {
  const widths: number[] = [];
  for (const row of rows)
    for (const [at, cell] of row.entries()) widths[at] = Math.max(widths[at] ?? 0, textWidth(cell));
  return rows.map((row) =>
    row
      .map((cell, at) => padEndTo(cell, widths[at] ?? 0))
      .join("  ")
      .trimEnd(),
  );
}
