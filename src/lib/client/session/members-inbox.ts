/**
 * Chooses the inbox for the replies to requests about members. The operator's inbox is preferred, because clients of
 * the namespace `default` can read all of `_INBOX.>`. But NATS permissions that were written for version 0.1 do not
 * allow that inbox. A change of members is never sent twice, so a harmless status request tests the inbox first. A
 * connection that has its own inbox prefix keeps that prefix, and needs no test.
 */

import type { NatsLink } from "../../nats/link.ts";
import { operatorInbox, operatorRequest } from "../../nats/subjects.ts";
import { within } from "../../platform/deadline.ts";
import { withResolvers } from "../../platform/with-resolvers.ts";

export class MembersInbox {
  readonly #link: NatsLink;
  readonly #cluster: string;
  readonly #trialSubject: string;
  readonly #trials = new Set<() => void>();
  #isConfirmed = false;

  constructor(link: NatsLink, cluster: string) {
    this.#link = link;
    this.#cluster = cluster;
    this.#trialSubject = operatorRequest(cluster, "status", null);
    link.watch({
      onPublicationRefused: (subject) => {
        if (subject === this.#trialSubject) for (const refuse of this.#trials) refuse();
      },
    });
  }

  /**
   * Returns a function that creates the inboxes of one call. If the test gets no answer within `waitMs`, the operator's
   * inbox is still used, because silence does not show that it is forbidden.
   */
  async choose(waitMs: number): Promise<() => string> {
    const ofLink = (): string => this.#link.newInbox();
    const ofOperator = (): string => operatorInbox(this.#cluster, ofLink());
    const hasOwnPrefix = !ofLink().startsWith("_INBOX.");
    if (hasOwnPrefix) return ofLink;
    if (this.#isConfirmed) return ofOperator;
    const outcome = await this.#try(ofOperator(), waitMs);
    this.#isConfirmed ||= outcome === "answered";
    return outcome === "unavailable" ? ofLink : ofOperator;
  }

  async #try(inbox: string, waitMs: number): Promise<"answered" | "unavailable" | "late"> {
    const { promise: outcome, resolve: settle } = withResolvers<"answered" | "unavailable">();
    const refuse = (): void => settle("unavailable");
    const replies = this.#link.subscribe(
      inbox,
      (frame) => (frame.isNoResponders ? refuse() : settle("answered")),
      refuse,
    );
    this.#trials.add(refuse);
    try {
      if (!this.#link.publish(this.#trialSubject, new Uint8Array(), inbox)) refuse();
      return await within(outcome, waitMs);
    } finally {
      this.#trials.delete(refuse);
      replies.drain();
    }
  }

  /** Ends the waits of `choose`. */
  close(): void {
    for (const refuse of this.#trials) refuse();
  }
}
