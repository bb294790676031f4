/**
 * Several sessions over one connection, for callers that want several commands under way at once. Law: each command has a
 * session for itself while it is under way, so each is executed once (`session-client`). Of two commands of which the second
 * is asked for before the first is answered, either may be executed first.
 */
import type { Consistency } from "../ports/client-listener.ts";
import { proposalOf } from "../wire/client-codec.ts";
import type { ClientProposal } from "../wire/proposal.ts";
import { type Outcome, type ProposalClient, SessionClient, type SessionClientDeps } from "./session-client.ts";

interface Slot {
  readonly client: SessionClient;
  /** Commands that were given to it and are not settled. */
  inFlight: number;
}

export class SessionPool implements ProposalClient {
  readonly #deps: SessionClientDeps;
  readonly #sessionsMax: number;
  /** One at first: a session costs an entry of the log, and a place among those that the cluster keeps. */
  readonly #slots: Slot[] = [];

  /** `sessionsMax`: at least 1. */
  constructor(deps: SessionClientDeps, sessionsMax: number) {
    this.#deps = deps;
    this.#sessionsMax = sessionsMax;
  }

  async execute(command: Uint8Array): Promise<Outcome> {
    return this.submit(proposalOf(command));
  }

  async submit(proposal: ClientProposal): Promise<Outcome> {
    const slot = this.#leastBusy();
    slot.inFlight += 1;
    try {
      return await slot.client.submit(proposal);
    } finally {
      slot.inFlight -= 1;
    }
  }

  query(query: Uint8Array, consistency: Consistency): Promise<Outcome> {
    return (this.#slots[0] ?? this.#open()).client.query(query, consistency);
  }

  #leastBusy(): Slot {
    let least: Slot | null = null;
    for (const slot of this.#slots) {
      if (slot.inFlight === 0) return slot;
      if (least === null || slot.inFlight < least.inFlight) least = slot;
    }
    return least === null || this.#slots.length < this.#sessionsMax ? this.#open() : least;
  }

  #open(): Slot {
    const slot = { client: new SessionClient(this.#deps), inFlight: 0 };
    this.#slots.push(slot);
    return slot;
  }
}
