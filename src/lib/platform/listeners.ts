/**
 * Delivers events to an application's listeners without waiting for them.
 *
 * - A listener is called asynchronously, so it cannot disturb the code that emitted the event.
 * - Each listener gets every event in order. The next event waits until the listener has returned and its promise, if
 *   any, has settled. A listener that never finishes does not delay the others.
 * - An exception from a listener goes to the owner's `onError`. The listener still gets the next event.
 * - Each listener's queue is bounded. On overflow the oldest events are dropped and counted.
 * - The owner warns of a listener that holds up its events with one long call, or that loses events. Both are checked
 *   when an event arrives, so no timer is needed.
 */
import { invalidOption } from "../errors.ts";
import type { Clock } from "../raft/ports/clock.ts";

export type Listener<E> = (event: E) => unknown;

/** The client or the node that emits the events. */
export interface ListenerOwner {
  readonly clock: Pick<Clock, "nowMs">;
  /** A long call is expected while the owner closes, because a listener may itself be waiting for `close`. */
  isClosing(): boolean;
  onError(error: unknown): void;
  /** `message` is a constant. */
  warn(values: object, message: string): void;
}

const WAITING_MAX = 10_000;
const LONG_CALL_MS = 10_000;

const LONG_CALL =
  `a listener gets no events, because its last call has not finished in ${LONG_CALL_MS / 1000} s; ` +
  "do not await long work in a listener, and use run() or lead() for work that depends on leadership";
const LOSES_EVENTS = `a listener is more than ${WAITING_MAX} events behind, and loses the oldest ones`;

interface Queue<E> {
  readonly listener: Listener<E>;
  readonly waiting: E[];
  busy: boolean;
  /** When the call began whose promise is pending, or null if there is none. */
  calledAtMs: number | null;
  hasWarnedOfLongCall: boolean;
  /** True from the first lost event until the listener has caught up. */
  isLosing: boolean;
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
  readonly #owner: ListenerOwner;
  readonly #labels: object;

  /** `labels` name the event in a warning. */
  constructor(owner: ListenerOwner, labels: object) {
    this.#owner = owner;
    this.#labels = labels;
  }

  get count(): number {
    return this.#queues.length;
  }

  /** @throws GraftError INVALID_OPTION if `listener` is not a function. */
  add(listener: Listener<E>): void {
    if (typeof listener !== "function") throw invalidOption("listener", listener, "a function");
    this.#queues.push({
      listener,
      waiting: [],
      busy: false,
      calledAtMs: null,
      hasWarnedOfLongCall: false,
      isLosing: false,
    });
  }

  /** Removes the listener and discards the events queued for it. */
  remove(listener: Listener<E>): void {
    const at = this.#queues.findIndex((queue) => queue.listener === listener);
    if (at >= 0) for (const queue of this.#queues.splice(at, 1)) queue.waiting.length = 0;
  }

  emit(event: E): void {
    for (const queue of this.#queues) {
      queue.waiting.push(event);
      if (queue.waiting.length > WAITING_MAX) this.#dropOldest(queue);
      if (queue.busy) this.#checkForLongCall(queue);
      else void this.#serve(queue);
    }
  }

  #dropOldest(queue: Queue<E>): void {
    queue.waiting.shift();
    this.dropped += 1;
    if (queue.isLosing) return;
    queue.isLosing = true;
    this.#warn(queue, LOSES_EVENTS);
  }

  #checkForLongCall(queue: Queue<E>): void {
    if (queue.calledAtMs === null || queue.hasWarnedOfLongCall || this.#owner.isClosing()) return;
    if (this.#owner.clock.nowMs() - queue.calledAtMs < LONG_CALL_MS) return;
    queue.hasWarnedOfLongCall = true;
    this.#warn(queue, LONG_CALL);
  }

  #warn({ listener: { name } }: Queue<E>, message: string): void {
    this.#owner.warn({ ...this.#labels, ...(name && { listener: name }) }, message);
  }

  async #serve(queue: Queue<E>): Promise<void> {
    queue.busy = true;
    await Promise.resolve();
    for (let event = queue.waiting.shift(); event !== undefined; event = queue.waiting.shift()) {
      try {
        const calledAtMs = this.#owner.clock.nowMs();
        const result = queue.listener(event);
        // A listener that has returned no promise has finished, even if other code now blocks the thread.
        if (typeof Object(result).then === "function") queue.calledAtMs = calledAtMs;
        await result;
      } catch (error) {
        this.#owner.onError(error);
      }
      queue.calledAtMs = null;
    }
    queue.busy = false;
    queue.isLosing = false;
  }
}
