/**
 * Makes the reads of watches, so that a leader of version 0.2 looks like a current one. Such a leader has no shared
 * read, takes a single key for a prefix, gives a change no position, and does not say whether further changes follow.
 */
import type { Decoded, Watch, WatchResult } from "../../wire/store-messages.ts";
import type { QueryResult } from "../calls/store-access.ts";
import { type SharedReadDeps, SharedReads } from "../watch/shared-read.ts";
import { type KeySelection, type SubscriptionStart, WatchSubscription } from "../watch/watch-subscription.ts";
import { OLD_LEADER_MS } from "./refusals.ts";

/** When a page was read. */
export type PageTime = Pick<QueryResult, "revision" | "sentAtMs">;

export interface WatchPage extends Decoded<WatchResult> {
  readonly time: PageTime;
  /**
   * With the changes of this page, the watch has every change that was made before this time. Null
   * if no such time is known.
   */
  readonly currentAtMs: number | null;
}

export class WatchReads {
  readonly #deps: SharedReadDeps;
  readonly #shared: SharedReads;
  #refusedUntilMs = Number.NEGATIVE_INFINITY;

  constructor(deps: SharedReadDeps) {
    this.#deps = deps;
    this.#shared = new SharedReads(deps, () => {
      this.#refusedUntilMs = deps.clock.nowMs() + OLD_LEADER_MS;
    });
  }

  /**
   * Reads one page without waiting for a change, and retries while the cluster is unreachable. `previous` belongs to an
   * earlier page of the same watch.
   */
  async page(keys: KeySelection, watch: Watch, previous: PageTime | null, signal: AbortSignal): Promise<WatchPage> {
    const result = await this.#deps.store.read(queryOf(keys, watch), signal);
    return pageIn(result, keys, previous) ?? this.page(keys, watch, previous, signal);
  }

  /** Follows the changes of a watch that has caught up. */
  subscribe(start: SubscriptionStart): WatchSubscription {
    if (!this.#isSharingRefused) return this.#shared.subscribe(start);
    const stop = new AbortController();
    const subscription = new WatchSubscription(start, this.#deps.clock, () => stop.abort());
    this.#readAlone(subscription, stop.signal).then(
      () => subscription.end(),
      (error: unknown) => subscription.end(error),
    );
    return subscription;
  }

  get #isSharingRefused(): boolean {
    return this.#deps.clock.nowMs() < this.#refusedUntilMs;
  }

  async #readAlone(subscription: WatchSubscription, signal: AbortSignal): Promise<void> {
    for (let previous: PageTime | null = null; this.#isSharingRefused && !subscription.isBehind; ) {
      const query = queryOf(subscription, { after: subscription.cursor });
      const page = pageIn(await this.#deps.store.wait(query, signal, subscription.hadPlace), subscription, previous);
      if (page === null || page.reset || page.cursor === null) return;
      const { position } = page.cursor;
      const changes = page.changes.map(({ kind, key, revision, value }) => ({ kind, key, revision, value, position }));
      subscription.hadPlace = true;
      subscription.advance(changes, page.cursor, page.currentAtMs);
      previous = page.time;
    }
  }
}

const queryOf = ({ prefix, isExact }: KeySelection, watch: Watch): { watch: Watch } => ({
  watch: { ...watch, prefix, ...(isExact && { exact: true }) },
});

function pageIn(
  { watch, revision, sentAtMs }: QueryResult,
  keys: KeySelection,
  previous: PageTime | null,
): WatchPage | null {
  if (watch === null) return null;
  const time = { revision, sentAtMs };
  // No change follows an empty page. And a change that is newer than the previous page shows that everything up
  // to that page has arrived.
  const last = watch.changes.at(-1);
  const complete = last === undefined ? time : previous !== null && last.revision > previous.revision ? previous : null;
  const page = Object.assign(watch, { time, currentAtMs: complete?.sentAtMs ?? null });
  if (!keys.isExact) return page;
  const isSelected = ({ key }: { readonly key: string }): boolean => key === keys.prefix;
  // A key is the first of those that begin with it, so no later page has it.
  return Object.assign(page, {
    entries: page.entries.filter(isSelected),
    changes: page.changes.filter(isSelected),
    moreEntries: false,
  });
}
