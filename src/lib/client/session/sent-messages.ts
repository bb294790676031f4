/**
 * Publishes a requester's messages, and keeps each until all its requests have settled. The last token of a reply
 * subject says to which message a reply belongs, so all messages share one subscription.
 */
import type { NatsLink } from "../../nats/link.ts";
import { directSubject } from "../../nats/subjects.ts";
import type { PendingRequest, PendingRequests, RequestSlots } from "./pending-requests.ts";
import type { RequestOutcome } from "./transport.ts";

export interface MessageRoute {
  /** The subject that the caller gave, which all leaders share. */
  readonly subject: string;
  /** The node that the message is addressed to, or null for the queue group. */
  readonly to: string | null;
  /** How often the requests have been sent again because another cluster refused them. */
  readonly resends: number;
}

/** The requests that were sent in one NATS message. */
export interface SentMessage extends MessageRoute {
  readonly token: string;
  readonly all: RequestSlots;
  left: number;
}

export const subjectOnWire = ({ subject, to }: MessageRoute): string =>
  to === null ? subject : directSubject(to, subject);

const NOT_SENT: RequestOutcome = { kind: "disconnected", wasSent: false };

export class SentMessages {
  readonly #link: NatsLink;
  readonly #inbox: string;
  readonly #pending: PendingRequests;
  readonly #byToken = new Map<string, SentMessage>();
  #tokens = 0;
  #notSent = NOT_SENT;

  /** `inbox` is the prefix of the reply subjects, each of which adds one token. */
  constructor(link: NatsLink, inbox: string, pending: PendingRequests) {
    this.#link = link;
    this.#inbox = `${inbox}.`;
    this.#pending = pending;
  }

  /** The outcome of a request while the link is down. */
  get notSent(): RequestOutcome {
    return this.#notSent;
  }

  /** Notes why the server has refused a reconnect, or null when the link is up again. */
  keptOutBy(refusal: string | null): void {
    this.#notSent = refusal === null ? NOT_SENT : { kind: "disconnected", wasSent: false, refusal };
  }

  /** Returns a copy, because settling a request may send or settle others. */
  all(): SentMessage[] {
    return [...this.#byToken.values()];
  }

  repliedToOn(replySubject: string): SentMessage | undefined {
    return this.#byToken.get(replySubject.slice(this.#inbox.length));
  }

  /** `bytes` are the encoded `requests`. */
  publish({ subject, to, resends }: MessageRoute, requests: readonly PendingRequest[], bytes: Uint8Array): void {
    this.#tokens += 1;
    const token = this.#tokens.toString(36);
    const message = { subject, to, resends, token, all: [...requests], left: requests.length };
    // The message is registered before it is published, so no reply can arrive first.
    this.#byToken.set(token, message);
    if (!this.#link.publish(subjectOnWire(message), bytes, this.#inbox + token)) this.settle(message, this.#notSent);
  }

  /** Forgets a message without settling its requests, which the caller sends again. */
  withdraw({ token }: SentMessage): void {
    this.#byToken.delete(token);
  }

  settle(message: SentMessage, outcome: RequestOutcome): void {
    for (let position = 0; position < message.all.length; position += 1) this.settleOne(message, position, outcome);
  }

  settleOne(message: SentMessage, position: number, outcome: RequestOutcome): void {
    const request = message.all[position];
    if (request === null || request === undefined) return;
    message.all[position] = null;
    message.left -= 1;
    if (message.left === 0) this.#byToken.delete(message.token);
    this.#pending.settle(request, outcome);
  }

  /** Times out the requests that are due by `untilMs` and cannot wait longer. `beforeTimeout` precedes each. */
  expire(untilMs: number, beforeTimeout: (message: SentMessage) => void): void {
    const overdue: PendingRequest[] = [];
    for (const message of this.all())
      for (const [position, request] of message.all.entries()) {
        if (request === null || request.deadlineMs > untilMs || postpone(request, untilMs)) continue;
        if (request.pingsLeft > 0 && request.finalDeadlineMs > untilMs) overdue.push(request);
        else {
          beforeTimeout(message);
          this.settleOne(message, position, { kind: "timedOut" });
        }
      }
    if (overdue.length > 0) this.#pending.timeOutAfterPing(overdue);
  }
}

/** Postpones the timeout of a request if its `postponedToMs` returns a time after `untilMs`. Returns whether it did. */
function postpone(request: PendingRequest, untilMs: number): boolean {
  const deadlineMs = request.postponedToMs?.() ?? untilMs;
  if (deadlineMs <= untilMs) return false;
  request.deadlineMs = deadlineMs;
  request.finalDeadlineMs = Math.max(request.finalDeadlineMs, deadlineMs);
  return true;
}
