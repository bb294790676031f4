/**
 * Sends requests to the leader of a cluster over NATS, and matches the replies to them.
 *
 * Invariant: each request settles once, with a truthful outcome. `noResponders` and `wasSent: false` mean that no node
 * received the request. After any other outcome except a reply, a node may or may not have received it. Nothing is sent
 * while the link is down, and a request that a node may have received is never sent twice. Requests on one subject are
 * sent in order, except those that are resent after a 503 ("no responders") or another cluster's refusal.
 *
 * Routing: requests go directly to the *listener*, the node that last announced that it accepts requests. The leaders'
 * queue group is less reliable, because a frozen former leader stays in it and would receive a share of the requests.
 * If the listener is unknown or in doubt, the requester *discovers* it: it asks on the namespace's `who` subject, and
 * holds requests briefly. Without an answer, requests go to the queue group.
 *
 * Other clusters of the same name may answer too, which `other-clusters.ts` deals with.
 *
 * Timeouts: on a slow connection, a request or its reply may still be in transit when its timeout ends, and a second
 * copy would only lengthen the queue. So if the request's deadline allows it, the requester first pings the NATS
 * server, whose answer comes after everything that was in transit.
 *
 * Cost: a NATS message, a subscription and a timer each cost more than a request. So all requests share one inbox
 * subscription and one timer, and the requests of one event-loop turn share a message. A request is sent at once only
 * if it is urgent, or if nothing is in flight. A full batch does not wait for the end of the turn either.
 */

import type { GraftError } from "../../errors.ts";
import { tooLarge } from "../../limit-errors.ts";
import { natsRefused, refusedInNamespace } from "../../nats/errors.ts";
import type { LinkFrame, LinkSubscription, NatsLink } from "../../nats/link.ts";
import { directSubject, eventSender, reads, subscriptionToEvents, whoListens } from "../../nats/subjects.ts";
import { freeIfLarge } from "../../platform/large-buffers.ts";
import { realClock } from "../../platform/real-clock.ts";
import type { Clock, Timer } from "../../raft/ports/clock.ts";
import { DEFAULT_NAMESPACE } from "../../raft/ports/store.ts";
import { answersFrom, encodeBatch } from "../../wire/client-batches.ts";
import { LEADER_PING, listenerIn, numberIn } from "../../wire/listener-events.ts";
import { copyOf } from "../../wire/protobuf.ts";
import type { ClusterPin } from "./cluster-pin.ts";
import type { ClusterTiming } from "./cluster-timing.ts";
import { namespaceImported, newInboxIn } from "./namespace.ts";
import { type ClusterRefusal, OtherClusters } from "./other-clusters.ts";
import { PermissionRefusals } from "./permission-refusals.ts";
import { ReplyRoute } from "./reply-route.ts";
import { RequestBatch } from "./request-batch.ts";
import type { RequestOptions, RequestOutcome } from "./transport.ts";

export type { RequestOutcome };

/** Receives the outcome of a request. It is called exactly once, possibly before `submit` returns. */
export type Settle = (outcome: RequestOutcome) => void;

interface QueuedRequest {
  readonly bytes: Uint8Array;
  /** When the timer next checks whether the request has timed out. */
  deadlineMs: number;
  /** When the request times out, however busy the connection is. */
  finalDeadlineMs: number;
  readonly postponedToMs?: (() => number) | undefined;
  readonly takePush?: RequestOptions["takePush"];
  /** How many more pings of the server may postpone the timeout. */
  pingsLeft: number;
  readonly settle: Settle;
}

/** The requests that were sent in one NATS message. */
interface SentMessage {
  /** The subject that the caller gave, which all leaders share. */
  readonly subject: string;
  /** The node that the message was addressed to, or null for the queue group. */
  readonly to: string | null;
  /** The requests of the message. A settled request is replaced by null. */
  readonly all: (QueuedRequest | null)[];
  left: number;
  /** How often another cluster has refused these requests. */
  readonly refusals: number;
}

/** Requests that wait for the discovery of the listener. */
interface HeldMessage {
  readonly subject: string;
  /** The held requests. A settled request is replaced by null. */
  readonly all: (QueuedRequest | null)[];
}

/**
 * How long requests are held during discovery. An answer normally comes much sooner, and sending a request to a frozen
 * node would cost much more time.
 */
const DISCOVERY_TIMEOUT_MS = 500;
const LEADER_PING_TIMEOUT_MS = 5000;

/**
 * A ping that takes longer than this has waited in a queue. The requests that were sent before it then get
 * `AFTER_QUEUE_MS` more for their replies.
 */
const PROMPT_PING_MS = 100;
const AFTER_QUEUE_MS = 500;

/** The most bytes of commands in one message while the subject is shared. Each such message costs a round trip. */
const ORDERED_BYTES_MAX = 512 * 1024;

export interface RequesterOptions {
  readonly link: NatsLink;
  readonly clusterName: string;
  /**
   * The namespace to which the subjects of all requests must belong. If it is absent, the namespace `default` is used.
   */
  readonly namespace?: string;
  /** The prefix of the reply subjects, each of which adds one token. The default is a new inbox. */
  readonly inbox?: string | undefined;
  readonly route?: ReplyRoute | undefined;
  /** Without a pin, messages are sent as they are, and any cluster of the name may serve them. */
  readonly pin?: ClusterPin;
  /** The default is the real clock. */
  readonly clock?: Clock;
  /** Receives the election timeout that a listener announces. */
  readonly timing?: ClusterTiming;
  /**
   * Recognises a valid answer. Other replies are ignored, and the request keeps waiting. By default any reply is the
   * answer.
   */
  readonly isAnswer?: (bytes: Uint8Array) => boolean;
}

export class Requester {
  readonly #link: NatsLink;
  readonly #namespace: string;
  readonly #readSubject: string;
  readonly #discoverySubject: string;
  readonly #clock: Clock;
  readonly #isAnswer: (bytes: Uint8Array) => boolean;
  readonly #timing: ClusterTiming | undefined;
  readonly #inbox: string;
  readonly #route: ReplyRoute;
  readonly #others: OtherClusters;
  #answers: LinkSubscription;
  readonly #events: LinkSubscription;
  readonly #leaderWaiters = new Set<() => void>();
  /** The messages that await replies, by the last token of their reply subject. */
  readonly #sent = new Map<string, SentMessage>();
  /** The batches of the current event-loop turn, by subject. */
  readonly #batches = new Map<string, RequestBatch<QueuedRequest>>();
  /** The requests that wait for discovery, in order. null while no discovery is running. */
  #held: HeldMessage[] | null = null;
  /** The number of unsettled requests, including the discovery request. */
  #waiting = 0;
  #leaderAnnouncements = 0;
  /** The node that last announced that it listens. null if there is none, or if that node is in doubt. */
  #listener: string | null = null;
  /** False once the server has refused, on this connection, a publication to a single node's subject. */
  #mayRequestDirectly = true;
  #tokens = 0;
  #timer: Timer | null = null;
  #timerAtMs = Number.POSITIVE_INFINITY;
  /** The subjects that the server has refused. The inbox pattern may be one of them. */
  readonly #refusals: PermissionRefusals;
  /** The error for all further requests, once the connection is closed for good or can never be served. */
  #endedBy: GraftError | null = null;
  /** The outcome of a request while the link is down. It names the reason once a reconnect has been refused. */
  #notSent: RequestOutcome = NOT_SENT;
  #isClosed = false;

  constructor({
    link,
    clusterName,
    namespace = DEFAULT_NAMESPACE,
    inbox = newInboxIn(link, clusterName, namespace),
    route = new ReplyRoute(),
    pin,
    clock = realClock,
    isAnswer = () => true,
    timing,
  }: RequesterOptions) {
    this.#link = link;
    this.#namespace = namespace;
    this.#readSubject = reads(clusterName, namespace);
    this.#discoverySubject = whoListens(clusterName, namespace);
    this.#clock = clock;
    this.#isAnswer = isAnswer;
    this.#timing = timing;
    this.#refusals = new PermissionRefusals(clock);
    this.#inbox = `${inbox}.`;
    this.#route = route;
    this.#others = new OtherClusters({
      link,
      clock,
      pin,
      ask: (bytes, timeoutMs) =>
        new Promise((settle) => (this.#isClosed ? settle(CLOSED) : this.#askWhoListens(bytes, timeoutMs, settle))),
      onResumed: () => {
        if (this.#listener === null) this.#discoverListener();
        this.#notifyLeaderWaiters();
      },
    });
    this.#answers = this.#listen();
    // If the server forbids this subscription, requests rely on their timeouts to notice a new leader.
    this.#events = link.subscribe(
      subscriptionToEvents(clusterName),
      (frame) => this.#onEvent(frame),
      () => {},
    );
    link.watch({
      onDown: () => {
        this.#listener = null;
        this.#mayRequestDirectly = true;
        this.#settleAll({ kind: "disconnected", wasSent: true });
      },
      onEnded: (error) => {
        this.#endedBy = error;
        this.#notifyLeaderWaiters();
      },
      onKeptOut: (refusal) => {
        this.#notSent = { kind: "disconnected", wasSent: false, refusal };
      },
      onUp: () => {
        this.#notSent = NOT_SENT;
        this.#discoverListener();
      },
      onPublicationRefused: (subject, reason) => this.#onPublicationRefused(subject, reason),
    });
    this.#discoverListener();
  }

  get #inboxPattern(): string {
    return `${this.#inbox}*`;
  }

  get #bytesMax(): number {
    return this.#link.payloadBytesMax - this.#others.addressBytesMax;
  }

  #listen(): LinkSubscription {
    return this.#link.subscribe(
      this.#inboxPattern,
      (frame) => this.#receive(frame),
      (reason) => this.#onInboxRefused(reason),
    );
  }

  /** The number of unsettled requests. */
  get waiting(): number {
    return this.#held === null ? this.#waiting : this.#waiting - 1;
  }

  /** The node that last announced that it listens, or null. */
  get listener(): string | null {
    return this.#listener;
  }

  /** Implements `ClientTransport.orderedBytesMax`. */
  get orderedBytesMax(): number | undefined {
    if (!this.#others.isSubjectShared) return undefined;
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
   * `settle` returns.
   */
  submit(subject: string, bytes: Uint8Array, timeoutMs: number, settle: Settle, options?: RequestOptions): void {
    if (this.#isClosed) return settle(CLOSED);
    if (this.#endedBy !== null) throw this.#endedBy;
    if (!this.#link.isUp) return settle(this.#notSent);
    if (!this.#refusals.isEmpty) this.#checkRefusals(subject);
    if (bytes.length > this.#bytesMax) throw tooLarge({ what: "request" }, bytes.length, this.#bytesMax);
    const deadlineMs = this.#clock.nowMs() + timeoutMs;
    const { deadlineMs: finalDeadlineMs = deadlineMs, postponedToMs, takePush } = options ?? {};
    const request = { bytes, deadlineMs, finalDeadlineMs, postponedToMs, takePush, pingsLeft: 2, settle };
    const isAlone = this.#waiting === 0 && !this.#others.isSubjectShared;
    this.#waiting += 1;
    this.#wakeAt(request.deadlineMs);
    if (isAlone || options?.isUrgent) this.#send(subject, [request]);
    else this.#addToBatch(subject, request);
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
      if (this.#isClosed || !this.#link.isUp || !this.#mayRequestDirectly) return resolve(null);
      this.#askWhoListens(LEADER_PING, LEADER_PING_TIMEOUT_MS, (outcome) =>
        resolve(outcome.kind === "reply" ? numberIn(outcome.bytes, "commitMs") : null),
      );
    });
  }

  /** Settles pending and later requests as "closed". The link stays open. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#answers.drain();
    this.#events.drain();
    this.#settleAll({ kind: "closed", wasSent: true }, CLOSED);
    this.#notifyLeaderWaiters();
  }

  #addToBatch(subject: string, request: QueuedRequest): void {
    let batch = this.#batches.get(subject);
    if (batch?.hasSpaceFor(request) === false) this.#flush(subject);
    batch = this.#batches.get(subject);
    if (batch === undefined) {
      const holdsReads = subject === this.#readSubject;
      batch = new RequestBatch(this.#bytesMax, holdsReads, holdsReads ? undefined : this.orderedBytesMax);
      this.#batches.set(subject, batch);
      if (this.#batches.size === 1) this.#clock.afterInput(() => this.#flushAll());
    }
    batch.add(request);
  }

  #flushAll(): void {
    for (const subject of [...this.#batches.keys()]) this.#flush(subject);
  }

  #flush(subject: string): void {
    const batch = this.#batches.get(subject);
    this.#batches.delete(subject);
    if (batch !== undefined) this.#send(subject, batch.all);
  }

  #send(subject: string, all: readonly QueuedRequest[]): void {
    if (this.#held !== null) this.#held.push({ subject, all: [...all] });
    else if (this.#route.carriesMany) this.#sendTo(this.#listener, subject, all);
    else for (const request of all) this.#sendTo(this.#listener, subject, [request]);
  }

  #discoverListener(): void {
    if (this.#held !== null || this.#isClosed || !this.#link.isUp || !this.#mayRequestDirectly) return;
    this.#held = [];
    this.#askWhoListens(NOTHING, DISCOVERY_TIMEOUT_MS, (outcome) => {
      if (outcome.kind !== "reply") return this.#onListener(null);
      this.#others.discovered(outcome.bytes);
      const isImported = this.#route.discovered(outcome.bytes);
      if (isImported && this.#namespace !== DEFAULT_NAMESPACE) {
        this.#endedBy = namespaceImported(this.#namespace);
        this.#settleAll({ kind: "timedOut" });
      }
      this.#onListener(this.#readAnnouncement(outcome.bytes));
    });
  }

  #askWhoListens(bytes: Uint8Array, timeoutMs: number, settle: Settle): void {
    this.#waiting += 1;
    const deadlineMs = this.#clock.nowMs() + timeoutMs;
    this.#wakeAt(deadlineMs);
    this.#sendTo(null, this.#discoverySubject, [
      { bytes, deadlineMs, finalDeadlineMs: deadlineMs, pingsLeft: 0, settle },
    ]);
  }

  /**
   * Ends the discovery, and sends the held requests. `node` is null if the discovery got no answer, or an announcement
   * ended it.
   */
  #onListener(node: string | null): void {
    this.#listener ??= node;
    const held = this.#held ?? [];
    this.#held = null;
    for (const { subject, all } of held) this.#send(subject, unsettled(all));
    // End the requests that went to another node. A former leader may have announced itself last, and a stream that
    // went there would stay silent until its timeout.
    for (const [token, sent] of node === null ? [] : [...this.#sent])
      if (sent.to !== null && sent.to !== this.#listener) this.#settleMessage(token, sent, { kind: "leaderChanged" });
  }

  #sendTo(to: string | null, subject: string, all: readonly QueuedRequest[], refusals = 0): void {
    const [first] = all;
    if (first === undefined) return;
    const message = all.length === 1 ? first.bytes : encodeBatch(all.map((request) => request.bytes));
    const bytes = subject === this.#discoverySubject ? message : this.#others.addressed(message);
    this.#tokens += 1;
    const token = this.#tokens.toString(36);
    const sent = { subject, to, all: [...all], left: all.length, refusals };
    // The message is registered before it is published, so no reply can arrive first.
    this.#sent.set(token, sent);
    if (!this.#link.publish(addressOf(sent), bytes, this.#inbox + token))
      this.#settleMessage(token, sent, this.#notSent);
    if (bytes !== message && this.#link.isDrained === true) freeIfLarge(bytes);
  }

  /**
   * Handles a 503 from a direct subject. No node received the message, so it is safe to send it to the next listener.
   */
  #resend(token: string, { subject, to, all }: SentMessage): void {
    this.#forgetListener(to);
    this.#sent.delete(token);
    this.#send(subject, unsettled(all));
  }

  #receive({ subject, bytes, isNoResponders }: LinkFrame): void {
    const token = subject.slice(this.#inbox.length);
    const sent = this.#sent.get(token);
    if (sent === undefined) return this.#receiveLate(bytes);
    if (isNoResponders && sent.to !== null) return this.#resend(token, sent);
    if (isNoResponders) return this.#settleMessage(token, sent, { kind: "noResponders" });
    const answers = sent.all.length === 1 ? null : answersFrom(bytes);
    if (answers === null && !this.#isAnswerTo(sent, bytes)) return;
    if (sent.subject !== this.#discoverySubject) {
      const refusal = this.#others.refusalIn(bytes, sent.refusals);
      if (refusal !== null) return this.#onRefusedByCluster(token, sent, refusal);
      this.#route.answered();
      const wasSilent = this.#others.noteAnswer();
      if (wasSilent && this.#listener === null) this.#discoverListener();
    }
    // An answer that is not a batch applies to all requests of the message.
    if (answers === null) return this.#settleMessage(token, sent, { kind: "reply", bytes });
    for (const { position, response } of answers)
      this.#settleOne(token, sent, position, { kind: "reply", bytes: response });
  }

  #isAnswerTo({ subject }: SentMessage, bytes: Uint8Array): boolean {
    return subject === this.#discoverySubject ? this.#isFromOwnCluster(bytes) : this.#isAnswer(bytes);
  }

  #isFromOwnCluster(bytes: Uint8Array): boolean {
    return this.#others.isFromOwnCluster(bytes, this.#listener);
  }

  #receiveLate(bytes: Uint8Array): void {
    if (this.#isFromOwnCluster(bytes)) this.#route.receivedLate(bytes);
  }

  /** The message was not executed, so it is safe to send it again. */
  #onRefusedByCluster(token: string, sent: SentMessage, refusal: ClusterRefusal): void {
    if (refusal.mayResend) {
      this.#sent.delete(token);
      return this.#sendTo(this.#listener, sent.subject, unsettled(sent.all), sent.refusals + 1);
    }
    if (sent.to === this.#listener) this.#listener = null;
    this.#settleMessage(token, sent, { kind: "otherCluster", error: refusal.error });
  }

  #settleMessage(token: string, sent: SentMessage, outcome: RequestOutcome): void {
    for (let position = 0; position < sent.all.length; position += 1) this.#settleOne(token, sent, position, outcome);
  }

  /**
   * Settles the request at `position`, unless the reply is a push. The message is forgotten when its last request has
   * settled.
   */
  #settleOne(token: string, sent: SentMessage, position: number, outcome: RequestOutcome): void {
    const request = sent.all[position];
    if (request === null || request === undefined) return;
    if (outcome.kind === "reply" && this.#route.carriesMany && request.takePush?.(outcome.bytes)) return;
    sent.all[position] = null;
    sent.left -= 1;
    if (sent.left === 0) this.#sent.delete(token);
    this.#settle(request, outcome);
  }

  #settle(request: QueuedRequest, outcome: RequestOutcome): void {
    this.#waiting -= 1;
    if (this.#waiting === 0) this.#cancelTimer();
    request.settle(outcome);
  }

  #settleAll(outcome: RequestOutcome, unsent = this.#notSent): void {
    const held = this.#held?.splice(0) ?? [];
    const waiting = [...held, ...this.#batches.values()].flatMap(({ all }) => unsettled(all));
    this.#batches.clear();
    for (const [token, sent] of [...this.#sent]) this.#settleMessage(token, sent, outcome);
    for (const request of waiting) this.#settle(request, unsent);
  }

  /**
   * Handles the announcement of a listener. All sent requests settle as "leaderChanged", because each of them went to
   * the previous listener, was lost, or is about to be answered.
   */
  #onEvent({ subject, bytes }: LinkFrame): void {
    if (!this.#isFromOwnCluster(bytes) || this.#readAnnouncement(bytes) === null) return;
    this.#leaderAnnouncements += 1;
    if (this.#mayRequestDirectly) this.#listener = eventSender(subject);
    for (const [token, sent] of [...this.#sent]) this.#settleMessage(token, sent, { kind: "leaderChanged" });
    this.#notifyLeaderWaiters();
  }

  /** Returns the node that listens, or null if `bytes` are another event. */
  #readAnnouncement(bytes: Uint8Array): string | null {
    const node = listenerIn(bytes);
    if (node !== null) this.#timing?.note(numberIn(bytes, "electionTimeoutMaxMs"));
    return node;
  }

  #notifyLeaderWaiters(): void {
    const waiting = [...this.#leaderWaiters];
    this.#leaderWaiters.clear();
    for (const callback of waiting) callback();
  }

  #wakeAt(atMs: number): void {
    if (atMs >= this.#timerAtMs) return;
    this.#timer?.cancel();
    this.#timerAtMs = atMs;
    // After a pause of the process, the timer fires before the replies that arrived meanwhile are read. Read those
    // first.
    this.#timer = this.#clock.at(atMs, () => this.#clock.afterInput(() => this.#expire(atMs)));
  }

  #cancelTimer(): void {
    this.#timer?.cancel();
    this.#timer = null;
    this.#timerAtMs = Number.POSITIVE_INFINITY;
  }

  #expire(untilMs: number): void {
    if (untilMs !== this.#timerAtMs) return;
    this.#cancelTimer();
    const overdue: QueuedRequest[] = [];
    for (const [token, sent] of [...this.#sent])
      for (const [position, request] of sent.all.entries()) {
        if (request === null || request.deadlineMs > untilMs || postpone(request, untilMs)) continue;
        if (request.pingsLeft > 0 && request.finalDeadlineMs > untilMs) overdue.push(request);
        else this.#timeOut(token, sent, position);
      }
    if (overdue.length > 0) this.#timeOutAfterPing(overdue);
    for (const { all } of this.#held ?? []) this.#expireHeld(all, untilMs);
    // Requests that were submitted since the timer fired may still be in a batch.
    for (const { all } of [...this.#sent.values(), ...(this.#held ?? []), ...this.#batches.values()])
      for (const request of all) if (request !== null) this.#wakeAt(request.deadlineMs);
  }

  #timeOutAfterPing(overdue: readonly QueuedRequest[]): void {
    const sentAtMs = this.#clock.nowMs();
    for (const request of overdue) request.deadlineMs = request.finalDeadlineMs;
    const onPong = (): void => {
      const nowMs = this.#clock.nowMs();
      for (const request of overdue) {
        request.pingsLeft = nowMs - sentAtMs > PROMPT_PING_MS ? request.pingsLeft - 1 : 0;
        request.deadlineMs = Math.min(request.finalDeadlineMs, request.pingsLeft > 0 ? nowMs + AFTER_QUEUE_MS : nowMs);
        if (this.#waiting > 0) this.#wakeAt(request.deadlineMs);
      }
    };
    this.#link.flush().then(onPong, onPong);
  }

  #expireHeld(all: (QueuedRequest | null)[], untilMs: number): void {
    for (const [position, request] of all.entries()) {
      if (request === null || request.deadlineMs > untilMs) continue;
      all[position] = null;
      this.#settle(request, { kind: "timedOut" });
    }
  }

  /**
   * Times a request out, and discovers the listener again. The addressed node may be frozen, and the announcement of
   * its successor may have been missed.
   */
  #timeOut(token: string, sent: SentMessage, position: number): void {
    if (sent.subject !== this.#discoverySubject) this.#forgetListener(sent.to);
    this.#settleOne(token, sent, position, { kind: "timedOut" });
  }

  #forgetListener(node: string | null): void {
    if (this.#listener !== node) return;
    this.#listener = null;
    this.#discoverListener();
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
    const refused = [...this.#sent].filter(([, sent]) => addressOf(sent) === subject);
    if (refused.some(([, { to }]) => to === null)) this.#refuse(subject, "a request", reason);
    else if (refused.length > 0) this.#disableDirectRequests();
    for (const [token, sent] of refused) this.#settleMessage(token, sent, { kind: "timedOut" });
  }

  /** Uses the queue group for the rest of this connection. */
  #disableDirectRequests(): void {
    this.#mayRequestDirectly = false;
    this.#listener = null;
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
    this.#discoverListener();
  }
}

/** Postpones the timeout of a request if its `postponedToMs` returns a time after `untilMs`. Returns whether it did. */
function postpone(request: QueuedRequest, untilMs: number): boolean {
  const deadlineMs = request.postponedToMs?.() ?? untilMs;
  if (deadlineMs <= untilMs) return false;
  request.deadlineMs = deadlineMs;
  request.finalDeadlineMs = Math.max(request.finalDeadlineMs, deadlineMs);
  return true;
}

const addressOf = ({ subject, to }: SentMessage): string => (to === null ? subject : directSubject(to, subject));

const unsettled = (all: readonly (QueuedRequest | null)[]): QueuedRequest[] =>
  all.filter((request) => request !== null);

const NOTHING = new Uint8Array();
const NOT_SENT: RequestOutcome = { kind: "disconnected", wasSent: false };
const CLOSED: RequestOutcome = { kind: "closed", wasSent: false };

const withCopiedBytes = (outcome: RequestOutcome): RequestOutcome =>
  outcome.kind === "reply" ? { kind: "reply", bytes: copyOf(outcome.bytes) } : outcome;
