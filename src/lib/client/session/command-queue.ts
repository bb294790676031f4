/**
 * The unsettled commands of a session, in the order in which they are to be executed. That is the order of the calls,
 * with one exception: the release of a claim passes unsent requests for other claims. Otherwise a lock would stay
 * unused until a long batch of requests had been sent.
 *
 * Invariant: a release never passes a command that has been sent, a write, or a request that shares an order key with
 * the release.
 */
import type { ClientProposal, OrderKey } from "../../wire/proposal.ts";

export interface Queued<T> {
  readonly proposal: ClientProposal;
  /**
   * Compares the places of commands. It never decreases from the front of the queue to the back, but neighbours may
   * share a value.
   */
  position: number;
  previous: T | null;
  next: T | null;
}

export class CommandQueue<T extends Queued<T>> {
  #first: T | null = null;
  #last: T | null = null;
  /** The last command that no release may pass. */
  #barrier: T | null = null;
  readonly #latestRequests = new Map<OrderKey, T>();

  get first(): T | null {
    return this.#first;
  }

  add(command: T): void {
    const order = command.proposal.hooks?.order;
    if (order?.type === "release") return this.#addRelease(command, order.keys);
    command.position = (this.#last?.position ?? 0) + 1;
    this.#insertAfter(this.#last, command);
    if (order === undefined) this.#barrier = command;
    else for (const key of order.keys) this.#latestRequests.set(key, command);
  }

  /**
   * Notes that `command` has been sent, so that no release passes it. Commands must be sent in the order of the queue.
   */
  noteSent(command: T): void {
    if (command.previous === this.#barrier) this.#barrier = command;
  }

  /**
   * Removes `command`, and clears its own links. Otherwise one dead command in V8's old generation would keep all later
   * commands and their bytes alive until the next full garbage collection.
   */
  remove(command: T): void {
    if (this.#barrier === command) this.#barrier = command.previous;
    for (const key of command.proposal.hooks?.order?.keys ?? [])
      if (this.#latestRequests.get(key) === command) this.#latestRequests.delete(key);
    this.#link(command.previous, command.next);
    command.previous = null;
    command.next = null;
  }

  #addRelease(release: T, keys: readonly OrderKey[]): void {
    let previous = this.#barrier;
    for (const key of keys) {
      const request = this.#latestRequests.get(key);
      if (request !== undefined && request.position > (previous?.position ?? 0)) previous = request;
    }
    release.position = previous?.position ?? 0;
    this.#insertAfter(previous, release);
    // Move the barrier only if the release is directly behind it. If the release waits behind an unsent request, later
    // releases may still pass both.
    if (previous === this.#barrier) this.#barrier = release;
  }

  #insertAfter(previous: T | null, command: T): void {
    this.#link(command, previous === null ? this.#first : previous.next);
    this.#link(previous, command);
  }

  #link(previous: T | null, next: T | null): void {
    if (previous === null) this.#first = next;
    else previous.next = next;
    if (next === null) this.#last = previous;
    else next.previous = previous;
  }
}
