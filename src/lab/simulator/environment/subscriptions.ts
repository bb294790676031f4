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
const ANY_INBOX = "*";

/** An inbox is named by its first two tokens. A pattern with a wildcard among them may match any inbox. */
function inboxOf(subject: readonly string[]): string {
  const [first, second] = subject;
  return [first, second].some((token) => token === "*" || token === ">") ? ANY_INBOX : `${first}.${second}`;
}

export class Subscriptions<T extends Listening> {
  #all: T[] = [];
  /** The subscriptions that an inbox can match, so that a reply costs the same with any number of clients. */
  readonly #byInbox = new Map<string, T[]>();
  readonly #known = new Map<string, Matching<T>>();

  add(one: T): void {
    this.#all.push(one);
    if (one.subject[0] !== LASTING) {
      const inbox = inboxOf(one.subject);
      this.#byInbox.set(inbox, [...(this.#byInbox.get(inbox) ?? []), one]);
    }
    for (const known of this.#known.values()) if (matches(one.subject, known.tokens)) known.all = [...known.all, one];
  }

  /** Returns the subscriptions that it has removed. */
  remove(isGone: (one: T) => boolean): readonly T[] {
    const stays = (one: T): boolean => !isGone(one);
    const gone = this.#all.filter(isGone);
    for (const { subject } of gone) {
      const inbox = inboxOf(subject);
      const left = this.#byInbox.get(inbox)?.filter(stays) ?? [];
      if (left.length > 0) this.#byInbox.set(inbox, left);
      else this.#byInbox.delete(inbox);
    }
    this.#all = this.#all.filter(stays);
    for (const known of this.#known.values()) if (known.all.some(isGone)) known.all = known.all.filter(stays);
    return gone;
  }

  to(subject: string): Matching<T> {
    return this.#known.get(subject) ?? this.#search(subject);
  }

  #search(subject: string): Matching<T> {
    const tokens = subject.split(".");
    const isLasting = tokens[0] === LASTING;
    const candidates = isLasting || this.#byInbox.has(ANY_INBOX) ? this.#all : this.#byInbox.get(inboxOf(tokens));
    const all = (candidates ?? []).filter((one) => matches(one.subject, tokens));
    if (!isLasting) return { subject, tokens, all };
    const matching = { subject: interned(subject), tokens, all };
    this.#known.set(matching.subject, matching);
    return matching;
  }
}

/** Interns the string by using it as a property name. V8 caches the result of `split` only for interned strings. */
const interned = (text: string): string => Object.keys({ [text]: null })[0] ?? text;
