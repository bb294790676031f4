/** A request for which several live queries wait. It is abandoned when the last of them leaves before the answer. */
import { abortable } from "../../platform/signals.ts";
import { withResolvers } from "../../platform/with-resolvers.ts";

export class SharedRequest<Answer> {
  readonly #abandoned = new AbortController();
  readonly #answer = withResolvers<Answer>();
  #waiting = 0;

  get abandoned(): AbortSignal {
    return this.#abandoned.signal;
  }

  /** Settles as the request does, or rejects with the reason of `signal`. */
  async join(signal: AbortSignal): Promise<Answer> {
    this.#waiting += 1;
    try {
      return await abortable(this.#answer.promise, signal);
    } finally {
      if (--this.#waiting === 0 && signal.aborted) this.#abandoned.abort();
    }
  }

  /** Passes the outcome of `sending` to all that wait. The returned promise never rejects. */
  settleWith(sending: Promise<Answer>): Promise<void> {
    return sending.then(this.#answer.resolve, this.#answer.reject);
  }
}
