/** A queue of writes that are sent in order, each when its own check has succeeded. See `write-order.ts`. */
import { GraftError } from "../../errors.ts";
import { LinkedSet } from "../../platform/linked-set.ts";
import { onAbort } from "../../platform/signals.ts";
import type { Clock, Timer } from "../../raft/ports/clock.ts";

export const HOLD_UP_MS_MAX = 5000;

interface Place {
  /** The key whose value is being checked. */
  readonly key: string;
  /** Null while the check runs. */
  send: (() => void) | null;
  readyAtMs: number;
  readonly fail: (error: unknown) => void;
}

export class WriteQueue {
  readonly #clock: Clock;
  /** In the order of the calls. The first is being checked. */
  readonly #places = new LinkedSet<Place>();
  /** The places that wait only for earlier ones, the longest wait first. */
  readonly #ready = new LinkedSet<Place>();
  #timer: Timer | null = null;
  isSending = false;
  #holdUpMs = HOLD_UP_MS_MAX;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  inOrder<T>(signal: AbortSignal | undefined, send: () => Promise<T>): Promise<T> {
    return this.#places.size === 0 || this.isSending ? send() : this.enqueue("", null, signal, send);
  }

  limitHoldUp(ms: number): void {
    this.#holdUpMs = ms;
    this.#timer?.cancel();
    this.#timer = null;
    this.#sendReady();
  }

  enqueue<T>(
    key: string,
    check: Promise<void> | null,
    signal: AbortSignal | undefined,
    send: () => Promise<T>,
  ): Promise<T> {
    return new Promise((resolve, reject) => {
      let stopListening = (): void => {};
      let hasFailed = false;
      const fail = (error: unknown): void => {
        hasFailed = true;
        stopListening();
        reject(error);
        this.#remove(place);
        this.#sendReady();
      };
      const becomeReady = (): void => {
        if (hasFailed) return;
        place.readyAtMs = this.#clock.nowMs();
        place.send = () => {
          stopListening();
          resolve(new Promise((sent) => sent(send())));
        };
        this.#ready.add(place);
        this.#sendReady();
      };
      const place: Place = { key, send: null, readyAtMs: 0, fail };
      this.#places.add(place);
      stopListening = onAbort(signal, fail);
      if (check === null) becomeReady();
      else check.then(becomeReady, fail);
    });
  }

  #remove(place: Place): void {
    this.#places.delete(place);
    this.#ready.delete(place);
  }

  #sendReady(): void {
    if (this.isSending) return;
    this.isSending = true;
    for (let place = this.#places.first; place?.send; place = this.#places.first) {
      this.#remove(place);
      place.send();
    }
    this.isSending = false;
    const longest = this.#ready.first;
    if (longest !== undefined) this.#timer ??= this.#clock.at(longest.readyAtMs + this.#holdUpMs, this.#failSlowChecks);
    else {
      this.#timer?.cancel();
      this.#timer = null;
    }
  }

  readonly #failSlowChecks = (): void => {
    const isOverdue = (): boolean =>
      this.#clock.nowMs() >= (this.#ready.first?.readyAtMs ?? Number.POSITIVE_INFINITY) + this.#holdUpMs;
    for (let place = this.#places.first; place && isOverdue(); place = this.#places.first)
      place.fail(checkTooSlow(place.key, this.#holdUpMs));
    this.#timer = null;
    this.#sendReady();
  };
}

function checkTooSlow(key: string, holdUpMs: number): GraftError {
  const reason = `the schema's check of the value for ${key} has held up a later write for ${holdUpMs} ms`;
  return new GraftError("TIMED_OUT", `${reason}, so the value was not written`, { key, reason });
}
