/**
 * Delivers a publication to its subscribers.
 *
 * Invariant: each plain subscription gets the message once, and each queue group gets it once, through a member that
 * can accept it. A subscription with a maximum is removed by the delivery that reaches that maximum.
 */
import type { Publication } from "./parser.ts";
import { type Pattern, SubscriptionTable } from "./subscriptions.ts";

export interface Receiver {
  /** Returns false if the client has disconnected, or has disabled the echo of its own messages. */
  deliver(subscription: BrokerSubscription, publication: Publication, publisher: Receiver | null): boolean;
  /** Called so that the client removes its own record of the subscription. */
  unsubscribed(subscription: BrokerSubscription): void;
}

export interface BrokerSubscription extends Pattern {
  readonly receiver: Receiver;
  readonly sid: string;
  /** The number of messages delivered so far. */
  delivered: number;
  /** The subscription is removed after this many deliveries. 0 means no limit. */
  max: number;
  active: boolean;
}

export class Router {
  readonly #table: SubscriptionTable<BrokerSubscription>;
  readonly #chooseMember: (members: number) => number;

  constructor(cacheEntriesMax: number, chooseMember: (members: number) => number) {
    this.#table = new SubscriptionTable(cacheEntriesMax);
    this.#chooseMember = chooseMember;
  }

  get subscriptions(): number {
    return this.#table.size;
  }

  get cacheEntries(): number {
    return this.#table.cacheEntries;
  }

  add(subscription: BrokerSubscription): void {
    this.#table.insert(subscription);
  }

  remove(subscription: BrokerSubscription): void {
    if (!subscription.active) return;
    subscription.active = false;
    this.#table.remove(subscription);
    subscription.receiver.unsubscribed(subscription);
  }

  /** Returns whether any subscriber accepted the message. `publisher` is null for the broker's own messages. */
  publish(publication: Publication, publisher: Receiver | null): boolean {
    const match = this.#table.match(publication.subject);
    let taken = false;
    for (const subscription of match.plain) {
      if (this.#deliver(subscription, publication, publisher)) taken = true;
    }
    for (const members of match.queues) {
      if (this.#deliverToOne(members, publication, publisher)) taken = true;
    }
    return taken;
  }

  /** Returns a plain subscription of `receiver` that matches `subject`, if there is one. */
  find(subject: string, receiver: Receiver): BrokerSubscription | undefined {
    return this.#table.match(subject).plain.find((each) => each.active && each.receiver === receiver);
  }

  #deliverToOne(members: readonly BrokerSubscription[], publication: Publication, publisher: Receiver | null): boolean {
    const first = members.length === 1 ? 0 : this.#chooseMember(members.length);
    for (let i = 0; i < members.length; i++) {
      const member = members[(first + i) % members.length];
      if (member !== undefined && this.#deliver(member, publication, publisher)) return true;
    }
    return false;
  }

  #deliver(subscription: BrokerSubscription, publication: Publication, publisher: Receiver | null): boolean {
    if (!subscription.active || !subscription.receiver.deliver(subscription, publication, publisher)) return false;
    subscription.delivered++;
    if (subscription.max > 0 && subscription.delivered >= subscription.max) this.remove(subscription);
    return true;
  }
}
