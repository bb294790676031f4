/**
 * Receives client requests from NATS, and publishes the responses.
 *
 * While the listener is closed, it has no subscriptions, so NATS answers clients with a 503. A request that the server
 * sent before it processed the unsubscribe still arrives. That request gets NOT_LEADER so that its client need not
 * wait, or is served if the listener has reopened.
 *
 * Invariant: each request is answered at most once. Invalid requests are answered here. While the link is down,
 * responses are dropped and counted, and the client times out. If an attempt arrives twice, only the first copy is
 * served (`seen-attempts.ts`).
 *
 * The listener announces itself right after subscribing, on the same connection, so a client that receives the
 * announcement can reach it. Such a client retries its pending requests on this node's direct subject, because a frozen
 * former leader stays in the queue group and would receive half of them. Other clients use the discovery subject, which
 * has no queue group, so that a frozen node cannot swallow the question.
 *
 * Requests are served only through the leaders' queue group. A request that went to a dead member of that group is
 * answered with UNCERTAIN, so that its client retries at once (`queue-group.ts`).
 *
 * The requests of a batch are served individually. The responses that are ready at the end of a turn are sent together.
 */

import { noLog, type OnceLog, onceLog, type TransportLog } from "../nats/log.ts";
import { directSubject, events, isInbox, proposals, reads, whoListens } from "../nats/subjects.ts";
import { realClock } from "../platform/real-clock.ts";
import type {
  ClientErrorCode,
  ClientListener,
  ClientRequest,
  ClientResponse,
  Respond,
} from "../ports/client-listener.ts";
import type { Clock } from "../ports/clock.ts";
import type { DecodeProblem } from "../ports/codec.ts";
import type { LinkFrame, LinkSubscription, NatsLink } from "../ports/nats-link.ts";
import { batchFrom } from "../wire/client-batches.ts";
import { COMMAND_BYTES_MAX, createClientCodec, type DecodedRequest, RESPONSE_BYTES_MAX } from "../wire/client-codec.ts";
import { encodeListensEvent } from "../wire/listener-events.ts";
import { QueueGroup } from "./queue-group.ts";
import { ResponseBatch } from "./response-batch.ts";
import { SeenAttempts } from "./seen-attempts.ts";

export interface NatsClientListenerOptions {
  readonly link: NatsLink;
  readonly clusterName: string;
  readonly nodeId: string;
  /** By default nothing is logged. */
  readonly log?: TransportLog;
  /** The default is the real clock. */
  readonly clock?: Clock;
}

/** Totals since the listener was created. */
export interface ClientListenerCounters {
  requests: number;
  /** Requests that the listener itself answered with INVALID_REQUEST or TOO_LARGE. */
  refused: number;
  /** Requests that arrived just after the listener was closed. */
  late: number;
  /** Requests without a reply subject, or with a reserved one. */
  unanswerable: number;
  /** Responses that were dropped because NATS was disconnected. */
  droppedDisconnected: number;
}

export interface NatsClientListener extends ClientListener {
  readonly counters: Readonly<ClientListenerCounters>;
}

export const createNatsClientListener = (options: NatsClientListenerOptions): NatsClientListener =>
  new LinkClientListener(options);

type OnRequest = (request: ClientRequest, respond: Respond) => void;
type RequestType = ClientRequest["type"];

/** Receives the responses to the requests of one message. */
interface Answers {
  add(position: number, response: Uint8Array): void;
}

/** A server may allow a client to read but not to propose, so each subject accepts only its own request types. */
const PROPOSALS: readonly RequestType[] = ["register", "propose"];
const READS: readonly RequestType[] = ["read"];

const REPEATED = "a command came again with the same reply subject, and is ignored: each attempt needs its own";

const DEAD_MEMBER =
  "NATS gives some requests to a subscriber that does not answer; their clients are instructed to retry until NATS drops it";

const UNPROTECTED = "NATS does not let this node watch for requests that go to a dead subscriber";

class LinkClientListener implements NatsClientListener {
  readonly #link: NatsLink;
  readonly #clusterName: string;
  readonly #nodeId: string;
  readonly #codec = createClientCodec();
  readonly #seen = new SeenAttempts();
  readonly #logOnce: OnceLog;
  readonly #group: QueueGroup;
  #onRequest: OnRequest | null = null;
  #whoListens: LinkSubscription | null = null;
  readonly counters: ClientListenerCounters = {
    requests: 0,
    refused: 0,
    late: 0,
    unanswerable: 0,
    droppedDisconnected: 0,
  };

  constructor({ link, clusterName, nodeId, log = noLog, clock = realClock }: NatsClientListenerOptions) {
    this.#link = link;
    this.#clusterName = clusterName;
    this.#nodeId = nodeId;
    this.#logOnce = onceLog(log);
    this.#group = new QueueGroup({
      link,
      clock,
      clusterName,
      nodeId,
      onMissed: (subject, reply) => {
        this.#logOnce(DEAD_MEMBER, subject, { subject });
        this.#publish(reply, this.#encoded(MISSED, true));
      },
      onUnavailable: (subject, reason) => this.#logOnce(UNPROTECTED, "", { subject, reason }),
    });
    link.watch({
      onPublicationRefused: (subject, reason) => {
        if (isInbox(subject)) this.#logOnce("NATS does not let this node answer clients", "", { subject, reason });
      },
    });
  }

  open(onRequest: OnRequest): void {
    this.close();
    this.#onRequest = onRequest;
    this.#subscribe(proposals(this.#clusterName), PROPOSALS);
    this.#subscribe(reads(this.#clusterName), READS);
    this.#whoListens = this.#answerWhoListens();
    this.#link.publish(events(this.#clusterName, this.#nodeId), encodeListensEvent(this.#nodeId));
  }

  close(): void {
    this.#onRequest = null;
    this.#group.leave();
    this.#whoListens?.drain();
    this.#whoListens = null;
  }

  /**
   * Subscribes to the subject that all leaders share, and to this node's direct subject. Clients can work without the
   * latter.
   */
  #subscribe(shared: string, allowed: readonly RequestType[]): void {
    const listen = (subject: string, refusal: string): void =>
      this.#group.join(
        subject,
        (frame) => this.#receive(frame, allowed),
        (reason) => this.#logOnce(refusal, subject, { subject, reason }),
      );
    listen(shared, "NATS does not let this node serve clients");
    listen(directSubject(this.#nodeId, shared), "NATS does not let this node subscribe to its direct subject");
  }

  #answerWhoListens(): LinkSubscription {
    const subject = whoListens(this.#clusterName);
    return this.#link.subscribe(
      subject,
      ({ reply }) => {
        if (this.#onRequest !== null && isInbox(reply)) this.#link.publish(reply, encodeListensEvent(this.#nodeId));
      },
      (reason) =>
        this.#logOnce("NATS does not let this node subscribe to the discovery subject", subject, { subject, reason }),
    );
  }

  #receive({ subject, bytes, reply }: LinkFrame, allowed: readonly RequestType[]): void {
    const batch = batchFrom(bytes);
    this.counters.requests += batch?.length ?? 1;
    if (!isInbox(reply)) {
      this.counters.unanswerable += batch?.length ?? 1;
      return;
    }
    const requests = (batch ?? [bytes]).map((each) => this.#codec.decodeRequest(each));
    if (this.#seen.isRepeated(reply, requests)) return this.#logOnce(REPEATED, subject, { subject });
    const answers = batch === null ? this.#onlyAnswer(reply) : this.#responseBatch(reply);
    let position = 0;
    for (const each of requests) this.#handleRequest(each, subject, allowed, answers, position++);
  }

  #responseBatch(reply: string): Answers {
    return new ResponseBatch(this.#bytesMax, (answers) => this.#publish(reply, answers));
  }

  #onlyAnswer(reply: string): Answers {
    return { add: (_, response) => this.#publish(reply, response) };
  }

  #handleRequest(
    decoded: DecodedRequest,
    subject: string,
    allowed: readonly RequestType[],
    answers: Answers,
    position: number,
  ): void {
    if (!decoded.ok) return this.#refuse(answers, position, decodeFailure(decoded.problem));
    const { request } = decoded;
    if (allowed.includes(request.type)) return this.#serve(request, answers, position);
    const reason = `a request to ${request.type} does not belong on ${subject}`;
    this.#refuse(answers, position, invalid(reason));
  }

  #serve(request: ClientRequest, answers: Answers, position: number): void {
    if (this.#onRequest === null) {
      this.counters.late += 1;
      return answers.add(position, this.#encoded(NOT_LEADER, false));
    }
    const changes = request.type !== "read";
    let answered = false;
    // Only this closure is kept for a pending request, and there may be thousands of those.
    this.#onRequest(request, (response) => {
      if (answered) return;
      answered = true;
      if (this.#link.isUp) answers.add(position, this.#encoded(response, changes));
      else this.#dropped();
    });
  }

  #refuse(answers: Answers, position: number, response: ClientResponse): void {
    this.counters.refused += 1;
    answers.add(position, this.#encoded(response, false));
  }

  get #bytesMax(): number {
    return Math.min(this.#link.payloadBytesMax, RESPONSE_BYTES_MAX);
  }

  /** `changes` is true if the request may have changed the state. */
  #encoded(response: ClientResponse, changes: boolean): Uint8Array {
    const fits = response.type === "error" || response.result.length + RESPONSE_OVERHEAD_BYTES <= this.#bytesMax;
    return this.#codec.encodeResponse(fits ? response : tooLarge(response.result.length, changes));
  }

  #publish(reply: string, answer: Uint8Array): void {
    if (!this.#link.publish(reply, answer)) this.#dropped();
  }

  #dropped(): void {
    this.counters.droppedDisconnected += 1;
  }
}

/** An upper bound for the tags, the lengths and the index in a response. */
const RESPONSE_OVERHEAD_BYTES = 64;

const failure = (code: ClientErrorCode, message: string, mayHaveExecuted: boolean) =>
  ({ type: "error", code, message, mayHaveExecuted, leader: null }) as const;

const NOT_LEADER = failure("NOT_LEADER", "this node does not lead", false);

const MISSED = failure("UNCERTAIN", "NATS gave the request to a subscriber that does not answer", true);

const invalid = (message: string): ClientResponse => failure("INVALID_REQUEST", message, false);

const decodeFailure = (problem: DecodeProblem): ClientResponse =>
  problem === "tooLarge"
    ? failure("TOO_LARGE", `more than ${COMMAND_BYTES_MAX} bytes`, false)
    : invalid(`not a ClientRequest that this node understands (${problem})`);

const tooLarge = (bytes: number, changes: boolean): ClientResponse =>
  failure("TOO_LARGE", `the result has ${bytes} bytes, more than are allowed`, changes);
