/**
 * The way back to a client whose query the coordinator serves. A query with credit is a stream: it may get several
 * results while it is held (`StoreRead.credit_bytes` in proto/raft.proto).
 *
 * Invariants:
 * - Each message names the index of the one before it, so the client notices a gap.
 * - The results of a stream together fit its credit. Only the first may exceed it, and then ends the stream.
 */
import {
  type ClientResponse,
  type Enqueue,
  isLastResponse,
  type ReadSender,
  type Respond,
} from "../../../service/ports/client-listener.ts";
import type { StoreResult } from "../../../wire/store-codec.ts";

/** What a message costs besides its result. This also limits the number of small messages on a client's connection. */
const MESSAGE_COST_BYTES = 256;

/** The last message of a stream may be empty, which says only that the client must ask again. */
const NO_NEWS = new Uint8Array();

export interface StoreReplyDeps {
  readonly untilMs: number;
  readonly creditBytes: number;
  readonly respond: Respond;
  readonly sender?: ReadSender | undefined;
  readonly nowMs: () => number;
  readonly appliedIndex: () => number;
  readonly encode: (result: StoreResult) => Uint8Array;
  readonly enqueue: Enqueue;
  /** Returns the response that makes the client ask again. */
  readonly refusal: () => ClientResponse;
}

export class StoreReply {
  /** The query may be held until this time. */
  readonly untilMs: number;
  readonly #deps: StoreReplyDeps;
  #creditBytes: number;
  /** The index of the previous message, or 0. */
  #follows = 0;
  #hasEnded = false;

  constructor(deps: StoreReplyDeps) {
    this.untilMs = deps.untilMs;
    this.#deps = deps;
    this.#creditBytes = deps.creditBytes;
  }

  get sender(): ReadSender | undefined {
    return this.#deps.sender;
  }

  /**
   * Continues a query that was held. One change can wake thousands, so `serve` is called through the fair queue, and
   * only if the term's duties still run then. Otherwise the query is refused.
   */
  enqueue(serve: () => void, expectedBytes?: number): void {
    this.#deps.enqueue(serve, (refusal) => this.#respond(refusal), expectedBytes);
  }

  /** Sends the last result. */
  send(result: StoreResult): void {
    this.#publish(result, false);
  }

  /** Sends a result that brings the client up to the applied index. Returns false if that has ended the query. */
  push(result: StoreResult): boolean {
    return this.#publish(result, this.#deps.nowMs() < this.untilMs);
  }

  /** Tells the client to ask again, of whichever node leads then. */
  retry(): void {
    this.#respond(this.#deps.refusal());
  }

  #publish(given: StoreResult, mayContinue: boolean): boolean {
    const { encode, appliedIndex } = this.#deps;
    const bytes = encode(given);
    const index = appliedIndex();
    const follows = this.#follows;
    const costBytes = bytes.length + MESSAGE_COST_BYTES;
    this.#creditBytes -= costBytes;
    this.#follows = index;
    const result = follows === 0 || this.#creditBytes >= 0 ? bytes : NO_NEWS;
    // The stream ends if another result of this size would not fit, so the client has usually asked
    // again before the next change.
    const more = mayContinue && this.#creditBytes >= costBytes;
    this.#respond(more || follows !== 0 ? { type: "ok", index, result, follows, more } : { type: "ok", index, result });
    return !this.#hasEnded;
  }

  /** A stream can be refused by the fair queue while it is still held. */
  #respond(response: ClientResponse): void {
    if (this.#hasEnded) return;
    this.#hasEnded = isLastResponse(response);
    this.#deps.respond(response);
  }
}
