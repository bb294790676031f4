/**
 * Queries that the leader holds until what they wait for has happened, or until their time is over.
 * Each waits for some topics.
 */

/** Queries whose time is over are found by a scan, by default at most this often. */
const SCAN_GAP_MS = 100;

export interface HeldQuery {
  readonly untilMs: number;
  readonly topics: readonly string[];
}

const NONE: readonly never[] = [];

/** A set that follows the topics for which queries wait. */
interface TopicIndex {
  add(topic: string): void;
  delete(topic: string): void;
}

export class HeldQueries<Query extends HeldQuery> {
  readonly #all = new Set<Query>();
  readonly #byTopic = new Map<string, Set<Query>>();
  #scanAtMs = Number.POSITIVE_INFINITY;
  readonly #index: TopicIndex | undefined;
  readonly #scanGapMs: number;

  constructor(index?: TopicIndex, scanGapMs = SCAN_GAP_MS) {
    this.#index = index;
    this.#scanGapMs = scanGapMs;
  }

  get size(): number {
    return this.#all.size;
  }

  /** The time at which `takeOverdue` next has work to do, or Infinity. */
  get wakeAtMs(): number {
    return this.#scanAtMs;
  }

  all(): Iterable<Query> {
    return this.#all;
  }

  hold(query: Query): void {
    this.#all.add(query);
    for (const topic of query.topics) {
      const others = this.#byTopic.get(topic);
      if (others === undefined) this.#index?.add(topic);
      this.#byTopic.set(topic, (others ?? new Set<Query>()).add(query));
    }
    this.#scanAtMs = Math.min(this.#scanAtMs, query.untilMs);
  }

  /** Returns the oldest query that waits for `topic`. */
  first(topic: string): Query | undefined {
    return this.#byTopic.get(topic)?.values().next().value;
  }

  /** Removes and returns the queries that wait for `topic`. */
  take(topic: string): readonly Query[] {
    const queries = this.#byTopic.get(topic);
    return queries === undefined ? NONE : this.#remove([...queries]);
  }

  takeOverdue(nowMs: number): readonly Query[] {
    if (nowMs < this.#scanAtMs) return NONE;
    const overdue: Query[] = [];
    let nextMs = Number.POSITIVE_INFINITY;
    for (const query of this.#all)
      if (query.untilMs <= nowMs) overdue.push(query);
      else nextMs = Math.min(nextMs, query.untilMs);
    this.#scanAtMs = Math.max(nextMs, nowMs + this.#scanGapMs);
    return this.#remove(overdue);
  }

  takeAll(): readonly Query[] {
    this.#scanAtMs = Number.POSITIVE_INFINITY;
    return this.#remove([...this.#all]);
  }

  #remove(queries: readonly Query[]): readonly Query[] {
    for (const query of queries) {
      this.#all.delete(query);
      for (const topic of query.topics) {
        const others = this.#byTopic.get(topic);
        others?.delete(query);
        if (others?.size !== 0) continue;
        this.#byTopic.delete(topic);
        this.#index?.delete(topic);
      }
    }
    return queries;
  }
}
