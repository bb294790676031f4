/**
 * An application that keeps running while its cluster is replaced: it writes, watches, and holds a lock
 * until it loses that lock.
 */
import { once } from "node:events";
import { expect, onTestFinished } from "vitest";
import { type ConnectOptions, connect, type Graft } from "../../src/index.ts";
import { eventually } from "../support/eventually.ts";

export const TTL_MS = 1000;

export class OutlivingClient {
  readonly graft: Graft;
  /** The keys as the watch has shown them. */
  readonly #watched = new Set<string>();
  #resets = 0;
  #revision = 0;
  #held: { readonly fencingToken: number; readonly signal: AbortSignal } | null = null;

  private constructor(graft: Graft) {
    this.graft = graft;
  }

  static async start(options: ConnectOptions): Promise<OutlivingClient> {
    const client = new OutlivingClient(await connect({ ...options, ttlMs: TTL_MS, callTimeoutMs: 30_000 }));
    const ended = new AbortController();
    const watching = client.#watch(ended.signal);
    onTestFinished(async () => {
      ended.abort();
      await watching;
    });
    return client;
  }

  /**
   * The first put after a restore fails with UNCERTAIN if the new leader announces itself while that put is in
   * flight: the client cannot tell which cluster received it, and its session is gone. The application then repeats
   * the put, in a new session.
   */
  async put(key: string): Promise<void> {
    const revision = await this.graft.kv.put(key, "v").catch((error) => {
      expect(error).toMatchObject({ code: "UNCERTAIN", message: expect.stringContaining("session") });
      return this.graft.kv.put(key, "v");
    });
    expect(revision).toBeGreaterThan(this.#revision);
    this.#revision = revision;
  }

  /** Takes the lock, and checks that the earlier holder had been told of its loss and had a smaller fencing token. */
  async takeLock(): Promise<void> {
    const earlier = this.#held;
    const wasLost = await new Promise<boolean>((resolve, reject) => {
      const work = async (grant: { fencingToken: number; signal: AbortSignal }): Promise<void> => {
        this.#held = grant;
        resolve(earlier?.signal.aborted ?? true);
        if (!grant.signal.aborted) await once(grant.signal, "abort");
      };
      this.graft.locks.request("job", work).catch(reject);
    });
    expect(wasLost).toBe(true);
    expect(this.#held?.fencingToken).toBeGreaterThan(earlier?.fencingToken ?? 0);
  }

  /**
   * Checks that the store has exactly `keys`, and that the watch shows the same keys. The watch must have been reset
   * (sent the whole state) at least `resets` times.
   */
  async expectKeys(keys: readonly string[], resets: number): Promise<void> {
    const expected = [...keys].sort();
    expect((await this.graft.kv.list()).items.map(({ key }) => key)).toEqual(expected);
    await eventually(() => expect([...this.#watched].sort()).toEqual(expected));
    expect(this.#resets).toBeGreaterThanOrEqual(resets);
  }

  async #watch(signal: AbortSignal): Promise<void> {
    for await (const batch of this.graft.kv.watch({ signal })) {
      if (batch.type === "reset") {
        this.#resets += 1;
        this.#watched.clear();
        for (const { key } of batch.entries) this.#watched.add(key);
      } else for (const { type, key } of batch.changes) this.#watched[type === "put" ? "add" : "delete"](key);
    }
  }
}
