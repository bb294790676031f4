/**
 * Serves watches on the leader, and holds those that have no change yet.
 *
 * Invariant: no step up to `#scanned` has a change for a held watcher. So a watcher whose time is over gets a cursor at that
 * position, and a quiet prefix keeps up however much other keys change.
 */
import type { ByteString } from "../../kv/bytes.ts";
import type { History } from "../../store/history.ts";
import { checkedName } from "../../store/refusal.ts";
import type { StoreState } from "../../store/state.ts";
import { watchResult } from "../../store/watches.ts";
import type { Decoded, Watch } from "../../wire/store-codec.ts";
import { HeldQueries } from "./held-queries.ts";
import type { Reply } from "./reply.ts";

interface Watcher {
  readonly prefix: ByteString;
  /** The position up to which the watcher was known to have no changes when it was held. */
  readonly position: number;
  readonly untilMs: number;
  readonly reply: Reply;
}

/** The time that a query may wait for the history to begin, besides its own. */
const HISTORY_WAIT_MS = 1000;

export class Watchers {
  readonly #state: StoreState;
  /** By prefix. */
  readonly #held = new HeldQueries<Watcher>();
  /** The lengths of the prefixes that have been held since none was. */
  readonly #prefixLengths = new Set<number>();
  /** The queries that arrived before the history had begun. */
  #early: { readonly query: Decoded<Watch>; readonly reply: Reply }[] = [];
  #scanned = 0;

  constructor(state: StoreState) {
    this.#state = state;
  }

  get size(): number {
    return this.#held.size + this.#early.length;
  }

  get needsHistory(): boolean {
    return this.#early.length > 0 && this.#state.history === null;
  }

  get wakeAtMs(): number {
    return this.#held.wakeAtMs;
  }

  /** `beforeHold` may refuse the query by throwing. */
  serve(query: Decoded<Watch>, reply: Reply, nowMs: number, beforeHold: () => void): void {
    const { keys, history } = this.#state;
    const prefix = checkedName("prefix", query.prefix, 0);
    const listed = query.listing ? checkedName("listed", query.listed, 0) : null;
    if (history === null) {
      beforeHold();
      this.#early.push({ query, reply });
      return;
    }
    const position = query.after !== null && history.accepts(query.after) ? query.after.position : null;
    const watch = watchResult(keys, history, { prefix, position, listed });
    if (watch.reset || listed !== null || watch.changes?.length !== 0 || reply.untilMs <= nowMs)
      return reply.send({ watch });
    beforeHold();
    if (this.#held.size === 0) {
      this.#scanned = history.position;
      this.#prefixLengths.clear();
    }
    this.#prefixLengths.add(prefix.length);
    this.#held.hold(prefix, { prefix, position: history.position, untilMs: reply.untilMs, reply });
  }

  /** Answers the watchers that have changes, and those whose time is over. */
  poll(nowMs: number): void {
    const { history } = this.#state;
    if (history === null) {
      while ((this.#early[0]?.reply.untilMs ?? Number.POSITIVE_INFINITY) + HISTORY_WAIT_MS <= nowMs)
        this.#early.shift()?.reply.retry();
      return;
    }
    for (const { query, reply } of this.#early.splice(0)) this.serve(query, reply, nowMs, () => {});
    if (this.#held.size > 0 && this.#scanned < history.position) this.#answer(history, this.#takeAffected(history));
    this.#scanned = history.position;
    this.#answer(history, this.#held.takeOverdue(nowMs));
  }

  close(): void {
    for (const { reply } of [...this.#early.splice(0), ...this.#held.takeAll()]) reply.retry();
  }

  #takeAffected(history: History): readonly Watcher[] {
    if (!history.covers(this.#scanned)) return this.#held.takeAll();
    const affected: Watcher[] = [];
    for (const { changes } of history.after(this.#scanned))
      for (const { key } of changes)
        for (const length of this.#prefixLengths)
          for (const watcher of this.#held.take(key.slice(0, length))) affected.push(watcher);
    return affected;
  }

  #answer(history: History, watchers: readonly Watcher[]): void {
    for (const { prefix, position, reply } of watchers) {
      const request = { prefix, position: Math.max(position, this.#scanned), listed: null };
      reply.send({ watch: watchResult(this.#state.keys, history, request) });
    }
  }
}
