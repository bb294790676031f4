/**
 * Splits one line of a scenario into tokens. Every character is either understood or named in an error. A comment
 * begins with # and ends with the line. Full-width characters count as their ASCII counterparts, except inside quotes.
 */
import { DURATION_PATTERN, DURATION_RANGE_PATTERN, parseDurationMs } from "../../../lib/platform/duration.ts";
import { toHalfWidth } from "../../../lib/platform/full-width.ts";

export type TokenType = "word" | "number" | "time" | "range" | "percent" | "text" | "symbol" | "unknown" | "end";

export interface Token {
  readonly type: TokenType;
  /** What the grammar compares: in ASCII, unless it was in quotes. */
  readonly text: string;
  /** As written, without quotes. Keys, values and error messages use this form. */
  readonly written: string;
  /** Columns are numbered from 1. */
  readonly column: number;
  /** The value of a number, a time in ms, or a percentage as a fraction of 1. NaN for other tokens. */
  readonly value: number;
}

/** The first pattern that matches decides the type. */
const PATTERNS: readonly (readonly [type: TokenType | "gap", source: string])[] = [
  ["gap", String.raw`\s+|#.*`],
  ["text", '"[^"]*"|“[^”]*”|＂[^＂]*＂'],
  ["range", String.raw`${DURATION_RANGE_PATTERN}(?!\w)`],
  ["time", String.raw`[+-]?${DURATION_PATTERN}(?!\w)`],
  ["percent", String.raw`[+-]?\d+(?:\.\d+)?%(?!\w)`],
  ["number", String.raw`\d+(?!\w)`],
  ["word", String.raw`[A-Za-z_](?:\w|-(?!>))*`],
  ["symbol", String.raw`<>|->|!=|>=|<=|\.\.|[<>|=,!]`],
  ["unknown", String.raw`\S+`],
];

const PATTERN = new RegExp(PATTERNS.map(([, source]) => `(${source})`).join("|"), "gy");

export function tokensOf(line: string): Token[] {
  const plain = toHalfWidth(line);
  const tokens: Token[] = [];
  for (const match of plain.matchAll(PATTERN)) {
    const [type = "unknown"] = PATTERNS.find((_, at) => match[at + 1] !== undefined) ?? [];
    const written = line.slice(match.index, match.index + match[0].length);
    if (type !== "gap") tokens.push(tokenOf(type, match[0], written, match.index + 1));
  }
  const end = plain.replace(/\s*(#.*)?$/, "").length + 1;
  return [...tokens, tokenOf("end", "", "", end)];
}

function tokenOf(type: TokenType, text: string, written: string, column: number): Token {
  const token = { type, text, written, column, value: Number.NaN };
  switch (type) {
    case "text":
      return { ...token, text: written.slice(1, -1), written: written.slice(1, -1) };
    case "number":
      return { ...token, value: Number(text) };
    case "percent":
      return { ...token, value: Number.parseFloat(text) / 100 };
    case "time": {
      const ms = parseDurationMs(text.replace(/^[+-]/, ""));
      return ms === null ? { ...token, type: "unknown" } : { ...token, value: text.startsWith("-") ? -ms : ms };
    }
    default:
      return token;
  }
}
