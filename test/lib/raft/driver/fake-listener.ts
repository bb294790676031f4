/**
 * A fake of the node's subscription to client requests. The test sends requests through it, which throws while it is
 * closed.
 */
import {
  atOnce,
  type ClientListener,
  type ClientRequest,
  type ClientResponse,
  type OnRequest,
} from "../../../../src/lib/service/ports/client-listener.ts";

export class FakeListener implements ClientListener {
  /** The calls that the listener has received, in order. */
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

  /** Sends a request, and returns an array that collects its answers. */
  request(request: ClientRequest): ClientResponse[] {
    if (this.#onRequest === null) throw new Error("nobody is subscribed");
    const answers: ClientResponse[] = [];
    this.#onRequest(request, (response) => answers.push(response), atOnce);
    return answers;
  }
}
