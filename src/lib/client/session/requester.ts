/**
 * Sends requests to the leader of a cluster over NATS. This file admits requests, and follows the connection and the
 * leader's announcements. A request then passes `turn-batches.ts`, `request-router.ts` and `sent-messages.ts`, until
 * `reply-reader.ts` or the timer of `pending-requests.ts` settles it.
 *
 * Invariant: each request settles once, with a truthful outcome. `noResponders` and `wasSent: false` mean that no node
 * received the request. After any other outcome except a reply, a node may or may not have received it. Nothing is sent
 * while the link is down, and a request that a node may have received is never sent twice. Requests on one subject are
 * sent in order, except those that are resent after a 503 ("no responders") or another cluster's refusal.
 */

import type { GraftError } from "../../errors.ts";
import { tooLarge } from "../../limit-errors.ts";
import { natsRefused, refusedInNamespace } from "../../nats/errors.ts";
import { type LinkFrame, type LinkSubscription, type NatsLink, RETRY_WAIT_MS } from "../../nats/link.ts";
import { eventSender, reads, subscriptionToEvents, whoListens } from "../../nats/subjects.ts";
import type { Clock } from "../../platform/clock.ts";
import { realClock } from "../../platform/real-clock.ts";
import { DEFAULT_NAMESPACE } from "../../service/ports/store.ts";
import { CLUSTER_FIELD_BYTES_MAX, encodeClientName } from "../../wire/cluster-ids.ts";
import { LEADER_PING, listenerIn, numberIn } from "../../wire/listener-events.ts";
import { copyOf } from "../../wire/protobuf.ts";
import { ClusterPin, type ClusterPinOptions } from "./cluster-pin.ts";
import type { ClusterTiming } from "./cluster-timing.ts";
import { namespaceImported, newInboxIn } from "./namespace.ts";
import { PendingRequests, type Settle } from "./pending-requests.ts";
import { type ReplyReaderDeps, readReply } from "./reply-reader.ts";
import { ReplyRoute } from "./reply-route.ts";
import { RequestRouter } from "./request-router.ts";
import { isRollCallUnanswered } from "./roll-call.ts";
import { SentMessages, subjectOnWire } from "./sent-messages.ts";
import type { RequestOptions, RequestOutcome } from "./transport.ts";
import { TurnBatches } from "./turn-batches.ts";

const LEADER_PING_TIMEOUT_MS = 5000;

/** The most bytes of commands in one message while the subject is shared. Each such message costs a round trip. */
const ORDERED_BYTES_MAX = 512 * 1024;

const CLOSED: RequestOutcome = { kind: "closed", wasSent: false };

type PinOptions = Pick<ClusterPinOptions, "clusterId" | "onMoved">;

export interface RequesterOptions {
  readonly link: NatsLink;
  readonly clusterName: string;
  /**
   * The namespace to which the subjects of all requests must belong. If it is absent, the namespace `default` is used.
   */
  readonly namespace?: string;
  /** The name under which the leader reports the load of these requests. */
  readonly name?: string | undefined;
  /** The prefix of the reply subjects, each of which adds one token. The default is a new inbox. */
  readonly inbox?: string | undefined;
  readonly route?: ReplyRoute | undefined;
  /** By default the requester stays with the first cluster that serves it. */
  readonly pin?: PinOptions;
  /** The default is the real clock. */
  readonly clock?: Clock;
  /** Receives the election timeout that a listener announces. */
  readonly timing?: ClusterTiming;
  /** Is called with each node that says that it listens. */
  readonly onListener?: (node: string) => void;
  /**
   * Recognises a valid answer. Other replies are ignored, and the request keeps waiting. By default any reply is the
   * answer.
   */
  readonly isAnswer?: (bytes: Uint8Array) => boolean;
}

export class Requester {
  readonly #link: NatsLink;
  readonly #namespace: string;
  readonly #inboxPattern: string;
  readonly #timing: ClusterTiming | undefined;
  readonly #onListener: RequesterOptions["onListener"];
  readonly #route: ReplyRoute;
  readonly #pin: ClusterPin;
  readonly #pending: PendingRequests;
  readonly #batches: TurnBatches;
  readonly #router: RequestRouter;
  readonly #sent: SentMessages;
  readonly #reader: ReplyReaderDeps;
  /** The subjects that the server has refused. The inbox pattern may be one of them. */
  readonly #refusals: PermissionRefusals;
  readonly #events: LinkSubscription;
  readonly #leaderWaiters = new Set<() => void>();
  #answers: LinkSubscription;
  #leaderAnnouncements = 0;
  /** The error for all further requests, once the connection is closed for good or can never be served. */
  #endedBy: GraftError | null = null;
  #isClosed = false;

  constructor({
    link,
    clusterName,
    namespace = DEFAULT_NAMESPACE,
    name,
    inbox = newInboxIn(link, clusterName, namespace),
    route = new ReplyRoute(),
    pin = {},
    clock = realClock,
    isAnswer = () => true,
    timing,
    onListener,
  }: RequesterOptions) {
    this.#link = link;
    this.#namespace = namespace;
    this.#inboxPattern = `${inbox}.*`;
    this.#timing = timing;
    this.#onListener = onListener;
    this.#route = route;
    this.#refusals = new PermissionRefusals(clock);
    this.#pin = this.#newPin(clusterName, pin, clock);
    this.#pending = new PendingRequests(link, clock, (untilMs) => this.#expire(untilMs));
    this.#sent = new SentMessages(link, inbox, this.#pending);
    this.#router = new RequestRouter({
      link,
      discoverySubject: whoListens(clusterName, namespace),
      nameField: name ? encodeClientName(name) : new Uint8Array(),
      payloadBytesMax: () => this.#bytesMax,
      pending: this.#pending,
      sent: this.#sent,
      pin: this.#pin,
      route,
      readAnswer: (bytes) => this.#readDiscoveryAnswer(bytes),
    });
    this.#batches = new TurnBatches({
      clock,
      readSubject: reads(clusterName, namespace),
      payloadBytesMax: () => this.#bytesMax,
      orderedBytesMax: () => this.orderedBytesMax,
      send: (subject, all) => this.#router.send(subject, all),
    });
    this.#reader = { sent: this.#sent, router: this.#router, pin: this.#pin, route, isAnswer };
    this.#answers = this.#listen();
    // If the server forbids this subscription, requests rely on their timeouts to notice a new leader.
    this.#events = link.subscribe(
      subscriptionToEvents(clusterName),
      (frame) => this.#onEvent(frame),
      () => {},
    );
    this.#watchLink();
    this.#router.discover();
  }

  /** Implements `ClientTransport.orderedBytesMax`. */
  get orderedBytesMax(): number | undefined {
    if (!this.#pin.isSubjectShared) return undefined;
    return this.#route.carriesMany ? Math.min(ORDERED_BYTES_MAX, this.#bytesMax) : 0;
  }

  /** How many times a node has announced that it listens. */
  get leaderAnnouncements(): number {
    return this.#leaderAnnouncements;
  }

  /**
   * Sends one encoded ClientRequest, which must not be a batch. `bytes` must not change until the promise settles. The
   * caller may keep the bytes of the reply. Rejects with NATS_REFUSED if the server forbids the subject or the inbox,
   * with TOO_LARGE if `bytes` exceed the server's limit, and with NATS_CLOSED if the connection will never return. In
   * these cases nothing was sent.
   */
  request(subject: string, bytes: Uint8Array, timeoutMs: number, options?: RequestOptions): Promise<RequestOutcome> {
    return new Promise((resolve) => {
      this.submit(subject, bytes, timeoutMs, (outcome) => resolve(withCopiedBytes(outcome)), options);
    });
  }

  /**
   * The callback form of `request`. It throws where `request` rejects. The bytes of a reply are valid only until
   * `settle` returns. A request is sent at once only if it is urgent, or if nothing is in flight.
   */
  submit(subject: string, bytes: Uint8Array, timeoutMs: number, settle: Settle, options?: RequestOptions): void {
    if (this.#isClosed) return settle(CLOSED);
    if (this.#endedBy !== null) throw this.#endedBy;
    if (!this.#link.isUp) return settle(this.#sent.notSent);
    if (!this.#refusals.isEmpty) this.#checkRefusals(subject);
    if (bytes.length > this.#bytesMax) throw tooLarge({ what: "request" }, bytes.length, this.#bytesMax);
    const isAlone = this.#pending.count === 0 && !this.#pin.isSubjectShared;
    const request = this.#pending.add(bytes, timeoutMs, settle, options);
    if (isAlone || options?.isUrgent) this.#router.send(subject, [request]);
    else this.#batches.add(subject, request);
  }

  /**
   * Calls `callback` once, when a node next announces that it listens or when the requester closes. Returns a cancel
   * function.
   */
  onLeader(callback: () => void): () => void {
    if (this.#isClosed) callback();
    else this.#leaderWaiters.add(callback);
    return () => this.#leaderWaiters.delete(callback);
  }

  /** Implements `ClientTransport.pingLeader`. */
  pingLeader(): Promise<number | null> {
    return new Promise((resolve) => {
      if (!this.#router.mayAsk) return resolve(null);
      this.#router.ask(LEADER_PING, LEADER_PING_TIMEOUT_MS, (outcome) =>
        resolve(outcome.kind === "reply" ? numberIn(outcome.bytes, "commitMs") : null),
      );
    });
  }

  /** Settles pending and later requests as "closed". The link stays open. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#router.close();
    this.#answers.drain();
    this.#events.drain();
    this.#settleAll({ kind: "closed", wasSent: true }, CLOSED);
    this.#notifyLeaderWaiters();
  }

  get #bytesMax(): number {
    return this.#link.payloadBytesMax - CLUSTER_FIELD_BYTES_MAX;
  }

  #newPin(cluster: string, { clusterId, onMoved }: PinOptions, clock: Clock): ClusterPin {
    const ask = (bytes: Uint8Array, timeoutMs: number): Promise<RequestOutcome> =>
      new Promise((settle) => (this.#isClosed ? settle(CLOSED) : this.#router.ask(bytes, timeoutMs, settle)));
    return new ClusterPin({
      cluster,
      clusterId,
      timing: this.#timing,
      callRoll: (id) => isRollCallUnanswered({ link: this.#link, clock, ask }, id),
      onMoved: (from, to) => {
        onMoved?.(from, to);
        if (this.#router.listener === null) this.#router.discover();
        this.#notifyLeaderWaiters();
      },
    });
  }

  #listen(): LinkSubscription {
    return this.#link.subscribe(
      this.#inboxPattern,
      (frame) => readReply(this.#reader, frame),
      (reason) => this.#onInboxRefused(reason),
    );
  }

  #watchLink(): void {
    this.#link.watch({
      onDown: () => {
        this.#router.disconnected();
        this.#settleAll({ kind: "disconnected", wasSent: true });
      },
      onEnded: (error) => {
        this.#endedBy = error;
        this.#notifyLeaderWaiters();
      },
      onKeptOut: (refusal) => this.#sent.keptOutBy(refusal),
      onUp: () => {
        this.#sent.keptOutBy(null);
        this.#router.discover();
      },
      onPublicationRefused: (subject, reason) => this.#onPublicationRefused(subject, reason),
    });
  }

  #expire(untilMs: number): void {
    this.#router.expire(untilMs);
    for (const { all } of [...this.#sent.all(), ...this.#router.held]) this.#pending.watch(all);
    // Requests that were submitted since the timer fired may still be in a batch.
    this.#pending.watch(this.#batches.requests());
  }

  #settleAll(outcome: RequestOutcome, ofUnsent = this.#sent.notSent): void {
    const unsent = [...this.#router.takeHeld(), ...this.#batches.take()];
    for (const message of this.#sent.all()) this.#sent.settle(message, outcome);
    for (const request of unsent) this.#pending.settle(request, ofUnsent);
  }

  /**
   * Handles the announcement of a listener. All sent requests settle as "leaderChanged", because each of them went to
   * the previous listener, was lost, or is about to be answered.
   */
  #onEvent({ subject, bytes }: LinkFrame): void {
    if (!this.#pin.isFromOwnCluster(bytes, this.#router.listener) || this.#readAnnouncement(bytes) === null) return;
    this.#leaderAnnouncements += 1;
    this.#router.announced(eventSender(subject));
    for (const message of this.#sent.all()) this.#sent.settle(message, { kind: "leaderChanged" });
    this.#notifyLeaderWaiters();
  }

  #readDiscoveryAnswer(bytes: Uint8Array): string | null {
    this.#pin.discovered(bytes);
    const isImported = this.#route.discovered(bytes);
    if (isImported && this.#namespace !== DEFAULT_NAMESPACE) {
      this.#endedBy = namespaceImported(this.#namespace);
      this.#settleAll({ kind: "timedOut" });
    }
    return this.#readAnnouncement(bytes);
  }

  /** Returns the node that listens, or null if `bytes` are another event. */
  #readAnnouncement(bytes: Uint8Array): string | null {
    const node = listenerIn(bytes);
    if (node === null) return null;
    this.#timing?.note(numberIn(bytes, "electionTimeoutMaxMs"));
    this.#onListener?.(node);
    return node;
  }

  #notifyLeaderWaiters(): void {
    const waiting = [...this.#leaderWaiters];
    this.#leaderWaiters.clear();
    for (const callback of waiting) callback();
  }

  #onInboxRefused(reason: string): void {
    this.#refuse(this.#inboxPattern, "an inbox", reason);
    this.#settleAll({ kind: "timedOut" });
  }

  /**
   * Handles the server's refusal of a publication. The affected requests settle as "timedOut", which leaves their
   * outcome unknown: the refusal may concern another user of the connection, and earlier messages on the subject may
   * have been accepted.
   */
  #onPublicationRefused(subject: string, reason: string): void {
    const refused = this.#sent.all().filter((message) => subjectOnWire(message) === subject);
    if (refused.some(({ to }) => to === null)) this.#refuse(subject, "a request", reason);
    else if (refused.length > 0) this.#router.disableDirectRequests();
    for (const message of refused) this.#sent.settle(message, { kind: "timedOut" });
  }

  #refuse(subject: string, what: string, reason: string): void {
    this.#refusals.add(subject, refusedInNamespace(natsRefused(this.#link, what, reason), this.#namespace));
  }

  /** @throws GraftError NATS_REFUSED if the server has recently refused the subject or the inbox */
  #checkRefusals(subject: string): void {
    this.#refusals.check(subject);
    if (!this.#refusals.check(this.#inboxPattern)) return;
    this.#answers.drain();
    this.#answers = this.#listen();
    // The discovery holds requests back, so that none is sent if the server refuses the inbox again.
    this.#router.discover();
  }
}

const withCopiedBytes = (outcome: RequestOutcome): RequestOutcome =>
  outcome.kind === "reply" ? { kind: "reply", bytes: copyOf(outcome.bytes) } : outcome;

/**
 * Remembers the subjects that the NATS server has refused, so that requests fail at once instead of timing
 * out. A subject is tried again every few seconds, because NATS does not announce that an operator has
 * corrected the permissions.
 */
class PermissionRefusals {
  readonly #clock: Clock;
  readonly #bySubject = new Map<string, { readonly error: GraftError; readonly untilMs: number }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get isEmpty(): boolean {
    return this.#bySubject.size === 0;
  }

  add(subject: string, error: GraftError): void {
    this.#bySubject.set(subject, { error, untilMs: this.#clock.nowMs() + RETRY_WAIT_MS });
  }

  /**
   * Returns true if the subject was refused and is now due for another try.
   * @throws GraftError NATS_REFUSED if it is not due yet
   */
  check(subject: string): boolean {
    const refusal = this.#bySubject.get(subject);
    if (refusal !== undefined && this.#clock.nowMs() < refusal.untilMs) throw refusal.error;
    return this.#bySubject.delete(subject);
  }
}
