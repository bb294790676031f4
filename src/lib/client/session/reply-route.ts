/**
 * Finds out whether several replies to one request reach the client. Streams and batches need that, but a service
 * export between two NATS accounts carries only one reply by default. As a test, the leader answers the discovery
 * request of a client in another account twice.
 *
 * If a client has missed that test and only one reply gets through, the client loses a reply sooner or later. That
 * request times out, and the timeout repeats the discovery.
 */
import { importedReplyIn } from "../../wire/listener-events.ts";

export class ReplyRoute {
  /** Is called at most once, when it is clear that the second reply has not arrived. */
  onSingleReplies: (() => void) | null = null;
  #carriesMany = true;

  get carriesMany(): boolean {
    return this.#carriesMany;
  }

  /** Handles the first answer to a discovery request, and returns whether it comes from another account. */
  discovered(bytes: Uint8Array): boolean {
    const reply = importedReplyIn(bytes);
    this.#carriesMany = reply !== 1;
    return reply !== 0;
  }

  /** Handles a reply to a request that has already settled. It may be the second answer to a discovery request. */
  receivedLate(bytes: Uint8Array): void {
    const reply = importedReplyIn(bytes);
    if (reply !== 0) this.#carriesMany = reply !== 1;
  }

  /**
   * Notes the answer to an ordinary request. The leader sent it after both answers to the discovery, so a second answer
   * that is still missing will not come.
   */
  answered(): void {
    if (this.#carriesMany) return;
    this.onSingleReplies?.();
    this.onSingleReplies = null;
  }
}
