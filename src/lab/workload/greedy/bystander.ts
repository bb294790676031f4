/**
 * A modest client beside a greedy one. It holds a lock, makes small puts and gets, and watches its own puts.
 * Its calls start at a fixed rate and do not wait for each other, so a stall of the cluster shows in every
 * call that falls into it.
 */

import { reasonOf } from "../../../lib/errors.ts";
import type { Clock } from "../../../lib/platform/clock.ts";
import { within } from "../../../lib/platform/deadline.ts";
import { abortablePause, onAbort } from "../../../lib/platform/signals.ts";
import { type LoadClient, numberedValue, numberOf } from "./load-client.ts";

export interface Harm {
  readonly type: "lostClaim" | "failedCall";
  readonly what: string;
}

export interface BystanderDeps {
  readonly client: LoadClient;
  readonly clock: Clock;
  /** Begins the name of the bystander's key and of its lock. */
  readonly prefix: string;
  /** The time from one put to the next. */
  readonly intervalMs: number;
  readonly onHarm: (harm: Harm) => void;
  /** Receives the duration of each put, whether it succeeded or failed. */
  readonly onPut?: (tookMs: number) => void;
}

const PUTS_PER_GET = 4;
/** After the last put, the watch has this long to show it. */
const WATCH_MS_MAX = 5_000;

export class Bystander {
  readonly #deps: BystanderDeps;
  readonly #key: string;
  readonly #endCalls = new AbortController();
  readonly #endLockAndWatch = new AbortController();
  readonly #pending = new Set<Promise<void>>();
  #calling: Promise<void> = Promise.resolve();
  #holding: Promise<void> = Promise.resolve();
  #lastWritten = 0;
  #lastWatched = 0;
  #onWatched: () => void = () => undefined;

  constructor(deps: BystanderDeps) {
    this.#deps = deps;
    this.#key = `${deps.prefix}tick`;
  }

  /**
   * Resolves when the bystander holds its lock and has begun its watch and its calls. Rejects
   * if it cannot get that far.
   */
  async start(): Promise<void> {
    await new Promise<void>((resolve, reject) => {
      this.#holding = this.#hold(resolve).catch(reject);
    });
    await new Promise<void>((resolve, reject) => {
      this.#onWatched = resolve;
      this.#watch().catch((error: unknown) => {
        this.#failed("the watch", error);
        reject(error);
      });
    });
    this.#calling = this.#call();
  }

  /**
   * Waits for the calls that have started and for the watch to show them, and releases the lock. The client stays open.
   */
  async stop(): Promise<void> {
    this.#endCalls.abort();
    await this.#calling;
    await Promise.all(this.#pending);
    const caughtUp = new Promise<void>((resolve) => {
      this.#onWatched = () => {
        if (this.#lastWatched >= this.#lastWritten) resolve();
      };
      this.#onWatched();
    });
    if ((await within(caughtUp, WATCH_MS_MAX, this.#deps.clock)) === "late")
      this.#failed("the watch", `it has shown put ${this.#lastWatched} of ${this.#lastWritten}`);
    this.#endLockAndWatch.abort();
    await this.#holding;
  }

  /** Rejects only if the lock was never granted. */
  async #hold(onGranted: () => void): Promise<void> {
    const { client, prefix, onHarm } = this.#deps;
    let state: "waiting" | "held" | "lost" = "waiting";
    const work = async (lost: AbortSignal): Promise<void> => {
      state = "held";
      onGranted();
      const cancel = onAbort(lost, (reason) => {
        state = "lost";
        onHarm({ type: "lostClaim", what: `the lock was lost: ${reasonOf(reason)}` });
      });
      await new Promise((resolve) => onAbort(this.#endLockAndWatch.signal, resolve));
      cancel();
    };
    await client.withLock(`${prefix}lock`, work).catch((error: unknown) => {
      if (state === "waiting") throw error;
      if (state === "held") this.#failed("the release of the lock", error);
    });
  }

  async #watch(): Promise<void> {
    for await (const { values } of this.#deps.client.watch(this.#key, null, this.#endLockAndWatch.signal)) {
      this.#lastWatched = Math.max(this.#lastWatched, ...values.map(numberOf));
      this.#onWatched();
    }
  }

  async #call(): Promise<void> {
    const { client, clock, intervalMs } = this.#deps;
    const { signal } = this.#endCalls;
    for (let number = 1; !signal.aborted; number++) {
      this.#track(`put ${number}`, this.#put(number));
      if (number % PUTS_PER_GET === 0) this.#track("a get", client.get(this.#key));
      await abortablePause(clock, intervalMs, signal);
    }
  }

  async #put(number: number): Promise<void> {
    const { client, clock, onPut } = this.#deps;
    const startedMs = clock.nowMs();
    await client.put(this.#key, numberedValue(number)).finally(() => onPut?.(clock.nowMs() - startedMs));
    this.#lastWritten = Math.max(this.#lastWritten, number);
  }

  #track(name: string, call: Promise<unknown>): void {
    const settled: Promise<void> = call
      .catch((error: unknown) => this.#failed(name, error))
      .then(() => void this.#pending.delete(settled));
    this.#pending.add(settled);
  }

  #failed(name: string, error: unknown): void {
    this.#deps.onHarm({ type: "failedCall", what: `${name} failed: ${reasonOf(error)}` });
  }
}
