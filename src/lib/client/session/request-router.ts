/**
 * Decides to which node a requester's messages go.
 *
 * They go directly to the *listener*, the node that last announced that it accepts requests. The leaders' queue group
 * is less reliable, because a frozen former leader stays in it and would receive a share of the requests. If the
 * listener is unknown or in doubt, the router *discovers* it: it asks on the namespace's `who` subject, and holds
 * requests briefly. Without an answer, requests go to the queue group.
 */
import type { NatsLink } from "../../nats/link.ts";
import { freeIfLarge } from "../../platform/large-buffers.ts";
import { encodeBatch } from "../../wire/client-batches.ts";
import { COMMAND_BYTES_MAX } from "../../wire/client-codec.ts";
import type { ClusterPin } from "./cluster-pin.ts";
import {
  type PendingRequest,
  type PendingRequests,
  type RequestSlots,
  type Settle,
  unsettled,
} from "./pending-requests.ts";
import type { ReplyRoute } from "./reply-route.ts";
import type { SentMessage, SentMessages } from "./sent-messages.ts";

/**
 * How long requests are held during discovery. An answer normally comes much sooner, and sending a request to a frozen
 * node would cost much more time.
 */
const DISCOVERY_TIMEOUT_MS = 500;

const NOTHING = new Uint8Array();

/** Requests that wait for the discovery of the listener. */
interface HeldMessage {
  readonly subject: string;
  readonly all: RequestSlots;
}

export interface RequestRouterDeps {
  readonly link: NatsLink;
  readonly discoverySubject: string;
  /** The encoded name of the client. It is empty if the client has none. */
  readonly nameField: Uint8Array;
  readonly payloadBytesMax: () => number;
  readonly pending: PendingRequests;
  readonly sent: SentMessages;
  readonly pin: ClusterPin;
  readonly route: ReplyRoute;
  /** Receives the answer to a discovery before the held requests are sent, and returns the node that it names. */
  readonly readAnswer: (bytes: Uint8Array) => string | null;
}

export class RequestRouter {
  readonly #deps: RequestRouterDeps;
  /** The requests that wait for discovery, in order. null while no discovery is running. */
  #held: HeldMessage[] | null = null;
  #listener: string | null = null;
  /** False once the server has refused, on this connection, a publication to a single node's subject. */
  #mayRequestDirectly = true;
  #isClosed = false;

  constructor(deps: RequestRouterDeps) {
    this.#deps = deps;
  }

  /** The node that last announced that it listens. null if there is none, or if that node is in doubt. */
  get listener(): string | null {
    return this.#listener;
  }

  /** False while it is of no use to ask who listens. */
  get mayAsk(): boolean {
    return !this.#isClosed && this.#deps.link.isUp && this.#mayRequestDirectly;
  }

  get held(): readonly HeldMessage[] {
    return this.#held ?? [];
  }

  isDiscovery({ subject }: SentMessage): boolean {
    return subject === this.#deps.discoverySubject;
  }

  send(subject: string, all: readonly PendingRequest[]): void {
    if (this.#held !== null) this.#held.push({ subject, all: [...all] });
    else if (this.#deps.route.carriesMany) this.#sendToListener(subject, all);
    else for (const request of all) this.#sendToListener(subject, [request]);
  }

  /** Handles a 503 from a direct subject. No node received the message, so it is safe to send it to the next one. */
  resendUndelivered(message: SentMessage): void {
    this.#replace(message.to);
    this.#deps.sent.withdraw(message);
    this.send(message.subject, unsettled(message.all));
  }

  /** Another cluster has refused the message unexecuted, so it is safe to send it again. */
  resendRefused(message: SentMessage): void {
    this.#deps.sent.withdraw(message);
    this.#sendToListener(message.subject, unsettled(message.all), message.resends + 1);
  }

  /** Sends a request to the discovery subject. */
  ask(bytes: Uint8Array, timeoutMs: number, settle: Settle): void {
    const { discoverySubject: subject, pending, sent } = this.#deps;
    sent.publish({ subject, to: null, resends: 0 }, [pending.add(bytes, timeoutMs, settle)], bytes);
  }

  discover(): void {
    if (this.#held !== null || !this.mayAsk) return;
    this.#held = [];
    this.ask(NOTHING, DISCOVERY_TIMEOUT_MS, (outcome) =>
      this.#endDiscovery(outcome.kind === "reply" ? this.#deps.readAnswer(outcome.bytes) : null),
    );
  }

  announced(node: string | null): void {
    if (this.#mayRequestDirectly) this.#listener = node;
  }

  /** Stops addressing `node`, if it is the listener. */
  forget(node: string | null): void {
    if (this.#listener === node) this.#listener = null;
  }

  /** Uses the queue group for the rest of this connection. */
  disableDirectRequests(): void {
    this.#mayRequestDirectly = false;
    this.#listener = null;
  }

  disconnected(): void {
    this.#mayRequestDirectly = true;
    this.#listener = null;
  }

  /** Starts no further discovery. */
  close(): void {
    this.#isClosed = true;
  }

  /** Removes the held requests, which the caller must settle. */
  takeHeld(): PendingRequest[] {
    return (this.#held?.splice(0) ?? []).flatMap(({ all }) => unsettled(all));
  }

  /**
   * Times out the sent and the held requests that are due by `untilMs`. The node that has not answered may be frozen,
   * and the announcement of its successor may have been missed, so the listener is discovered again.
   */
  expire(untilMs: number): void {
    const { pending, sent } = this.#deps;
    sent.expire(untilMs, (message) => {
      if (!this.isDiscovery(message)) this.#replace(message.to);
    });
    for (const { all } of this.held)
      for (const [position, request] of all.entries()) {
        if (request === null || request.deadlineMs > untilMs) continue;
        all[position] = null;
        pending.settle(request, { kind: "timedOut" });
      }
  }

  #replace(node: string | null): void {
    if (this.#listener !== node) return;
    this.#listener = null;
    this.discover();
  }

  /** Sends the held requests. `node` is null if the discovery got no answer, or an announcement ended it. */
  #endDiscovery(node: string | null): void {
    const { sent } = this.#deps;
    const { held } = this;
    this.#listener ??= node;
    this.#held = null;
    for (const { subject, all } of held) this.send(subject, unsettled(all));
    // End the requests that went to another node. A former leader may have announced itself last, and a stream that
    // went there would stay silent until its timeout.
    for (const message of node === null ? [] : sent.all())
      if (message.to !== null && message.to !== this.#listener) sent.settle(message, { kind: "leaderChanged" });
  }

  #sendToListener(subject: string, all: readonly PendingRequest[], resends = 0): void {
    const { link, sent, pin, nameField } = this.#deps;
    const [first] = all;
    if (first === undefined) return;
    const message = all.length === 1 ? first.bytes : encodeBatch(all.map((request) => request.bytes));
    // The name only serves diagnosis, so it must not make a message too large.
    const hasRoom = message.length + nameField.length <= Math.min(this.#deps.payloadBytesMax(), COMMAND_BYTES_MAX);
    const bytes = hasRoom ? pin.addressed(message, nameField) : pin.addressed(message);
    sent.publish({ subject, to: this.#listener, resends }, all, bytes);
    if (bytes !== message && link.isDrained === true) freeIfLarge(bytes);
  }
}
