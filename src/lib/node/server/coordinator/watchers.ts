/**
 * Serves watches on the leader, and holds those that have no change yet. A stream is held again after each push, and
 * the leader keeps only its position, so a slow client costs no buffer.
 *
 * Invariant: no step up to `#scanned` has a change for a held watcher. So a watcher whose time is over gets a cursor at
 * that position, and a quiet prefix keeps up however much other keys change.
 *
 * A long history is searched over several polls. Clients take a result without changes to mean that they are up to
 * date, so a search that has found nothing yet is never sent.
 */
import type { HeldWatch } from "../../../operations/application/survey.ts";
import type { History } from "../../../store/history.ts";
import { type ByteString, textOf } from "../../../store/keys/bytes.ts";
import { WATCH_MANY_PREFIXES_MAX } from "../../../store/limits.ts";
import { PrefixSet } from "../../../store/prefix-set.ts";
import { PrefixTree } from "../../../store/prefix-tree.ts";
import { checkedNameBytes, checkLimit, checkRange } from "../../../store/refusal.ts";
import type { StoreState } from "../../../store/state.ts";
import { changesAfter, firstPage, nextPage, onlyPage } from "../../../store/watches.ts";
import type { Decoded, Watch, WatchMany, WatchResult } from "../../../wire/store-codec.ts";
import { HeldQueries, type HeldQuery } from "./held-queries.ts";
import type { StoreReply } from "./reply.ts";

/** A read for one watch or for several. */
interface Watcher extends HeldQuery {
  /** The number of watches, as the limit `watchers` counts them. */
  readonly count: number;
  /** In the order of the request, in which a client puts its oldest watch first. */
  readonly watched: Readonly<Record<"prefix" | "key", readonly ByteString[]>>;
  /** The position up to which the watcher is known to have no changes. */
  position: number;
  /** Returns the result from a position on, which the history may no longer cover. */
  readonly resultFrom: (position: number) => WatchResult;
  readonly reply: StoreReply;
}

export interface WatchersDeps {
  /** Returns the size of the largest result that can be sent. */
  readonly messageBytesMax: () => number;
  /** Returns how much of the limit `watchers` is in use. */
  readonly slotsTaken: () => number;
  readonly requestPoll: () => void;
}

/** The time that a query may wait for the history to begin, besides its own. */
const HISTORY_WAIT_MS = 1000;
/** The most queries that wait for that. They may be those of lists, so the limit `watchers` does not count them. */
const EARLY_MAX = 4096;

/**
 * One poll matches about this many bytes of changed keys with the held watchers. One turn of
 * ordinary commands changes fewer.
 */
export const POLL_KEY_BYTES_MAX = 512 * 1024;
const KEY_OVERHEAD_BYTES = 128;

const ID_LENGTH_MAX = 64;

/**
 * The topic under which a WatchMany is found by its id. No key has this first character, so no change wakes the topic.
 */
const idTopic = (id: string): string => `\u0100${id}`;

/** The topic of the watchers of one key. It cannot be taken for a prefix either. */
const keyTopic = (key: string): string => `\u0101${key}`;

const topicsOf = ({ sorted, keys }: PrefixSet): string[] => [...sorted, ...Array.from(keys, keyTopic)];

export class Watchers {
  readonly #state: StoreState;
  readonly #deps: WatchersDeps;
  readonly #topics = new PrefixTree();
  /** By prefix or key. */
  readonly #held = new HeldQueries<Watcher>(this.#topics);
  /** The watchers whose search has found nothing so far. Each poll continues the first one. */
  readonly #searching: Watcher[] = [];
  /** The watches in `#held` and `#searching`. */
  #heldWatches = 0;
  /** The queries that arrived before the history had begun. They have no usable cursor. */
  #early: { readonly reset: (history: History) => WatchResult; readonly reply: StoreReply }[] = [];
  #scanned = 0;

  constructor(state: StoreState, deps: WatchersDeps) {
    this.#state = state;
    this.#deps = deps;
  }

  get size(): number {
    return this.#heldWatches;
  }

  get needsHistory(): boolean {
    return this.#early.length > 0 && this.#state.history === null;
  }

  get wakeAtMs(): number {
    return this.#searching.length > 0 || this.#hasUnscanned ? 0 : this.#held.wakeAtMs;
  }

  get #hasUnscanned(): boolean {
    return this.#held.size > 0 && this.#scanned < (this.#state.history?.position ?? 0);
  }

  *held(): Generator<HeldWatch> {
    for (const { reply, watched } of this.#held.all())
      for (const kind of ["prefix", "key"] as const) {
        const newest = watched[kind].at(-1);
        if (newest === undefined) continue;
        yield { sender: reply.sender, kind, count: watched[kind].length, watched: textOf(newest) };
      }
  }

  serve(query: Decoded<Watch>, reply: StoreReply, nowMs: number): void {
    const { after, exact } = query;
    const withValues = !query.withoutValues;
    const { keys, history } = this.#state;
    const prefix = checkedNameBytes("prefix", query.prefix, exact ? 1 : 0);
    const listed = query.listing ? checkedNameBytes("listed", query.listed, 0) : null;
    const reset = (begun: History): WatchResult => (exact ? onlyPage : firstPage)(keys, begun, prefix, withValues);
    if (history === null)
      return this.#early.length < EARLY_MAX ? void this.#early.push({ reset, reply }) : reply.retry();
    if (after === null || !history.accepts(after) || (exact && listed !== null))
      return reply.send({ watch: reset(history) });
    const { position } = after;
    if (listed !== null) {
      const listing = { prefix, position, listed, withValues, messageBytesMax: this.#deps.messageBytesMax() };
      return reply.send({ watch: nextPage(keys, history, listing) });
    }
    const watched = exact ? { prefix: [], key: [prefix] } : { prefix: [prefix], key: [] };
    const prefixes = new PrefixSet(watched.prefix, watched.key);
    const resultFrom = (from: number): WatchResult =>
      history.covers(from)
        ? changesAfter(history, from, prefixes, { withPositions: false, withValues })
        : reset(history);
    const watcher = {
      topics: topicsOf(prefixes),
      // A read that does not wait for a change, such as that of a list, is held only during a long search.
      count: reply.untilMs > nowMs ? 1 : 0,
      watched,
      position,
      resultFrom,
      untilMs: reply.untilMs,
      reply,
    };
    this.#answerOrHold(history, watcher, nowMs);
  }

  serveMany(query: Decoded<WatchMany>, reply: StoreReply, nowMs: number): void {
    const { after, id } = query;
    const { history } = this.#state;
    const count = query.prefixes.length + query.keys.length;
    checkRange("the number of prefixes", count, 1, WATCH_MANY_PREFIXES_MAX);
    checkRange("the number of cursors", after.length, 1, count);
    checkRange("the length of id", id.length, 0, ID_LENGTH_MAX);
    const watched = {
      prefix: query.prefixes.map((prefix) => checkedNameBytes("prefix", prefix, 0)),
      key: query.keys.map((key) => checkedNameBytes("key", key)),
    };
    const prefixes = new PrefixSet(watched.prefix, watched.key);
    // The client has given the earlier request up, so that one is answered without any progress.
    for (const { reply: earlier } of this.#released(this.#held.take(idTopic(id)))) earlier.send({ watch: {} });
    if (history === null || !after.every((cursor) => history.accepts(cursor))) return reply.send({ watch: RESET });
    const resultFrom = (from: number): WatchResult =>
      history.covers(from) ? changesAfter(history, from, prefixes, { withPositions: true, withValues: true }) : RESET;
    const position = Math.min(...after.map((cursor) => cursor.position));
    const topics = id === "" ? topicsOf(prefixes) : [...topicsOf(prefixes), idTopic(id)];
    const watcher = { topics, count, watched, position, resultFrom, untilMs: reply.untilMs, reply };
    this.#answerOrHold(history, watcher, nowMs);
  }

  /** Answers the watchers that have changes, and those whose time is over. */
  poll(nowMs: number): void {
    const { history } = this.#state;
    if (history === null) {
      while ((this.#early[0]?.reply.untilMs ?? Number.POSITIVE_INFINITY) + HISTORY_WAIT_MS <= nowMs)
        this.#early.shift()?.reply.retry();
      return;
    }
    for (const { reset, reply } of this.#early.splice(0)) reply.enqueue(() => reply.send({ watch: reset(history) }));
    this.#wakeHeld(history, nowMs);
    for (const watcher of this.#released(this.#searching.splice(0, 1))) {
      const watch = watcher.resultFrom(watcher.position);
      if (isAnswer(watch, watcher, nowMs)) this.#enqueueAnswer(history, watcher);
      else this.#hold(history, watcher, watch);
    }
  }

  close(): void {
    const watchers = this.#released([...this.#held.takeAll(), ...this.#searching.splice(0)]);
    for (const { reply } of [...this.#early.splice(0), ...watchers]) reply.retry();
  }

  #answerOrHold(history: History, watcher: Watcher, nowMs: number): void {
    const watch = watcher.resultFrom(watcher.position);
    if (isAnswer(watch, watcher, nowMs)) return this.#answer(history, watcher, watch);
    if (watcher.count > 0) this.#checkRoom(watcher.count);
    this.#hold(history, watcher, watch);
  }

  /** `searched` is the watcher's last result, which was sent if it has changes. */
  #hold(history: History, watcher: Watcher, searched: WatchResult): void {
    if (this.#held.size === 0) this.#scanned = history.position;
    watcher.position = positionOf(searched);
    this.#heldWatches += watcher.count;
    if (isUnfinished(searched)) this.#searching.push(watcher);
    else this.#held.hold(watcher);
  }

  #wakeHeld(history: History, nowMs: number): void {
    if (this.#hasUnscanned)
      for (const [watcher, bytes] of this.#takeAffected(history)) this.#enqueueAnswer(history, watcher, bytes);
    if (this.#hasUnscanned) return;
    for (const watcher of this.#caughtUp(this.#held.takeOverdue(nowMs))) this.#enqueueAnswer(history, watcher);
  }

  /** Takes the watchers that the next steps concern. Each comes with the size of the value that has woken it. */
  #takeAffected(history: History): (readonly [Watcher, number])[] {
    const woken: (readonly [Watcher, number])[] = [];
    const wake = (watchers: readonly Watcher[], expectedBytes: number): void => {
      for (const watcher of this.#caughtUp(watchers)) woken.push([watcher, expectedBytes]);
    };
    if (!history.covers(this.#scanned)) wake(this.#held.takeAll(), 0);
    let bytes = 0;
    for (const { changes } of history.after(this.#scanned)) {
      for (const { key, value } of changes) {
        for (const prefix of this.#topics.prefixesOf(key)) wake(this.#held.take(prefix), value.length);
        wake(this.#held.take(keyTopic(key)), value.length);
        bytes += key.length + KEY_OVERHEAD_BYTES;
      }
      this.#scanned += 1;
      if (bytes >= POLL_KEY_BYTES_MAX) break;
    }
    return woken;
  }

  /**
   * Moves watchers that were taken from `#held` past the steps that have no change for them, and frees their slots.
   */
  #caughtUp(watchers: readonly Watcher[]): readonly Watcher[] {
    for (const watcher of watchers) watcher.position = Math.max(watcher.position, this.#scanned);
    return this.#released(watchers);
  }

  #enqueueAnswer(history: History, watcher: Watcher, expectedBytes = 0): void {
    watcher.reply.enqueue(() => {
      const { wakeAtMs } = this;
      let watch = watcher.resultFrom(watcher.position);
      // Further searches cover only what has changed while the answer waited in the fair queue.
      while (isUnfinished(watch)) watch = watcher.resultFrom(positionOf(watch));
      this.#answer(history, watcher, watch);
      // The fair queue may call this between two polls.
      if (this.wakeAtMs < wakeAtMs) this.#deps.requestPoll();
    }, expectedBytes);
  }

  /** A stream that is up to date is held again. One that is behind ends, so its client sets the pace. */
  #answer(history: History, watcher: Watcher, watch: WatchResult): void {
    const hasRoom = this.#deps.slotsTaken() + watcher.count <= this.#state.limits.watchers;
    if (watch.reset || watch.moreChanges || !hasRoom) watcher.reply.send({ watch });
    else if (watcher.reply.push({ watch })) this.#hold(history, watcher, watch);
  }

  /** Refuses a query by throwing, if `count` more watches may not wait. */
  #checkRoom(count: number): void {
    checkLimit(this.#state.limits, "watchers", this.#deps.slotsTaken() + count);
  }

  /** Frees the slots of watchers that were taken from `#held` or `#searching`, and returns the watchers. */
  #released(watchers: readonly Watcher[]): readonly Watcher[] {
    for (const { count } of watchers) this.#heldWatches -= count;
    return watchers;
  }
}

const RESET: WatchResult = { reset: true };

const positionOf = ({ cursor }: WatchResult): number => cursor?.position ?? 0;

const isUnfinished = ({ changes, moreChanges }: WatchResult): boolean => changes?.length === 0 && moreChanges === true;

const isAnswer = (watch: WatchResult, { untilMs }: Watcher, nowMs: number): boolean =>
  watch.changes?.length !== 0 || (untilMs <= nowMs && !isUnfinished(watch));
