/**
 * What one client of the coordination load does. It competes for a lock, a semaphore and an election, writes under its
 * claims, puts keys that expire, runs transactions and may watch all of that. Now and then a fault hits it as a holder.
 */
import { pause } from "../../lib/client/signals.ts";
import { hasCode, isTemporary } from "../../lib/client/store-access.ts";
import type { ErrorCode } from "../../lib/errors.ts";
import type { HeldClaim, RecordedClient } from "../scenario/clients/recorded-client.ts";
import type { Rng } from "../scenario/rng.ts";

export interface CoordinationClientOptions {
  readonly client: RecordedClient;
  /** The beginning of every key and of every name of a claim. */
  readonly prefix: string;
  readonly rng: Rng;
  readonly isWatcher: boolean;
  /** All clients that use the prefix. */
  readonly peers: () => readonly RecordedClient[];
  readonly onKilled: () => void;
  readonly onDisabled: () => void;
  readonly onBug: (error: unknown) => void;
}

export const CLIENT_TTL_MS = 1_000;

/** The name and the limit of each lock. */
export const LOCKS = [
  ["lock", 1],
  ["semaphore", 2],
] as const;

const THINK_MS = 600;
const HOLD_MS = 100;
const LEAD_MS = 1_000;
const KEYS = 3;
/** The chance that a fault hits the holder of a claim. */
const FAULT_CHANCE = 0.08;
const EXPECTED_ERRORS: readonly ErrorCode[] = ["LOCK_LOST", "LEASE_EXPIRED", "CLIENT_CLOSED"];

export class CoordinationClient {
  readonly #options: CoordinationClientOptions;
  #values = 0;

  /** Starts immediately, and goes on until the client has ended. */
  constructor(options: CoordinationClientOptions) {
    this.#options = options;
    const { client, prefix, isWatcher } = options;
    if (isWatcher) void this.#repeat(() => client.watch(prefix, () => undefined));
    void this.#repeat(() => client.campaign(`${prefix}election`, undefined, (claim) => this.#work(claim, LEAD_MS)));
    for (const [name, limit] of LOCKS) void this.#repeat(() => this.#lock(prefix + name, limit));
    void this.#repeat(() => this.#useKeys());
  }

  async #repeat(step: () => Promise<unknown>): Promise<void> {
    const { client, rng } = this.#options;
    const { clock } = client.process;
    while (!client.hasEnded) {
      await step().catch(this.#failed);
      await new Promise<void>((resolve) => clock.at(clock.nowMs() + rng.unit() * THINK_MS, resolve));
    }
  }

  async #lock(name: string, limit: number): Promise<void> {
    const { client, rng, peers } = this.#options;
    await client.lock(name, { limit, ifAvailable: rng.chance(0.1) }, async (claim) => {
      if (rng.chance(0.5)) await client.queue(name, peers());
      await this.#work(claim, HOLD_MS);
    });
  }

  /** The ephemeral key shows watchers when the holder's lease ends. The second write may be late, and must then fail. */
  async #work(claim: HeldClaim, forMs: number): Promise<void> {
    const { client, rng } = this.#options;
    const { name, signal } = claim.grant;
    try {
      await client.put(`${name}/holder`, this.#newValue(), { ephemeral: true }, claim);
      await pause(client.process.clock, rng.unit() * forMs, signal);
      if (!client.hasEnded && rng.chance(FAULT_CHANCE)) await this.#suffer();
      await client.put(`${name}/state`, this.#newValue(), {}, claim);
    } catch (error) {
      this.#failed(error);
    }
  }

  /** Most faults outlast the lease. Resolves when the process runs, which is never if it was killed. */
  #suffer(): Promise<void> {
    const { client, rng, onKilled } = this.#options;
    const forMs = CLIENT_TTL_MS * (0.5 + 2 * rng.unit());
    const kind = rng.unit();
    if (kind < 0.4) client.process.clog(forMs);
    else if (kind < 0.6) client.process.disconnect(forMs);
    else if (kind < 0.8) client.pause(forMs);
    else void client.kill().then(onKilled);
    return new Promise((resolve) => client.process.input(resolve));
  }

  async #useKeys(): Promise<void> {
    const { client, prefix, rng } = this.#options;
    const key = `${prefix}key/${rng.below(KEYS)}`;
    const kind = rng.unit();
    if (kind < 0.3) return client.put(key, this.#newValue(), { ttlMs: 20 + rng.below(400) }, null);
    if (kind < 0.4) return client.put(key, this.#newValue(), {}, null);
    if (kind < 0.5) return client.put(key, this.#newValue(), { ephemeral: true }, null);
    const value = (await client.graft.kv.get(key))?.string() ?? null;
    const writes = [
      { key, value: value === null ? this.#newValue() : null },
      { key: `${key}/twin`, value: this.#newValue() },
    ];
    await client.transact(writes, [{ key, value }], null);
  }

  #newValue(): string {
    this.#values += 1;
    return `${this.#options.client.name}-${this.#values}`;
  }

  readonly #failed = (error: unknown): void => {
    if (hasCode(error, "FEATURE_NOT_ENABLED")) this.#options.onDisabled();
    else if (!isTemporary(error) && !EXPECTED_ERRORS.some((code) => hasCode(error, code))) this.#options.onBug(error);
  };
}
