/**
 * A client that writes one value after another, across any fault. Only acknowledged writes count. After a write with an
 * unknown outcome, the client moves on to the next one.
 */

import { setTimeout as pause } from "node:timers/promises";
import { atShare } from "../../src/lab/timing/percentile.ts";
import { connectKv } from "../../src/lib/client/session/connect.ts";
import type { KvClient } from "../../src/lib/client/session/kv-client.ts";
import { isGraftError } from "../../src/lib/errors.ts";
import { CLUSTER } from "./program.ts";

const VALUE = new Uint8Array(256).fill(7);
const KEYS = 64;
const AGAIN_AFTER_MS = 1;
/** After this many responses under the new leader, the longest wait is known to have ended. */
const ANSWERS_AFTER = 3;

export interface Gap {
  readonly beganMs: number;
  readonly endedMs: number;
}

/**
 * Returns the longest gap in the ascending times `answersMs` that ends after `fromMs` and begins before `untilMs`, or
 * null. A later gap, such as a slow sync, is unrelated to the fault.
 */
export function longestGap(answersMs: readonly number[], fromMs: number, untilMs: number): Gap | null {
  let longest: Gap | null = null;
  for (const [place, endedMs] of answersMs.entries()) {
    const beganMs = answersMs[place - 1];
    if (beganMs === undefined || endedMs < fromMs || beganMs > untilMs) continue;
    if (longest === null || endedMs - beganMs > longest.endedMs - longest.beganMs) longest = { beganMs, endedMs };
  }
  return longest;
}

export class WritingClient {
  readonly #client: KvClient;
  readonly #close: () => Promise<void>;
  readonly #running: Promise<void>;
  #waits: (() => void)[] = [];
  #answersMs: number[] = [];
  #isStopped = false;
  /** Set while the client is paused, and null while it writes. */
  #rest: { readonly begun: () => void; readonly over: Promise<void>; readonly end: () => void } | null = null;

  /** Closes the cluster if the client cannot connect, so that it does not run beside the next setting of a sweep. */
  static async open(cluster: { readonly servers: readonly string[]; close(): Promise<void> }): Promise<WritingClient> {
    try {
      const { client, close } = await connectKv({ servers: [...cluster.servers], name: "bench", cluster: CLUSTER });
      return new WritingClient(client, close);
    } catch (error) {
      await cluster.close();
      throw error;
    }
  }

  private constructor(client: KvClient, close: () => Promise<void>) {
    this.#client = client;
    this.#close = close;
    this.#running = this.#run();
  }

  /** Resolves at the next response, and discards the times of all earlier responses but the last. */
  next(): Promise<void> {
    this.#answersMs = this.#answersMs.slice(-1);
    return this.#answered();
  }

  /**
   * Waits for a few responses after `ledMs`. Then returns the longest gap that ended after `faultAtMs` and began before
   * `ledMs`.
   */
  async gapAfter(faultAtMs: number, ledMs: number): Promise<Gap> {
    for (;;) {
      const under = this.#answersMs.filter((atMs) => atMs >= ledMs).length;
      const gap = longestGap(this.#answersMs, faultAtMs, ledMs);
      if (under >= ANSWERS_AFTER && gap !== null) return gap;
      await this.#answered();
    }
  }

  /** Pauses the client until `resume`. Resolves once the current write has finished. */
  rest(): Promise<void> {
    return new Promise((begun) => {
      let end = (): void => undefined;
      const over = new Promise<void>((resolve) => {
        end = resolve;
      });
      this.#rest = { begun, over, end };
    });
  }

  resume(): void {
    this.#rest?.end();
    this.#rest = null;
  }

  /** Returns the median gap between responses before `untilMs`. */
  usualGap(untilMs: number): number {
    const before = this.#answersMs.filter((atMs) => atMs < untilMs);
    const gaps = before.slice(1).map((atMs, place) => atMs - (before[place] ?? atMs));
    return atShare(
      gaps.sort((a, b) => a - b),
      0.5,
    );
  }

  async close(): Promise<void> {
    this.#isStopped = true;
    this.resume();
    // Close the connection first, to end a write that is waiting for a leader.
    await this.#close();
    await this.#running;
  }

  #answered(): Promise<void> {
    return new Promise((resolve) => this.#waits.push(resolve));
  }

  async #run(): Promise<void> {
    for (let count = 0; !this.#isStopped; count += 1) {
      this.#rest?.begun();
      await this.#rest?.over;
      try {
        await this.#client.put(`key-${count % KEYS}`, VALUE);
        this.#answersMs.push(performance.now());
        for (const resolve of this.#waits.splice(0)) resolve();
      } catch (error) {
        if (!isGraftError(error)) throw error;
        await pause(AGAIN_AFTER_MS);
      }
    }
  }
}
