/**
 * Serves watches on the leader, and holds those that have no change yet.
 *
 * Invariant: no step up to `#scanned` has a change for a held watcher. So a watcher whose time is over gets a cursor at that
 * position, and a quiet prefix keeps up however much other keys change.
 */
import type { History } from "../../../store/history.ts";
import { WATCH_MANY_PREFIXES_MAX } from "../../../store/limits.ts";
import { PrefixSet } from "../../../store/prefix-set.ts";
import { checkedNameBytes, checkRange } from "../../../store/refusal.ts";
import type { StoreState } from "../../../store/state.ts";
import { changesAfter, firstPage, nextPage, onlyPage } from "../../../store/watches.ts";
import type { Decoded, Watch, WatchMany, WatchResult } from "../../../wire/store-codec.ts";
import { HeldQueries, type HeldQuery } from "./held-queries.ts";
import type { StoreReply } from "./reply.ts";

/** A read for one watch or for several. */
interface Watcher extends HeldQuery {
  /** The number of watches, as the limit `watchers` counts them. */
  readonly count: number;
  /** The position up to which the watcher is known to have no changes. */
  position: number;
  /** Returns the result from a position on, which the history may no longer cover. */
  readonly resultFrom: (position: number) => WatchResult;
  readonly reply: StoreReply;
}

/** Refuses a query by throwing, if `count` more watches may not wait. */
type CheckRoom = (count: number) => void;

/** The time that a query may wait for the history to begin, besides its own. */
const HISTORY_WAIT_MS = 1000;

const ID_LENGTH_MAX = 64;

/** The topic under which a WatchMany is found by its id. No key has this first character, so no change wakes the topic. */
const idTopic = (id: string): string => `\u0100${id}`;

/** The topic of the watchers of one key. It cannot be taken for a prefix either. */
const keyTopic = (key: string): string => `\u0101${key}`;

const topicsOf = ({ sorted, keys }: PrefixSet): string[] => [...sorted, ...Array.from(keys, keyTopic)];

export class Watchers {
  readonly #state: StoreState;
  readonly #messageBytesMax: () => number;
  /** By prefix or key. */
  readonly #held = new HeldQueries<Watcher>();
  #heldWatches = 0;
  /** The lengths of the prefixes that have been held since none was. */
  readonly #prefixLengths = new Set<number>();
  /** Whether a watcher of one key has been held since no watcher was. */
  #hasKeys = false;
  /** The queries that arrived before the history had begun. They have no usable cursor. */
  #early: { readonly reset: (history: History) => WatchResult; readonly reply: StoreReply }[] = [];
  #scanned = 0;

  /** `messageBytesMax` returns the size of the largest result that can be sent. */
  constructor(state: StoreState, messageBytesMax: () => number) {
    this.#state = state;
    this.#messageBytesMax = messageBytesMax;
  }

  get size(): number {
    return this.#heldWatches + this.#early.length;
  }

  get needsHistory(): boolean {
    return this.#early.length > 0 && this.#state.history === null;
  }

  get wakeAtMs(): number {
    return this.#held.wakeAtMs;
  }

  serve(query: Decoded<Watch>, reply: StoreReply, nowMs: number, checkRoom: CheckRoom): void {
    const { after, exact } = query;
    const { keys, history } = this.#state;
    const prefix = checkedNameBytes("prefix", query.prefix, exact ? 1 : 0);
    const listed = query.listing ? checkedNameBytes("listed", query.listed, 0) : null;
    const reset = (begun: History): WatchResult => (exact ? onlyPage : firstPage)(keys, begun, prefix);
    if (history === null) {
      checkRoom(1);
      return void this.#early.push({ reset, reply });
    }
    if (after === null || !history.accepts(after) || (exact && listed !== null))
      return reply.send({ watch: reset(history) });
    const { position } = after;
    if (listed !== null) {
      const listing = { prefix, position, listed, messageBytesMax: this.#messageBytesMax() };
      return reply.send({ watch: nextPage(keys, history, listing) });
    }
    const prefixes = exact ? new PrefixSet([], [prefix]) : new PrefixSet([prefix]);
    const resultFrom = (from: number): WatchResult =>
      history.covers(from) ? changesAfter(history, from, prefixes, false) : reset(history);
    const watcher = { topics: topicsOf(prefixes), count: 1, position, resultFrom, untilMs: reply.untilMs, reply };
    this.#answerOrHold(history, watcher, prefixes, nowMs, checkRoom);
  }

  serveMany(query: Decoded<WatchMany>, reply: StoreReply, nowMs: number, checkRoom: CheckRoom): void {
    const { after, id } = query;
    const { history } = this.#state;
    const count = query.prefixes.length + query.keys.length;
    checkRange("the number of prefixes", count, 1, WATCH_MANY_PREFIXES_MAX);
    checkRange("the number of cursors", after.length, 1, count);
    checkRange("the length of id", id.length, 0, ID_LENGTH_MAX);
    const prefixes = new PrefixSet(
      query.prefixes.map((prefix) => checkedNameBytes("prefix", prefix, 0)),
      query.keys.map((key) => checkedNameBytes("key", key)),
    );
    // The client has given the earlier request up, so that one is answered without any progress.
    for (const { reply: earlier } of this.#released(this.#held.take(idTopic(id)))) earlier.send({ watch: {} });
    if (history === null || !after.every((cursor) => history.accepts(cursor))) return reply.send({ watch: RESET });
    const resultFrom = (from: number): WatchResult =>
      history.covers(from) ? changesAfter(history, from, prefixes, true) : RESET;
    const position = Math.min(...after.map((cursor) => cursor.position));
    const topics = id === "" ? topicsOf(prefixes) : [...topicsOf(prefixes), idTopic(id)];
    const watcher = { topics, count, position, resultFrom, untilMs: reply.untilMs, reply };
    this.#answerOrHold(history, watcher, prefixes, nowMs, checkRoom);
  }

  /** Answers the watchers that have changes, and those whose time is over. */
  poll(nowMs: number): void {
    const { history } = this.#state;
    if (history === null) {
      while ((this.#early[0]?.reply.untilMs ?? Number.POSITIVE_INFINITY) + HISTORY_WAIT_MS <= nowMs)
        this.#early.shift()?.reply.retry();
      return;
    }
    for (const { reset, reply } of this.#early.splice(0)) reply.sendInTurn(() => ({ watch: reset(history) }));
    if (this.#held.size > 0 && this.#scanned < history.position) this.#wakeAffected(history);
    this.#scanned = history.position;
    this.#wake(this.#held.takeOverdue(nowMs), 0);
  }

  close(): void {
    for (const { reply } of [...this.#early.splice(0), ...this.#released(this.#held.takeAll())]) reply.retry();
  }

  #answerOrHold(history: History, watcher: Watcher, prefixes: PrefixSet, nowMs: number, checkRoom: CheckRoom): void {
    const watch = watcher.resultFrom(watcher.position);
    if (watch.changes?.length !== 0 || watcher.untilMs <= nowMs) return watcher.reply.send({ watch });
    checkRoom(watcher.count);
    if (this.#held.size === 0) {
      this.#scanned = history.position;
      this.#prefixLengths.clear();
      this.#hasKeys = false;
    }
    this.#hasKeys ||= prefixes.keys.size > 0;
    for (const { length } of prefixes.sorted) this.#prefixLengths.add(length);
    watcher.position = history.position;
    this.#heldWatches += watcher.count;
    this.#held.hold(watcher);
  }

  #wakeAffected(history: History): void {
    if (!history.covers(this.#scanned)) return this.#wake(this.#held.takeAll(), 0);
    for (const { changes } of history.after(this.#scanned))
      for (const { key, value } of changes) {
        for (const length of this.#prefixLengths) this.#wake(this.#held.take(key.slice(0, length)), value.length);
        if (this.#hasKeys) this.#wake(this.#held.take(keyTopic(key)), value.length);
      }
  }

  #wake(watchers: readonly Watcher[], expectedBytes: number): void {
    for (const { position, resultFrom, reply } of this.#released(watchers)) {
      const from = Math.max(position, this.#scanned);
      reply.sendInTurn(() => ({ watch: resultFrom(from) }), expectedBytes);
    }
  }

  /** Frees the places of watchers that were taken from `#held`, and returns the watchers. */
  #released(watchers: readonly Watcher[]): readonly Watcher[] {
    for (const { count } of watchers) this.#heldWatches -= count;
    return watchers;
  }
}

const RESET: WatchResult = { reset: true };
