/**
 * Where clients come in, over a link to NATS.
 *
 * Laws: while it is shut it is subscribed to nothing, and NATS tells clients so (503); every request that arrives is answered
 * at most once, and what is not understood is answered here. An answer leaves only while the link is up; one that cannot leave
 * is dropped and counted, and the client's time runs out. Of an attempt that arrives twice, only the first copy is taken (`seen-attempts`).
 *
 * The server may have sent a request before it heard that the door was shut. Such a one is still taken (`drain`), and told
 * that nobody leads here, so that its client need not wait; or served, if the door has been opened again.
 *
 * That the door is open is told right behind the subscriptions, on the same connection: whoever hears of it is heard here.
 * Clients that wait for an answer of whoever had listened before ask again, and ask this node alone: one that hangs is still in the
 * queue group, and would get every other request. Clients that did not hear it ask who listens: in no queue group, so that one that
 * hangs keeps no other from answering.
 *
 * Requests are served only through the leaders' queue group. The client of a request that went to a dead member of that group is
 * answered UNCERTAIN, so that it retries at once (see `queue-group.ts`).
 *
 * The requests of a batch are served one by one, as if each had come alone; those of their answers that are there at the end of
 * a turn leave together.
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
import type { LinkFrame, LinkSubscription, NatsLink } from "../transport/link-transport.ts";
import { batchFrom } from "../wire/client-batches.ts";
import { COMMAND_BYTES_MAX, createClientCodec, type DecodedRequest, RESPONSE_BYTES_MAX } from "../wire/client-codec.ts";
import { encodeListensEvent } from "../wire/listener-events.ts";
import { QueueGroup } from "./queue-group.ts";
import { ResponseBatch } from "./response-batch.ts";
import { SeenAttempts } from "./seen-attempts.ts";

export interface NatsClientListenerOptions {
  readonly link: NatsLink;
  readonly clusterName: string;
  /** Whose door it is. */
  readonly nodeId: string;
  /** Default: says nothing. */
  readonly log?: TransportLog;
  /** Default: the machine's time. */
  readonly clock?: Clock;
}

/** All since the start. */
export interface ClientListenerCounters {
  requests: number;
  /** Answered INVALID_REQUEST or TOO_LARGE here. */
  refused: number;
  /** Came to a door that had just been shut. */
  late: number;
  /** Named nowhere to answer to, or a subject of the cluster's own. */
  unanswerable: number;
  /** Answers dropped, because NATS was not connected. */
  droppedDisconnected: number;
}

export interface NatsClientListener extends ClientListener {
  readonly counters: Readonly<ClientListenerCounters>;
}

export const createNatsClientListener = (options: NatsClientListenerOptions): NatsClientListener =>
  new LinkClientListener(options);

type OnRequest = (request: ClientRequest, respond: Respond) => void;
type RequestType = ClientRequest["type"];

/** Where the answers to the requests of one message go. */
interface Answers {
  add(position: number, response: Uint8Array): void;
}

/** A server may let a client read that may not propose: what comes on one subject is not taken for the other. */
const PROPOSALS: readonly RequestType[] = ["register", "propose"];
const READS: readonly RequestType[] = ["read"];

/** Where clients wait for answers, as far as we can tell: a borrowed connection also says what others say. */

const REPEATED = "a command came again with the same reply subject, and is ignored: each attempt needs its own";

const DEAD_MEMBER =
  "NATS gives some requests to a subscriber that does not answer; their clients are told to retry until NATS drops it";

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

  /** To what is for any leader; and to what is for this node alone, without which clients ask any leader. */
  #subscribe(shared: string, allowed: readonly RequestType[]): void {
    const listen = (subject: string, refusal: string): void =>
      this.#group.join(
        subject,
        (frame) => this.#receive(frame, allowed),
        (reason) => this.#logOnce(refusal, subject, { subject, reason }),
      );
    listen(shared, "NATS does not let this node serve clients");
    listen(directSubject(this.#nodeId, shared), "NATS does not let clients ask this node alone");
  }

  #answerWhoListens(): LinkSubscription {
    const subject = whoListens(this.#clusterName);
    return this.#link.subscribe(
      subject,
      ({ reply }) => {
        if (this.#onRequest !== null && isInbox(reply)) this.#link.publish(reply, encodeListensEvent(this.#nodeId));
      },
      (reason) =>
        this.#logOnce("NATS does not let clients ask this node whether it leads", subject, { subject, reason }),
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
    // All that is kept of a request while it waits, of which there may be thousands.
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

  /** `changes`: what is answered may have changed something. */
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

/** More than tags, lengths and an index take. */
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
  failure("TOO_LARGE", `the result has ${bytes} bytes, more than can be carried`, changes);
