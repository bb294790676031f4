/**
 * Protocol `graft` over a link to NATS.
 *
 * Law: `onConnected` is called when the server surely knows of every subscription, so that a node never campaigns deaf; and
 * `onDisconnected` as soon as the link says so, or the server refuses what it must hear or say. Between the two nothing is sent,
 * and nothing is kept for later. What was refused is asked for again every few seconds, as in `link-transport.ts`.
 *
 * A vote request carries the candidate's response subject as its reply, as the original's does; the voters of both kinds
 * answer by the candidate's id. Where Go subscribes to votes anew for each election, we stay subscribed.
 */
import type { NodeId } from "../core/types.ts";
import type { GraftError } from "../errors.ts";
import { natsRefused, natsUnreachable } from "../nats/errors.ts";
import { within } from "../platform/deadline.ts";
import { realClock } from "../platform/real-clock.ts";
import type { Clock, Timer, WallClock } from "../ports/clock.ts";
import { type LinkFrame, type NatsLink, RETRY_WAIT_MS } from "../transport/link-transport.ts";
import { decodeElection, encodeElection, lastTermAt } from "./election-codec.ts";
import { heartbeats, isVoteResponses, voteRequests, voteResponses } from "./election-subjects.ts";
import type { ElectionCounters, ElectionHandlers, ElectionMessage, ElectionTransport } from "./ports.ts";

export interface ElectionTransportOptions {
  /** Closed with the transport; a link over a borrowed connection leaves that open. */
  readonly link: NatsLink;
  readonly clusterName: string;
  readonly nodeId: NodeId;
  /** The connection brings our own messages back. */
  readonly echoes: boolean;
  /** For the server's word on the subscriptions. Default 2500. */
  readonly timeoutMs?: number;
  /** Default: the machine's time. */
  readonly clock?: Clock;
  /** Default: the machine's. */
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
  /** Each rise of the link begins one; its fall, and closing, ends it. */
  #epoch = 0;
  /** How to subscribe again, by subject. */
  readonly #refused = new Map<string, () => void>();
  /** Why the node is not heard, or does not hear; null: it is as good as connected. */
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
      throw natsUnreachable(link.servers, cause); // a borrowed connection has been closed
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

  /** A borrowed connection also says what others say. */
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

  /** A node that may not hear what it must hear, or not say it, is as good as disconnected. */
  #onRefused(what: string, reason: string): void {
    if (this.#handlers === null) return;
    const { link, clock = realClock } = this.#options;
    this.#refusal = natsRefused(link.servers, what, reason);
    this.#down(this.#refusal.message);
    this.#retry = clock.at(clock.nowMs() + RETRY_WAIT_MS, () => void this.#establish());
  }
}

/** Subject and reply. */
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
