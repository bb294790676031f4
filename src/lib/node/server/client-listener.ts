/**
 * Receives client requests from NATS, and publishes the responses.
 *
 * While the listener is closed, it has no subscriptions, so NATS answers clients with a 503. A request that the server
 * sent before it processed the unsubscribe still arrives. That request gets NOT_LEADER so that its client need not
 * wait, or is served if the listener has reopened.
 *
 * Invariant: nothing follows the last response to a request. Invalid requests are answered here. While the link is
 * down, responses are dropped and counted, and the client times out. If an attempt arrives twice, only the first copy
 * is served (`seen-attempts.ts`).
 *
 * The listener announces itself right after subscribing, on the same connection, so a client that receives the
 * announcement can reach it. Such a client retries its pending requests on this node's direct subject, because a frozen
 * former leader stays in the queue group and would receive half of them. Other clients use the discovery subject, which
 * has no queue group, so that a frozen node cannot swallow the question.
 *
 * Requests are served only through the leaders' queue group. A request that went to a dead member of that group is
 * answered with UNCERTAIN, so that its client retries at once (`queue-group.ts`).
 *
 * A message that may be meant for another cluster of this name is refused as a whole (`cluster-check.ts`).
 *
 * The namespace of a request is the one in its subject, and its answer goes only to an inbox of that namespace.
 *
 * The requests of a batch are served individually. The responses that are ready at the end of a turn are sent together.
 * Clients are served by fair queuing (`flow/`).
 */

import type { LinkFrame, LinkSubscription, NatsLink } from "../../nats/link.ts";
import { noLog, type OnceLog, onceLog, type TransportLog } from "../../nats/log.ts";
import {
  ANY_NAMESPACE,
  directSubject,
  events,
  isAnswerable,
  isImported,
  isInbox,
  namespaceTokenOf,
  proposals,
  reads,
  whoListens,
} from "../../nats/subjects.ts";
import type { ClientLoad, ClientUse, RecentClients } from "../../operations/client-load.ts";
import type { Clock } from "../../platform/clock.ts";
import { freeIfLarge } from "../../platform/large-buffers.ts";
import { realClock } from "../../platform/real-clock.ts";
import { isForStateMachine, type ProposeRequest } from "../../service/apply/envelope.ts";
import {
  type ClientListener,
  type ClientRequest,
  type ClientResponse,
  failureResponse,
  isLastResponse,
  MISSED_REQUEST,
  NOT_LEADER,
  type OnRequest,
  type Respond,
} from "../../service/ports/client-listener.ts";
import { DEFAULT_NAMESPACE } from "../../service/ports/store.ts";
import { CLIENT_NAME_BYTES_MAX } from "../../store/limits.ts";
import { canonicalRequest } from "../../wire/canonical-request.ts";
import { COMMAND_BYTES_MAX, RESPONSE_BYTES_MAX } from "../../wire/client-codec.ts";
import { CLUSTER_FIELD_BYTES_MAX } from "../../wire/cluster-ids.ts";
import type { DecodeProblem } from "../../wire/codec-types.ts";
import {
  type ClientCodec,
  clientMessageFrom,
  createClientCodec,
  type DecodedRequest,
  encodeResponder,
  RESPONSE_OVERHEAD_BYTES,
} from "../../wire/listener-codec.ts";
import { encodeImportedReplies, encodeListensEvent, rollCallIn } from "../../wire/listener-events.ts";
import { storeCommands } from "../../wire/store-codec.ts";
import { Rivals } from "../transport/rivals.ts";
import { clusterRefusal } from "./cluster-check.ts";
import { ExpectedClusters } from "./expected-clusters.ts";
import { type ClientAccount, ClientAccounts } from "./flow/client-accounts.ts";
import { CommandScheduler } from "./flow/command-scheduler.ts";
import { ReadScheduler } from "./flow/read-scheduler.ts";
import { Uplink } from "./flow/uplink.ts";
import { QueueGroup } from "./queue-group.ts";
import { ResponseBatch, type SendAnswers } from "./response-batch.ts";
import { SeenAttempts } from "./seen-attempts.ts";
import { importProblem, type SubjectKind, subjectProblem } from "./subject-rules.ts";

export interface NatsClientListenerOptions {
  readonly link: NatsLink;
  readonly clusterName: string;
  readonly clusterId: string;
  readonly nodeId: string;
  /** By default the listener knows only the rivals that announce themselves. */
  readonly rivals?: Rivals;
  /** Clients derive their default TTL and time limit from it. */
  readonly electionTimeoutMaxMs?: number;
  /** By default nothing is logged. */
  readonly log?: TransportLog;
  /** The default is the real clock. */
  readonly clock?: Clock;
}

/** Totals since the listener was created. */
export interface ClientListenerCounters {
  requests: number;
  /** Requests that the listener itself refused: as invalid, as too large, or as meant for another cluster. */
  refused: number;
  /** Requests that arrived just after the listener was closed. */
  late: number;
  /** Requests without a reply subject, or with one that is malformed, is reserved or belongs to another namespace. */
  unanswerable: number;
  /** Responses that were dropped because NATS was disconnected. */
  droppedDisconnected: number;
}

/** The way back to the sender of one message. */
interface Sender {
  readonly client: ClientAccount;
  /** The sender is in another NATS account. */
  readonly isImported: boolean;
  readonly answers: { add(position: number, response: Uint8Array): void };
}

/** The result of a command waits in the fair queue like the answer to a read if it is larger than this. */
const PROMPT_RESULT_BYTES_MAX = 4 * 1024;

/**
 * A link repeats a refused subscription every five seconds, and reports only refusals. Silence for
 * this long means success.
 */
const REFUSAL_LASTS_MS = 7000;

const NO_NAMESPACES = "NATS does not let this node subscribe to the subjects of namespaces, so it serves only default";

const REPEATED = "a command came again with the same reply subject, and is ignored: each attempt needs its own";

const DEAD_MEMBER =
  "NATS gives some requests to a subscriber that does not answer; their clients are instructed to retry until NATS drops it";

const UNPROTECTED = "NATS does not let this node watch for requests that go to a dead subscriber";

export class NatsClientListener implements ClientListener {
  readonly #link: NatsLink;
  readonly #clusterName: string;
  readonly #clusterId: string;
  readonly #nodeId: string;
  readonly #rivals: Rivals;
  readonly #electionTimeoutMaxMs: number | undefined;
  readonly #codec: ClientCodec;
  readonly #seen = new SeenAttempts();
  readonly #logOnce: OnceLog;
  readonly #group: QueueGroup;
  readonly #clock: Clock;
  readonly #accounts: ClientAccounts;
  readonly #uplink: Uplink;
  readonly #commands: CommandScheduler;
  readonly #reads: ReadScheduler;
  #onRequest: OnRequest | null = null;
  #commitLatencyMs: (() => number) | undefined;
  #whoListens: LinkSubscription[] = [];
  #namespaceRefusal: { readonly subject: string; readonly untilMs: number } | null = null;
  readonly expectedClusters: ExpectedClusters;
  readonly counters: ClientListenerCounters = {
    requests: 0,
    refused: 0,
    late: 0,
    unanswerable: 0,
    droppedDisconnected: 0,
  };

  constructor({
    link,
    clusterName,
    clusterId,
    nodeId,
    electionTimeoutMaxMs,
    log = noLog,
    clock = realClock,
    rivals = new Rivals(clusterId, clock),
  }: NatsClientListenerOptions) {
    this.#link = link;
    this.#clusterName = clusterName;
    this.#clusterId = clusterId;
    this.#nodeId = nodeId;
    this.#rivals = rivals;
    this.expectedClusters = new ExpectedClusters(clock, rivals);
    this.#electionTimeoutMaxMs = electionTimeoutMaxMs;
    this.#codec = createClientCodec({ electionTimeoutMaxMs });
    this.#logOnce = onceLog(log);
    this.#clock = clock;
    this.#accounts = new ClientAccounts(clock.nowMs());
    this.#uplink = new Uplink(link, clock, () => this.#reads.requestTurn());
    const admit: OnRequest = (request, respond, enqueue) =>
      this.#onRequest === null ? respond(NOT_LEADER) : this.#onRequest(request, respond, enqueue);
    this.#commands = new CommandScheduler(clock, admit, () => this.#commitLatencyMs?.() ?? 0);
    this.#reads = new ReadScheduler({ clock, admit, uplink: this.#uplink });
    this.#group = new QueueGroup({
      link,
      clock,
      clusterName,
      nodeId,
      onMissed: (subject, reply) => {
        this.#logOnce(DEAD_MEMBER, subject, { subject });
        this.#publish(reply, this.#encoded(MISSED, true));
      },
      onAnnouncerLeft: () => this.#announce(),
      onAnnounced: (otherId) => rivals.noteAnnouncement(otherId),
      onUnavailable: (subject, reason) => this.#logOnce(UNPROTECTED, "", { subject, reason }),
    });
    // A rival that has only just begun to lead would otherwise serve new clients until it hears two heartbeats.
    rivals.onAppear(() => {
      if (this.#onRequest !== null) this.#announce();
    });
    link.watch({
      onUp: () => this.#uplink.restart(),
      onPublicationRefused: (subject, reason) => {
        if (isInbox(subject)) this.#logOnce("NATS does not let this node answer clients", "", { subject, reason });
      },
    });
  }

  open(onRequest: OnRequest, commitLatencyMs?: () => number): void {
    this.close();
    this.#onRequest = onRequest;
    this.#commitLatencyMs = commitLatencyMs;
    this.#reads.open();
    for (const namespace of [DEFAULT_NAMESPACE, ANY_NAMESPACE]) {
      this.#subscribe(proposals(this.#clusterName, namespace), "propose");
      this.#subscribe(reads(this.#clusterName, namespace), "read");
      this.#whoListens.push(this.#answerWhoListens(whoListens(this.#clusterName, namespace)));
    }
    this.#announce();
    this.#uplink.restart();
  }

  close(): void {
    this.#onRequest = null;
    this.#commands.refuseAll();
    this.#reads.close();
    this.#group.leave();
    for (const subscription of this.#whoListens.splice(0)) subscription.drain();
  }

  /** Returns the recent use of the client that renews this lease, or null if that is not known. */
  useOfLease(namespace: string, leaseId: string): ClientUse | null {
    return this.#accounts.useOfLease(namespace, leaseId, this.#clock.nowMs());
  }

  /** With a namespace of null, it lists the clients of all namespaces. */
  recentClients(namespace: string | null): RecentClients {
    return this.#accounts.recent(namespace, this.#clock.nowMs());
  }

  /** Adds the time of a typed command to the load of the client that has sent it. */
  chargeSession(sessionId: number, tookMs: number): void {
    this.#accounts.chargeSession(sessionId, tookMs);
  }

  /** How long the oldest command in the queue has waited, or 0 if there is none. */
  get commandWaitMs(): number {
    return this.#commands.waitMs;
  }

  /** The same for reads. */
  get readWaitMs(): number {
    return this.#reads.waitMs;
  }

  load(): ClientLoad {
    const refusal = this.#namespaceRefusal;
    return {
      ...(refusal !== null && this.#clock.nowMs() < refusal.untilMs ? { namespacesRefused: refusal.subject } : {}),
      queued: { commands: this.#commands.queued, ...this.#reads.queued },
      refused: this.#commands.refused + this.#reads.refused,
      busiest: this.#accounts.busiest(this.#clock.nowMs()),
    };
  }

  /**
   * Subscribes to the subject that all leaders share, and to this node's direct subject. Clients can work without the
   * latter.
   */
  #subscribe(shared: string, kind: SubjectKind): void {
    const listen = (subject: string, onRefused: (reason: string) => void): void =>
      this.#group.join(subject, (frame) => this.#receive(frame, kind), onRefused);
    listen(shared, (reason) => {
      if (namespaceTokenOf(shared) !== null)
        this.#namespaceRefusal = { subject: shared, untilMs: this.#clock.nowMs() + REFUSAL_LASTS_MS };
      this.#logRefusal("NATS does not let this node serve clients", shared, reason);
    });
    const direct = directSubject(this.#nodeId, shared);
    listen(direct, (reason) =>
      this.#logRefusal("NATS does not let this node subscribe to its direct subject", direct, reason),
    );
  }

  #announce(): void {
    this.#link.publish(events(this.#clusterName, this.#nodeId), this.#announcement());
  }

  #announcement(commitMs?: number): Uint8Array {
    const electionTimeoutMaxMs = this.#electionTimeoutMaxMs;
    const rivalId = this.#rivals.current ?? undefined;
    return encodeListensEvent(this.#nodeId, { clusterId: this.#clusterId, rivalId, commitMs, electionTimeoutMaxMs });
  }

  #answerWhoListens(subject: string): LinkSubscription {
    return this.#link.subscribe(
      subject,
      (frame) => {
        if (this.#onRequest === null || (rollCallIn(frame.bytes) ?? this.#clusterId) !== this.#clusterId) return;
        // A namespace gets these replies too. They answer no other request, and tell its client
        // why it will not be served.
        if (frame.bytes.length === 0 && isImported(frame.reply))
          for (const bytes of encodeImportedReplies(this.#announcement())) this.#link.publish(frame.reply, bytes);
        else if (isAnswerable(this.#clusterName, frame))
          this.#link.publish(
            frame.reply,
            this.#announcement(frame.bytes.length > 0 ? this.#commitLatencyMs?.() : undefined),
          );
      },
      (reason) => this.#logRefusal("NATS does not let this node subscribe to the discovery subject", subject, reason),
    );
  }

  /** A server configuration from before namespaces refuses all their subjects, which is logged once. */
  #logRefusal(message: string, subject: string, reason: string): void {
    if (namespaceTokenOf(subject) === null || this.#namespaceRefusal === null)
      this.#logOnce(message, subject, { subject, reason });
    else this.#logOnce(NO_NAMESPACES, "", { subject, reason });
  }

  #receive({ subject, bytes, reply }: LinkFrame, kind: SubjectKind): void {
    const { batch, clusterId, clientName } = clientMessageFrom(bytes);
    this.counters.requests += batch?.length ?? 1;
    if (!isAnswerable(this.#clusterName, { subject, reply })) {
      this.counters.unanswerable += batch?.length ?? 1;
      return;
    }
    const rivalId = this.#rivals.current;
    const refusal = clusterRefusal(clusterId, this.#clusterId, rivalId);
    if (refusal !== null) {
      this.counters.refused += batch?.length ?? 1;
      if (clusterId) this.expectedClusters.noteRequest(clusterId);
      return this.#publish(reply, this.#withClusterId(this.#encoded(refusal, false), rivalId));
    }
    const requests = (batch ?? [bytes]).map((each) => this.#codec.decodeRequest(each));
    if (this.#seen.isRepeated(reply, requests)) return this.#logOnce(REPEATED, kind, { subject });
    const token = namespaceTokenOf(subject);
    const client = this.#accounts.of(reply, this.#clock.nowMs(), token ?? DEFAULT_NAMESPACE);
    client.requests += requests.length;
    client.bytes += bytes.length;
    const answers = this.#answersTo(reply, batch !== null, clusterId === "");
    const sender = { client, isImported: isImported(reply), answers };
    // The clients of another NATS account share the prefix of their reply subjects, so no name fits their account.
    if (client.name === null && !sender.isImported) client.name = nameIn(clientName);
    let position = 0;
    for (const each of requests) this.#handleRequest(each, kind, token, sender, position++);
  }

  #answersTo(reply: string, isBatch: boolean, asksForId: boolean): Sender["answers"] {
    const send: SendAnswers = (message) =>
      this.#publish(reply, asksForId ? this.#withClusterId(message, null) : message);
    return isBatch ? new ResponseBatch(this.#bytesMax, send) : { add: (_, response) => send(response) };
  }

  #withClusterId(response: Uint8Array, rivalId: string | null): Uint8Array {
    return Buffer.concat([response, encodeResponder({ clusterId: this.#clusterId, rivalId })]);
  }

  #handleRequest(
    decoded: DecodedRequest,
    kind: SubjectKind,
    namespace: string | null,
    sender: Sender,
    position: number,
  ): void {
    if (!decoded.ok) return this.#refuse(sender, position, decodeFailure(decoded.problem));
    const request = canonicalRequest(decoded.request);
    const problem = subjectProblem(request, kind, namespace) ?? (sender.isImported ? importProblem(request) : null);
    if (problem !== null) return this.#refuse(sender, position, invalid(problem));
    this.#serve(namespace === null ? request : { ...request, namespace }, sender, position);
  }

  #serve(request: ClientRequest, sender: Sender, position: number): void {
    if (this.#onRequest === null) {
      this.counters.late += 1;
      return this.#answer(sender, position, NOT_LEADER, false);
    }
    const changes = request.type !== "read";
    let answered = false;
    // This closure must not refer to the request, because there may be thousands of pending ones.
    const respond: Respond = (response) => {
      if (answered) return;
      answered = isLastResponse(response);
      if (changes) this.#answerCommand(sender, position, response);
      else this.#answer(sender, position, response, false);
    };
    if (request.type === "propose") this.#noteCommand(sender.client, request);
    if (request.type === "read") this.#reads.submit(sender.client, request, respond);
    else this.#commands.submit(sender.client, request, respond);
  }

  #noteCommand(client: ClientAccount, request: ProposeRequest): void {
    if (isForStateMachine(request)) this.#accounts.noteSession(request.clientId, client);
    else client.leaseId = grantedLeaseId(request.command) ?? client.leaseId;
  }

  /** The session keeps a result, so the client gets one that could not be sent in time with its next attempt. */
  #answerCommand(sender: Sender, position: number, response: ClientResponse): void {
    if (response.type === "error" || response.result.length <= PROMPT_RESULT_BYTES_MAX)
      return this.#answer(sender, position, response, true);
    const send = (): void => this.#answer(sender, position, response, true);
    const giveUp = (): void => this.#answer(sender, position, RESULT_NOT_SENT, true);
    this.#reads.enqueueResult(sender.client, send, giveUp, response.result.length);
  }

  #refuse(sender: Sender, position: number, response: ClientResponse): void {
    this.counters.refused += 1;
    this.#answer(sender, position, response, false);
  }

  #answer({ client, answers }: Sender, position: number, response: ClientResponse, changes: boolean): void {
    if (!this.#link.isUp) return this.#dropped();
    const bytes = this.#encoded(response, changes);
    client.bytes += bytes.length;
    answers.add(position, bytes);
  }

  get #bytesMax(): number {
    return Math.min(this.#link.payloadBytesMax - CLUSTER_FIELD_BYTES_MAX, RESPONSE_BYTES_MAX);
  }

  /** `changes` is true if the request may have changed the state. */
  #encoded(response: ClientResponse, changes: boolean): Uint8Array {
    const fits = response.type === "error" || response.result.length + RESPONSE_OVERHEAD_BYTES <= this.#bytesMax;
    return this.#codec.encodeResponse(fits ? response : tooLarge(response.result.length, changes));
  }

  #publish(reply: string, answer: Uint8Array): void {
    if (!this.#link.publish(reply, answer)) this.#dropped();
    if (this.#link.isDrained === true) freeIfLarge(answer, RESPONSE_OVERHEAD_BYTES);
  }

  #dropped(): void {
    this.counters.droppedDisconnected += 1;
  }
}

const nameIn = (bytes: Uint8Array | null): string | null =>
  bytes === null || bytes.length > CLIENT_NAME_BYTES_MAX ? null : Buffer.from(bytes).toString();

/** The first byte of a StoreCommand or an ExtendedCommand with `grant_lease`. Other commands are not decoded here. */
const GRANT_LEASE_TAG = 0x1a;
/** No valid grant is longer than this. */
const GRANT_BYTES_MAX = 1024;

function grantedLeaseId(command: Uint8Array): string | null {
  if (command[0] !== GRANT_LEASE_TAG || command.length > GRANT_BYTES_MAX) return null;
  return storeCommands.decode(command)?.grantLease?.id ?? null;
}

const RESULT_NOT_SENT = failureResponse("UNCERTAIN", "the result of the command could not be sent in time", true);

const MISSED = failureResponse("UNCERTAIN", MISSED_REQUEST, true);

const invalid = (message: string): ClientResponse => failureResponse("INVALID_REQUEST", message);

const decodeFailure = (problem: DecodeProblem): ClientResponse =>
  problem === "tooLarge"
    ? failureResponse("TOO_LARGE", `more than ${COMMAND_BYTES_MAX} bytes`, false)
    : invalid(`not a ClientRequest that this node understands (${problem})`);

const tooLarge = (bytes: number, changes: boolean): ClientResponse =>
  failureResponse("TOO_LARGE", `the result has ${bytes} bytes, more than are allowed`, changes);
