/**
 * One stream for many watches of a client (`WatchMany` in proto/store.proto). The client receives a change once,
 * however many of its watches match it.
 *
 * Each watch keeps its own cursor. It subscribes when it has caught up, and is dropped when its consumer falls behind
 * or when the read cannot go on. It then continues from its cursor by itself, so dropping a watch never loses a change.
 *
 * Invariant: a result is applied only to the subscriptions whose cursors were sent with its request, and only one
 * request counts at a time. The leader has therefore checked every cursor that is advanced.
 */
import { isGraftError } from "../../errors.ts";
import { type Clock, nextTurn } from "../../raft/ports/clock.ts";
import { WATCH_MANY_PREFIXES_MAX } from "../../store/limits.ts";
import type { Change, Decoded, WatchResult } from "../../wire/store-messages.ts";
import type { QueryResult, StoreAccess } from "../calls/store-access.ts";
import { WatchRounds } from "./watch-rounds.ts";
import { type SubscriptionStart, WatchSubscription } from "./watch-subscription.ts";

/** Every request repeats the prefixes, so more than this many characters of them get a further read. */
const PREFIXES_LENGTH_MAX = 32 * 1024;

interface SharedReadDeps {
  readonly store: StoreAccess;
  readonly clock: Clock;
  readonly randomId: () => string;
}

/** The shared reads of one client. It has one, unless it has very many watches. */
export class SharedReads {
  readonly #deps: SharedReadDeps;
  readonly #reads: SharedRead[] = [];

  constructor(deps: SharedReadDeps) {
    this.#deps = deps;
  }

  /** `hadPlace` says that the watch has waited on the leader before, so that the limit `watchers` does not end it. */
  subscribe(start: SubscriptionStart): WatchSubscription {
    let read = this.#reads.find((each) => each.hasRoomFor(start.prefix));
    if (read === undefined) {
      read = new SharedRead(this.#deps);
      this.#reads.push(read);
    }
    return read.subscribe(start);
  }
}

class SharedRead {
  readonly #deps: SharedReadDeps;
  readonly #id: string;
  /** The oldest first. */
  readonly #subscriptions = new Set<WatchSubscription>();
  readonly #rounds = new WatchRounds<WatchSubscription>();
  #prefixesLength = 0;
  /** The request that is under way. */
  #request: { readonly stop: AbortController; readonly isHeld: boolean } | null = null;
  #isRunning = false;

  constructor(deps: SharedReadDeps) {
    this.#deps = deps;
    this.#id = deps.randomId();
  }

  hasRoomFor(prefix: string): boolean {
    return (
      this.#subscriptions.size < WATCH_MANY_PREFIXES_MAX && this.#prefixesLength + prefix.length <= PREFIXES_LENGTH_MAX
    );
  }

  subscribe(start: SubscriptionStart): WatchSubscription {
    const { prefix } = start;
    const subscription = new WatchSubscription(start, this.#deps.clock, () => {
      this.#subscriptions.delete(subscription);
      this.#prefixesLength -= prefix.length;
      if (this.#subscriptions.size === 0) this.#request?.stop.abort();
    });
    this.#subscriptions.add(subscription);
    this.#prefixesLength += prefix.length;
    if (this.#request?.isHeld) this.#request.stop.abort();
    if (!this.#isRunning) void this.#run();
    return subscription;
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
      this.#request = { stop, isHeld };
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
      if (watch?.reset) for (const subscription of subscriptions) subscription.end();
      else if (watch !== null) {
        const bytes = distribute(watch, subscriptions, isHeld, sentAtMs);
        this.#rounds.received(subscriptions, watch.moreChanges ? bytes : null, clock.nowMs());
      }
    };
    try {
      if (isHeld) await store.stream(query, signal, receive);
      else receive(await store.read(query, signal));
    } catch (error) {
      if (!signal.aborted) await this.#handleRefusal(error, subscriptions, signal);
    }
  }

  /**
   * Ends the watches with the error. At the limit `watchers` only the newest ones fail, and those that had a place keep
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
    const excess = Number(error.values.value) - Number(error.values.allowed);
    const refused = subscriptions.filter(({ hadPlace }) => !hadPlace).slice(-excess);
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
    subscription.hadPlace ||= wasHeld;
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
