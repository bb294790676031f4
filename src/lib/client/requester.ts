/**
 * Requests to the cluster's leader, over a link to NATS: one inbox subscription for all of them, at little more than half the
 * cost of the client's own `request()`; and those of one turn in one message, since a message costs as much as ten
 * requests do. Who has nothing under way waits for no other.
 *
 * Law: each request settles once, and in words that are true: `noResponders` and `disconnected` before sending say that nobody
 * got it; all else but a reply says nothing about what became of it. Nothing is sent while the link is away, and nothing that
 * somebody may have got is sent twice. Requests on one subject leave in the order in which they were asked for, but for those that
 * find nobody at first.
 *
 * They go to the node alone that has said that it listens: an old leader that hangs is still in the queue group of those who lead, and
 * would get its share. Who does not know of one, or doubts it, asks who listens, and requests wait for the answer, though not for
 * long: without one, they go to the group.
 *
 * What the server does not let us do is told to who asks for it, and tried again every few seconds: nobody tells us when an
 * operator has corrected it.
 *
 * There is one timer, for the earliest deadline of all: thousands that are set and cleared would cost more than the requests.
 */
import type { GraftError } from "../errors.ts";
import { natsRefused } from "../nats/errors.ts";
import { directSubject, eventSender, subscriptionToEvents, whoListens } from "../nats/subjects.ts";
import { realClock } from "../platform/real-clock.ts";
import type { Clock, Timer } from "../ports/clock.ts";
import { type LinkFrame, type LinkSubscription, type NatsLink, RETRY_WAIT_MS } from "../transport/link-transport.ts";
import { answersFrom, encodeBatch } from "../wire/client-batches.ts";
import { tooLarge } from "../wire/client-codec.ts";
import { listenerIn } from "../wire/listener-events.ts";
import { RequestBatch } from "./request-batch.ts";

export type RequestOutcome =
  /** A ClientResponse. */
  | { readonly kind: "reply"; readonly bytes: Uint8Array }
  /** Nobody subscribes to the subject: surely not received. */
  | { readonly kind: "noResponders" }
  /** May have been received. */
  | { readonly kind: "timedOut" }
  /** May have been received, by who listened before; another one listens now. */
  | { readonly kind: "leaderChanged" }
  /** `wasSent` false: surely not received. */
  | { readonly kind: "disconnected"; readonly wasSent: boolean }
  /** By the caller, for good. `wasSent` as above. */
  | { readonly kind: "closed"; readonly wasSent: boolean };

export interface Requester {
  /**
   * `bytes` is a ClientRequest, but no batch; not to be changed before it is settled. Those of a reply are the caller's to
   * keep. Rejects with NATS_REFUSED where the server does not let us publish there, or subscribe to an inbox, and with TOO_LARGE
   * where `bytes` are more than it takes; then nothing was sent.
   */
  request(subject: string, bytes: Uint8Array, timeoutMs: number): Promise<RequestOutcome>;
  /** As `request`, and throws where that rejects. The bytes of a reply are not to be used once `settle` has returned. */
  submit(subject: string, bytes: Uint8Array, timeoutMs: number, settle: Settle): void;
  /** Calls `told` once, when a node next says that it listens to clients, or when this is closed. Returns what calls that off. */
  onLeader(callback: () => void): () => void;
  /** How often one has said so. */
  readonly leaderAnnouncements: number;
  /** Requests that are not settled yet. */
  readonly waiting: number;
  /** Settles what waits, and all that is asked later, as closed; leaves the link open. */
  close(): void;
}

/** Called once, perhaps before `ask` returns. */
export type Settle = (outcome: RequestOutcome) => void;

interface QueuedRequest {
  readonly bytes: Uint8Array;
  readonly deadlineMs: number;
  readonly settle: Settle;
}

/** What was sent in one message. */
interface SentMessage {
  /** As it was asked for: any leader's. */
  readonly subject: string;
  /** The node that alone gets it; null: any leader. */
  readonly to: string | null;
  /** null: settled. */
  readonly all: (QueuedRequest | null)[];
  left: number;
}

/** What waits to be sent. */
interface HeldMessage {
  readonly subject: string;
  /** null: settled. */
  readonly all: (QueuedRequest | null)[];
}

interface Refusal {
  readonly error: GraftError;
  /** Until then it is not tried again. */
  readonly untilMs: number;
}

/** How long requests wait to hear who listens. Far more than an answer takes; far less than it costs to ask one that hangs. */
const DISCOVERY_TIMEOUT_MS = 500;

export interface RequesterOptions {
  readonly link: NatsLink;
  /** Whose leaders are listened to. */
  readonly clusterName: string;
  /** Default: the machine's time. */
  readonly clock?: Clock;
}

export const createRequester = ({ link, clusterName, clock = realClock }: RequesterOptions): Requester =>
  new LinkRequester(link, clusterName, clock);

class LinkRequester implements Requester {
  readonly #link: NatsLink;
  readonly #clusterName: string;
  readonly #clock: Clock;
  readonly #inbox: string;
  #answers: LinkSubscription;
  readonly #events: LinkSubscription;
  readonly #leaderWaiters = new Set<() => void>();
  /** By the token of the inbox that the answers come to. */
  readonly #sent = new Map<string, SentMessage>();
  /** Of this turn, by subject. */
  readonly #batches = new Map<string, RequestBatch<QueuedRequest>>();
  /** What waits to hear who listens, in its order. null: that is not being asked. */
  #held: HeldMessage[] | null = null;
  /** With the question who listens, while that is open. */
  #waiting = 0;
  #leaderAnnouncements = 0;
  /** The last node that said it listens; null: none, or it may no longer. */
  #listener: string | null = null;
  /** As far as this connection knows, the server lets us publish to one node alone. */
  #mayRequestDirectly = true;
  #tokens = 0;
  #timer: Timer | null = null;
  #timerAtMs = Number.POSITIVE_INFINITY;
  /** By subject, that of the answers among them. */
  readonly #refusals = new Map<string, Refusal>();
  #isClosed = false;

  constructor(link: NatsLink, clusterName: string, clock: Clock) {
    this.#link = link;
    this.#clusterName = clusterName;
    this.#clock = clock;
    this.#inbox = `${link.newInbox()}.`;
    this.#answers = this.#listen();
    // Who may not hear of leaders waits for its time to run out.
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
      onUp: () => this.#discoverListener(),
      onPublicationRefused: (subject, reason) => this.#onPublicationRefused(subject, reason),
    });
    this.#discoverListener();
  }

  /** All answers. */
  get #inboxPattern(): string {
    return `${this.#inbox}*`;
  }

  #listen(): LinkSubscription {
    return this.#link.subscribe(
      this.#inboxPattern,
      (frame) => this.#receive(frame),
      (reason) => this.#onInboxRefused(reason),
    );
  }

  get waiting(): number {
    return this.#held === null ? this.#waiting : this.#waiting - 1;
  }

  get leaderAnnouncements(): number {
    return this.#leaderAnnouncements;
  }

  async request(subject: string, bytes: Uint8Array, timeoutMs: number): Promise<RequestOutcome> {
    return new Promise((resolve) => {
      this.submit(subject, bytes, timeoutMs, (outcome) => resolve(withCopiedBytes(outcome)));
    });
  }

  submit(subject: string, bytes: Uint8Array, timeoutMs: number, settle: Settle): void {
    if (this.#isClosed) return settle(CLOSED);
    if (!this.#link.isUp) return settle(NOT_SENT);
    if (this.#refusals.size > 0) this.#checkRefusals(subject);
    if (bytes.length > this.#link.payloadBytesMax) throw tooLarge(bytes.length, this.#link.payloadBytesMax);
    const request = { bytes, deadlineMs: this.#clock.nowMs() + timeoutMs, settle };
    const isAlone = this.#waiting === 0;
    this.#waiting += 1;
    this.#wakeAt(request.deadlineMs);
    if (isAlone) this.#send(subject, [request]);
    else this.#addToBatch(subject, request);
  }

  onLeader(callback: () => void): () => void {
    if (this.#isClosed) callback();
    else this.#leaderWaiters.add(callback);
    return () => this.#leaderWaiters.delete(callback);
  }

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
      batch = new RequestBatch(this.#link.payloadBytesMax);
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
    if (this.#held === null) this.#sendTo(this.#listener, subject, all);
    else this.#held.push({ subject, all: [...all] });
  }

  #discoverListener(): void {
    if (this.#held !== null || this.#isClosed || !this.#link.isUp || !this.#mayRequestDirectly) return;
    this.#held = [];
    this.#waiting += 1;
    const deadlineMs = this.#clock.nowMs() + DISCOVERY_TIMEOUT_MS;
    this.#wakeAt(deadlineMs);
    const settle: Settle = (outcome) => this.#onListener(outcome.kind === "reply" ? listenerIn(outcome.bytes) : null);
    this.#sendTo(null, whoListens(this.#clusterName), [{ bytes: NOTHING, deadlineMs, settle }]);
  }

  /** `node` null: nobody has answered, or one has said meanwhile to all that it listens. */
  #onListener(node: string | null): void {
    this.#listener ??= node;
    const held = this.#held ?? [];
    this.#held = null;
    for (const { subject, all } of held) this.#send(subject, unsettled(all));
  }

  #sendTo(to: string | null, subject: string, all: readonly QueuedRequest[]): void {
    const [first] = all;
    if (first === undefined) return;
    const bytes = all.length === 1 ? first.bytes : encodeBatch(all.map((request) => request.bytes));
    this.#tokens += 1;
    const token = this.#tokens.toString(36);
    const sent = { subject, to, all: [...all], left: all.length };
    // Known before it is sent, in the same turn: no answer can come before.
    this.#sent.set(token, sent);
    if (!this.#link.publish(addressOf(sent), bytes, this.#inbox + token)) this.#settleMessage(token, sent, NOT_SENT);
  }

  /** Nobody got it: that node listens no more. Another may have said meanwhile that it does. */
  #resend(token: string, { subject, to, all }: SentMessage): void {
    this.#forgetListener(to);
    this.#sent.delete(token);
    this.#send(subject, unsettled(all));
  }

  #receive({ subject, bytes, isNoResponders }: LinkFrame): void {
    const token = subject.slice(this.#inbox.length);
    const sent = this.#sent.get(token);
    if (sent === undefined) return;
    if (isNoResponders && sent.to !== null) return this.#resend(token, sent);
    if (isNoResponders) return this.#settleMessage(token, sent, { kind: "noResponders" });
    const answers = sent.all.length === 1 ? null : answersFrom(bytes);
    // What is no list of answers is said of all of them: so does a node that knows no batches.
    if (answers === null) return this.#settleMessage(token, sent, { kind: "reply", bytes });
    for (const { position, response } of answers)
      this.#settleOne(token, sent, position, { kind: "reply", bytes: response });
  }

  #settleMessage(token: string, sent: SentMessage, outcome: RequestOutcome): void {
    for (let position = 0; position < sent.all.length; position += 1) this.#settleOne(token, sent, position, outcome);
  }

  /** The message is forgotten with the last of its requests. */
  #settleOne(token: string, sent: SentMessage, position: number, outcome: RequestOutcome): void {
    const request = sent.all[position];
    if (request === null || request === undefined) return;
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

  #settleAll(outcome: RequestOutcome, unsent = NOT_SENT): void {
    const held = this.#held?.splice(0) ?? [];
    const waiting = [...held, ...this.#batches.values()].flatMap(({ all }) => unsettled(all));
    this.#batches.clear();
    for (const [token, sent] of [...this.#sent]) this.#settleMessage(token, sent, outcome);
    for (const request of waiting) this.#settle(request, unsent);
  }

  /** What has been sent was heard by who listened before, or by nobody, or is about to be answered. */
  #onEvent({ subject, bytes }: LinkFrame): void {
    if (listenerIn(bytes) === null) return;
    this.#leaderAnnouncements += 1;
    if (this.#mayRequestDirectly) this.#listener = eventSender(subject);
    for (const [token, sent] of [...this.#sent]) this.#settleMessage(token, sent, { kind: "leaderChanged" });
    this.#notifyLeaderWaiters();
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
    // After a pause the timer fires before the answers that came meanwhile are read: those first.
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
    for (const [token, sent] of [...this.#sent])
      for (const [position, request] of sent.all.entries())
        if (request !== null && request.deadlineMs <= untilMs) this.#timeOut(token, sent, position);
    for (const { all } of this.#held ?? []) this.#expireHeld(all, untilMs);
    // What was asked for since the timer fired may not have been sent yet.
    for (const { all } of [...this.#sent.values(), ...(this.#held ?? []), ...this.#batches.values()])
      for (const request of all) if (request !== null) this.#wakeAt(request.deadlineMs);
  }

  #expireHeld(all: (QueuedRequest | null)[], untilMs: number): void {
    for (const [position, request] of all.entries()) {
      if (request === null || request.deadlineMs > untilMs) continue;
      all[position] = null;
      this.#settle(request, { kind: "timedOut" });
    }
  }

  /** Perhaps that node hangs, and another leads that was not heard. */
  #timeOut(token: string, sent: SentMessage, position: number): void {
    this.#forgetListener(sent.to);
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

  /** Others may publish over this connection, too. What was sent before may have been taken. */
  #onPublicationRefused(subject: string, reason: string): void {
    const refused = [...this.#sent].filter(([, sent]) => addressOf(sent) === subject);
    if (refused.some(([, { to }]) => to === null)) this.#refuse(subject, "a request", reason);
    else if (refused.length > 0) this.#disableDirectRequests();
    for (const [token, sent] of refused) this.#settleMessage(token, sent, { kind: "timedOut" });
  }

  /** As long as this connection lasts. Any leader may still be asked. */
  #disableDirectRequests(): void {
    this.#mayRequestDirectly = false;
    this.#listener = null;
  }

  #refuse(subject: string, what: string, reason: string): void {
    const error = natsRefused(this.#link.servers, what, reason);
    this.#refusals.set(subject, { error, untilMs: this.#clock.nowMs() + RETRY_WAIT_MS });
  }

  /** @throws GraftError NATS_REFUSED, while it is too early for that */
  #checkRefusals(subject: string): void {
    for (const needed of [subject, this.#inboxPattern]) {
      const refusal = this.#refusals.get(needed);
      if (refusal === undefined) continue;
      if (this.#clock.nowMs() < refusal.untilMs) throw refusal.error;
      this.#refusals.delete(needed);
      if (needed === subject) continue;
      this.#answers.drain();
      this.#answers = this.#listen();
    }
  }
}

const addressOf = ({ subject, to }: SentMessage): string => (to === null ? subject : directSubject(to, subject));

const unsettled = (all: readonly (QueuedRequest | null)[]): QueuedRequest[] =>
  all.filter((request) => request !== null);

const NOTHING = new Uint8Array();
const NOT_SENT: RequestOutcome = { kind: "disconnected", wasSent: false };
const CLOSED: RequestOutcome = { kind: "closed", wasSent: false };

const withCopiedBytes = (outcome: RequestOutcome): RequestOutcome =>
  outcome.kind === "reply" ? { kind: "reply", bytes: new Uint8Array(outcome.bytes) } : outcome;
