/**
 * Sends and receives the messages of protocol `graft` over a NATS link.
 *
 * Invariant: `onConnected` is called only after the server has confirmed every subscription, so a node never campaigns
 * while it cannot receive votes. `onDisconnected` is called as soon as the link goes down or the server refuses a
 * required subscription or publication. While disconnected, messages are dropped, not queued. After a refusal, the
 * transport tries again every few seconds, like the transport of protocol `raft`.
 *
 * As in Go, a vote request has the candidate's response subject as its reply subject, although voters of both kinds
 * derive that subject from the candidate's id. Go subscribes to votes for each election; this transport stays
 * subscribed.
 */

import type { GraftError } from "../../errors.ts";
import { natsRefused, natsUnreachable } from "../../nats/errors.ts";
import type { LinkFrame, NatsLink } from "../../nats/link.ts";
import { RETRY_WAIT_MS } from "../../nats/link.ts";
import type { Clock, Timer, WallClock } from "../../platform/clock.ts";
import { within } from "../../platform/deadline.ts";
import { realClock } from "../../platform/real-clock.ts";
import type { NodeId } from "../../raft/core/types.ts";
import { decodeElection, encodeElection, lastTermAt } from "./election-codec.ts";
import { heartbeats, isVoteResponses, voteRequests, voteResponses } from "./election-subjects.ts";
import type { ElectionCounters, ElectionHandlers, ElectionMessage, ElectionTransport } from "./ports.ts";

export interface ElectionTransportOptions {
  /** The transport closes this link. A connection that the application provided stays open. */
  readonly link: NatsLink;
  readonly clusterName: string;
  readonly nodeId: NodeId;
  /** True if the connection delivers our own messages back to us. */
  readonly echoes: boolean;
  /** How long to wait for the server to confirm the subscriptions. The default is 2500. */
  readonly timeoutMs?: number;
  /** The default is the host's monotonic clock. */
  readonly clock?: Clock;
  /** The default is the host's wall clock. */
  readonly wallClock?: WallClock;
}

const START_TIMEOUT_MS = 2500;

export const createElectionTransport = (options: ElectionTransportOptions): ElectionTransport =>
  new LinkElectionTransport(options);

class LinkElectionTransport implements ElectionTransport {
  readonly #options: ElectionTransportOptions;
  readonly counters: ElectionCounters = { sent: 0, received: 0, droppedDisconnected: 0, malformed: 0, reconnects: 0 };
  #handlers: ElectionHandlers | null = null;
  #isUp = false;
  /** Increases with each connect, disconnect and close, so that a late confirmation is ignored. */
  #epoch = 0;
  /** Maps each refused subject to a function that subscribes again. */
  readonly #refused = new Map<string, () => void>();
  /** The server's latest refusal of a subscription or publication, or null. */
  #refusal: GraftError | null = null;
  #retry: Timer | null = null;

  constructor(options: ElectionTransportOptions) {
    this.#options = options;
  }

  get echoes(): boolean {
    return this.#options.echoes;
  }

  async start(handlers: ElectionHandlers): Promise<void> {
    const { link, timeoutMs = START_TIMEOUT_MS } = this.#options;
    this.#handlers = handlers;
    try {
      this.#subscribe();
    } catch (cause) {
      throw natsUnreachable(link.servers, cause); // The application has closed its connection.
    }
    link.watch({
      onDown: (reason) => this.#down(reason),
      onEnded: (error) => this.#handlers?.onEnded(error),
      onUp: () => this.#onLinkUp(),
      onPublicationRefused: (subject, reason) => {
        if (this.#publishesTo(subject)) this.#onRefused("a publication", reason);
      },
    });
    const established = link.isUp ? await within(this.#establish(), timeoutMs) : "late";
    if (this.#refusal !== null) throw this.#refusal;
    if (established === "late" || !this.#isUp) throw natsUnreachable(link.servers);
  }

  send(message: ElectionMessage): void {
    const { link, clusterName } = this.#options;
    const [subject, reply] = addressOf(message, clusterName);
    if (this.#isUp && link.publish(subject, encodeElection(message), reply)) this.counters.sent += 1;
    else this.counters.droppedDisconnected += 1;
  }

  async close(): Promise<void> {
    this.#handlers = null;
    this.#epoch += 1;
    this.#retry?.cancel();
    await this.#options.link.close();
    this.#isUp = false;
  }

  #subscribe(): void {
    const { clusterName, nodeId } = this.#options;
    this.#subscribeTo(heartbeats(clusterName), "heartbeat");
    this.#subscribeTo(voteRequests(clusterName), "voteRequest");
    this.#subscribeTo(voteResponses(nodeId), "voteResponse");
  }

  #subscribeTo(subject: string, kind: ElectionMessage["type"]): void {
    const { link, nodeId, wallClock = realClock } = this.#options;
    const receive = ({ bytes }: LinkFrame): void =>
      this.#receive(decodeElection(kind, bytes, nodeId, lastTermAt(wallClock.wallMs())));
    const subscription = link.subscribe(subject, receive, (reason) => {
      this.#refused.set(subject, () => {
        subscription.drain();
        this.#subscribeTo(subject, kind);
      });
      this.#onRefused("a subscription", reason);
    });
  }

  /** A connection shared with the application also reports refusals of the application's own publications. */
  #publishesTo(subject: string): boolean {
    const { clusterName } = this.#options;
    return [heartbeats(clusterName), voteRequests(clusterName)].includes(subject) || isVoteResponses(subject);
  }

  #receive(decoded: ReturnType<typeof decodeElection>): void {
    this.counters.received += 1;
    if (decoded.ok) this.#handlers?.onMessage(decoded.message);
    else this.counters.malformed += 1;
  }

  #onLinkUp(): void {
    if (this.#handlers === null) return;
    this.counters.reconnects += 1;
    void this.#establish();
  }

  async #establish(): Promise<void> {
    const { link } = this.#options;
    this.#epoch += 1;
    const epoch = this.#epoch;
    this.#retry?.cancel();
    this.#refusal = null;
    const refused = [...this.#refused.values()];
    this.#refused.clear();
    try {
      for (const subscribe of refused) subscribe();
      await (link.taken?.() ?? link.flush());
    } catch {
      return;
    }
    if (epoch !== this.#epoch) return;
    this.#isUp = true;
    this.#handlers?.onConnected();
  }

  #down(reason: string): void {
    this.#epoch += 1;
    this.#retry?.cancel();
    if (!this.#isUp) return;
    this.#isUp = false;
    this.#handlers?.onDisconnected(reason);
  }

  /** A node that may not subscribe or publish is treated as disconnected. */
  #onRefused(what: string, reason: string): void {
    if (this.#handlers === null) return;
    const { link, clock = realClock } = this.#options;
    this.#refusal = natsRefused(link, what, reason);
    this.#down(this.#refusal.message);
    this.#retry = clock.at(clock.nowMs() + RETRY_WAIT_MS, () => void this.#establish());
  }
}

/** Returns the subject and the reply subject. */
function addressOf(message: ElectionMessage, cluster: string): readonly [string, string | undefined] {
  switch (message.type) {
    case "heartbeat":
      return [heartbeats(cluster), undefined];
    case "voteRequest":
      return [voteRequests(cluster), voteResponses(message.candidate)];
    case "voteResponse":
      return [voteResponses(message.candidate), undefined];
  }
}
