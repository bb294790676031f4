/**
 * Reads that may be served. Laws: in their order, for a few ms in a turn of the event loop, however many there are and however much each
 * asks for: a leader that was silent for longer would lose the lead to one of whom the same reads are asked next. And a read that has
 * waited here for so long that its client is about to ask again is refused, so that the time goes to those that are still waited for.
 */
import type { ClientResponse, Respond } from "../../ports/client-listener.ts";
import type { Clock } from "../../ports/clock.ts";
import { failure } from "./pending-proposals.ts";

const TURN_MS = 10;

/** Half of what a client waits before it asks again: the rest is for the ways, and for a leader's word with the majority. */
const SERVED_WITHIN_MS = 500;

const TOO_MANY = failure("OVERLOADED", "more is read than the state machine can serve: try again later", false, null);

interface Waiting {
  readonly query: Uint8Array;
  readonly respond: Respond;
  readonly sinceMs: number;
}

export interface ReadQueueDeps {
  readonly host: { query(query: Uint8Array): ClientResponse };
  readonly clock: Pick<Clock, "nowMs">;
  /** Some are left for the next turn. */
  readonly onWaiting: () => void;
}

export class ReadQueue {
  readonly #deps: ReadQueueDeps;
  #waiting: Waiting[] = [];
  /** null: nothing has been served in this turn. */
  #turnEndsMs: number | null = null;

  constructor(deps: ReadQueueDeps) {
    this.#deps = deps;
  }

  beginTurn(): void {
    this.#turnEndsMs = null;
  }

  /** Served at once, where the turn has time for it. */
  serve(query: Uint8Array, respond: Respond): void {
    const nowMs = this.#deps.clock.nowMs();
    if (this.#waiting.length === 0 && this.#hasTime(nowMs)) return respond(this.#deps.host.query(query));
    this.#waiting.push({ query, respond, sinceMs: nowMs });
    if (this.#waiting.length === 1) this.#deps.onWaiting();
  }

  /** What former turns had no time for, as far as this one has. */
  serveWaiting(): void {
    const { host, clock, onWaiting } = this.#deps;
    if (this.#waiting.length === 0) return;
    let done = 0;
    for (const { query, respond, sinceMs } of this.#waiting) {
      const nowMs = clock.nowMs();
      if (!this.#hasTime(nowMs)) break;
      done += 1;
      respond(nowMs - sinceMs < SERVED_WITHIN_MS ? host.query(query) : TOO_MANY);
    }
    this.#waiting.splice(0, done);
    if (this.#waiting.length > 0) onWaiting();
  }

  close(stopped: ClientResponse): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const { respond } of waiting) respond(stopped);
  }

  #hasTime(nowMs: number): boolean {
    this.#turnEndsMs ??= nowMs + TURN_MS;
    return nowMs < this.#turnEndsMs;
  }
}
