/**
 * Finds the subscriptions that match a subject, using a trie with one level per token and a cache in front of it.
 *
 * Invariant: `match` returns the same result as comparing every pattern. Each matching plain subscription appears once,
 * and the matching members of a queue group form one list, whatever their patterns. A returned list never changes, so
 * callers can iterate over it while subscriptions come and go.
 *
 * The wildcards `*` and `>` are ordinary children in the trie. A change to a literal subscription invalidates one cache
 * entry. A change to a wildcard subscription, which is rare, clears the cache.
 */
import { MatchCache } from "./match-cache.ts";
import { hasWildcard } from "./subject.ts";

/**
 * Longer results are not cached. Delivering to so many receivers costs more than the search, and thousands of such
 * lists would fill the memory.
 */
const REMEMBERED_MAX = 1024;

export interface Pattern {
  readonly subject: string;
  /** The queue group, in which one member gets each message. Null for a plain subscription. */
  readonly queue: string | null;
}

export interface Match<S> {
  readonly plain: readonly S[];
  /** One non-empty list for each queue group. */
  readonly queues: readonly (readonly S[])[];
}

interface Level<S> {
  readonly children: Map<string, Level<S>>;
  readonly here: Set<S>;
}

const newLevel = <S>(): Level<S> => ({ children: new Map(), here: new Set() });

export class SubscriptionTable<S extends Pattern> {
  readonly #root: Level<S> = newLevel();
  readonly #cache: MatchCache<Match<S>>;
  readonly #nobody: Match<S> = { plain: [], queues: [] };
  #size = 0;

  constructor(cacheEntriesMax: number) {
    this.#cache = new MatchCache(cacheEntriesMax);
  }

  get size(): number {
    return this.#size;
  }

  get cacheEntries(): number {
    return this.#cache.size;
  }

  /** The subject of `subscription` must be a pattern. */
  insert(subscription: S): void {
    let level = this.#root;
    for (const token of subscription.subject.split(".")) {
      let child = level.children.get(token);
      if (child === undefined) {
        child = newLevel();
        level.children.set(token, child);
      }
      level = child;
    }
    if (level.here.has(subscription)) return;
    level.here.add(subscription);
    this.#size++;
    this.#forget(subscription.subject);
  }

  remove(subscription: S): void {
    if (!removeBelow(this.#root, subscription.subject.split("."), 0, subscription)) return;
    this.#size--;
    this.#forget(subscription.subject);
  }

  /** A subject with an empty token matches no subscription, not even `>`. */
  match(subject: string): Match<S> {
    const known = this.#cache.get(subject);
    if (known !== undefined) return known;
    const found = this.#search(subject.split("."));
    const match = found.length === 0 ? this.#nobody : grouped(found);
    if (found.length <= REMEMBERED_MAX) this.#cache.set(subject, match);
    return match;
  }

  #search(tokens: readonly string[]): readonly S[] {
    const found: S[] = [];
    if (!tokens.includes("")) collect(this.#root, tokens, 0, found);
    return found;
  }

  #forget(pattern: string): void {
    if (hasWildcard(pattern)) this.#cache.clear();
    else this.#cache.delete(pattern);
  }
}

function collect<S>(level: Level<S>, tokens: readonly string[], depth: number, found: S[]): void {
  const token = tokens[depth];
  if (token === undefined) {
    for (const subscription of level.here) found.push(subscription);
    return;
  }
  const rest = level.children.get(">");
  for (const subscription of rest?.here ?? []) found.push(subscription);
  const any = level.children.get("*");
  if (any !== undefined) collect(any, tokens, depth + 1, found);
  // A published `*` or `>` has already matched the wildcard above, and must not match it again as a literal.
  if (token === "*" || token === ">") return;
  const same = level.children.get(token);
  if (same !== undefined) collect(same, tokens, depth + 1, found);
}

function grouped<S extends Pattern>(found: readonly S[]): Match<S> {
  const plain: S[] = [];
  const queues = new Map<string, S[]>();
  for (const subscription of found) {
    if (subscription.queue === null) plain.push(subscription);
    else {
      const members = queues.get(subscription.queue);
      if (members === undefined) queues.set(subscription.queue, [subscription]);
      else members.push(subscription);
    }
  }
  return { plain, queues: [...queues.values()] };
}

/** Removes the subscription and any levels that become empty. Returns false if it was not found. */
function removeBelow<S>(level: Level<S>, tokens: readonly string[], depth: number, subscription: S): boolean {
  const token = tokens[depth];
  if (token === undefined) return level.here.delete(subscription);
  const child = level.children.get(token);
  if (child === undefined || !removeBelow(child, tokens, depth + 1, subscription)) return false;
  if (child.here.size === 0 && child.children.size === 0) level.children.delete(token);
  return true;
}
