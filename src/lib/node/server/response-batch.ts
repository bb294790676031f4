/**
 * Collects the responses to a batch of requests, or to a group of commands. Small responses that are added in the same
 * turn are sent together, in their order. Each response is sent once, and never waits for the response to another
 * request or command.
 *
 * The results of a group's commands share one response as long as their entries are consecutive, which is usually all
 * of them. A failure concerns only its own command, because earlier commands of the group may be in the log.
 */
import { freeIfLarge } from "../../platform/large-buffers.ts";
import { queueMicrotask } from "../../platform/timers.ts";
import type { ClientResponse } from "../../raft/ports/client-listener.ts";
import { BATCH_REQUESTS_MAX, type BatchAnswer, GROUP_ITEM_OVERHEAD_BYTES } from "../../wire/client-batches.ts";
import type { InGroup } from "../../wire/client-codec.ts";
import {
  ANSWER_OVERHEAD_BYTES,
  type ClientCodec,
  encodeAnswers,
  RESPONSE_OVERHEAD_BYTES,
} from "../../wire/listener-codec.ts";

/**
 * A message holds at most this much, or one larger response. Nothing can overtake a message, so
 * several small ones are better.
 */
const MESSAGE_BYTES_MAX = 64 * 1024;

export type SendAnswers = (message: Uint8Array) => void;

/** The successful response to a command of a group, which the results of the next commands may still join. */
interface OpenResponse {
  readonly position: number;
  readonly response: Extract<ClientResponse, { type: "ok" }>;
  readonly inGroup: InGroup;
  /** An upper bound for the size of its message. */
  bytes: number;
}

export class ResponseBatch {
  readonly #codec: ClientCodec;
  readonly #bytesMax: number;
  readonly #send: SendAnswers;
  #pending: BatchAnswer[] = [];
  #responseBytes = 0;
  /** It comes after all of `#pending`. */
  #open: OpenResponse | null = null;
  #isFlushDue = false;

  /** `bytesMax` is the size limit of one message. */
  constructor(codec: ClientCodec, bytesMax: number, send: SendAnswers) {
    this.#codec = codec;
    this.#bytesMax = Math.min(bytesMax, MESSAGE_BYTES_MAX);
    this.#send = send;
  }

  /** The batch takes over the buffer of `response`. */
  add(position: number, response: Uint8Array): void {
    this.#closeOpen();
    const overheadBytes = (this.#pending.length + 2) * ANSWER_OVERHEAD_BYTES;
    const isFull = this.#pending.length === BATCH_REQUESTS_MAX;
    if (isFull || this.#responseBytes + response.length + overheadBytes > this.#bytesMax) this.#flush();
    this.#pending.push({ position, response });
    this.#responseBytes += response.length;
    this.#flushLater();
  }

  /**
   * Adds the response to the command at `inGroup` of the group at `position`, and returns about how many bytes it
   * takes. Its result must not change during this turn.
   */
  addInGroup(position: number, inGroup: number, response: ClientResponse): number {
    if (response.type === "error") {
      const failure = this.#codec.encodeResponse(response, { position: inGroup, nextResults: [] });
      this.add(position, failure);
      return failure.length;
    }
    const bytes = response.result.length + GROUP_ITEM_OVERHEAD_BYTES;
    const open = this.#open;
    const offset = (open?.inGroup.nextResults.length ?? 0) + 1;
    const isNext =
      open?.position === position &&
      open.inGroup.position + offset === inGroup &&
      open.response.index + offset === response.index;
    if (isNext && open.bytes + bytes <= this.#bytesMax) {
      open.inGroup.nextResults.push(response.result);
      open.bytes += bytes;
      return bytes;
    }
    this.#closeOpen();
    const overheadBytes = RESPONSE_OVERHEAD_BYTES + 2 * ANSWER_OVERHEAD_BYTES;
    this.#open = { position, response, inGroup: { position: inGroup, nextResults: [] }, bytes: bytes + overheadBytes };
    this.#flushLater();
    return bytes;
  }

  #closeOpen(): void {
    const open = this.#open;
    this.#open = null;
    if (open !== null) this.add(open.position, this.#codec.encodeResponse(open.response, open.inGroup));
  }

  #flushLater(): void {
    if (this.#isFlushDue) return;
    this.#isFlushDue = true;
    queueMicrotask(() => {
      this.#closeOpen();
      this.#isFlushDue = false;
      this.#flush();
    });
  }

  #flush(): void {
    if (this.#pending.length > 0) this.#send(encodeAnswers(this.#pending));
    for (const { response } of this.#pending) freeIfLarge(response, RESPONSE_OVERHEAD_BYTES);
    this.#pending = [];
    this.#responseBytes = 0;
  }
}
