/**
 * Shortens terms and indexes to the room that the page has for them. The ellipsis is almost as wide as two digits.
 * Wherever a number is shortened, a tooltip or the caption has the whole number.
 */
import { lastDigits } from "../../../i18n/large-numbers.ts";

/** A term up to this one fits a cell of the logs and the disc of a node, as they are normally written. */
const SMALL_TERM_MAX = 999;

export const isLargeTerm = (term: number): boolean => term > SMALL_TERM_MAX;

/** Fits a cell of the logs. */
export const shortTerm = (term: number): string => lastDigits(term, 4, 2);

/** Fits the heading of a column of the logs. */
export const shortIndex = (index: number): string => lastDigits(index, 6, 4);

/** Fits a short text, such as the heading of a row of the logs. Its digits still show how far a node is behind. */
export const shortIndexInText = (index: number): string => lastDigits(index, 8, 7);

/** Returns the tooltip for a text that is shown as `shown`, or null if nothing was left out. */
export const tooltipFor = (shown: string, whole: string): string | null => (shown === whole ? null : whole);
