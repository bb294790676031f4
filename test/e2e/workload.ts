/**
 * Writers that remember the outcome of each write, so that the final state can be checked against them. Each key
 * belongs to one writer. A write that ended UNCERTAIN may or may not be stored, until a later write of its key is
 * acknowledged. That write replaces it, because a session's commands are executed in order.
 */

import type { KvClient } from "../../src/lib/client/session/kv-client.ts";
import { isGraftError } from "../../src/lib/errors.ts";

interface Known {
  /** The last value that was acknowledged, or null if there is none. */
  acknowledged: number | null;
  /** The values that were written after the last acknowledged one, and whose outcome is unknown. */
  uncertain: number[];
}

export class Writer {
  readonly #client: KvClient;
  readonly #prefix: string;
  readonly #keys: number;
  readonly #known = new Map<string, Known>();
  #stopped = false;
  #next = 0;
  acknowledged = 0;
  uncertain = 0;

  constructor(client: KvClient, prefix: string, keys = 20) {
    this.#client = client;
    this.#prefix = prefix;
    this.#keys = keys;
  }

  /** Writes one value at a time until it is stopped. A write that was certainly not executed is not recorded. */
  async run(): Promise<void> {
    while (!this.#stopped) {
      const value = this.#next++;
      const key = `${this.#prefix}${value % this.#keys}`;
      const known = this.#known.get(key) ?? { acknowledged: null, uncertain: [] };
      this.#known.set(key, known);
      try {
        await this.#client.put(key, Buffer.from(String(value)));
        known.acknowledged = value;
        known.uncertain = [];
        this.acknowledged += 1;
      } catch (error) {
        if (!isGraftError(error)) throw error;
        // A failed test closes its clients. A closed client rejects at once, so retrying would block the thread
        // forever.
        if (error.code === "CLIENT_CLOSED") return;
        if (error.code !== "UNCERTAIN") continue;
        known.uncertain.push(value);
        this.uncertain += 1;
      }
    }
  }

  stop(): void {
    this.#stopped = true;
  }

  /** Returns a description of each key whose stored value contradicts the recorded writes. `client` reads the keys. */
  async violations(client: KvClient = this.#client): Promise<string[]> {
    const found: string[] = [];
    for (const [key, { acknowledged, uncertain }] of this.#known) {
      const entry = await client.get(key);
      const value = entry === null ? null : Number(Buffer.from(entry.value).toString());
      if (value === acknowledged || (value !== null && uncertain.includes(value))) continue;
      found.push(
        `${key} is ${value}: acknowledged was ${acknowledged}, uncertain were ${uncertain.join(" ") || "none"}`,
      );
    }
    return found;
  }
}

/** Returns a seeded generator (mulberry32) of numbers in [0, 1). */
export function random(seed: number): () => number {
  let state = seed | 0;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}
