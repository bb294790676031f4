/**
 * Names with a TTL, measured on the store's clock.
 *
 * That clock is replicated: it advances only when a leader logs how much time has passed, so a TTL does not start over
 * at a leader change or a restart. A TTL begins only at the first such entry after the name was set, because that entry
 * may report time that passed before the name was set.
 *
 * The leader takes 1% off the time in each entry, and rounds down to whole milliseconds (`store-clock.ts`). Keys that
 * expire steadily cause an entry every 10 ms. At worst 10.1 ms then count as 9, so every TTL ends about 12% late.
 *
 * Invariant: the store's clock never advances by more than the real time between two entries, so a name never expires
 * early.
 */
import type { Steps } from "./backlog.ts";
import type { ByteString } from "./keys/bytes.ts";
import { Tree } from "./keys/tree.ts";

export interface Expiry {
  readonly ttlMs: number;
  /** When the name expires on the store's clock, or 0 if the TTL has not begun yet. */
  readonly expiresAtMs: number;
}

/** Returns the key of a name in `#byTime`. The time is padded with zeros, so that the keys sort by time. */
const timeKey = (name: ByteString, { expiresAtMs }: Expiry): string =>
  `${String(expiresAtMs).padStart(16, "0")}${name}`;

export class Expiries {
  readonly #byName = new Tree<Expiry>();
  readonly #byTime = new Tree<ByteString>();
  readonly #notBegun = new Map<ByteString, number>();

  get hasNotBegun(): boolean {
    return this.#notBegun.size > 0;
  }

  /** The time of the next expiry, or Infinity. */
  get nextMs(): number {
    if (this.#byTime.size > 0)
      for (const [, name] of this.#byTime.from("")) return this.#byName.get(name)?.expiresAtMs ?? 0;
    return Number.POSITIVE_INFINITY;
  }

  has(name: ByteString): boolean {
    return this.#byName.get(name) !== null;
  }

  /**
   * Returns the remaining TTL at `clockMs`, or null if the name has no TTL. The result is at least 1 until the name is
   * removed.
   */
  remainingMs(name: ByteString, clockMs: number): number | null {
    const expiry = this.#byName.get(name);
    if (expiry === null) return null;
    return expiry.expiresAtMs === 0 ? expiry.ttlMs : Math.max(1, expiry.expiresAtMs - clockMs);
  }

  set(name: ByteString, expiry: Expiry): void {
    this.delete(name);
    this.#byName.set(name, expiry);
    if (expiry.expiresAtMs === 0) this.#notBegun.set(name, expiry.ttlMs);
    else this.#byTime.set(timeKey(name, expiry), name);
  }

  delete(name: ByteString): void {
    const expiry = this.#byName.get(name);
    if (expiry === null) return;
    this.#byName.delete(name);
    this.#byTime.delete(timeKey(name, expiry));
    this.#notBegun.delete(name);
  }

  /**
   * Begins the TTLs that have not begun yet, at `clockMs`. Then removes and returns up to `countMax` expired names,
   * earliest first.
   */
  *advance(clockMs: number, countMax: number): Steps<ByteString[]> {
    for (const [name, ttlMs] of [...this.#notBegun]) {
      this.set(name, { ttlMs, expiresAtMs: clockMs + ttlMs });
      yield;
    }
    const expired: ByteString[] = [];
    for (const [, name] of this.#byTime.from("")) {
      if (expired.length === countMax || (this.#byName.get(name)?.expiresAtMs ?? 0) > clockMs) break;
      expired.push(name);
    }
    for (const name of expired) {
      this.delete(name);
      yield;
    }
    return expired;
  }

  /** Returns the entries as they are now. Later changes do not affect the result. */
  snapshot(): Iterable<readonly [ByteString, Expiry]> {
    return this.#byName.frozen().from("");
  }
}
