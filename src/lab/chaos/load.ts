/**
 * The client load of a chaos run. The clients use the cluster over NATS like any other program. At the end, every key
 * is read back to check that acknowledged writes survived.
 */
import { setTimeout as pause } from "node:timers/promises";
import { type ClientConnection, connectKv } from "../../lib/client/session/connect.ts";
import type { KvClient } from "../../lib/client/session/kv-client.ts";
import type { KvOperation, KvOutcome } from "../checkers/history.ts";
import { callKv, outcomeOfError } from "../workload/client-call.ts";
import { KvCalls } from "../workload/kv-calls.ts";
import { CoordinationLoad, type CoordinationLoadOptions } from "./coordination-load.ts";
import { OperationHistory } from "./operation-history.ts";

export interface ChaosLoadOptions extends CoordinationLoadOptions {
  readonly onOperation: (operation: KvOperation) => void;
}

const SLOTS = 6;
/** The longest pause between a response and the next call. */
const THINK_MS = 60;
const CALL_TIMEOUT_MS = 4_000;
/**
 * The clients start in groups of this size. On a busy host, a thousand handshakes at once would all time out, and so
 * would their retries.
 */
const STARTING_CLIENTS_MAX = 50;

export class ChaosLoad {
  readonly #options: ChaosLoadOptions;
  readonly history: OperationHistory;
  readonly coordination: CoordinationLoad;
  readonly #running: Promise<unknown>;
  #isEnding = false;

  /** Starts the first clients immediately. */
  constructor(options: ChaosLoadOptions) {
    this.#options = options;
    const { run, rng, nowMs, report, onOperation } = options;
    this.history = new OperationHistory({ run, slots: SLOTS, nowMs, report, onOperation });
    this.coordination = new CoordinationLoad({ ...options, rng: rng.fork("coordination") });
    this.#running = this.#runClients();
  }

  /** Stops the clients, then reads each key and takes each lock once more, retrying for at most `withinMs`. */
  async end(withinMs: number): Promise<void> {
    await Promise.all([this.#endKeys(withinMs), this.coordination.end(withinMs)]);
  }

  async #runClients(): Promise<void> {
    const running: Promise<void>[] = [];
    const starting: Promise<void>[] = [];
    for (let number = 1; number <= this.#options.clients && !this.#isEnding; number++) {
      starting.push(new Promise((onAttempt) => void running.push(this.#runClient(`c${number}`, onAttempt))));
      if (starting.length === STARTING_CLIENTS_MAX) await Promise.all(starting.splice(0));
    }
    await Promise.all(running);
  }

  /**
   * Makes one call at a time until the load ends. An unexpected exception is reported, and does not stop the client.
   * `onAttempt` is called after each attempt to connect.
   */
  async #runClient(name: string, onAttempt: () => void): Promise<void> {
    const rng = this.#options.rng.fork(name);
    const calls = new KvCalls(name);
    const failed = (error: unknown): KvOutcome =>
      outcomeOfError(error, () => this.#options.report("client", `${name} threw ${String(error)}`));
    while (!this.#isEnding) {
      const connection = await this.#connect(name).catch((error: unknown) => void failed(error));
      onAttempt();
      // Now and then the client process restarts, with a new session.
      while (connection !== undefined && !this.#isEnding && !rng.chance(0.002)) {
        // Other clients can change the key of a slot during any await.
        const slot = rng.below(SLOTS);
        const key = this.history.key(slot);
        const call = calls.choose(key, rng.unit());
        const end = this.history.begin(name, slot, call);
        const outcome = await callKv(connection.client, key, call).catch(failed);
        end(outcome);
        calls.ended(key, call, outcome);
        await pause(rng.scaled(THINK_MS / 20, THINK_MS));
      }
      await (connection?.close() ?? pause(THINK_MS));
    }
  }

  async #endKeys(withinMs: number): Promise<void> {
    this.#isEnding = true;
    await this.#running;
    await this.#readBack(this.#options.nowMs() + withinMs);
    this.history.finish();
  }

  async #readBack(deadlineMs: number): Promise<void> {
    const connection = await this.#connect("reader").catch(() => null);
    const missing =
      connection === null
        ? "the keys"
        : await this.#firstUnread(connection.client, deadlineMs).finally(connection.close);
    if (missing !== null) this.#options.report("recovery", `${missing} could not be read after all faults were healed`);
  }

  /** Returns the first key that could not be read by the deadline. Returns null if all keys were read. */
  async #firstUnread(client: KvClient, deadlineMs: number): Promise<string | null> {
    for (const key of this.history.keys) {
      while (!(await this.#isRead(client, key))) {
        if (this.#options.nowMs() > deadlineMs) return key;
        await pause(100);
      }
    }
    return null;
  }

  async #isRead(client: KvClient, key: string): Promise<boolean> {
    const end = this.history.readBack("reader", key);
    const outcome = await callKv(client, key, { type: "get" }).catch(() => ({ type: "unknown" }) as const);
    end(outcome);
    return outcome.type === "read";
  }

  #connect(name: string): Promise<ClientConnection<KvClient>> {
    const { cluster, nats } = this.#options;
    return connectKv({ ...nats, name: `chaos-${name}`, cluster, callTimeoutMs: CALL_TIMEOUT_MS });
  }
}
