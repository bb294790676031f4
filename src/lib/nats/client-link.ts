/**
 * The base class of `OwnLink` and `BorrowedLink`. It publishes and subscribes over the connection of a NATS client.
 *
 * Invariant: nothing is published while the connection is down. A client would buffer such messages during its next
 * handshake, and old frames that arrive together seconds late look like a storm of elections.
 */

import { randomBytes } from "node:crypto";
import { within } from "../platform/deadline.ts";
import { throwUncaught } from "../platform/isolated-callback.ts";
import { clearTimeout, hostNowMs, queueMicrotask, setImmediate, setTimeout } from "../platform/timers.ts";
import type { NatsClientConnection, NatsMessage, NatsSubscription } from "./client-connection.ts";
import { isConnected, serverErrorOf } from "./clients.ts";
import type { LinkFrame, LinkSubscription, LinkWatcher, NatsLink } from "./link.ts";
import { connectionName } from "./link.ts";

const FLUSH_WAIT_MS = 800;
/** This is longer than `RETRY_WAIT_MS`, after which the owner of an essential subscription replaces it. */
const RESUBSCRIBE_WAIT_MS = 5000;
/** An error from the server is given as the reason of a disconnect that follows within this time. */
const ERROR_EXPLAINS_MS = 2000;
const TOO_MANY_SUBSCRIPTIONS = "maximum subscriptions exceeded";
const NO_RESPONDERS = 503;

/** A subscription that a caller wants, whichever connection currently carries it. */
interface Interest {
  readonly subject: string;
  readonly queue: string | undefined;
  readonly onFrame: (frame: LinkFrame) => void;
  readonly onRefused: (reason: string) => void;
  subscription?: NatsSubscription;
  retry?: NodeJS.Timeout;
}

export abstract class ClientLink implements NatsLink {
  readonly servers: readonly string[];
  readonly #inboxPrefix: string;
  readonly #watchers: LinkWatcher[] = [];
  readonly #interests = new Set<Interest>();
  #client: NatsClientConnection;
  #isUp: boolean;
  #isClosing = false;
  #lastError: { readonly reason: string; readonly atMs: number } | null = null;

  constructor(client: NatsClientConnection, servers: readonly string[], inboxPrefix = "_INBOX") {
    this.servers = servers;
    this.#client = client;
    this.#inboxPrefix = inboxPrefix;
    this.#isUp = isConnected(client);
  }

  get isUp(): boolean {
    return this.#isUp && isConnected(this.#client);
  }

  get connection(): string {
    const { info } = this.#client;
    return info === undefined ? "" : connectionName(info.server_id, info.client_id);
  }

  get payloadBytesMax(): number {
    return this.#client.info?.max_payload ?? 0;
  }

  publish(subject: string, bytes: Uint8Array, reply?: string): boolean {
    if (!this.isUp) return false;
    if (bytes.length > this.payloadBytesMax) return this.#refuseTooLarge(subject);
    this.#client.publish(subject, asPayload(bytes), reply === undefined ? undefined : { reply });
    return true;
  }

  subscribe(
    subject: string,
    onFrame: (frame: LinkFrame) => void,
    onRefused: (reason: string) => void,
    queue?: string,
  ): LinkSubscription {
    const interest: Interest = { subject, queue, onFrame, onRefused };
    this.#interests.add(interest);
    this.#subscribe(interest);
    return { drain: () => this.#drain(interest) };
  }

  newInbox(): string {
    return `${this.#inboxPrefix}.${randomBytes(11).toString("hex")}`;
  }

  flush(): Promise<void> {
    return this.#client.flush();
  }

  async taken(): Promise<void> {
    await this.#client.flush();
    // Refusals arrive before the pong, but the client reports them a few microtasks later.
    await new Promise((resolve) => setImmediate(resolve));
  }

  watch(watcher: LinkWatcher): void {
    this.#watchers.push(watcher);
  }

  abstract close(): Promise<void>;

  protected get isClosing(): boolean {
    return this.#isClosing;
  }

  /** The server addresses, as shown in messages. */
  protected get shown(): string {
    return this.servers.join(", ");
  }

  protected emit(call: (watcher: LinkWatcher) => void): void {
    for (const watcher of this.#watchers) call(watcher);
  }

  /** Ends all subscriptions, and waits for a limited time until the server has read what was published. */
  protected async shutDown(): Promise<void> {
    this.#isClosing = true;
    for (const { subscription, retry } of this.#interests) {
      clearTimeout(retry);
      if (subscription?.isClosed() === false) subscription.unsubscribe();
    }
    this.#interests.clear();
    await this.flushBriefly();
    // A borrowed connection keeps this link alive. Dropping the watchers lets the node be garbage collected.
    this.#watchers.length = 0;
  }

  protected async flushBriefly(): Promise<void> {
    // A flush fails only if the connection is lost, and then nothing is left to send.
    if (this.isUp) await within(this.flush(), FLUSH_WAIT_MS).catch(() => {});
  }

  /** Moves all subscriptions to a new connection. */
  protected replaceClient(client: NatsClientConnection): void {
    this.#client = client;
    for (const interest of this.#interests) this.#subscribe(interest);
  }

  /** The server may not have read the subscriptions yet: watchers flush before they rely on them. */
  protected handleUp(): void {
    this.#isUp = true;
    this.#lastError = null;
    this.emit((watcher) => watcher.onUp?.());
  }

  protected handleDown(reason: string): void {
    if (!this.#isUp) return;
    this.#isUp = false;
    const error = this.#lastError;
    const isExplained = error !== null && hostNowMs() - error.atMs < ERROR_EXPLAINS_MS;
    const text = isExplained ? `${this.shown} ended the connection: ${error.reason}` : reason;
    this.emit((watcher) => watcher.onDown?.(text));
  }

  /** Handles a status event of type "error". A denied subscription is reported through its callback instead. */
  protected handleError(status: { readonly type: string }): void {
    const error = serverErrorOf(this.#client, status);
    if (error.type === "publishDenied")
      this.#refusePublication(error.subject, `Permissions Violation for Publish to "${error.subject}"`);
    if (error.type !== "other") return;
    const { reason } = error;
    if (reason.includes(TOO_MANY_SUBSCRIPTIONS)) {
      // The server does not say which subscription it dropped, so none can be relied on.
      for (const interest of [...this.#interests]) this.#refuseSubscription(interest, reason);
      return;
    }
    this.#lastError = { reason, atMs: hostNowMs() };
    if (!this.#isUp) this.emit((watcher) => watcher.onKeptOut?.(reason));
  }

  #subscribe(interest: Interest): void {
    const { subject, queue, subscription: previous } = interest;
    clearTimeout(interest.retry);
    if (this.#isClosing || this.#client.isClosed() || this.#client.isDraining()) return;
    if (previous?.isClosed() === false) previous.unsubscribe();
    const callback = (error: Error | null, message: NatsMessage): void => {
      if (this.#isClosing) return;
      try {
        if (error === null) interest.onFrame(new NatsFrame(message));
        else this.#refuseSubscription(interest, error.message);
      } catch (thrown) {
        // The NATS client would print the error and stop reading permanently. A broken invariant must stop the node
        // instead.
        throwUncaught(thrown);
      }
    };
    interest.subscription = this.#client.subscribe(subject, queue === undefined ? { callback } : { callback, queue });
  }

  #drain(interest: Interest): void {
    const { subscription, retry } = interest;
    this.#interests.delete(interest);
    clearTimeout(retry);
    if (subscription === undefined || subscription.isClosed()) return;
    if (this.isUp) subscription.drain().catch(() => {});
    else subscription.unsubscribe();
  }

  /** Nothing announces that an operator has corrected the permissions, so the subscription is tried again later. */
  #refuseSubscription(interest: Interest, reason: string): void {
    if (!this.#interests.has(interest)) return;
    clearTimeout(interest.retry);
    interest.retry = setTimeout(() => this.#subscribe(interest), RESUBSCRIBE_WAIT_MS).unref();
    interest.onRefused(reason);
  }

  /**
   * A server can lower its limit with a later INFO. The client would throw, so the link reports a refusal to its
   * watchers.
   */
  #refuseTooLarge(subject: string): false {
    const reason = `it takes no more than ${this.payloadBytesMax} bytes by now`;
    queueMicrotask(() => this.#refusePublication(subject, reason));
    return false;
  }

  #refusePublication(subject: string, reason: string): void {
    this.emit((watcher) => watcher.onPublicationRefused?.(subject, reason));
  }
}

/** The client decodes the fields of a message on demand, and Raft's frames need only the subject and the bytes. */
class NatsFrame implements LinkFrame {
  readonly #message: NatsMessage;

  constructor(message: NatsMessage) {
    this.#message = message;
  }

  get subject(): string {
    return this.#message.subject;
  }

  get bytes(): Uint8Array {
    return this.#message.data;
  }

  get reply(): string {
    return this.#message.reply ?? "";
  }

  get isNoResponders(): boolean {
    try {
      return this.#message.data.length === 0 && this.#message.headers?.code === NO_RESPONDERS;
    } catch {
      return false; // The client throws at a malformed header, which the server passes on from any publisher.
    }
  }
}

/** The NATS client checks a payload with `instanceof`, which a Buffer fails in the context of Jest's jsdom. */
const asPayload = (bytes: ArrayBufferView): Uint8Array =>
  bytes instanceof Uint8Array ? bytes : new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);
