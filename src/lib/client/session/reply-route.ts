/**
 * Finds out whether several replies to one request reach the client. Streams and batches need that, but a service export between two
 * NATS accounts carries only one by default. The leader therefore answers the discovery request of such a client twice.
 *
 * A client that has missed those answers loses a reply sooner or later. That request times out, which repeats the discovery.
 */
import { importedReplyIn } from "../../wire/listener-events.ts";

export class ReplyRoute {
  /** Is called at most once, when a second reply has failed to arrive. */
  onSingleReplies: (() => void) | null = null;
  #carriesMany = true;

  get carriesMany(): boolean {
    return this.#carriesMany;
  }

  /** Takes the first answer to a discovery request, and returns whether it comes from another account. */
  discovered(bytes: Uint8Array): boolean {
    const reply = importedReplyIn(bytes);
    this.#carriesMany = reply !== 1;
    return reply !== 0;
  }

  /** Takes a reply to a request that has already settled. */
  receivedLate(bytes: Uint8Array): void {
    const reply = importedReplyIn(bytes);
    if (reply !== 0) this.#carriesMany = reply !== 1;
  }

  /** Notes the answer to an ordinary request. It was sent after both answers to the discovery. */
  answered(): void {
    if (this.#carriesMany) return;
    this.onSingleReplies?.();
    this.onSingleReplies = null;
  }
}
