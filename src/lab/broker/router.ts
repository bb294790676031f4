/**
 * Delivers a publication to its subscribers.
 *
 * Invariant: each plain subscription gets the message once, and each queue group gets it once, through a member that
 * can accept it. A subscription with a maximum is removed by the delivery that reaches that maximum.
 *
 * With sites or a partition, a message goes to the subscriptions that the publisher's site knows of (`routes.ts`). So
 * the table keeps a subscription that has ended until all sites know that.
 */
import { type HostPlace, type Lifetime, Routes } from "../faults/routes.ts";
import type { Publication } from "./parser.ts";
import { type Pattern, SubscriptionTable } from "./subscriptions.ts";

export interface Receiver {
  readonly place: HostPlace;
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
  readonly lifetime: Lifetime;
}

export class Router {
  readonly routes = new Routes();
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
    this.routes.end(subscription.receiver.place, subscription.lifetime, () => this.#table.remove(subscription));
    subscription.receiver.unsubscribed(subscription);
  }

  /**
   * Returns whether any subscriber accepted the message, as far as the server at `from` knows. `publisher` is null for
   * the broker's own messages.
   */
  publish(publication: Publication, publisher: Receiver | null, from: HostPlace): boolean {
    const match = this.#table.match(publication.subject);
    let taken = false;
    for (const subscription of match.plain) {
      if (this.#send(subscription, publication, publisher, from)) taken = true;
    }
    for (const members of match.queues) {
      if (this.#sendToOne(members, publication, publisher, from)) taken = true;
    }
    return taken;
  }

  /** Returns a plain subscription of `receiver` that matches `subject`, if there is one. */
  find(subject: string, receiver: Receiver): BrokerSubscription | undefined {
    return this.#table.match(subject).plain.find((each) => each.active && each.receiver === receiver);
  }

  #sendToOne(
    all: readonly BrokerSubscription[],
    publication: Publication,
    publisher: Receiver | null,
    from: HostPlace,
  ): boolean {
    const members = this.routes.isIdle ? all : all.filter((member) => this.#isKnown(member, from));
    if (members.length === 0) return false;
    const first = members.length === 1 ? 0 : this.#chooseMember(members.length);
    for (let i = 0; i < members.length; i++) {
      const member = members[(first + i) % members.length];
      if (member !== undefined && this.#send(member, publication, publisher, from)) return true;
    }
    return false;
  }

  #isKnown({ receiver, lifetime }: BrokerSubscription, from: HostPlace): boolean {
    return this.routes.knows(from, receiver.place, lifetime);
  }

  #send(
    subscription: BrokerSubscription,
    publication: Publication,
    publisher: Receiver | null,
    from: HostPlace,
  ): boolean {
    const { receiver } = subscription;
    if (this.routes.isIdle || this.routes.isDirect(from, receiver.place))
      return this.#deliver(subscription, publication, publisher);
    if (!this.#isKnown(subscription, from)) return false;
    if (!subscription.active) return true;
    // The parser only lends its bytes.
    const bytes = Buffer.from(publication.bytes.subarray(publication.start, publication.end));
    const kept = { ...publication, bytes, start: 0, end: bytes.length };
    const size = bytes.length + kept.subject.length + kept.reply.length;
    this.routes.send(from, receiver.place, size, () => this.#deliver(subscription, kept, publisher));
    return true;
  }

  #deliver(subscription: BrokerSubscription, publication: Publication, publisher: Receiver | null): boolean {
    if (!subscription.active || !subscription.receiver.deliver(subscription, publication, publisher)) return false;
    subscription.delivered++;
    if (subscription.max > 0 && subscription.delivered >= subscription.max) this.remove(subscription);
    return true;
  }
}
