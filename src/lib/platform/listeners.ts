/**
 * Delivers events to an application's listeners without waiting for them.
 *
 * - A listener is called asynchronously, so it cannot disturb the code that emitted the event.
 * - Each listener gets every event in order. The next event waits until the listener has returned and its promise, if
 *   any, has settled. A listener that never finishes does not delay the others.
 * - An exception from a listener goes to `onError`, or else becomes an uncaught exception. The listener
 *   still gets the next event.
 * - Each listener's queue is bounded. On overflow the oldest events are dropped and counted.
 */
import { invalidOption } from "../errors.ts";
import { throwUncaught } from "./isolated-callback.ts";

export type Listener<E> = (event: E) => unknown;

const WAITING_MAX = 10_000;

interface Queue<E> {
  readonly listener: Listener<E>;
  readonly waiting: E[];
  busy: boolean;
}

/** The listeners for each type of event. */
export type ListenersOf<Events> = { readonly [Type in keyof Events]: Listeners<Events[Type]> };

/**
 * Returns the listeners of one event.
 * @throws GraftError INVALID_OPTION if there is no event of that name.
 */
export function listenersFor<Events, Type extends keyof Events>(
  all: ListenersOf<Events>,
  type: Type,
): Listeners<Events[Type]> {
  const names = Object.keys(all);
  if (names.some((name) => name === type)) return all[type];
  throw invalidOption("event", type, names.join(", "));
}

export class Listeners<E> {
  readonly #queues: Queue<E>[] = [];
  /** The number of events dropped because a listener was too far behind. */
  dropped = 0;
  readonly #onError: (error: unknown) => void;

  constructor(onError: (error: unknown) => void = throwUncaught) {
    this.#onError = onError;
  }

  get count(): number {
    return this.#queues.length;
  }

  /** @throws GraftError INVALID_OPTION if `listener` is not a function. */
  add(listener: Listener<E>): void {
    if (typeof listener !== "function") throw invalidOption("listener", listener, "a function");
    this.#queues.push({ listener, waiting: [], busy: false });
  }

  /** Removes the listener and discards the events queued for it. */
  remove(listener: Listener<E>): void {
    const at = this.#queues.findIndex((queue) => queue.listener === listener);
    if (at >= 0) for (const queue of this.#queues.splice(at, 1)) queue.waiting.length = 0;
  }

  emit(event: E): void {
    for (const queue of this.#queues) {
      queue.waiting.push(event);
      if (queue.waiting.length > WAITING_MAX) {
        queue.waiting.shift();
        this.dropped += 1;
      }
      if (!queue.busy) void this.#serve(queue);
    }
  }

  async #serve(queue: Queue<E>): Promise<void> {
    queue.busy = true;
    await Promise.resolve();
    for (let event = queue.waiting.shift(); event !== undefined; event = queue.waiting.shift()) {
      try {
        await queue.listener(event);
      } catch (error) {
        this.#onError(error);
      }
    }
    queue.busy = false;
  }
}
