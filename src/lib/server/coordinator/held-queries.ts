/** Queries that the leader holds until what they wait for has happened, or until their time is over. They are grouped by topic. */

/** Queries whose time is over are found by a scan, at most this often. */
const SCAN_GAP_MS = 100;

export class HeldQueries<Query extends { readonly untilMs: number }> {
  readonly #byTopic = new Map<string, Query[]>();
  #size = 0;
  #scanAtMs = Number.POSITIVE_INFINITY;

  get size(): number {
    return this.#size;
  }

  /** The time at which `takeOverdue` next has work to do, or Infinity. */
  get wakeAtMs(): number {
    return this.#scanAtMs;
  }

  topics(): IterableIterator<string> {
    return this.#byTopic.keys();
  }

  hold(topic: string, query: Query): void {
    const queries = this.#byTopic.get(topic);
    if (queries === undefined) this.#byTopic.set(topic, [query]);
    else queries.push(query);
    this.#size += 1;
    this.#scanAtMs = Math.min(this.#scanAtMs, query.untilMs);
  }

  take(topic: string): readonly Query[] {
    const queries = this.#byTopic.get(topic) ?? [];
    this.#byTopic.delete(topic);
    this.#size -= queries.length;
    return queries;
  }

  takeOverdue(nowMs: number): readonly Query[] {
    if (nowMs < this.#scanAtMs) return [];
    this.#scanAtMs = Number.POSITIVE_INFINITY;
    const overdue: Query[] = [];
    for (const topic of [...this.topics()])
      for (const query of this.take(topic))
        if (query.untilMs <= nowMs) overdue.push(query);
        else this.hold(topic, query);
    this.#scanAtMs = Math.max(this.#scanAtMs, nowMs + SCAN_GAP_MS);
    return overdue;
  }

  takeAll(): readonly Query[] {
    return [...this.topics()].flatMap((topic) => this.take(topic));
  }
}
