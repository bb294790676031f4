/**
 * Collects the responses to a batch of requests. Small responses that are added in the same turn are sent together.
 * Each response is sent once, and never waits for the response to another request.
 */
import { freeIfLarge } from "../../platform/large-buffers.ts";
import { queueMicrotask } from "../../platform/timers.ts";
import type { BatchAnswer } from "../../wire/client-batches.ts";
import { ANSWER_OVERHEAD_BYTES, encodeAnswers, RESPONSE_OVERHEAD_BYTES } from "../../wire/listener-codec.ts";

/**
 * A message holds at most this much, or one larger response. Nothing can overtake a message, so
 * several small ones are better.
 */
const MESSAGE_BYTES_MAX = 64 * 1024;

export type SendAnswers = (message: Uint8Array) => void;

export class ResponseBatch {
  readonly #bytesMax: number;
  readonly #send: SendAnswers;
  #pending: BatchAnswer[] = [];
  #responseBytes = 0;

  /** `bytesMax` is the size limit of one message. */
  constructor(bytesMax: number, send: SendAnswers) {
    this.#bytesMax = Math.min(bytesMax, MESSAGE_BYTES_MAX);
    this.#send = send;
  }

  /** The batch takes over the buffer of `response`. */
  add(position: number, response: Uint8Array): void {
    const overheadBytes = (this.#pending.length + 2) * ANSWER_OVERHEAD_BYTES;
    if (this.#responseBytes + response.length + overheadBytes > this.#bytesMax) this.#flush();
    if (this.#pending.length === 0) queueMicrotask(() => this.#flush());
    this.#pending.push({ position, response });
    this.#responseBytes += response.length;
  }

  #flush(): void {
    if (this.#pending.length > 0) this.#send(encodeAnswers(this.#pending));
    for (const { response } of this.#pending) freeIfLarge(response, RESPONSE_OVERHEAD_BYTES);
    this.#pending = [];
    this.#responseBytes = 0;
  }
}
