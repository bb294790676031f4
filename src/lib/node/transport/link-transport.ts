/**
 * Implements the Transport port over a link to NATS.
 *
 * Invariant: `onConnected` is called only after the server has accepted every subscription and a publication, so a node
 * never campaigns while it cannot send or receive. `onDisconnected` is called as soon as the link goes down or the
 * server refuses either operation. While disconnected, the node sends only presence frames. A refused operation is
 * retried every few seconds, because NATS does not announce that an operator has corrected the permissions.
 *
 * An epoch begins whenever the link comes up, and ends when the link goes down, comes up again or closes. A result that
 * was awaited in an earlier epoch is ignored.
 */

import { GraftError } from "../../errors.ts";
import { natsRefused } from "../../nats/errors.ts";
import type { LinkFrame, NatsLink } from "../../nats/link.ts";
import { RETRY_WAIT_MS } from "../../nats/link.ts";
import { type OnceLog, onceLog, type TransportLog } from "../../nats/log.ts";
import { appliedBy, subscriptionToAll, subscriptionToOne, subscriptionToOwnName } from "../../nats/subjects.ts";
import type { Clock, Timer } from "../../platform/clock.ts";
import { freeIfLarge } from "../../platform/large-buffers.ts";
import { type Resolvers, withResolvers } from "../../platform/with-resolvers.ts";
import type { Message } from "../../raft/core/message.ts";
import type { NodeId } from "../../raft/core/types.ts";
import {
  ALL_HINTS,
  type DetectorReport,
  type HintSources,
  type Transport,
  type TransportHandlers,
  type TransportIdentity,
} from "../../raft/ports/transport.ts";
import type { Codec } from "../../wire/codec-types.ts";
import { Endpoint, type EndpointOptions, newTransportCounters } from "./endpoint.ts";
import { FailureDetector } from "./failure-detector.ts";

export interface LinkTransportOptions extends Pick<EndpointOptions, "rivals"> {
  readonly link: NatsLink;
  readonly codec: Codec;
  /** A random id for each run of the process. */
  readonly boot: string;
  readonly log: TransportLog;
  readonly clock: Clock;
  /** The size of the largest frame that the node sends. A server with a lower limit is unusable. The default is 0. */
  readonly frameBytesMax?: number;
  /** By default both sources are used. */
  readonly hints?: HintSources;
}

export class LinkTransport implements Transport {
  readonly #options: LinkTransportOptions;
  readonly counters = newTransportCounters();
  #endpoint: Endpoint | null = null;
  #detector: FailureDetector | null = null;
  #started: Resolvers<void> | null = null;
  /** For each refused subject, a function that subscribes again. */
  readonly #refused = new Map<string, () => void>();
  #retry: Timer | null = null;
  /** Replaced after each successful connection, so that a problem that returns is logged again. */
  #logOnce: OnceLog;
  #epoch = 0;
  #closed: Promise<void> | null = null;

  constructor(options: LinkTransportOptions) {
    this.#options = options;
    this.#logOnce = onceLog(options.log);
  }

  start(identity: TransportIdentity, handlers: TransportHandlers): Promise<void> {
    if (this.#endpoint !== null || this.#closed !== null) throw new Error("a transport is started once");
    const { link } = this.#options;
    function publish(subject: string, frame: Uint8Array): boolean {
      const isSent = link.publish(subject, frame);
      if (link.isDrained === true) freeIfLarge(frame);
      return isSent;
    }
    const endpoint = new Endpoint({ ...this.#options, counters: this.counters, publish }, identity, {
      onMessage: (message) => this.#receive(message, handlers),
      onConnected: (connection) => handlers.onConnected(connection),
      onDisconnected: (reason) => handlers.onDisconnected(reason),
      onDuplicateId: () => handlers.onDuplicateId(),
    });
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
    this.#started = withResolvers();
    const started = this.#started.promise;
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
      link,
      clock,
      log,
      clusterName,
      nodeId,
      sources,
      onPeerGone: whileOpen((id: NodeId) => handlers.onPeerGone(id)),
      onConnectionEnded: whileOpen((connection: string) => handlers.onConnectionEnded(connection)),
    });
  }

  #receive(message: Message, handlers: TransportHandlers): void {
    if (message.body.type === "heartbeat") this.#detector?.handleHeartbeat(message.from.id, message.term);
    handlers.onMessage(message);
  }

  /**
   * Frames in this node's own name are ignored by the first two subscriptions, because the third receives all of them.
   * A borrowed connection also echoes this node's `applied` messages there, which are not frames.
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
      return; // The connection was lost, or the application is closing it.
    }
    if (epoch !== this.#epoch) return;
    const problem = this.#payloadProblem();
    if (problem !== null) return this.#onTooSmall(problem);
    endpoint.announcePresence();
    if (link.taken !== undefined) {
      await link.taken().catch(() => {}); // A lost connection ends the epoch.
      if (epoch !== this.#epoch) return;
    }
    endpoint.connected(link.connection);
    this.#logOnce = onceLog(this.#options.log);
    this.#started?.resolve();
    this.#started = null;
  }

  #up(): void {
    if (this.#endpoint === null || this.#closed !== null) return;
    this.counters.reconnects += 1;
    this.#detector?.reset();
    void this.#establish(this.#endpoint);
  }

  #down(reason: string): void {
    this.#epoch += 1;
    this.#retry?.cancel();
    this.#detector?.reset();
    this.#endpoint?.disconnected(reason);
  }

  /**
   * A publication above the server's limit ends the connection, and dropping it would leave a follower behind forever.
   */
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

  /** A node that may not subscribe or publish is treated as disconnected. */
  #onRefused(what: string, reason: string): void {
    const error = natsRefused(this.#options.link, what, reason);
    this.#logOnce(`NATS refused ${what}`, reason, error.values);
    this.#failStart(error);
    this.#down(reason);
    this.#later(() => {
      if (this.#endpoint !== null) void this.#establish(this.#endpoint);
    });
  }

  /** Schedules a retry, which is cancelled if the link goes down or comes up first. */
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

/** The prefix of the subjects on which a node sends frames. */
const ownPrefix = ({ clusterName, nodeId }: TransportIdentity): string =>
  subscriptionToOwnName(clusterName, nodeId).slice(0, -1);
