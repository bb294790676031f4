/**
 * The broker's side of one client connection: it performs the client's operations and sends the replies.
 *
 * Invariants: replies have the same text and order as nats-server's. Once the connection has ended, the client has no
 * subscriptions and receives nothing, and its remaining input is ignored, even within the same packet.
 */

import type { HostPlace } from "../faults/routes.ts";
import type { ClientSocket } from "./client-socket.ts";
import { isProtected, type Traffic } from "./disconnect-events.ts";
import { type CloseReason, ERROR_TEXTS, publishViolation } from "./error-texts.ts";
import { BEFORE_CONNECT, type ConnectFields, readConnect } from "./info.ts";
import type { ResolvedOptions } from "./options.ts";
import { type OperationHandlers, Parser, type ProtocolProblem, type Publication } from "./parser.ts";
import type { BrokerSubscription, Receiver, Router } from "./router.ts";
import type { BrokerCounters } from "./stats.ts";
import { isLiteral, isPattern } from "./subject.ts";

const CLOSE_REASONS: Readonly<Record<ProtocolProblem, CloseReason>> = {
  unknownOperation: "Protocol Violation",
  parserError: "Protocol Violation",
  controlLineTooLong: "Maximum Control Line Exceeded",
  payloadTooLarge: "Maximum Message Payload Exceeded",
};

const NO_RESPONDERS_HEADERS = "NATS/1.0 503\r\n\r\n";

/** The average number of tokens allowed per subscription. Each token may cost a level in the router's trie. */
const TOKENS_PER_SUBSCRIPTION = 8;

const tokensOf = (subject: string): number => subject.split(".").length;

export interface BrokerClientDeps {
  readonly options: ResolvedOptions;
  readonly router: Router;
  readonly counters: BrokerCounters;
  /** Called when a client has sent CONNECT, before any reply. */
  clientConnected(client: Client): void;
  /** Called once for each client, after its last subscription has been removed. */
  clientEnded(client: Client, reason: CloseReason): void;
}

export class Client implements Receiver, OperationHandlers {
  readonly id: number;
  readonly host: string;
  readonly startedAtMs: number = Date.now();
  readonly sent: Traffic = { messages: 0, bytes: 0 };
  readonly received: Traffic = { messages: 0, bytes: 0 };
  connect: ConnectFields = BEFORE_CONNECT;
  /** Whether the client has sent CONNECT. */
  introduced = false;
  /** The site of the port on which the client has connected, and the name in its CONNECT. */
  place: HostPlace;
  readonly #deps: BrokerClientDeps;
  readonly #socket: ClientSocket;
  readonly #parser: Parser;
  readonly #subscriptions = new Map<string, BrokerSubscription>();
  #tokens = 0;
  #ended = false;
  #hasReceived = false;
  #pingsOut = 0;
  readonly #keepAlive: NodeJS.Timeout;

  constructor(id: number, host: string, socket: ClientSocket, deps: BrokerClientDeps, site: string | null = null) {
    this.id = id;
    this.place = { host: "", site };
    this.host = host;
    this.#socket = socket;
    this.#deps = deps;
    this.#parser = new Parser(this, deps.options);
    this.#keepAlive = setInterval(() => this.#checkAlive(), deps.options.pingIntervalMs);
  }

  /** The number of bytes that the client has not read yet. */
  get pendingBytes(): number {
    return this.#socket.pendingBytes;
  }

  /** The memory held for an incomplete message. */
  get heldBytes(): number {
    return this.#parser.heldBytes;
  }

  setDelay(delayMs: number): void {
    this.#socket.setDelay(delayMs);
  }

  take(packet: Buffer): void {
    this.#hasReceived = true;
    this.#parser.feed(packet);
  }

  /** Ends the connection at once, without an error message. */
  drop(reason: CloseReason): void {
    if (this.#ended) return;
    // Free the pending bytes first, so that the disconnect event does not push another client over the total limit.
    this.#socket.destroy();
    this.#finish(reason);
  }

  /** Sends `text` as an error, if given, and ends the connection after the client has had time to read it. */
  end(reason: CloseReason, text: string | null): void {
    if (this.#ended) return;
    if (text !== null) this.#error(text);
    this.#socket.end(this.#deps.options.lingerMs);
    this.#finish(reason);
  }

  onConnect(json: string): void {
    const connect = readConnect(json, this.connect);
    if (connect === null) return this.onProblem("parserError");
    this.connect = connect;
    if (!this.introduced) {
      this.place = { ...this.place, host: connect.name };
      this.#deps.clientConnected(this);
    }
    this.introduced = true;
    if (connect.noResponders && !connect.headers) {
      return this.end("No Responders Requires Headers", ERROR_TEXTS.noRespondersNeedsHeaders);
    }
    this.#ok();
  }

  onPing(): void {
    this.#socket.addText("PONG\r\n");
  }

  onPong(): void {
    this.#pingsOut = 0;
  }

  onSubscribe(subject: string, queue: string | null, sid: string): void {
    if (!isPattern(subject)) return this.#error(ERROR_TEXTS.invalidSubject);
    const known = this.#subscriptions.has(sid);
    if (!known && !this.#maySubscribe(subject)) return this.#error(ERROR_TEXTS.tooManySubscriptions);
    // If the sid is already in use, its first subscription stays.
    if (!known) {
      const lifetime = this.#deps.router.routes.begin(this.place);
      const subscription = { receiver: this, subject, queue, sid, delivered: 0, max: 0, active: true, lifetime };
      this.#subscriptions.set(sid, subscription);
      this.#tokens += tokensOf(subject);
      this.#deps.router.add(subscription);
    }
    this.#ok();
  }

  onUnsubscribe(sid: string, max: number | null): void {
    const subscription = this.#subscriptions.get(sid);
    if (subscription !== undefined) {
      if (max !== null && subscription.delivered < max) subscription.max = max;
      else this.#deps.router.remove(subscription);
    }
    this.#ok();
  }

  onPublish(publication: Publication): void {
    if (publication.hasHeaders && !this.connect.headers) {
      return this.end("Protocol Violation", ERROR_TEXTS.headersNotSupported);
    }
    this.#countReceived(publication);
    if (this.connect.pedantic && !isLiteral(publication.subject)) this.#error(ERROR_TEXTS.invalidPublishSubject);
    if (isProtected(publication.subject)) {
      this.#deps.counters.permissionViolations++;
      return this.#error(publishViolation(publication.subject));
    }
    this.#ok();
    const taken = this.#deps.router.publish(publication, this, this.place);
    if (!taken && publication.reply !== "" && this.connect.noResponders) this.#noResponders(publication.reply);
  }

  onProblem(problem: ProtocolProblem): void {
    this.#deps.counters.protocolErrors++;
    this.end(CLOSE_REASONS[problem], ERROR_TEXTS[problem]);
  }

  deliver(subscription: BrokerSubscription, publication: Publication, publisher: Receiver | null): boolean {
    if (this.#ended || (publisher === this && !this.connect.echo)) return false;
    const reply = publication.reply === "" ? "" : `${publication.reply} `;
    const address = `${publication.subject} ${subscription.sid} ${reply}`;
    const withHeaders = publication.headerBytes > 0 && this.connect.headers;
    // A client that does not support headers gets the message without them.
    const start = withHeaders ? publication.start : publication.start + publication.headerBytes;
    const size = publication.end - start;
    const line = withHeaders ? `HMSG ${address}${publication.headerBytes} ${size}\r\n` : `MSG ${address}${size}\r\n`;
    this.#countSent(size);
    this.#socket.addMessage(line, publication.bytes, start, publication.end);
    return true;
  }

  unsubscribed(subscription: BrokerSubscription): void {
    this.#subscriptions.delete(subscription.sid);
    this.#tokens -= tokensOf(subscription.subject);
  }

  /** Sends no error message, because it would be queued behind everything that the client has not read. */
  dropAsSlow(): void {
    if (this.#ended) return;
    this.#deps.counters.slowConsumers++;
    this.drop("Slow Consumer (Pending Bytes)");
  }

  #maySubscribe(subject: string): boolean {
    const { subscriptionsMax } = this.#deps.options;
    const tokens = this.#tokens + tokensOf(subject);
    return this.#subscriptions.size < subscriptionsMax && tokens <= subscriptionsMax * TOKENS_PER_SUBSCRIPTION;
  }

  #noResponders(reply: string): void {
    const subscription = this.#deps.router.find(reply, this);
    if (subscription === undefined) return;
    const size = NO_RESPONDERS_HEADERS.length;
    this.#deps.counters.noResponders++;
    // As in nats-server, the 503 does not count towards the subscription's maximum.
    this.#socket.addText(`HMSG ${reply} ${subscription.sid} ${size} ${size}\r\n${NO_RESPONDERS_HEADERS}\r\n`);
  }

  /** Runs once per ping interval. Any input since the last run shows that the client is alive, as a PONG does. */
  #checkAlive(): void {
    if (this.#hasReceived) {
      this.#hasReceived = false;
      this.#pingsOut = 0;
    } else if (this.#pingsOut >= this.#deps.options.pingsOutMax) {
      this.#deps.counters.staleConnections++;
      this.end("Stale Connection", ERROR_TEXTS.staleConnection);
    } else {
      this.#pingsOut++;
      this.#socket.addText("PING\r\n");
    }
  }

  /** Runs only once, even if the final error message made the client a slow consumer. */
  #finish(reason: CloseReason): void {
    if (this.#ended) return;
    this.#ended = true;
    clearInterval(this.#keepAlive);
    this.#parser.stop();
    for (const subscription of [...this.#subscriptions.values()]) this.#deps.router.remove(subscription);
    this.#deps.clientEnded(this, reason);
  }

  #countReceived(publication: Publication): void {
    const bytes = publication.end - publication.start;
    this.received.messages++;
    this.received.bytes += bytes;
    this.#deps.counters.messagesIn++;
    this.#deps.counters.bytesIn += bytes;
  }

  #countSent(bytes: number): void {
    this.sent.messages++;
    this.sent.bytes += bytes;
    this.#deps.counters.messagesOut++;
    this.#deps.counters.bytesOut += bytes;
  }

  #ok(): void {
    if (this.connect.verbose) this.#socket.addText("+OK\r\n");
  }

  #error(text: string): void {
    this.#socket.addText(`-ERR '${text}'\r\n`);
  }
}
