/**
 * Chooses the inbox for the replies to requests about members. A change of members is never sent twice, so the inbox is
 * tested first. Concurrent calls share that test.
 *
 * - A connection that has its own inbox prefix keeps that prefix. If NATS forbids it, the operator's inbox is used.
 * - Any other connection prefers the operator's inbox, because clients of the namespace `default` can read all of
 *   `_INBOX.>`. But NATS permissions that were written for version 0.1 do not allow that inbox, so a harmless status
 *   request shows whether it works.
 */

import type { NatsLink } from "../../nats/link.ts";
import { awaitRefusals } from "../../nats/refusals.ts";
import { operatorInbox, operatorRequest } from "../../nats/subjects.ts";
import { within } from "../../platform/deadline.ts";
import { SharedCall } from "../../platform/shared-call.ts";
import { withResolvers } from "../../platform/with-resolvers.ts";

type NewInbox = () => string;
type Outcome = "works" | "unavailable" | "late";

export class MembersInbox {
  readonly #link: NatsLink;
  readonly #cluster: string;
  readonly #statusSubject: string;
  readonly #choice = new SharedCall<NewInbox>();
  #confirmed: NewInbox | null = null;
  /** Settles the latest test. */
  #settle: (outcome: Outcome) => void = () => undefined;
  #isClosed = false;

  constructor(link: NatsLink, cluster: string) {
    this.#link = link;
    this.#cluster = cluster;
    this.#statusSubject = operatorRequest(cluster, "status", null);
    link.watch({
      onPublicationRefused: (subject) => {
        if (subject === this.#statusSubject) this.#settle("unavailable");
      },
    });
  }

  /**
   * Returns a function that creates the inboxes of one call. An inbox whose test gets no answer within `waitMs` is
   * still used, because silence does not show that it is forbidden.
   */
  async choose(waitMs: number): Promise<NewInbox> {
    return this.#confirmed ?? this.#choice.join(() => this.#choose(waitMs));
  }

  /** Ends the waits of `choose`. */
  close(): void {
    this.#isClosed = true;
    this.#settle("unavailable");
  }

  async #choose(waitMs: number): Promise<NewInbox> {
    const ofLink: NewInbox = () => this.#link.newInbox();
    const ofOperator: NewInbox = () => operatorInbox(this.#cluster, ofLink());
    const hasOwnPrefix = !ofLink().startsWith("_INBOX.");
    if (hasOwnPrefix) return (await this.#mayUse(ofLink, waitMs, () => this.#testSubscription())) ? ofLink : ofOperator;
    return (await this.#mayUse(ofOperator, waitMs, (inbox) => this.#testReplies(inbox))) ? ofOperator : ofLink;
  }

  async #mayUse(newInbox: NewInbox, waitMs: number, startTest: (inbox: string) => void): Promise<boolean> {
    if (this.#isClosed) return false;
    const { promise, resolve: settle } = withResolvers<Outcome>();
    this.#settle = settle;
    const inbox = newInbox();
    const replies = this.#link.subscribe(
      inbox,
      ({ isNoResponders }) => settle(isNoResponders ? "unavailable" : "works"),
      () => settle("unavailable"),
    );
    try {
      startTest(inbox);
      const outcome = await within(promise, waitMs);
      if (outcome === "works") this.#confirmed = newInbox;
      return outcome !== "unavailable";
    } finally {
      replies.drain();
    }
  }

  #testSubscription(): void {
    const settle = this.#settle;
    void awaitRefusals(this.#link).then((isComplete) => settle(isComplete ? "works" : "late"));
  }

  #testReplies(inbox: string): void {
    if (!this.#link.publish(this.#statusSubject, new Uint8Array(), inbox)) this.#settle("unavailable");
  }
}
