/**
 * A Transport over a link to NATS.
 *
 * Law: `onConnected` is called when the server surely knows of every subscription, and takes what this node says, so that it
 * never campaigns deaf or mute; and `onDisconnected` as soon as the link says so, or the server refuses either. Between the two
 * nothing is sent but that we are here. What the server refuses is asked for again every few seconds: nobody tells us when an
 * operator has corrected it.
 *
 * Each rise of the link begins an epoch; a fall, the next rise or closing ends it. What was awaited in an epoch that has ended
 * is of no interest.
 */
import type { Message } from "../core/message.ts";
import type { NodeId } from "../core/types.ts";
import { GraftError } from "../errors.ts";
import { natsRefused } from "../nats/errors.ts";
import { type OnceLog, onceLog, type TransportLog } from "../nats/log.ts";
import { appliedBy, subscriptionToAll, subscriptionToOne, subscriptionToOwnName } from "../nats/subjects.ts";
import type { Clock, Timer } from "../ports/clock.ts";
import type { Codec } from "../ports/codec.ts";
import {
  ALL_HINTS,
  type DetectorReport,
  type HintSources,
  type Transport,
  type TransportCounters,
  type TransportHandlers,
  type TransportIdentity,
} from "../ports/transport.ts";
import { Endpoint, type EndpointStats, newEndpointStats } from "./endpoint.ts";
import { FailureDetector } from "./failure-detector.ts";

/** How long what the server refused is left alone. */
export const RETRY_WAIT_MS = 3000;

/** Whoever watches a link names what it wants to hear of. */
export interface LinkWatcher {
  onDown?(reason: string): void;
  /** Comes behind `onDown` where the connection will never come back: it was not ours, and has been closed. */
  onEnded?(error: GraftError): void;
  /** Connected again; the server may not have read the subscriptions yet. */
  onUp?(): void;
  /** The server did not take what was published at `subject`. */
  onPublicationRefused?(subject: string, reason: string): void;
  /** Still away: a server answers again, and does not let us in. */
  onKeptOut?(reason: string): void;
}

/** What arrives at a subscription. Its bytes are part of the socket's chunk: who keeps them copies them. */
export interface LinkFrame {
  readonly subject: string;
  readonly bytes: Uint8Array;
  /** Where an answer is wanted; "": nowhere. */
  readonly reply: string;
  /** NATS' own answer to a request that nobody subscribes to (status 503). */
  readonly isNoResponders: boolean;
}

export interface LinkSubscription {
  /** Ends it. What the server sends until it has heard of that still arrives, so that it can be answered. */
  drain(): void;
}

/** A connection to NATS, whichever client holds it. */
export interface NatsLink {
  /** Without credentials. */
  readonly servers: readonly string[];
  readonly isUp: boolean;
  /** The server's name for this connection (`failure-detector`); "" while there is none. */
  readonly connection: string;
  /** The largest publication that the server takes. */
  readonly payloadBytesMax: number;
  /** False: not connected; nothing was sent, and nothing will be. Keeps `bytes` until they are sent. */
  publish(subject: string, bytes: Uint8Array, reply?: string): boolean;
  /**
   * `onRefused`: the server does not let us. It is asked for again after a while, and this called again where that is refused too.
   * `queue`: of those who name the same one, one gets each message.
   */
  subscribe(
    subject: string,
    onFrame: (frame: LinkFrame) => void,
    onRefused: (reason: string) => void,
    queue?: string,
  ): LinkSubscription;
  /** A subject that nobody else has; more tokens may follow it. */
  newInbox(): string;
  /** Resolves once the server has read all that was sent; rejects, or never settles, if the connection goes first. */
  flush(): Promise<void>;
  /** As `flush`; and watchers have heard of publications that were refused. Absent: none ever is. */
  taken?(): Promise<void>;
  /** Ends the connection and makes another, since a server tells its limits to new ones alone. Absent: they never change. */
  renew?(): void;
  watch(watcher: LinkWatcher): void;
  /** Sends what is buffered and closes; within two seconds, whatever has become of the server. */
  close(): Promise<void>;
}

export interface LinkTransportOptions {
  readonly link: NatsLink;
  readonly codec: Codec;
  /** Random for each run of the process. */
  readonly boot: string;
  readonly log: TransportLog;
  readonly clock: Clock;
  /** The largest frame that is ever sent: a server that takes less is as good as none. Default 0. */
  readonly frameBytesMax?: number;
  /** Default: both. */
  readonly hints?: HintSources;
}

interface Started {
  resolve(): void;
  reject(error: GraftError): void;
}

export class LinkTransport implements Transport {
  readonly #options: LinkTransportOptions;
  readonly #stats: EndpointStats = newEndpointStats();
  #endpoint: Endpoint | null = null;
  #detector: FailureDetector | null = null;
  #started: Started | null = null;
  /** How to subscribe again, by subject. */
  readonly #refused = new Map<string, () => void>();
  #retry: Timer | null = null;
  /** Renewed with each connection that is good. */
  #logOnce: OnceLog;
  #epoch = 0;
  #closed: Promise<void> | null = null;

  constructor(options: LinkTransportOptions) {
    this.#options = options;
    this.#logOnce = onceLog(options.log);
  }

  get counters(): Readonly<TransportCounters> {
    return this.#stats.counters;
  }

  /** `counters.malformed`, taken apart. */
  get problems(): Readonly<EndpointStats["problems"]> {
    return this.#stats.problems;
  }

  start(identity: TransportIdentity, handlers: TransportHandlers): Promise<void> {
    if (this.#endpoint !== null || this.#closed !== null) throw new Error("a transport is started once");
    const { link } = this.#options;
    const endpoint = new Endpoint(
      { ...this.#options, stats: this.#stats, publish: link.publish.bind(link) },
      identity,
      {
        onMessage: (message) => this.#receive(message, handlers),
        onConnected: (connection) => handlers.onConnected(connection),
        onDisconnected: (reason) => handlers.onDisconnected(reason),
        onDuplicateId: () => handlers.onDuplicateId(),
      },
    );
    this.#endpoint = endpoint;
    this.#detector = this.#detect(identity, handlers);
    this.#subscribe(endpoint, identity);
    link.watch({
      onDown: (reason) => this.#down(reason),
      onEnded: (error) => {
        this.#failStart(error);
        if (this.#closed === null) handlers.onEnded(error);
      },
      onUp: () => this.#up(),
      onPublicationRefused: (subject, reason) => {
        if (subject.startsWith(ownPrefix(identity))) this.#onRefused("a publication", reason);
        else this.#detector?.refused(subject, reason);
      },
      onKeptOut: (reason) => {
        const servers = link.servers.join(", ");
        this.#logOnce("NATS refused the connection", reason, { servers, reason });
      },
    });
    const started = new Promise<void>((resolve, reject) => {
      this.#started = { resolve, reject };
    });
    if (link.isUp) void this.#establish(endpoint);
    return started;
  }

  send(message: Message): void {
    if (this.#endpoint === null) throw new Error("a transport is started before it sends");
    this.#endpoint.send(message);
  }

  probe(id: NodeId): void {
    this.#detector?.probe(id);
  }

  get detector(): DetectorReport | null {
    return this.#detector?.report ?? null;
  }

  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  #detect({ clusterName, nodeId }: TransportIdentity, handlers: TransportHandlers): FailureDetector {
    const { link, clock, log, hints: sources = ALL_HINTS } = this.#options;
    const whileOpen =
      <T>(emit: (what: T) => void) =>
      (what: T): void => {
        if (this.#closed === null) emit(what);
      };
    return new FailureDetector({
      ...{ link, clock, log, clusterName, nodeId, sources },
      onPeerGone: whileOpen((id: NodeId) => handlers.onPeerGone(id)),
      onConnectionEnded: whileOpen((connection: string) => handlers.onConnectionEnded(connection)),
    });
  }

  #receive(message: Message, handlers: TransportHandlers): void {
    if (message.body.type === "heartbeat") this.#detector?.handleHeartbeat(message.from.id);
    handlers.onMessage(message);
  }

  /**
   * What `from.*` brings in our own name is left to the third subscription, which has all of it: also what we tell others to have
   * applied, where a borrowed connection brings it back. That is no frame.
   */
  #subscribe(endpoint: Endpoint, identity: TransportIdentity): void {
    const { clusterName, nodeId } = identity;
    const applied = appliedBy(clusterName, nodeId);
    const receive = ({ subject, bytes }: LinkFrame): void => {
      if (subject !== applied) endpoint.receive(subject, bytes);
    };
    const own = ownPrefix(identity);
    const receiveOthers = ({ subject, bytes }: LinkFrame): void => {
      if (!subject.startsWith(own)) endpoint.receive(subject, bytes);
    };
    this.#listen(subscriptionToAll(clusterName), receiveOthers);
    this.#listen(subscriptionToOne(clusterName, nodeId), receiveOthers);
    this.#listen(subscriptionToOwnName(clusterName, nodeId), receive);
  }

  #listen(subject: string, receive: (frame: LinkFrame) => void): void {
    const subscription = this.#options.link.subscribe(subject, receive, (reason) => {
      this.#refused.set(subject, () => {
        subscription.drain();
        this.#listen(subject, receive);
      });
      this.#onRefused("a subscription", reason);
    });
  }

  async #establish(endpoint: Endpoint): Promise<void> {
    this.#epoch += 1;
    const epoch = this.#epoch;
    const { link } = this.#options;
    this.#retry?.cancel();
    const refused = [...this.#refused.values()];
    this.#refused.clear();
    try {
      for (const subscribe of refused) subscribe();
      await link.flush();
    } catch {
      return; // it went, or its application is about to end it
    }
    if (epoch !== this.#epoch) return;
    const problem = this.#payloadProblem();
    if (problem !== null) return this.#onTooSmall(problem);
    endpoint.announcePresence();
    if (link.taken !== undefined) {
      await link.taken().catch(() => {}); // the connection went, which ends the epoch
      if (epoch !== this.#epoch) return;
    }
    endpoint.connected(link.connection);
    this.#logOnce = onceLog(this.#options.log);
    this.#started?.resolve();
    this.#started = null;
  }

  #up(): void {
    if (this.#endpoint === null || this.#closed !== null) return;
    this.#stats.counters.reconnects += 1;
    this.#detector?.reset();
    void this.#establish(this.#endpoint);
  }

  #down(reason: string): void {
    this.#epoch += 1;
    this.#retry?.cancel();
    this.#detector?.reset();
    this.#endpoint?.disconnected(reason);
  }

  /** To publish more than the server takes ends the connection; to leave it out would leave a follower behind for ever. */
  #payloadProblem(): GraftError | null {
    const { link, frameBytesMax: neededBytes = 0 } = this.#options;
    const { payloadBytesMax: allowedBytes } = link;
    if (allowedBytes >= neededBytes) return null;
    const servers = link.servers.join(", ");
    const message = `NATS at ${servers} takes messages of ${allowedBytes} bytes, but a node sends up to ${neededBytes}`;
    return new GraftError("NATS_PAYLOAD_TOO_SMALL", message, { servers, allowedBytes, neededBytes });
  }

  #failStart(error: GraftError): void {
    this.#started?.reject(error);
    this.#started = null;
  }

  #onTooSmall(problem: GraftError): void {
    this.#logOnce(problem.message, "", problem.values);
    this.#failStart(problem);
    this.#later(() => this.#options.link.renew?.());
  }

  /** A node that may not hear what it must hear, or not say it, is as good as disconnected. */
  #onRefused(what: string, reason: string): void {
    const error = natsRefused(this.#options.link.servers, what, reason);
    this.#logOnce(`NATS refused ${what}`, reason, error.values);
    this.#failStart(error);
    this.#down(reason);
    this.#later(() => {
      if (this.#endpoint !== null) void this.#establish(this.#endpoint);
    });
  }

  /** Unless the link falls or rises before. */
  #later(tryAgain: () => void): void {
    if (this.#closed !== null) return;
    const { clock } = this.#options;
    this.#retry = clock.at(clock.nowMs() + RETRY_WAIT_MS, tryAgain);
  }

  async #close(): Promise<void> {
    this.#epoch += 1;
    this.#retry?.cancel();
    const servers = this.#options.link.servers.join(", ");
    this.#started?.reject(new GraftError("NATS_UNREACHABLE", `closed before NATS at ${servers} answered`, { servers }));
    this.#started = null;
    await this.#endpoint?.close();
    await this.#options.link.close();
  }
}

/** Of what a node says. */
const ownPrefix = ({ clusterName, nodeId }: TransportIdentity): string =>
  subscriptionToOwnName(clusterName, nodeId).slice(0, -1);
