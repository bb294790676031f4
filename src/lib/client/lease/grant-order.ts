/**
 * Lets the claims of one lease start in the order of their grants, although answers and grants can overtake
 * each other on their way.
 *
 * A token is the index of the entry that made the grant. A granted claim waits for the claims that
 * can have an earlier one:
 * - an unanswered request, unless it was sent after the grant was made;
 * - an earlier request for the same lock, which is granted too, because a lock is granted in the order of its queue.
 *
 * Nothing shows that a claim which waits for another lock has been granted, so such a grant
 * counts only from its arrival.
 */
import { LinkedSet } from "../../platform/linked-set.ts";

/** One request for a claim. Only `GrantOrder` changes it. */
export class Ticket {
  readonly locks: readonly string[];
  /** Requests are numbered as they are first sent, which is the order of their execution. 0 until then. */
  number = 0;
  /** The highest log index of which the client knew when it sent the request. */
  sentAfterIndex = 0;
  hasWaited = false;
  hasLeft = false;
  token = 0;
  start: (() => void) | null = null;

  constructor(locks: readonly string[]) {
    this.locks = locks;
  }
}

export class GrantOrder {
  readonly #unanswered = new LinkedSet<Ticket>();
  /** For each lock, the requests that have been sent and have not started. */
  readonly #queues = new Map<string, LinkedSet<Ticket>>();
  /** The claims that are granted and have not started, ordered by token and then by number. */
  readonly #granted: Ticket[] = [];
  #lastNumber = 0;
  #knownIndex = 0;

  noteIndex(index: number): void {
    this.#knownIndex = Math.max(this.#knownIndex, index);
  }

  /** Only the first attempt counts. */
  noteSent(ticket: Ticket): void {
    if (ticket.number > 0 || ticket.hasLeft) return;
    ticket.number = ++this.#lastNumber;
    ticket.sentAfterIndex = this.#knownIndex;
    this.#unanswered.add(ticket);
    for (const lock of ticket.locks) {
      const queue = this.#queues.get(lock) ?? new LinkedSet();
      queue.add(ticket);
      this.#queues.set(lock, queue);
    }
  }

  noteWaiting(ticket: Ticket): void {
    ticket.hasWaited = true;
    this.#unanswered.delete(ticket);
    this.#startDue();
  }

  /** Resolves when the granted claim may start, or has left. */
  untilDue(ticket: Ticket, token: number): Promise<void> {
    if (ticket.hasLeft) return Promise.resolve().then();
    // The promise needs a handler before it resolves, or the claims that waited for this one would resume first.
    const due = new Promise<void>((start) => (ticket.start = start)).then();
    ticket.token = token;
    this.noteIndex(token);
    this.#unanswered.delete(ticket);
    const before = this.#granted.findLastIndex((other) => (other.token - token || other.number - ticket.number) < 0);
    this.#granted.splice(before + 1, 0, ticket);
    this.#startDue();
    return due;
  }

  /** Forgets a request that has failed, was refused or is given up. */
  leave(ticket: Ticket): void {
    this.#remove(ticket);
    this.#startDue();
  }

  #startDue(): void {
    for (let next = this.#granted[0]; next !== undefined && this.#isDue(next); next = this.#granted[0]) {
      this.#granted.shift();
      this.#remove(next);
    }
  }

  #isDue(ticket: Ticket): boolean {
    if (ticket.hasLeft) return true;
    const oldest = this.#unanswered.first;
    if (oldest !== undefined && mayPrecede(oldest, ticket)) return false;
    // After a rollback an earlier request can have a later token, and the two must not wait for each other.
    return ticket.locks.every((lock) => this.#queues.get(lock)?.first?.token !== 0);
  }

  #remove(ticket: Ticket): void {
    if (ticket.hasLeft) return;
    ticket.hasLeft = true;
    this.#unanswered.delete(ticket);
    for (const lock of ticket.locks) {
      const queue = this.#queues.get(lock);
      queue?.delete(ticket);
      if (queue?.size === 0) this.#queues.delete(lock);
    }
    ticket.start?.();
  }
}

const mayPrecede = (unanswered: Ticket, granted: Ticket): boolean =>
  granted.hasWaited ? unanswered.sentAfterIndex < granted.token : unanswered.number < granted.number;
