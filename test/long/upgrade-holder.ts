/** A client that holds a lock, an ephemeral key and a watch of all keys, and notices if it loses any of them. */

import { setTimeout as pause } from "node:timers/promises";
import { expect } from "vitest";
import type { ConnectOptions, Graft, Grant, KvChange } from "../../src/index.ts";
import { eventually } from "../support/eventually.ts";
import type { MixedCluster } from "./upgrade-cluster.ts";

/** A lease TTL that outlasts any stall of a busy machine. */
export const LONG_TTL_MS = 120_000;
/** The lease TTLs that `expectRenewals` tries in turn, because a client may lose a short lease on a busy machine. */
const SHORT_TTLS_MS = [600, 2_500, 10_000];

/**
 * Checks that the leader accepts lease renewals from both an old and a current client: each must hold a lock for longer
 * than its TTL.
 */
export const expectRenewals = (cluster: MixedCluster, options: Partial<ConnectOptions>): Promise<unknown> =>
  Promise.all(
    (["released", "current"] as const).map(async (version) => {
      for (const ttlMs of SHORT_TTLS_MS) {
        const graft = await cluster.connect({ ...options, ttlMs }, version);
        try {
          return await graft.locks.request(`renewed/${version}`, () => pause(1.25 * ttlMs));
        } catch (error) {
          if (ttlMs === SHORT_TTLS_MS.at(-1)) throw error;
        } finally {
          await graft.close();
        }
      }
    }),
  );

export class Holder {
  readonly graft: Graft;
  /** The name of both the lock and the ephemeral key. */
  readonly name: string;
  readonly lock: Grant;
  /** Every change since the watch began. */
  readonly changes: KvChange[] = [];
  readonly #keyRevision: number;
  #resets = 0;
  #watchError: unknown = null;

  /** Acquires the lock and writes the ephemeral key. The lock is held until the client is closed. */
  static async start(graft: Graft, name: string): Promise<Holder> {
    const lock = await new Promise<Grant>((granted, failed) => {
      const hold = (held: Grant): Promise<unknown> => {
        granted(held);
        return new Promise((release) => held.signal.addEventListener("abort", release));
      };
      graft.locks.request(name, hold).catch(failed);
    });
    return new Holder(graft, name, lock, await graft.kv.put(name, "alive", { ephemeral: true }));
  }

  private constructor(graft: Graft, name: string, lock: Grant, keyRevision: number) {
    this.graft = graft;
    this.name = name;
    this.lock = lock;
    this.#keyRevision = keyRevision;
  }

  /** Starts the watch, and waits for its first batch. */
  async watch(): Promise<void> {
    this.#follow().catch((error: unknown) => {
      this.#watchError = error;
    });
    await eventually(() => expect(this.#resets).toBe(1));
  }

  /**
   * Makes a fenced write, waits until the watch reports it, and checks that nothing was lost or had to be set up again.
   */
  async expectIntact(): Promise<void> {
    const revision = await this.lock.kv.put(`fenced/${this.name}`, "v");
    await this.sees({ revision });
    expect(this.lock.signal.aborted, `the lock ${this.name} is lost`).toBe(false);
    expect(await this.graft.kv.get(this.name), "the ephemeral key").toMatchObject({ revision: this.#keyRevision });
  }

  /** Waits until the watch has reported a change with the given fields. */
  async sees(change: Partial<Record<"key" | "revision" | "cause", unknown>>): Promise<void> {
    const matches = (seen: KvChange): boolean =>
      Object.entries(change).every(([field, value]) => Reflect.get(seen, field) === value);
    const isOver = (): boolean => this.#watchError !== null || this.#resets > 1 || this.changes.some(matches);
    await eventually(() => expect(isOver(), `${this.name} sees ${JSON.stringify(change)}`).toBe(true));
    expect([this.#watchError, this.#resets], `the error and the resets of the watch of ${this.name}`).toEqual([
      null,
      1,
    ]);
  }

  async #follow(): Promise<void> {
    for await (const batch of this.graft.kv.watch())
      if (batch.type === "reset") this.#resets += 1;
      else this.changes.push(...batch.changes);
  }
}
