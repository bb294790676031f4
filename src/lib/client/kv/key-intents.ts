/**
 * Remembers what a client wants to become of each of its ephemeral keys when the lease ends. The latest write of a key
 * decides that from the moment at which it is sent, unless it turns out to have changed nothing.
 */
import type { Clock } from "../../platform/clock.ts";
import { hasCode } from "../calls/store-access.ts";
import type { ClientLease } from "../lease/lease.ts";
import type { CheckedWrite } from "./transactions.ts";

export type Intent =
  /** The key is written again. */
  | { readonly type: "keep"; readonly write: CheckedWrite }
  /** The key's loss is reported, unless its TTL is over by then. */
  | { readonly type: "report"; readonly lease: ClientLease; readonly expiresAtMs: number }
  /** The client has deleted the key, or made it permanent. */
  | { readonly type: "giveUp" };

interface NotedWrite {
  readonly intent: Intent;
  /** The write that applies if this one changes nothing. It is dropped when that is known. */
  earlier: NotedWrite | undefined;
  state: "inFlight" | "mayHaveChanged" | "failed";
}

/**
 * The most keys whose loss can be reported, which is the most ephemeral keys that a client can be allowed. It does not
 * learn when others delete its keys, so it forgets the oldest ones beyond this.
 */
const REPORTED_KEYS_MAX = 100_000;
const SWEEP_SIZE_MIN = 1024;

export class KeyIntents {
  readonly #clock: Clock;
  readonly #onSettled: (key: string) => void;
  readonly #writes = new Map<string, NotedWrite>();
  #sweepAtSize = SWEEP_SIZE_MIN;

  /** `onSettled` is called when the outcome of a noted write is known. */
  constructor(clock: Clock, onSettled: (key: string) => void) {
    this.#clock = clock;
    this.#onSettled = onSettled;
  }

  get size(): number {
    return this.#writes.size;
  }

  keys(): string[] {
    return [...this.#writes.keys()];
  }

  latest(key: string): Intent | undefined {
    return this.#writes.get(key)?.intent;
  }

  isInFlight(key: string): boolean {
    return this.#writes.get(key)?.state === "inFlight";
  }

  forget(key: string): void {
    this.#writes.delete(key);
  }

  /** Notes a command that has just been sent. It counts unless it is refused or `counts` is false for its result. */
  note<T>(
    intents: readonly (readonly [key: string, intent: Intent])[],
    sent: Promise<T>,
    counts: (result: T) => boolean,
  ): void {
    const noted = intents
      .filter(([key, { type }]) => type !== "giveUp" || this.#writes.has(key))
      .map(([key, intent]): [string, NotedWrite] => [
        key,
        { intent, earlier: this.#writes.get(key), state: "inFlight" },
      ]);
    if (noted.length === 0) return;
    for (const [key, write] of noted) this.#writes.set(key, write);
    if (this.#writes.size >= this.#sweepAtSize) this.#sweep();
    const settle = (mayHaveChanged: boolean): void => {
      for (const [key, write] of noted) this.#settle(key, write, mayHaveChanged);
    };
    sent.then(
      (result) => settle(counts(result)),
      (error: unknown) => settle(hasCode(error, "UNCERTAIN")),
    );
  }

  #settle(key: string, write: NotedWrite, mayHaveChanged: boolean): void {
    write.state = mayHaveChanged ? "mayHaveChanged" : "failed";
    if (mayHaveChanged) write.earlier = undefined;
    let latest = this.#writes.get(key);
    while (latest?.state === "failed") latest = latest.earlier;
    if (latest === undefined || (latest.intent.type === "giveUp" && latest.earlier === undefined))
      this.#writes.delete(key);
    else this.#writes.set(key, latest);
    this.#onSettled(key);
  }

  /** Forgets the keys that are only to be reported, if their TTL is over or there are too many. */
  #sweep(): void {
    const nowMs = this.#clock.nowMs();
    const alive: string[] = [];
    for (const [key, { intent, state }] of this.#writes) {
      if (intent.type !== "report" || state === "inFlight") continue;
      if (nowMs >= intent.expiresAtMs) this.#writes.delete(key);
      else alive.push(key);
    }
    for (const key of alive.slice(0, -REPORTED_KEYS_MAX)) this.#writes.delete(key);
    this.#sweepAtSize = Math.max(SWEEP_SIZE_MIN, 2 * this.#writes.size);
  }
}
