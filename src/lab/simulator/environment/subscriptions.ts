/**
 * The subscription table of the simulated NATS. Matches are returned in subscription order, because the broker draws
 * random numbers for them in that order. A cached result always equals the result of a full search.
 */
import { matches } from "../../../lib/wire/subject-pattern.ts";

interface Listening {
  /** The subject, split into tokens. */
  readonly subject: readonly string[];
}

/** The subscriptions that match a subject. */
export interface Matching<T> {
  /** The subject. All its frames share this one string, so that V8 hashes and compares it only once. */
  readonly subject: string;
  readonly tokens: readonly string[];
  all: readonly T[];
}

/**
 * The first token of the cluster's subjects, whose matches are cached. Other subjects are not cached, because most of
 * them are the inbox of a single request.
 */
const LASTING = "graft";

export class Subscriptions<T extends Listening> {
  #all: T[] = [];
  /** The subscriptions that an inbox can match. */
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

/** Interns the string by using it as a property name. V8 caches the result of `split` only for interned strings. */
const interned = (text: string): string => Object.keys({ [text]: null })[0] ?? text;
