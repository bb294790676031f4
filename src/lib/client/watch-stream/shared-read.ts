/**
 * One stream for many watches of a client (`WatchMany` in proto/store.proto). The client receives a change once,
 * however many of its watches match it. `shared-reads.ts` says when a client has more than one.
 *
 * Each watch keeps its own cursor. It subscribes when it has caught up, and is dropped when its consumer falls behind
 * or when the read cannot go on. It then continues from its cursor by itself, so dropping a watch never loses a change.
 *
 * Invariant: a result is applied only to the subscriptions whose cursors were sent with its request, and only one
 * request counts at a time. The leader has therefore checked every cursor that is advanced.
 */
import { isGraftError } from "../../errors.ts";
import { type Clock, nextTurn } from "../../platform/clock.ts";
import { WATCH_MANY_PREFIXES_MAX } from "../../store/limits.ts";
import type { Change, Decoded, StoreQuery, WatchResult } from "../../wire/store-messages.ts";
import type { QueryResult, StoreAccess } from "../calls/store-access.ts";
import type { WatchSubscription } from "./watch-subscription.ts";

/** Every request repeats the prefixes, so more than this many characters of them get a further read. */
const PREFIXES_LENGTH_MAX = 32 * 1024;

/** What a watch adds to a request besides its prefix, if it has a cursor of its own. */
const WATCH_OVERHEAD_BYTES = 16;

/** The leader ends a held request when another has the same id. It answers this one with a reset, without a search. */
const cancellationOf = (id: string): StoreQuery => ({ watchMany: { id, keys: ["-"], after: [{}] } });

export interface SharedReadDeps {
  readonly store: StoreAccess;
  readonly clock: Clock;
  readonly randomId: () => string;
  readonly closed: AbortSignal;
  /** Is called before a held request is sent, when further watches can be added at no cost. */
  readonly beforeHold: (read: SharedRead) => void;
  /** Is called at the limit `watchers`. Resolves to true if another attempt may succeed. */
  readonly freeSlots: (refused: SharedRead) => Promise<boolean>;
}

interface WatchTotals {
  readonly count: number;
  readonly prefixesLength: number;
}

export class SharedRead implements WatchTotals {
  readonly #deps: SharedReadDeps;
  readonly #id: string;
  /** The oldest first. */
  readonly #subscriptions = new Set<WatchSubscription>();
  readonly #rounds = new WatchRounds<WatchSubscription>();
  #prefixesLength = 0;
  /** The request that is under way. */
  #request: { readonly stop: AbortController; readonly isHeld: boolean; readonly count: number } | null = null;
  #isRunning = false;
  /** The leader goes on holding a request that the client has given up. */
  #mayBeHeld = false;
  /** The limit `watchers` has refused this read, and no held request has had a result since. */
  #wasRefused = false;
  #cancelled: Promise<unknown> = Promise.resolve();

  constructor(deps: SharedReadDeps) {
    this.#deps = deps;
    this.#id = deps.randomId();
  }

  get count(): number {
    return this.#subscriptions.size;
  }

  get prefixesLength(): number {
    return this.#prefixesLength;
  }

  get requestBytes(): number {
    return this.#prefixesLength + this.count * WATCH_OVERHEAD_BYTES;
  }

  /** False if the read will soon send its keys anyway, or waits for slots that new watches must not take first. */
  get isSettled(): boolean {
    return this.#request?.isHeld === true && !this.#request.stop.signal.aborted && !this.#wasRefused;
  }

  /** The slots that the request under way still takes for watches that have ended. */
  get unusedSlots(): number {
    return Math.max(0, (this.#request?.count ?? 0) - this.count);
  }

  /** Resolves when the leader has been asked to end the request that `handOver` has given up. */
  get cancelled(): Promise<unknown> {
    return this.#cancelled;
  }

  hasRoomFor(others: readonly WatchTotals[]): boolean {
    const count = others.reduce((sum, other) => sum + other.count, this.count);
    const length = others.reduce((sum, other) => sum + other.prefixesLength, this.#prefixesLength);
    return count <= WATCH_MANY_PREFIXES_MAX && length <= PREFIXES_LENGTH_MAX;
  }

  add(subscription: WatchSubscription): void {
    this.#subscriptions.add(subscription);
    this.#prefixesLength += subscription.prefix.length;
    this.sendAgain();
    if (!this.#isRunning) void this.#run();
  }

  /** Replaces a held request. Any other ends soon by itself. */
  sendAgain(): void {
    if (this.#request?.isHeld) this.#request.stop.abort();
  }

  remove(subscription: WatchSubscription): void {
    if (!this.#subscriptions.delete(subscription)) return;
    this.#prefixesLength -= subscription.prefix.length;
    if (this.#subscriptions.size > 0) return;
    this.#request?.stop.abort();
    this.#wasRefused = false;
  }

  /** Gives up all subscriptions, and frees their slots on the leader, which would otherwise count them twice. */
  handOver(): WatchSubscription[] {
    const { store, closed } = this.#deps;
    const subscriptions = [...this.#subscriptions];
    for (const subscription of subscriptions) this.remove(subscription);
    // If the cancellation fails, the slots are free after `HOLD_MS`.
    if (this.#mayBeHeld) this.#cancelled = store.query(cancellationOf(this.#id), { signal: closed }).catch(() => null);
    this.#mayBeHeld = false;
    return subscriptions;
  }

  /**
   * A new subscription replaces a held request. The replacement is not held and is not replaced in turn, so a stream of
   * new subscriptions cannot keep the others from their changes.
   */
  async #run(): Promise<void> {
    this.#isRunning = true;
    for (let isHeld = true, mayGrow = true; this.#subscriptions.size > 0; ) {
      // Watches that begin together subscribe in the same turn.
      if (mayGrow) await nextTurn(this.#deps.clock);
      for (const subscription of this.#subscriptions) if (subscription.isBehind) subscription.end();
      const stop = new AbortController();
      const inRound = this.#rounds.next(this.#subscriptions);
      isHeld &&= inRound === null;
      if (isHeld && this.#subscriptions.size > 0) this.#deps.beforeHold(this);
      this.#request = { stop, isHeld, count: this.count };
      await this.#read(inRound ?? [...this.#subscriptions], isHeld, stop.signal);
      this.#request = null;
      mayGrow = stop.signal.aborted;
      isHeld = !stop.signal.aborted;
    }
    this.#isRunning = false;
  }

  async #read(subscriptions: readonly WatchSubscription[], isHeld: boolean, signal: AbortSignal): Promise<void> {
    if (subscriptions.length === 0) return;
    const { store, clock } = this.#deps;
    const prefixes = subscriptions.flatMap(({ prefix, isExact }) => (isExact ? [] : prefix));
    const keys = subscriptions.flatMap(({ prefix, isExact }) => (isExact ? prefix : []));
    const after = [...new Set(subscriptions.map(({ cursor }) => cursor))];
    const query = { watchMany: { id: this.#id, prefixes, keys, after } };
    const receive = ({ watch, sentAtMs }: QueryResult): void => {
      if (signal.aborted) return;
      if (isHeld) this.#wasRefused = false;
      if (watch?.reset) for (const subscription of subscriptions) subscription.end();
      else if (watch !== null) {
        const bytes = distribute(watch, subscriptions, isHeld, sentAtMs);
        this.#rounds.received(subscriptions, watch.moreChanges ? bytes : null, clock.nowMs());
      }
    };
    try {
      this.#mayBeHeld ||= isHeld;
      if (isHeld) await store.stream(query, signal, receive);
      else receive(await store.read(query, signal));
      this.#mayBeHeld = false;
    } catch (error) {
      if (!signal.aborted) await this.#handleRefusal(error, subscriptions, signal);
    }
  }

  /**
   * Ends the watches with the error. At the limit `watchers` only the newest ones fail, and those that had a slot keep
   * asking for one.
   */
  async #handleRefusal(
    error: unknown,
    subscriptions: readonly WatchSubscription[],
    signal: AbortSignal,
  ): Promise<void> {
    if (!isGraftError(error) || error.code !== "LIMIT_EXCEEDED") {
      for (const subscription of subscriptions) subscription.end(error);
      return;
    }
    const isFirstRefusal = !this.#wasRefused;
    this.#wasRefused = true;
    if (isFirstRefusal && (await this.#deps.freeSlots(this))) return;
    if (signal.aborted) return;
    const excess = Number(error.values.value) - Number(error.values.allowed);
    const refused = subscriptions.filter(({ hadSlot }) => !hadSlot).slice(-excess);
    for (const subscription of refused) subscription.end(error);
    if (refused.length === 0) await this.#deps.store.pauseBeforeRetry(signal);
  }
}

/** Returns how much of the result was for each subscription. */
function distribute(
  { changes, cursor, moreChanges }: Decoded<WatchResult>,
  all: readonly WatchSubscription[],
  wasHeld: boolean,
  sentAtMs: number,
): number[] {
  if (cursor === null) return [];
  const byPrefix = changesByPrefix(changes, all);
  return all.map((subscription) => {
    subscription.hadSlot ||= wasHeld;
    return subscription.advance(byPrefix.get(subscription.prefix) ?? [], cursor, moreChanges ? null : sentAtMs);
  });
}

function changesByPrefix(changes: readonly Decoded<Change>[], subscriptions: readonly WatchSubscription[]) {
  const byPrefix = new Map(subscriptions.map(({ prefix }) => [prefix, [] as Decoded<Change>[]]));
  const lengths = new Set(subscriptions.map(({ prefix }) => prefix.length));
  for (const change of changes)
    for (const length of lengths)
      if (length <= change.key.length) byPrefix.get(change.key.slice(0, length))?.push(change);
  return byPrefix;
}

/** A read that catches up within this time needs no round. */
const PAUSE_MS_MIN = 250;
const PAUSE_PER_ROUND = 3;

/**
 * Serves the watches of a shared read in rounds while the read is behind. Its results come in the order of the history,
 * so a quiet watch would otherwise wait behind all changes of a busy one.
 *
 * A round asks only for the watches that have not been served. A watch counts as served when it got a large part of a
 * full result, and the round ends when the remaining watches are up to date. The shared read later repeats what a round
 * has fetched, so rounds get at most a quarter of the time.
 */
class WatchRounds<Watch> {
  #round: { readonly waiting: readonly Watch[]; readonly beganAtMs: number } | null = null;
  /** Null while the read keeps up. */
  #nextRoundMs: number | null = null;

  /** Returns the watches that this round still serves, or null if the next request is for `all`. */
  next(all: ReadonlySet<Watch>): readonly Watch[] | null {
    const waiting = this.#round?.waiting.filter((watch) => all.has(watch)) ?? [];
    if (waiting.length > 0) return waiting;
    this.#round = null;
    return null;
  }

  /**
   * `bytes` says how much of a result was for each of `watches`. It is null if the result has brought them up to date.
   */
  received(watches: readonly Watch[], bytes: readonly number[] | null, nowMs: number): void {
    const most = Math.max(0, ...(bytes ?? []));
    const waiting = bytes === null ? [] : watches.filter((_, at) => 2 * (bytes[at] ?? 0) < most);
    if (this.#round !== null) {
      const { beganAtMs } = this.#round;
      this.#round = { waiting, beganAtMs };
      this.#nextRoundMs = nowMs + Math.max(PAUSE_MS_MIN, PAUSE_PER_ROUND * (nowMs - beganAtMs));
    } else if (bytes === null) this.#nextRoundMs = null;
    else if (this.#nextRoundMs === null) this.#nextRoundMs = nowMs + PAUSE_MS_MIN;
    else if (nowMs >= this.#nextRoundMs) this.#round = { waiting, beganAtMs: nowMs };
  }
}
