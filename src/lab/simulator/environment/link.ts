/**
 * A client's connection to the simulated NATS.
 *
 * Frames keep their order in each direction unless a link rule reorders them. When a connection is lost, its frames in
 * transit are lost too. The client notices only after a delay, and whatever it publishes meanwhile is lost. On a
 * connection that is merely clogged, frames arrive late and in one burst. Once the client has noticed a loss, it sends
 * nothing until it has reconnected and subscribed again.
 */
import type { LinkFrame, LinkSubscription, LinkWatcher, NatsLink } from "../../../lib/nats/link.ts";
import type { Rng } from "../../rng.ts";
import type { EventLoop } from "./event-loop.ts";
import type { Host } from "./host.ts";
import { type HostLink, wireBytesOf } from "./host-link.ts";
import type { LinkConditions } from "./link-conditions.ts";

export interface SimulatedSubscription {
  readonly link: SimulatedLink;
  readonly subject: readonly string[];
  readonly queue: string | null;
  readonly onFrame: (frame: LinkFrame) => void;
}

/** What a connection needs from the server. `broker.ts` implements and documents these members. */
export interface LinkServer {
  readonly options: { readonly loop: EventLoop; readonly rng: Rng; readonly conditions: LinkConditions };
  accepts(name: string): boolean;
  cloggedUntilMs(name: string): number;
  isDistant(name: string): boolean;
  newConnection(): string;
  newInbox(): string;
  publish(from: SimulatedLink, subject: string, bytes: Uint8Array, reply: string): void;
  pong(link: SimulatedLink, receive: () => void): void;
  subscribe(subscription: SimulatedSubscription): void;
  unsubscribe(subscription: SimulatedSubscription): void;
  forget(link: SimulatedLink): void;
  remove(link: SimulatedLink): void;
  emitDisconnect(connection: string): void;
}

const PAYLOAD_BYTES_MAX = 1024 * 1024;
/** The time that a client needs to notice that its connection was closed. */
export const NOTICED_MS = 1;

export class SimulatedLink implements NatsLink {
  readonly servers = ["nats://simulated"];
  readonly payloadBytesMax = PAYLOAD_BYTES_MAX;
  readonly name: string;
  readonly #broker: LinkServer;
  readonly #host: Host;
  /** The bandwidth limit of the connection's host, or null if it has none. */
  readonly #hostLink: HostLink | null;
  readonly #watchers: LinkWatcher[] = [];
  readonly #subscriptions = new Set<SimulatedSubscription>();
  connection: string;
  /** Incremented when the connection is lost or re-established, so that frames of an earlier connection are dropped. */
  #era = 1;
  #isUp = true;
  /** Whether the connection is really dead, even if the client has not noticed yet. */
  #isLost = false;
  #isClosed = false;
  #cloggedUntilMs: number;
  #lastToBrokerMs = 0;
  #lastToClientMs = 0;

  constructor(broker: LinkServer, name: string, host: Host, hostLink: HostLink | null) {
    this.#broker = broker;
    this.name = name;
    this.#host = host;
    this.#hostLink = hostLink;
    this.#cloggedUntilMs = broker.cloggedUntilMs(name);
    this.connection = broker.newConnection();
  }

  get isUp(): boolean {
    return this.#isUp;
  }

  publish(subject: string, bytes: Uint8Array, reply = ""): boolean {
    if (!this.#isUp) return false;
    if (this.#isLost) return true;
    const { loop } = this.#broker.options;
    const era = this.#era;
    this.#host.work(bytes.length);
    // The bytes are not copied, so a publisher that wrongly modifies them afterwards corrupts its frame, and is caught.
    loop.hop(this.#arrivalMs(wireBytesOf(subject, reply, bytes)), () => {
      if (this.#era === era) this.#broker.publish(this, subject, bytes, reply);
    });
    return true;
  }

  subscribe(
    subject: string,
    onFrame: (frame: LinkFrame) => void,
    _onRefused: (reason: string) => void,
    queue: string | null = null,
  ): LinkSubscription {
    const subscription = { link: this, subject: subject.split("."), queue, onFrame };
    this.#subscriptions.add(subscription);
    if (this.#isUp) this.#sendToBroker(() => this.#broker.subscribe(subscription));
    return {
      drain: () => {
        this.#subscriptions.delete(subscription);
        if (this.#isUp) this.#sendToBroker(() => this.#broker.unsubscribe(subscription));
      },
    };
  }

  newInbox(): string {
    return this.#broker.newInbox();
  }

  flush(): Promise<void> {
    return new Promise((resolve) => {
      if (this.#isUp) this.#sendToBroker(() => this.#broker.pong(this, resolve));
    });
  }

  watch(watcher: LinkWatcher): void {
    this.#watchers.push(watcher);
  }

  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    if (this.#isUp) this.#sendToBroker(() => this.#broker.remove(this));
    else this.#broker.remove(this);
    this.#isUp = false;
  }

  /**
   * Called when the client's process has died. The broker notices after `noticedMs`. After a kill, the kernel still
   * sends the published frames. After a power loss (`isSilent`), they are lost.
   *
   * The end of the connection can overtake those frames, which tests the nodes harder than TCP does. A node with a
   * distance or a site is being measured instead, so its end waits for them.
   */
  abandon(noticedMs: number, isSilent: boolean): void {
    if (isSilent) this.#era += 1;
    const { loop } = this.#broker.options;
    const lastFrameInMs = this.#broker.isDistant(this.name) ? Math.max(0, this.#lastToBrokerMs - loop.nowMs) : 0;
    loop.after(lastFrameInMs + noticedMs, () => this.#broker.remove(this));
  }

  /**
   * Sends a frame or a reply from the broker to the client, and calls `receive` when it arrives. `wireBytes` counts
   * against the host's bandwidth. With `extraMs`, the frame arrives that much later, and later frames can overtake it.
   */
  deliver(extraMs: number | null, receive: () => void, wireBytes = 0): void {
    if (this.#isLost) return;
    const { loop, conditions } = this.#broker.options;
    const era = this.#era;
    const onArrival = (): void => {
      if (this.#era === era) receive();
    };
    const arrived = (): void => this.#host.input(onArrival);
    const readyMs = Math.max(loop.nowMs, this.#cloggedUntilMs);
    const earliestMs = (this.#hostLink?.toClient.carry(readyMs, wireBytes) ?? readyMs) + conditions.hopMs(this.name);
    if (extraMs !== null) return void loop.at(earliestMs + extraMs, arrived);
    this.#lastToClientMs = Math.max(this.#lastToClientMs, earliestMs);
    loop.at(this.#lastToClientMs, arrived);
  }

  /** Delays all traffic in both directions until `forMs` has passed. */
  clog(forMs: number): void {
    this.#cloggedUntilMs = this.#broker.options.loop.nowMs + forMs;
  }

  /** Breaks the connection now. The client notices after `noticedMs` and reconnects `downMs` later. */
  lose(noticedMs: number, downMs: number): void {
    if (this.#isLost || this.#isClosed) return;
    this.#isLost = true;
    this.#era += 1;
    this.#broker.forget(this);
    this.#broker.emitDisconnect(this.connection);
    this.#host.inputAfter(noticedMs, () => {
      this.#isUp = false;
      for (const { onDown } of this.#watchers) onDown?.("the connection was lost");
    });
    this.#host.inputAfter(noticedMs + downMs, () => this.#reconnect());
  }

  /** The broker ends the connection, because too much is waiting for it. */
  dropAsSlow(): void {
    this.lose(NOTICED_MS, 0);
  }

  #reconnect(): void {
    if (this.#isClosed) return;
    if (!this.#broker.accepts(this.name))
      return this.#host.inputAfter(this.#broker.options.rng.scaled(1, 100), () => this.#reconnect());
    this.#isLost = false;
    this.#isUp = true;
    this.#era += 1;
    this.#cloggedUntilMs = this.#broker.cloggedUntilMs(this.name);
    this.connection = this.#broker.newConnection();
    for (const subscription of this.#subscriptions) this.#sendToBroker(() => this.#broker.subscribe(subscription));
    for (const { onUp } of this.#watchers) onUp?.();
  }

  #sendToBroker(onArrival: () => void): void {
    if (this.#isLost) return;
    const era = this.#era;
    this.#broker.options.loop.at(this.#arrivalMs(), () => {
      if (this.#era === era) onArrival();
    });
  }

  /** Returns the time at which something sent now reaches the broker. */
  #arrivalMs(wireBytes = 0): number {
    const { loop, conditions } = this.#broker.options;
    const readyMs = Math.max(loop.nowMs + this.#host.busyMs, this.#cloggedUntilMs);
    const earliestMs = (this.#hostLink?.toBroker.carry(readyMs, wireBytes) ?? readyMs) + conditions.hopMs(this.name);
    this.#lastToBrokerMs = Math.max(this.#lastToBrokerMs, earliestMs);
    return this.#lastToBrokerMs;
  }
}
