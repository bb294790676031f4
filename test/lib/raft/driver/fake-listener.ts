/** Where clients come in, in the hands of the test. Invariant: a request that comes while it is shut finds nobody. */
import {
  atOnce,
  type ClientListener,
  type ClientRequest,
  type ClientResponse,
  type OnRequest,
} from "../../../../src/lib/raft/ports/client-listener.ts";

export class FakeListener implements ClientListener {
  /** What was done to it, in order. */
  readonly journal: string[] = [];
  #onRequest: OnRequest | null = null;

  get isOpen(): boolean {
    return this.#onRequest !== null;
  }

  open(onRequest: OnRequest): void {
    this.journal.push("open");
    this.#onRequest = onRequest;
  }

  close(): void {
    this.journal.push("shut");
    this.#onRequest = null;
  }

  /** Gives back the answers as they come. */
  knock(request: ClientRequest): ClientResponse[] {
    if (this.#onRequest === null) throw new Error("nobody is subscribed");
    const answers: ClientResponse[] = [];
    this.#onRequest(request, (response) => answers.push(response), atOnce);
    return answers;
  }
}
