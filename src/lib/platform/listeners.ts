/**
 * Delivers events to an application's listeners without waiting for them.
 *
 * - A listener is called asynchronously, so it cannot disturb the code that emitted the event.
 * - Each listener gets every event in order. The next event waits until the listener has returned and its promise, if
 *   any, has settled. A listener that never finishes does not delay the others.
 * - By default an event waits only until the running call is 10 s old, because that call may last until the listener
 *   learns of the event.
 * - An exception from a listener goes to the owner's `onError`. The listener still gets the next event.
 * - Each listener's queue is bounded. On overflow the events are merged, or else the oldest are dropped and counted.
 * - The owner warns of a listener that holds up its events with one long call, or whose queue overflows.
 */
import { invalidOption } from "../errors.ts";
import type { Clock, Timer } from "./clock.ts";

export type Listener<E> = (event: E) => unknown;

/** The client or the node that emits the events. */
export interface ListenerOwner {
  readonly clock: Pick<Clock, "nowMs" | "at" | "atInBackground">;
  /** A long call is expected while the owner closes, because a listener may itself be waiting for `close`. */
  isClosing(): boolean;
  onError(error: unknown): void;
  /** `message` is a constant. */
  warn(values: object, message: string): void;
}

export interface DeliveryOptions<E> {
  /** Lets an event wait for the running call however long that takes, so that calls never overlap. */
  readonly waitsForLongCalls?: boolean;
  /** Replaces the events of a queue that overflows with one event. */
  readonly merge?: (events: readonly E[]) => E;
}

const WAITING_MAX = 10_000;
const LONG_CALL_MS = 10_000;

const LONG_CALL =
  `a listener gets no events, because its last call has not finished in ${LONG_CALL_MS / 1000} s; ` +
  "do not await long work in a listener";
const OVERLAPPING_CALL =
  `a listener is called again although its last call has not finished in ${LONG_CALL_MS / 1000} s; ` +
  "do not await long work in a listener, and use run() or lead() for work that depends on leadership";
const MERGES_EVENTS = `a listener is more than ${WAITING_MAX} events behind, and gets only the latest change of each key`;
const LOSES_EVENTS = `a listener is more than ${WAITING_MAX} events behind, and loses the oldest ones`;

/** A call of a listener whose promise is pending. */
interface Call {
  readonly calledAtMs: number;
  /** Lets the next event go ahead. */
  readonly stopWaiting: () => void;
  /** Runs while an event waits for this call. */
  timer: Timer | null;
}

interface Queue<E> {
  readonly listener: Listener<E>;
  readonly waiting: E[];
  busy: boolean;
  /** The call that the next event waits for. */
  call: Call | null;
  hasWarnedOfLongCall: boolean;
  /** True from the first overflow until the listener has caught up. */
  isOverflowing: boolean;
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
  readonly #options: DeliveryOptions<E>;

  /** `labels` name the event in a warning. */
  constructor(owner: ListenerOwner, labels: object, options: DeliveryOptions<E> = {}) {
    this.#owner = owner;
    this.#labels = labels;
    this.#options = options;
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
      call: null,
      hasWarnedOfLongCall: false,
      isOverflowing: false,
    });
  }

  /** Removes the listener and discards the events queued for it. */
  remove(listener: Listener<E>): void {
    const at = this.#queues.findIndex((queue) => queue.listener === listener);
    if (at >= 0) for (const queue of this.#queues.splice(at, 1)) discardWaiting(queue);
  }

  /** Discards the events that are queued for all listeners. */
  discardWaiting(): void {
    for (const queue of this.#queues) discardWaiting(queue);
  }

  emit(event: E): void {
    for (const queue of this.#queues) {
      queue.waiting.push(event);
      if (queue.waiting.length > WAITING_MAX) this.#handleOverflow(queue);
      if (queue.busy) this.#checkForLongCall(queue);
      else void this.#serve(queue);
    }
  }

  #handleOverflow(queue: Queue<E>): void {
    const { merge } = this.#options;
    if (merge !== undefined) queue.waiting.push(merge(queue.waiting.splice(0)));
    else {
      queue.waiting.shift();
      this.dropped += 1;
    }
    if (queue.isOverflowing) return;
    queue.isOverflowing = true;
    this.#warn(queue, merge === undefined ? LOSES_EVENTS : MERGES_EVENTS);
  }

  #checkForLongCall(queue: Queue<E>): void {
    const { call } = queue;
    if (call === null || queue.waiting.length === 0) return;
    const { clock } = this.#owner;
    const longAtMs = call.calledAtMs + LONG_CALL_MS;
    const onLong = (): void => this.#handleLongCall(queue, call);
    if (clock.nowMs() >= longAtMs) onLong();
    // A call that never settles must not keep the process alive after its owner has closed.
    else if (!this.#options.waitsForLongCalls)
      call.timer ??= clock.atInBackground?.(longAtMs, onLong) ?? clock.at(longAtMs, onLong);
  }

  #handleLongCall(queue: Queue<E>, call: Call): void {
    const { waitsForLongCalls } = this.#options;
    if (!waitsForLongCalls) call.stopWaiting();
    if (queue.hasWarnedOfLongCall || this.#owner.isClosing()) return;
    queue.hasWarnedOfLongCall = true;
    this.#warn(queue, waitsForLongCalls ? LONG_CALL : OVERLAPPING_CALL);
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
        await (typeof Object(result).then === "function" ? this.#waitFor(result, calledAtMs, queue) : undefined);
      } catch (error) {
        this.#owner.onError(error);
      }
      queue.call?.timer?.cancel();
      queue.call = null;
    }
    queue.busy = false;
    queue.isOverflowing = false;
  }

  /** Resolves when the next event may be delivered. A call that is no longer waited for still reports its error. */
  #waitFor(result: unknown, calledAtMs: number, queue: Queue<E>): Promise<void> {
    return new Promise((stopWaiting) => {
      queue.call = { calledAtMs, stopWaiting, timer: null };
      Promise.resolve(result).then(
        () => stopWaiting(),
        (error: unknown) => {
          stopWaiting();
          this.#owner.onError(error);
        },
      );
      if (!this.#options.waitsForLongCalls) this.#checkForLongCall(queue);
    });
  }
}

function discardWaiting<E>(queue: Queue<E>): void {
  queue.waiting.length = 0;
  queue.call?.timer?.cancel();
}
