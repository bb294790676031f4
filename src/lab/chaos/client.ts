/**
 * A client of a live cluster, asking one thing after another and writing down what it was told. Law: every value is written by
 * one call only; what a client throws that no client may throw is told, and ends nothing.
 */
import { setTimeout as pause } from "node:timers/promises";
import type { ClientConnection } from "../../lib/client/connect.ts";
import type { KvClient } from "../../lib/kv/client.ts";
import type { Call } from "../checkers/history.ts";
import { callKv, outcomeOfError } from "../scenario/client-call.ts";
import type { Rng } from "../scenario/rng.ts";
import type { OperationHistory } from "./operation-history.ts";

export interface ChaosClientOptions {
  readonly name: string;
  readonly rng: Rng;
  readonly history: OperationHistory;
  readonly slots: number;
  /** Between an answer and the next call, at most. */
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

  /** Resolves when it was told to end, and has had its last answer. */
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

  /** As a process that begins anew, with another session. */
  async #forgetSession(): Promise<void> {
    await this.#connection?.close();
    this.#connection = null;
  }

  /** Which key a slot has is looked up when the connection is there: it may change whenever somebody else goes on. */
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

  /** null: NATS is away. */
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
