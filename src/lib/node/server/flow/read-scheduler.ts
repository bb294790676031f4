/**
 * Serves the reads of many clients by fair queuing, according to the bytes and the CPU time that they cost: among namespaces first, and then
 * among their clients.
 *
 * A read first waits for a majority to confirm the leader, and then in the fair queue. Its answer is built only then, so a waiting
 * read holds no value. A read that has waited so long that its client is about to retry is refused, which leaves the line to reads
 * that clients still wait for.
 *
 * Invariants:
 * - Renewals never wait. Answers about claims go before the other reads of their namespace, up to `CLAIMS_IN_A_ROW_MAX` at a time,
 *   and alternate with those of other namespaces. A few of them do not wait for the uplink either.
 * - Otherwise reads are served only while the uplink has room, so a heartbeat waits behind few answers.
 * - After `SLICE_MS` of serving, the event loop gets a turn.
 */

import { FairBudget } from "../../../raft/driver/requests/fair-budget.ts";
import {
  atOnce,
  type ClientRequest,
  type ClientResponse,
  type Enqueue,
  failureResponse,
  NOT_LEADER,
  type OnRequest,
  type Respond,
} from "../../../raft/ports/client-listener.ts";
import type { Clock } from "../../../raft/ports/clock.ts";
import { priorityOf } from "../../../wire/priority.ts";
import { storeQueries } from "../../../wire/store-codec.ts";
import { type ClientAccount, COST_PER_MS, REQUEST_COST } from "./client-accounts.ts";
import type { Job } from "./fair-queue.ts";
import { NamespaceQueue } from "./namespace-queue.ts";
import type { Uplink } from "./uplink.ts";

/** A write takes several turns of the event loop, and waits this long for busy readers in each. */
export const SLICE_MS = 1;

/** Half of a client's retry timeout. The other half is left for the network. */
export const SERVED_WITHIN_MS = 500;

/** A client's longest retry timeout. Giving a result up makes the client repeat all its later commands too. */
const RESULT_SENT_WITHIN_MS = 4000;

/**
 * The limits of the reads that wait. The namespaces share `all` and `renewals`. A client with fewer than `modest` waiting reads may
 * exceed `all` by a quarter. Together they are below the core's limit, so the renewals of another namespace find a place there.
 */
export const WAITING_READS_MAX = { client: 2048, all: 16_384, modest: 8, renewals: 10_240 };
const MODEST_FACTOR = 1.25;

/** This many answers about claims may pass a full uplink. Thousands of them are bulk traffic too, and would delay heartbeats. */
export const CLAIMS_WITHOUT_ROOM_MAX = 16;

/** After this many answers about claims, one other read is served. */
export const CLAIMS_IN_A_ROW_MAX = 32;

const TOO_MANY = failureResponse("OVERLOADED", "too many reads are waiting: try again later");
const TOO_LATE = failureResponse("OVERLOADED", "the leader cannot keep up with the reads: try again later");

export type ClientRead = Extract<ClientRequest, { type: "read" }>;

interface Waiting extends Job {
  readonly client: ClientAccount;
  readonly serve: () => void;
  readonly respond: Respond;
  readonly queuedAtMs: number;
  readonly deadlineMs: number;
}

export interface ReadSchedulerDeps {
  readonly clock: Clock;
  readonly admit: OnRequest;
  readonly uplink: Pick<Uplink, "hasRoom" | "sent">;
}

/** A valid renewal is shorter, so the id in a longer one is not worth keeping. */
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
  /** The reads that were served since the uplink last had room. */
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
    // A client's other reads cannot take all the places of its queries about claims.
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
      // A read that is queued again has waited for the store, and not for this queue.
      const deadlineMs = (wasDequeued ? Math.max(heldUntilMs, queuedAtMs) : heldUntilMs) + SERVED_WITHIN_MS;
      this.#schedule(queue, {
        client,
        serve: run,
        respond: refusal,
        queuedAtMs,
        deadlineMs,
        expectedCost: expectedBytes,
      });
    };
    const answer: Respond = (response) => {
      stopCounting();
      respond(fitted(response, read));
    };
    admit(read, answer, enqueue);
  }

  /** Sends the large result of a command through the same queue as the answers to reads. `respond` may get a refusal instead. */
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

  /** Returns the cost. */
  #run({ client, serve }: Waiting): number {
    const { clock, uplink } = this.#deps;
    this.#servedWithoutRoom = uplink.hasRoom ? 0 : this.#servedWithoutRoom + 1;
    const [startMs, bytesBefore] = [clock.nowMs(), client.bytes];
    serve();
    const tookMs = clock.nowMs() - startMs;
    uplink.sent(client.bytes - bytesBefore);
    this.#spentMs += tookMs;
    client.cpuMs += tookMs;
    // A garbage collection or a descheduled thread must not cost the client that happened to be served its share.
    return REQUEST_COST + (client.bytes - bytesBefore) + Math.min(tookMs, SLICE_MS) * COST_PER_MS;
  }
}

/** Returns the cost, which is nothing, so that the client keeps its place for the retry. */
function refuse(respond: Respond, refusal: ClientResponse): number {
  respond(refusal);
  return 0;
}

/** Replaces a result for which the client has no room by its size. */
function fitted(response: ClientResponse, { resultBytesMax = Number.POSITIVE_INFINITY }: ClientRead): ClientResponse {
  if (response.type !== "ok" || response.result.length <= resultBytesMax) return response;
  return {
    ...failureResponse("OVERLOADED", "the result is larger than the read allows"),
    resultBytes: response.result.length,
  };
}
