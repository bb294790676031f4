/**
 * A position in a line of tokens. The cursor records every alternative that the parser tried at the current position.
 * Those alternatives become the "expected" list of a parse error, so no grammar rule needs its own error message.
 */
import { RANGES, type RangeName } from "./limits.ts";
import { type Token, type TokenType, tokensOf } from "./tokens.ts";

/** A literal keyword or symbol, or a category of token. */
export type ExpectedToken =
  | { readonly type: "literal"; readonly text: string }
  | { readonly type: "kind"; readonly kind: ExpectedKind };

export type ExpectedKind =
  | "statement"
  | "condition"
  | "node"
  | "time"
  | "number"
  | "percent"
  | "drift"
  | "messageKind"
  | "faultNumber"
  | "noFaultNumber"
  | "key"
  | "value"
  | "newValue"
  | "noClause"
  | "name"
  | "termName"
  | "claim"
  | "lock"
  | "ownClaim"
  | "code"
  | "end"
  | "clusterFirst"
  | "noSecondCluster"
  | "noPromptCommand"
  | "timeouts"
  | "heartbeat"
  | "lease"
  | "client"
  | "site"
  | "siteName"
  | "siteSizes"
  | "roundTrip"
  | "everyPair"
  | RangeName;

/** Describes a syntax error in a scenario. */
export interface SyntaxProblem {
  /** Lines and columns are numbered from 1. */
  readonly line: number;
  readonly column: number;
  /** The whole line, as written. */
  readonly text: string;
  readonly expected: readonly ExpectedToken[];
  /** The token that was found, or "" at the end of the line. */
  readonly found: string;
  /** Set if the token is a key, a value or the name of a claim, or the end of one, that would be valid in quotes. */
  readonly needsQuotes?: true;
}

/** The kinds of token that are free text if they are quoted. */
const TEXT_KINDS: readonly ExpectedKind[] = ["key", "value", "claim"];

export class ParseError extends Error {
  readonly problem: SyntaxProblem;

  constructor(problem: SyntaxProblem) {
    super(`line ${problem.line}, column ${problem.column}`);
    this.name = "ParseError";
    this.problem = problem;
  }
}

export class TokenCursor {
  readonly line: number;
  readonly text: string;
  readonly #tokens: readonly Token[];
  #at = 0;
  /** The alternatives tried at the current position. */
  #expected: ExpectedToken[] = [];
  /** The column right after the latest key, value or claim that had no quotes. */
  #afterBareText: number | null = null;

  constructor(text: string, line: number) {
    this.text = text;
    this.line = line;
    this.#tokens = tokensOf(text);
  }

  get next(): Token {
    const token = this.#tokens[this.#at] ?? this.#tokens.at(-1);
    if (token === undefined) throw new RangeError("a line must have an end token");
    return token;
  }

  /** The token that follows `next`. */
  get afterNext(): Token {
    return this.#tokens[this.#at + 1] ?? this.next;
  }

  get isEmpty(): boolean {
    return this.#tokens.length === 1;
  }

  /** Consumes the keyword or symbol if it is next. */
  take(text: string): boolean {
    this.#expected.push({ type: "literal", text });
    const { type } = this.next;
    if (this.next.text !== text || (type !== "word" && type !== "symbol")) return false;
    this.#step();
    return true;
  }

  /** Consumes all of the keywords, or none. */
  takeAll(...keywords: readonly string[]): boolean {
    const [first = "", ...rest] = keywords;
    const follows = rest.every((keyword, offset) => this.#tokens[this.#at + 1 + offset]?.text === keyword);
    if (!follows) {
      this.#expected.push({ type: "literal", text: keywords.join(" ") });
      return false;
    }
    if (!this.take(first)) return false;
    return rest.every((keyword) => this.take(keyword));
  }

  /** Consumes the next token if it has one of the types. */
  takeType(kind: ExpectedKind, ...types: readonly TokenType[]): Token | null {
    this.expect(kind);
    const { next } = this;
    if (!types.includes(next.type)) return null;
    if (TEXT_KINDS.includes(kind) && next.type !== "text") this.#afterBareText = next.column + next.written.length;
    this.#step();
    return next;
  }

  /** Adds `kind` to the expected alternatives without consuming a token. */
  expect(kind: ExpectedKind): null {
    this.#expected.push({ type: "kind", kind });
    return null;
  }

  needType(kind: ExpectedKind, ...types: readonly TokenType[]): Token {
    return this.takeType(kind, ...types) ?? this.fail();
  }

  need(text: string): void {
    if (!this.take(text)) this.fail();
  }

  /** Consumes whichever of the keywords is next. */
  takeOneOf<Keyword extends string>(keywords: readonly Keyword[]): Keyword | null {
    return keywords.find((keyword) => this.take(keyword)) ?? null;
  }

  needOneOf<Keyword extends string>(keywords: readonly Keyword[]): Keyword {
    return this.takeOneOf(keywords) ?? this.fail();
  }

  /** Returns `value`, which is that of the token by default, or fails at the token if it is out of range. */
  within(range: RangeName, token: Token, value: number = token.value): number {
    const [min, max] = RANGES[range];
    return value >= min && value <= max ? value : this.fail(range, token);
  }

  /** Consumes all remaining tokens, for a rule that reads the text itself. */
  skipRest(): void {
    while (this.next.type !== "end") this.#step();
  }

  /** Fails unless the line ends here. */
  end(): void {
    if (this.takeType("end", "end") === null) this.fail();
  }

  /**
   * Throws a ParseError. If given, `kind` replaces the recorded alternatives, and the token replaces the next one as
   * the location.
   */
  fail(kind: ExpectedKind | null = null, { column, written }: Token = this.next): never {
    const expected = kind === null ? distinct(this.#expected) : [{ type: "kind", kind } as const];
    const problem = { line: this.line, column, text: this.text, expected, found: written };
    throw new ParseError(kind === null && this.#needsQuotes ? { ...problem, needsQuotes: true } : problem);
  }

  /**
   * A text such as `5s` is a token of the wrong type. One such as `a/b` is split into `a` and an unknown `/b`. A lone
   * punctuation mark, as in `v;`, is more likely a habit from another language.
   */
  get #needsQuotes(): boolean {
    const { type, column, written } = this.next;
    if (type === "unknown" && column === this.#afterBareText) return !/^[:;.]$/.test(written);
    const isTextExpected = this.#expected.some((one) => one.type === "kind" && TEXT_KINDS.includes(one.kind));
    return isTextExpected && type !== "symbol" && type !== "end";
  }

  #step(): void {
    this.#at = Math.min(this.#at + 1, this.#tokens.length - 1);
    this.#expected = [];
  }
}

const nameOf = (one: ExpectedToken): string => (one.type === "literal" ? `"${one.text}` : one.kind);

const distinct = (all: readonly ExpectedToken[]): ExpectedToken[] => [
  ...new Map(all.map((one) => [nameOf(one), one])).values(),
];
