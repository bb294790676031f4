/**
 * A client of a live cluster that makes one call at a time and records each outcome in the history. Every written value
 * is unique. An unexpected exception is reported to `onBug` and does not stop the client.
 */
import { setTimeout as pause } from "node:timers/promises";
import type { KvClient } from "../../lib/client/kv-client.ts";
import type { ClientConnection } from "../../lib/client/session/connect.ts";
import type { Call } from "../checkers/history.ts";
import { callKv, outcomeOfError } from "../scenario/client-call.ts";
import type { Rng } from "../scenario/rng.ts";
import type { OperationHistory } from "./operation-history.ts";

export interface ChaosClientOptions {
  readonly name: string;
  readonly rng: Rng;
  readonly history: OperationHistory;
  readonly slots: number;
  /** The longest pause between a response and the next call. */
  readonly thinkMs: number;
  readonly connect: () => Promise<ClientConnection<KvClient>>;
  readonly onBug: (error: unknown) => void;
}

export class ChaosClient {
  readonly #options: ChaosClientOptions;
  readonly #seen = new Map<string, string | null>();
  #connection: ClientConnection<KvClient> | null = null;
  #count = 0;
  #isEnding = false;

  constructor(options: ChaosClientOptions) {
    this.#options = options;
  }

  /** Resolves after `end` has been called and the last call has finished. */
  async run(): Promise<void> {
    const { rng, thinkMs } = this.#options;
    while (!this.#isEnding) {
      if (rng.chance(0.002)) await this.#forgetSession();
      await this.#next();
      await pause(rng.scaled(thinkMs / 20, thinkMs));
    }
    await this.#forgetSession();
  }

  end(): void {
    this.#isEnding = true;
  }

  /** Simulates a restart of the client process: the next call uses a new session. */
  async #forgetSession(): Promise<void> {
    await this.#connection?.close();
    this.#connection = null;
  }

  /** The slot's key is read only after connecting, because other clients can change the key during any await. */
  async #next(): Promise<void> {
    const { rng, slots, history } = this.#options;
    const client = await this.#client();
    if (client === null) return;
    const slot = rng.below(slots);
    await this.#perform(client, slot, history.key(slot), this.#call(history.key(slot), rng.unit()));
  }

  #call(key: string, kind: number): Call {
    if (kind < 0.4) return { type: "put", value: this.#newValue() };
    if (kind < 0.6) return { type: "cas", expected: this.#seen.get(key) ?? null, value: this.#newValue() };
    return kind < 0.65 ? { type: "delete" } : { type: "get" };
  }

  #newValue(): string {
    this.#count += 1;
    return `${this.#options.name}-${this.#count}`;
  }

  async #perform(client: KvClient, slot: number, key: string, call: Call): Promise<void> {
    const { history, name, onBug } = this.#options;
    const end = history.begin(name, slot, call);
    const outcome = await callKv(client, key, call).catch((error: unknown) => outcomeOfError(error, onBug));
    end(outcome);
    if (this.#seen.size > 1_000) this.#seen.clear();
    if (outcome.type === "read") this.#seen.set(key, outcome.value);
    if (outcome.type === "done" && "value" in call) this.#seen.set(key, call.value);
    if (outcome.type === "conflict") this.#seen.delete(key);
  }

  /** Returns null if NATS is unreachable. */
  async #client(): Promise<KvClient | null> {
    if (this.#connection !== null) return this.#connection.client;
    try {
      this.#connection = await this.#options.connect();
      return this.#connection.client;
    } catch (error) {
      outcomeOfError(error, this.#options.onBug);
      await pause(50);
      return null;
    }
  }
}
