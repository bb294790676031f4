/**
 * The invariants that a sentinel checks, and the log of their violations. Each violation is proved by two observed
 * messages that contradict each other. It is reported once, however often the messages are repeated.
 */
export type SentinelInvariant =
  /** A term has at most one leader (Figure 3, Election Safety). */
  | "oneLeader"
  /** A member votes at most once in a term. */
  | "oneVote"
  /** A term never decreases within an instance, and a promised term never decreases across instances. */
  | "term"
  /** A leader's commitIndex never decreases within its term. */
  | "commitIndex"
  /** Every later leader holds each committed entry (Figure 3, Leader Completeness). */
  | "committedEntries"
  /** Entries with the same index and term are equal (Figure 3, Log Matching). */
  | "logMatching"
  /** All nodes apply the same entries (Figure 3, State Machine Safety). */
  | "appliedEntries";

export interface SentinelViolation {
  /** The invariant that was violated. The name of this field is part of the JSON output. */
  readonly law: SentinelInvariant;
  readonly what: string;
}

/** Called once for each violation. */
export type OnViolation = (breach: SentinelViolation) => void;

/** This many violations are enough for a diagnosis, and the limit bounds memory in a long run. */
const VIOLATIONS_MAX = 100;

export class ViolationLog {
  readonly #onViolation: OnViolation;
  readonly #known = new Set<string>();

  constructor(onViolation: OnViolation) {
    this.#onViolation = onViolation;
  }

  /** Reports a violation unless one with the same `invariant` and `about` has been reported. */
  report(invariant: SentinelInvariant, about: string, what: string): void {
    const key = `${invariant} ${about}`;
    if (this.#known.has(key) || this.#known.size >= VIOLATIONS_MAX) return;
    this.#known.add(key);
    this.#onViolation({ law: invariant, what });
  }
}
