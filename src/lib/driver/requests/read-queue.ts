/**
 * Serves confirmed and stale reads in order, for about TURN_MS per turn of the event loop. A leader that blocked for
 * much longer would lose leadership, and its successor would receive the same reads.
 *
 * A read that has waited so long that its client is about to retry is refused, which leaves the time to reads that
 * clients still wait for.
 */
import type { ClientResponse, Respond } from "../../ports/client-listener.ts";
import type { Clock } from "../../ports/clock.ts";
import { failure } from "./pending-proposals.ts";

const TURN_MS = 10;

/** Half of a client's retry timeout. The other half is left for the network and for the leader's heartbeat round. */
const SERVED_WITHIN_MS = 500;

const TOO_MANY = failure("OVERLOADED", "the state machine cannot keep up with the reads: try again later", false, null);

interface Waiting {
  readonly run: () => void;
  readonly respond: Respond;
  readonly sinceMs: number;
}

export interface ReadQueueDeps {
  readonly clock: Pick<Clock, "nowMs">;
  /** Called when reads are left for the next turn. */
  readonly onWaiting: () => void;
}

export class ReadQueue {
  readonly #deps: ReadQueueDeps;
  #waiting: Waiting[] = [];
  /** The end of this turn's time budget, or null if nothing has been served in this turn. */
  #turnEndsMs: number | null = null;

  constructor(deps: ReadQueueDeps) {
    this.#deps = deps;
  }

  beginTurn(): void {
    this.#turnEndsMs = null;
  }

  /** Calls `run` at once if this turn has time left, and queues it otherwise. `respond` receives the refusal if it is never called. */
  serve(run: () => void, respond: Respond): void {
    const nowMs = this.#deps.clock.nowMs();
    if (this.#waiting.length === 0 && this.#hasTime(nowMs)) return run();
    this.#waiting.push({ run, respond, sinceMs: nowMs });
    if (this.#waiting.length === 1) this.#deps.onWaiting();
  }

  /** Serves the reads left over from earlier turns, as far as this turn's time budget allows. */
  serveWaiting(): void {
    const { clock, onWaiting } = this.#deps;
    if (this.#waiting.length === 0) return;
    let done = 0;
    for (const { run, respond, sinceMs } of this.#waiting) {
      const nowMs = clock.nowMs();
      if (!this.#hasTime(nowMs)) break;
      done += 1;
      if (nowMs - sinceMs < SERVED_WITHIN_MS) run();
      else respond(TOO_MANY);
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
