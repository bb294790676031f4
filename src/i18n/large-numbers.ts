/**
 * Shortens terms and indexes where they do not fit. A restored cluster has terms of 13 digits and indexes of 16, which
 * differ only in their last digits, so those are the ones to keep.
 */

/** Returns a number of up to `digitsMax` digits whole, and a longer one as `…` and its last `digitsKept` digits. */
export function lastDigits(value: number, digitsMax: number, digitsKept: number): string {
  const digits = String(value);
  return digits.length <= digitsMax ? digits : `…${digits.slice(-digitsKept)}`;
}

/** How a table in the terminal writes terms and indexes. */
export interface NumberFormat {
  readonly term: (term: number) => string;
  readonly index: (index: number) => string;
}

export const WHOLE_NUMBERS: NumberFormat = { term: String, index: String };

/** With these widths, the live table fits 80 columns. */
export const SHORT_NUMBERS: NumberFormat = {
  term: (term) => lastDigits(term, 5, 4),
  index: (index) => lastDigits(index, 7, 6),
};
