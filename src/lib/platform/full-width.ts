/**
 * Converts what a Chinese keyboard types in place of ASCII. Apply it to syntax only, never to
 * keys, values or file names.
 */

export const FULL_WIDTH_SPACE = "\u3000";

/** The distance from the full-width forms (U+FF01 to U+FF5E) to their ASCII counterparts. */
const FULL_WIDTH_OFFSET = 0xfee0;

const PUNCTUATION: Readonly<Record<string, string>> = {
  [FULL_WIDTH_SPACE]: " ",
  "。": ".",
  "、": ",",
  "《": "<",
  "》": ">",
  "–": "-",
  "—": "-",
  "−": "-",
};

/**
 * The full-width quotation mark (U+FF02) is left out: converting it would end a string in ASCII
 * quotes that contains one.
 */
const CONVERTED = new RegExp(`[\uFF01\uFF03-\uFF5E${Object.keys(PUNCTUATION).join("")}]`, "g");

/**
 * Replaces full-width letters, digits, punctuation and spaces with ASCII. Each character keeps its index, so a position
 * in the result is also a position in `text`.
 *
 * @example
 * toHalfWidth("ｎ１，n2｜n3"); // "n1,n2|n3"
 */
export const toHalfWidth = (text: string): string =>
  text.replace(CONVERTED, (wide) => PUNCTUATION[wide] ?? String.fromCharCode(wide.charCodeAt(0) - FULL_WIDTH_OFFSET));
