/**
 * Collects the responses to a batch of requests. Responses that are added in the same turn are sent together, in as few
 * messages as possible. Each response is sent once, and never waits for the response to another request.
 */
import { ANSWER_OVERHEAD_BYTES, type BatchAnswer, encodeAnswers } from "../wire/client-batches.ts";

export class ResponseBatch {
  readonly #bytesMax: number;
  readonly #send: (answers: Uint8Array) => void;
  #pending: BatchAnswer[] = [];

  /** `bytesMax` is the size limit of one message. */
  constructor(bytesMax: number, send: (answers: Uint8Array) => void) {
    this.#bytesMax = bytesMax;
    this.#send = send;
  }

  add(position: number, response: Uint8Array): void {
    if (this.#pending.length === 0) queueMicrotask(() => this.#flush());
    this.#pending.push({ position, response });
  }

  #flush(): void {
    let from = 0;
    let bytes = ANSWER_OVERHEAD_BYTES;
    for (const [place, { response }] of this.#pending.entries()) {
      const more = response.length + ANSWER_OVERHEAD_BYTES;
      if (place > from && bytes + more > this.#bytesMax) {
        this.#send(encodeAnswers(this.#pending.slice(from, place)));
        from = place;
        bytes = ANSWER_OVERHEAD_BYTES;
      }
      bytes += more;
    }
    this.#send(encodeAnswers(this.#pending.slice(from)));
    this.#pending = [];
  }
}
