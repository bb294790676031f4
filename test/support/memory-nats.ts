/**
 * An in-memory NATS server for tests that run in one thread. It supports subscriptions, queue groups, "no responders"
 * replies and disconnect events.
 *
 * Each message (frame) arrives in its own event-loop turn, in the order of sending. It reaches the current subscribers
 * except the sender, and one member of each queue group. A message is lost only while a connection is down, or if the
 * test takes over the delivery and drops it.
 */

import type { LinkFrame, LinkSubscription, LinkWatcher, NatsLink } from "../../src/lib/nats/link.ts";
import { connectionName } from "../../src/lib/nats/link.ts";
import { DISCONNECTS } from "../../src/lib/nats/subjects.ts";
import type { Clock } from "../../src/lib/platform/clock.ts";
import { matches } from "../../src/lib/wire/subject-pattern.ts";

interface Subscription {
  readonly link: MemoryLink;
  readonly subject: readonly string[];
  readonly queue: string | undefined;
  readonly onFrame: (frame: LinkFrame) => void;
}

/** A frame on its way to one subscriber. `from` and `to` are the names of the links. */
export interface InFlight {
  readonly from: string;
  readonly to: string;
  readonly bytes: Uint8Array;
}

/** A test's own way to deliver a message: it calls `arrive` when the message is to arrive, or never, to drop it. */
export type Carrier = (frame: InFlight, arrive: () => void) => void;

const SERVER = "MEMORY";
const PAYLOAD_BYTES_MAX = 1024 * 1024;
const EMPTY = new Uint8Array();

export class MemoryNats {
  readonly #clock: Pick<Clock, "afterInput">;
  readonly #subscriptions = new Set<Subscription>();
  readonly #carry: Carrier;
  #names = 0;

  constructor(clock: Pick<Clock, "afterInput">, carry: Carrier = (_, arrive) => arrive()) {
    this.#clock = clock;
    this.#carry = carry;
  }

  connect(name = ""): MemoryLink {
    return new MemoryLink(this, name);
  }

  nextName(): number {
    this.#names += 1;
    return this.#names;
  }

  /** Runs `turn` in its own turn of the event loop. */
  later(turn: () => void): void {
    this.#clock.afterInput(turn);
  }

  add(subscription: Subscription): void {
    this.#subscriptions.add(subscription);
  }

  remove(subscription: Subscription): void {
    this.#subscriptions.delete(subscription);
  }

  publish(from: MemoryLink | null, subject: string, bytes: Uint8Array, reply: string): void {
    const tokens = subject.split(".");
    const others = [...this.#subscriptions].filter(({ link, subject: to }) => link !== from && matches(to, tokens));
    const served = new Set<string>();
    for (const { link, queue, onFrame } of others) {
      if (queue !== undefined && served.has(queue)) continue;
      if (queue !== undefined) served.add(queue);
      const arrive = (): void => void (link.isUp && onFrame({ subject, bytes, reply, isNoResponders: false }));
      if (link.isUp) this.#carry({ from: from?.name ?? "", to: link.name, bytes }, arrive);
    }
    if (others.length === 0 && reply !== "") this.#noResponders(reply);
  }

  publishDisconnect(client: number): void {
    const event = JSON.stringify({ server: { id: SERVER }, client: { id: client } });
    this.publish(null, DISCONNECTS, new TextEncoder().encode(event), "");
  }

  #noResponders(inbox: string): void {
    const tokens = inbox.split(".");
    for (const { subject, onFrame } of [...this.#subscriptions])
      if (matches(subject, tokens)) onFrame({ subject: inbox, bytes: EMPTY, reply: "", isNoResponders: true });
  }
}

export class MemoryLink implements NatsLink {
  readonly name: string;
  readonly servers = ["memory"];
  readonly payloadBytesMax = PAYLOAD_BYTES_MAX;
  readonly #nats: MemoryNats;
  readonly #watchers: LinkWatcher[] = [];
  readonly #subscriptions = new Set<Subscription>();
  /** The client id of the current connection. */
  #client: number;
  #isUp = true;

  constructor(nats: MemoryNats, name = "") {
    this.name = name;
    this.#nats = nats;
    this.#client = nats.nextName();
  }

  get isUp(): boolean {
    return this.#isUp;
  }

  get connection(): string {
    return this.#isUp ? connectionName(SERVER, this.#client) : "";
  }

  publish(subject: string, bytes: Uint8Array, reply = ""): boolean {
    if (!this.#isUp) return false;
    this.#nats.later(() => this.#nats.publish(this, subject, bytes, reply));
    return true;
  }

  subscribe(...[subject, onFrame, , queue]: Parameters<NatsLink["subscribe"]>): LinkSubscription {
    const subscription: Subscription = { link: this, subject: subject.split("."), queue, onFrame };
    this.#subscriptions.add(subscription);
    this.#nats.add(subscription);
    return {
      drain: () => {
        this.#subscriptions.delete(subscription);
        this.#nats.remove(subscription);
      },
    };
  }

  newInbox(): string {
    return `_INBOX.${this.#nats.nextName()}`;
  }

  flush(): Promise<void> {
    return new Promise((resolve) => this.#nats.later(resolve));
  }

  watch(watcher: LinkWatcher): void {
    this.#watchers.push(watcher);
  }

  async close(): Promise<void> {
    if (!this.#isUp) return;
    for (const subscription of this.#subscriptions) this.#nats.remove(subscription);
    this.#isUp = false;
    this.#nats.later(() => this.#nats.publishDisconnect(this.#client));
  }

  /** Drops the connection, and publishes the disconnect event. */
  drop(reason: string): void {
    const ended = this.#client;
    this.#isUp = false;
    for (const { onDown } of this.#watchers) onDown?.(reason);
    this.#nats.later(() => this.#nats.publishDisconnect(ended));
  }

  /** Drops the connection, and reconnects with a new client id. */
  flap(): void {
    this.drop("flapped");
    this.#nats.later(() => {
      this.#client = this.#nats.nextName();
      this.#isUp = true;
      for (const { onUp } of this.#watchers) onUp?.();
    });
  }
}
