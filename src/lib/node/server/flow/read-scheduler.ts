/**
 * Serves the reads of many clients by fair queuing, according to the bytes and the CPU time that they cost: among
 * namespaces first, and then among their clients.
 *
 * A read first waits until a majority has confirmed the leader, and then waits in the fair queue. Its answer is built
 * only when it leaves the queue, so a waiting read holds no value in memory. A read is refused if it has waited so long
 * that its client is about to retry. That saves the bandwidth for reads that clients still wait for.
 *
 * Invariants:
 * - Renewals never wait in a queue.
 * - Reads about claims go before the other (*bulk*) reads of their namespace, up to `CLAIMS_IN_A_ROW_MAX` at a time,
 *   and alternate with the bulk reads of other namespaces. A few of them are served even when the uplink is full.
 * - All other reads are served only while the uplink has room, so a heartbeat waits behind few answers.
 * - After `SLICE_MS` of serving, the event loop gets a turn.
 */

import type { Clock } from "../../../platform/clock.ts";
import {
  atOnce,
  type ClientRequest,
  type ClientResponse,
  type Enqueue,
  failureResponse,
  NOT_LEADER,
  type OnRequest,
  type Respond,
} from "../../../service/ports/client-listener.ts";
import { FairBudget } from "../../../service/requests/fair-budget.ts";
import { resultDigest } from "../../../wire/client-codec.ts";
import { priorityOf } from "../../../wire/priority.ts";
import { storeQueries } from "../../../wire/store-codec.ts";
import { type ClientAccount, COST_PER_MS, REQUEST_COST } from "./client-accounts.ts";
import type { Job } from "./fair-queue.ts";
import { NamespaceQueue } from "./namespace-queue.ts";
import type { Uplink } from "./uplink.ts";

/**
 * How long reads are served before the event loop gets a turn. It is short, because a write needs several turns, and
 * may wait this long in each of them.
 */
export const SLICE_MS = 1;

/**
 * A read that has waited longer than this is refused. It is half of a client's retry timeout, and leaves the other half
 * for the network.
 */
export const SERVED_WITHIN_MS = 500;

/**
 * How long the result of a command may wait, which is a client's longest retry timeout. Results wait longer than reads,
 * because dropping one makes the client repeat all its later commands too.
 */
const RESULT_SENT_WITHIN_MS = 4000;

/**
 * The most reads that may wait:
 * - `client`: for one client. A read about a claim is accepted up to twice this number.
 * - `all`: for all namespaces together, without renewals.
 * - `modest`: a client with fewer waiting reads than this may exceed `all` by a quarter.
 * - `renewals`: the renewals of all namespaces together.
 *
 * `all`, that quarter and `renewals` add up to less than the Raft core's limit of pending reads. So when one namespace
 * has used them up, the core still has room for the renewals of another.
 */
export const WAITING_READS_MAX = { client: 2048, all: 16_384, modest: 8, renewals: 10_240 };
const MODEST_FACTOR = 1.25;

/**
 * This many reads about claims may be served while the uplink is full. There is a limit, because thousands of them
 * would delay heartbeats like any other traffic.
 */
export const CLAIMS_WITHOUT_ROOM_MAX = 16;

/** After this many reads about claims in a row, one bulk read is served, so that bulk reads do not starve. */
export const CLAIMS_IN_A_ROW_MAX = 32;

/** The time that a read takes before it is served: it is decoded and admitted. */
const ADMISSION_MS = 0.02;

const TOO_MANY = failureResponse("OVERLOADED", "too many reads are waiting: try again later");
export const TOO_LATE = failureResponse("OVERLOADED", "the leader cannot keep up with the reads: try again later");

export type ClientRead = Extract<ClientRequest, { type: "read" }>;

interface Waiting extends Job {
  readonly client: ClientAccount;
  readonly serve: () => void;
  readonly respond: Respond;
  readonly queuedAtMs: number;
  readonly deadlineMs: number;
  /** The read has a `knownDigest`, so a live query repeats it. */
  readonly isRepeated?: boolean;
}

export interface ReadSchedulerDeps {
  readonly clock: Clock;
  readonly admit: OnRequest;
  readonly uplink: Pick<Uplink, "hasRoom" | "sent">;
}

/** No valid renewal is longer than this, so a longer query is not decoded for its lease id. */
const RENEWAL_BYTES_MAX = 256;

const renewedLeaseId = (query: Uint8Array): string | null =>
  query.length > RENEWAL_BYTES_MAX ? null : (storeQueries.decode(query)?.renewLease?.lease?.id ?? null);

export class ReadScheduler {
  readonly #deps: ReadSchedulerDeps;
  readonly #claims = new NamespaceQueue<Waiting>();
  readonly #bulk = new NamespaceQueue<Waiting>();
  readonly #waitingReads = new FairBudget(WAITING_READS_MAX.all);
  readonly #renewals = new FairBudget(WAITING_READS_MAX.renewals);
  /** The namespace of the read that was served last, if that read was about a claim. */
  #lastClaimant: string | null = null;
  #claimsInARow = 0;
  /** The time spent on serving since this scheduler last gave the event loop a turn. */
  #spentMs = 0;
  /** The number of reads that were served since the uplink last had room. */
  #servedWithoutRoom = 0;
  #isTurnRequested = false;
  #isOpen = false;
  /** The total of reads that were refused because too many were waiting, or because they had waited too long. */
  refused = 0;

  constructor(deps: ReadSchedulerDeps) {
    this.#deps = deps;
  }

  get queued(): { readonly reads: number; readonly claims: number } {
    return { reads: this.#bulk.size, claims: this.#claims.size };
  }

  /** How long the oldest read in the queues has waited, or 0. */
  get waitMs(): number {
    const nowMs = this.#deps.clock.nowMs();
    const oldest = [...this.#claims.firstJobs, ...this.#bulk.firstJobs];
    return oldest.reduce((longestMs, { queuedAtMs }) => Math.max(longestMs, nowMs - queuedAtMs), 0);
  }

  open(): void {
    this.#isOpen = true;
  }

  /** Refuses the reads that wait, and those that are queued later. */
  close(): void {
    this.#isOpen = false;
    for (const queue of [this.#claims, this.#bulk]) while (queue.runNext(({ respond }) => refuse(respond, NOT_LEADER)));
  }

  submit(client: ClientAccount, read: ClientRead, respond: Respond): void {
    const { clock, admit } = this.#deps;
    const priority = read.store === undefined ? "bulk" : priorityOf(read.query);
    if (priority === "renewal") client.leaseId = renewedLeaseId(read.query);
    if (priority === "renewal") return this.#renew(client.namespace, read, respond);
    // Reads about claims have twice the limit, so a client's bulk reads cannot crowd them out.
    if (this.#isFull(client, priority === "claim" ? 2 : 1)) return this.#refuseAsFull(respond);
    const queue = priority === "claim" ? this.#claims : this.#bulk;
    let wasDequeued = false;
    const heldUntilMs = clock.nowMs() + (read.store?.waitMs ?? 0);
    const stopCounting = this.#count(client);
    const enqueue: Enqueue = (serve, refusal, expectedBytes = 0) => {
      const run = (): void => {
        wasDequeued = true;
        stopCounting();
        serve();
      };
      const queuedAtMs = clock.nowMs();
      // A held read is queued again after it has waited for a change. That wait was not this queue's, so it gets a new
      // deadline.
      const deadlineMs = (wasDequeued ? Math.max(heldUntilMs, queuedAtMs) : heldUntilMs) + SERVED_WITHIN_MS;
      this.#schedule(queue, {
        client,
        serve: run,
        respond: refusal,
        queuedAtMs,
        deadlineMs,
        expectedCost: expectedBytes,
        isRepeated: read.knownDigest !== undefined,
      });
    };
    const answer: Respond = (response) => {
      stopCounting();
      respond(fitted(withoutKnownResult(response, read), read));
    };
    admit(read.store?.waitMs ? { ...read, sender: client } : read, answer, enqueue);
  }

  /**
   * Sends the large result of a command through the same queue as the answers to reads. `respond`
   * may get a refusal instead.
   */
  enqueueResult(client: ClientAccount, send: () => void, respond: Respond, expectedCost: number): void {
    const queuedAtMs = this.#deps.clock.nowMs();
    const deadlineMs = queuedAtMs + RESULT_SENT_WITHIN_MS;
    this.#schedule(this.#bulk, { client, serve: send, respond, queuedAtMs, deadlineMs, expectedCost });
  }

  /** Serves waiting reads in the next turn of the event loop, if any can be served. */
  requestTurn(): void {
    if (this.#isTurnRequested || this.#nextQueue === null) return;
    this.#isTurnRequested = true;
    this.#deps.clock.afterInput(() => {
      this.#spentMs = 0;
      for (let queue = this.#nextQueue; queue !== null && this.#spentMs < SLICE_MS; queue = this.#nextQueue)
        queue.runNext((waiting) => {
          this.#lastClaimant = queue === this.#claims ? waiting.client.namespace : null;
          this.#claimsInARow = queue === this.#claims ? this.#claimsInARow + 1 : 0;
          return this.#runUnlessLate(waiting);
        });
      this.#isTurnRequested = false;
      this.requestTurn();
    });
  }

  #renew(namespace: string, read: ClientRead, respond: Respond): void {
    if (this.#renewals.isUsedUp(namespace)) return this.#refuseAsFull(respond);
    this.#renewals.add(namespace, 1);
    const answer: Respond = (response) => {
      this.#renewals.add(namespace, -1);
      respond(response);
    };
    this.#deps.admit(read, answer, atOnce);
  }

  #isFull({ waitingReads, namespace }: ClientAccount, factor: number): boolean {
    const { client, modest } = WAITING_READS_MAX;
    const allFactor = waitingReads < modest ? MODEST_FACTOR : 1;
    return waitingReads >= factor * client || this.#waitingReads.isUsedUp(namespace, allFactor);
  }

  #refuseAsFull(respond: Respond): void {
    this.refused += 1;
    respond(TOO_MANY);
  }

  /** Counts a read as waiting, until the returned function is first called. */
  #count(client: ClientAccount): () => void {
    let counted = 1;
    client.waitingReads += 1;
    this.#waitingReads.add(client.namespace, 1);
    return () => {
      client.waitingReads -= counted;
      this.#waitingReads.add(client.namespace, -counted);
      counted = 0;
    };
  }

  get #nextQueue(): NamespaceQueue<Waiting> | null {
    const isBulkDue =
      this.#claimsInARow >= CLAIMS_IN_A_ROW_MAX
        ? this.#bulk.size > 0
        : this.#lastClaimant !== null && this.#bulk.hasJobsOutside(this.#lastClaimant);
    const queue = this.#claims.size === 0 || (isBulkDue && this.#deps.uplink.hasRoom) ? this.#bulk : this.#claims;
    return queue.size > 0 && this.#hasRoomFor(queue) ? queue : null;
  }

  #hasRoomFor(queue: NamespaceQueue<Waiting>): boolean {
    return this.#deps.uplink.hasRoom || (queue === this.#claims && this.#servedWithoutRoom < CLAIMS_WITHOUT_ROOM_MAX);
  }

  #schedule(queue: NamespaceQueue<Waiting>, waiting: Waiting): void {
    if (!this.#isOpen) return waiting.respond(NOT_LEADER);
    if (this.#hasRoomFor(queue) && queue.size === 0 && this.#spentMs < SLICE_MS) return void this.#run(waiting);
    queue.push(waiting);
    this.requestTurn();
  }

  #runUnlessLate(waiting: Waiting): number {
    if (!this.#isOpen) return refuse(waiting.respond, NOT_LEADER);
    if (this.#deps.clock.nowMs() < waiting.deadlineMs) return this.#run(waiting);
    this.refused += 1;
    return refuse(waiting.respond, TOO_LATE);
  }

  /** Serves a read, and returns what it has cost. */
  #run({ client, serve, isRepeated }: Waiting): number {
    const { clock, uplink } = this.#deps;
    this.#servedWithoutRoom = uplink.hasRoom ? 0 : this.#servedWithoutRoom + 1;
    const startMs = clock.nowMs();
    const bytesBefore = client.bytes;
    serve();
    const tookMs = clock.nowMs() - startMs;
    uplink.sent(client.bytes - bytesBefore);
    this.#spentMs += tookMs;
    client.cpuMs += tookMs;
    if (isRepeated) {
      client.repeatedReads.costMs += ADMISSION_MS + tookMs;
      client.repeatedReads.lastAtMs = startMs + tookMs;
    }
    // The charged time is capped, so that a garbage collection or a descheduled thread does not use up the share of
    // whichever client was being served.
    return REQUEST_COST + (client.bytes - bytesBefore) + Math.min(tookMs, SLICE_MS) * COST_PER_MS;
  }
}

/** Refuses a read, and returns a cost of 0, so that the client's retry is not at a disadvantage in the fair queue. */
function refuse(respond: Respond, refusal: ClientResponse): number {
  respond(refusal);
  return 0;
}

/** Empties a result that the client has already. */
function withoutKnownResult(response: ClientResponse, { knownDigest }: ClientRead): ClientResponse {
  if (knownDigest === undefined || response.type !== "ok") return response;
  const isKnown = Buffer.compare(resultDigest(response.result), knownDigest) === 0;
  return isKnown ? { ...response, result: new Uint8Array() } : response;
}

/** If the result exceeds the read's `resultBytesMax`, returns a refusal that states the result's size instead. */
function fitted(response: ClientResponse, { resultBytesMax = Number.POSITIVE_INFINITY }: ClientRead): ClientResponse {
  if (response.type !== "ok" || response.result.length <= resultBytesMax) return response;
  return {
    ...failureResponse("OVERLOADED", "the result is larger than the read allows"),
    resultBytes: response.result.length,
  };
}
