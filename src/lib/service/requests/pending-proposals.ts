/**
 * Tracks client requests until they are answered. A command waits for its entry to be applied, and a read waits for its
 * read index to be confirmed and applied (thesis 6.4).
 *
 * Invariants:
 * - Each request is answered once, and the answer is true (docs/internals/architecture.md, rule 10). A command is
 *   reported as not executed only if the core refused it or another entry was committed at its index. An accepted
 *   command whose outcome this node can no longer observe is reported as UNCERTAIN.
 * - A retry of a command that is still pending gets the same answer as the original. Refusing the retry would wrongly
 *   tell the client that neither copy was executed.
 */

import type { Answer, Refusal } from "../../raft/core/effect.ts";
import type { Index, Term } from "../../raft/core/types.ts";
import type { WriteRequest } from "../apply/envelope.ts";
import { type ClientResponse, failureResponse, type Respond } from "../ports/client-listener.ts";
import { NumberedQueue } from "./numbered-queue.ts";

interface WaitingRead {
  readonly index: Index;
  readonly openedMs: number;
  readonly respond: Respond;
  readonly serve: () => void;
}

/**
 * A request keeps one object for its whole wait. Thousands wait at once, and long-lived objects are costly to collect.
 */
interface Pending {
  /** When the request arrived. `resetAge` moves this time forward. */
  openedMs: number;
  respond: Respond;
  /** Serves the request if it is a read. Null for a command. */
  readonly serve: (() => void) | null;
  /** The term of the command's entry, once the core has accepted the command. */
  term: Term;
  /** NO_SESSION if the request is not a command in a session. */
  readonly session: SessionKey;
  readonly sequence: number;
  /** The callbacks of retries that arrived during the wait, or null if there are none. */
  duplicates: Respond[] | null;
}

/**
 * Identifies a session among those of all namespaces. A client can send any id, also one that it has
 * seen in another namespace.
 */
type SessionKey = number | string;

const NO_SESSION = 0;

function sessionKeyOf(request: WriteRequest | null): SessionKey {
  if (request?.type !== "propose" || request.clientId === NO_SESSION) return NO_SESSION;
  return request.namespace === undefined ? request.clientId : `${request.namespace} ${request.clientId}`;
}

const NONE: ReadonlySet<number> = new Set();
/** A client normally retries a few times. Retries beyond this limit are answered with UNCERTAIN at once. */
const DUPLICATES_MAX = 16;

const PENDING_MS_MAX = 10_000;

export class PendingProposals {
  readonly #nextRequestId: () => number;
  /** Requests that the core has not answered yet, by request id. */
  readonly #pending = new NumberedQueue<Pending>();
  /** Commands that the core has accepted, by log index. */
  readonly #accepted = new NumberedQueue<Pending>();
  /** The commands in `#pending` and `#accepted`, by session and sequence. */
  readonly #bySession = new Map<SessionKey, Map<number, Pending>>();
  #reads: WaitingRead[] = [];
  #appliedIndex: Index;

  constructor(appliedIndex: Index, nextRequestId: () => number) {
    this.#nextRequestId = nextRequestId;
    this.#appliedIndex = appliedIndex;
  }

  /** The total number of unanswered requests. */
  get waiting(): number {
    return this.#pending.size + this.#accepted.size + this.#reads.length;
  }

  /** Registers a read and returns its request id. `serve` is called once the applied state is recent enough. */
  openRead(nowMs: number, respond: Respond, serve: () => void): number {
    return this.#open({
      openedMs: nowMs,
      respond,
      serve,
      term: 0,
      session: NO_SESSION,
      sequence: 0,
      duplicates: null,
    });
  }

  /** Registers a command and returns its request id. `request` is null for the leader's own commands. */
  openCommand(nowMs: number, respond: Respond, request: WriteRequest | null): number {
    const session = sessionKeyOf(request);
    const sequence = request?.type === "propose" ? request.sequence : 0;
    const pending: Pending = { openedMs: nowMs, respond, serve: null, term: 0, session, sequence, duplicates: null };
    if (session !== NO_SESSION)
      this.#bySession.set(session, (this.#bySession.get(session) ?? new Map()).set(sequence, pending));
    return this.#open(pending);
  }

  /** Returns whether the same command is already pending. If so, `respond` will receive that command's answer. */
  joins(request: WriteRequest, respond: Respond): boolean {
    if (request.type !== "propose" || request.clientId === NO_SESSION) return false;
    const waiting = this.#bySession.get(sessionKeyOf(request))?.get(request.sequence);
    if (waiting === undefined) return false;
    waiting.duplicates ??= [];
    if (waiting.duplicates.length < DUPLICATES_MAX) waiting.duplicates.push(respond);
    else
      respond(
        failureResponse("UNCERTAIN", "the command is still pending after too many retries: it may yet commit", true),
      );
    return true;
  }

  /** When the request arrived, or null once it has been answered or been accepted by the core. */
  openSinceMs(requestId: number): number | null {
    return this.#pending.get(requestId)?.openedMs ?? null;
  }

  /** Counts the wait of an open command from `nowMs` on. */
  resetAge(requestId: number, nowMs: number): void {
    const pending = this.#pending.get(requestId);
    if (pending !== undefined) pending.openedMs = nowMs;
  }

  /** Lets `observer` see the answer to an open command, before its client does. */
  observe(requestId: number, observer: Respond): void {
    const pending = this.#pending.get(requestId);
    if (pending === undefined) return;
    const { respond } = pending;
    pending.respond = (response) => {
      observer(response);
      respond(response);
    };
  }

  /** Answers a command that will never be given to the core. */
  refuse(requestId: number, response: ClientResponse): void {
    const pending = this.#pending.take(requestId);
    if (pending !== undefined) this.#settle(pending, response);
  }

  #open(pending: Pending): number {
    const requestId = this.#nextRequestId();
    this.#pending.set(requestId, pending);
    return requestId;
  }

  #settle(pending: Pending, response: ClientResponse): void {
    const session = this.#bySession.get(pending.session);
    session?.delete(pending.sequence);
    if (session?.size === 0) this.#bySession.delete(pending.session);
    pending.respond(response);
    if (pending.duplicates !== null) for (const respond of pending.duplicates) respond(response);
  }

  /** Handles the core's answer to a request. `leader` is the last known leader. */
  answer(requestId: number, answer: Answer, leader: string | null): void {
    const pending = this.#pending.take(requestId);
    if (pending === undefined) return;
    if (answer.type === "accepted") {
      pending.term = answer.term;
      this.#accepted.set(answer.index, pending);
    } else if (answer.type === "readAt" && pending.serve !== null)
      // The fields are copied one by one, because a spread that adds a field is slow in V8.
      this.#read({ index: answer.index, openedMs: pending.openedMs, respond: pending.respond, serve: pending.serve });
    else if (answer.type === "refused") this.#settle(pending, refused(answer.refusal, leader));
  }

  #read(read: WaitingRead): void {
    if (read.index <= this.#appliedIndex) read.serve();
    else this.#reads.push(read);
  }

  /** Answers the command that waits for `index`. A different `term` means that another leader's entry replaced it. */
  executed(index: Index, term: Term, response: ClientResponse): void {
    const accepted = this.#accepted.take(index);
    if (accepted === undefined) return;
    this.#settle(accepted, accepted.term === term ? response : OVERRULED);
  }

  /** Serves the reads that were waiting for the entries up to `index` to be applied. */
  applied(index: Index): void {
    this.#appliedIndex = index;
    if (this.#reads.length === 0) return;
    const ready = this.#reads.filter((read) => read.index <= index);
    this.#reads = this.#reads.filter((read) => read.index > index);
    for (const { serve } of ready) serve();
  }

  /** Since when the accepted command that will be executed next has waited, or Infinity if there is none. */
  get oldestCommandMs(): number {
    return this.#accepted.first?.openedMs ?? Number.POSITIVE_INFINITY;
  }

  /** The time at which `expire` next has work to do, or Infinity. */
  get expiresAtMs(): number {
    const [read] = this.#reads;
    const openedMs = Math.min(
      this.#pending.first?.openedMs ?? Number.POSITIVE_INFINITY,
      read?.openedMs ?? Number.POSITIVE_INFINITY,
    );
    return openedMs + PENDING_MS_MAX;
  }

  /**
   * Fails reads that have waited too long. Either the ReadIndex request or its answer was lost, or this node has not
   * applied enough entries, for example because it was removed from the cluster.
   */
  expire(nowMs: number): void {
    while (nowMs - (this.#reads[0]?.openedMs ?? nowMs) >= PENDING_MS_MAX)
      this.#reads
        .shift()
        ?.respond(failureResponse("NOT_LEADER", "this node did not apply enough of the log in time to serve the read"));
    if (nowMs - (this.#pending.first?.openedMs ?? nowMs) < PENDING_MS_MAX) return;
    for (const pending of this.#pending.takeAll(({ openedMs }) => nowMs - openedMs >= PENDING_MS_MAX))
      this.#settle(pending, failureResponse("NOT_LEADER", "no leader has confirmed the request in time"));
  }

  /**
   * Fails accepted commands as uncertain, because this node may not learn their outcome in time, and fails unconfirmed
   * reads. The reads in `unsubmitted` stay pending, because the core has yet to receive them.
   */
  leadershipLost(leader: string | null, unsubmitted: ReadonlySet<number> = NONE): void {
    for (const { respond } of this.#pending.takeAll(({ serve }, id) => serve !== null && !unsubmitted.has(id)))
      respond(failureResponse("NOT_LEADER", "leadership was lost before the read was confirmed", false, leader));
    for (const pending of this.#accepted.takeAll()) this.#settle(pending, uncertain(leader));
  }

  /**
   * Fails all requests when the node stops. Accepted commands are uncertain, and the others were surely not executed.
   */
  close(): void {
    this.leadershipLost(null);
    const pending = this.#pending.takeAll();
    const reads = this.#reads;
    this.#reads = [];
    for (const one of pending) this.#settle(one, STOPPED);
    for (const { respond } of reads) respond(STOPPED);
  }
}

export const STOPPED = failureResponse("NODE_STOPPED", "the node has stopped");

const OVERRULED = failureResponse("NOT_LEADER", "another leader's entry was committed in place of this command");

const uncertain = (leader: string | null): ClientResponse =>
  failureResponse("UNCERTAIN", "leadership was lost before the outcome was known: it may yet commit", true, leader);

export function refused(refusal: Refusal, leader: string | null): ClientResponse {
  switch (refusal) {
    case "overloaded":
      return failureResponse("OVERLOADED", "too many requests are pending: try again later", false, leader);
    case "transferring":
      return failureResponse("OVERLOADED", "leadership is being transferred: try again", false, leader);
    default:
      return failureResponse("NOT_LEADER", "this node is not the leader", false, leader);
  }
}
