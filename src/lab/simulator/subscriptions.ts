/**
 * Who listens to what on the simulated NATS. Law: those that match a subject come in the order in which they subscribed, since
 * dice are cast for one after the other; what is remembered of a subject is what a search of all would find.
 */
import { matches } from "../../lib/wire/subject-pattern.ts";

interface Listening {
  /** As tokens. */
  readonly subject: readonly string[];
}

/** Who is subscribed to a subject. */
export interface Matching<T> {
  /** The same string for each frame of this subject, so that Node hashes and compares it once. */
  readonly subject: string;
  readonly tokens: readonly string[];
  all: readonly T[];
}

/** Subjects of a cluster are used again and again; all others are inboxes, used once. */
const LASTING = "graft";

export class Subscriptions<T extends Listening> {
  #all: T[] = [];
  /** Those that an inbox may match. */
  #others: T[] = [];
  readonly #known = new Map<string, Matching<T>>();

  add(one: T): void {
    this.#all.push(one);
    if (one.subject[0] !== LASTING) this.#others.push(one);
    for (const known of this.#known.values()) if (matches(one.subject, known.tokens)) known.all = [...known.all, one];
  }

  remove(isGone: (one: T) => boolean): void {
    const stays = (one: T): boolean => !isGone(one);
    this.#all = this.#all.filter(stays);
    this.#others = this.#others.filter(stays);
    for (const known of this.#known.values()) if (known.all.some(isGone)) known.all = known.all.filter(stays);
  }

  to(subject: string): Matching<T> {
    return this.#known.get(subject) ?? this.#search(subject);
  }

  #search(subject: string): Matching<T> {
    const tokens = subject.split(".");
    const isLasting = tokens[0] === LASTING;
    const all = (isLasting ? this.#all : this.#others).filter((one) => matches(one.subject, tokens));
    if (!isLasting) return { subject, tokens, all };
    const matching = { subject: interned(subject), tokens, all };
    this.#known.set(matching.subject, matching);
    return matching;
  }
}

/** As a name of a property: only of such strings does Node remember how they are split. */
const interned = (text: string): string => Object.keys({ [text]: null })[0] ?? text;
