/**
 * Runs commands concurrently over several sessions on one connection. Each command has a session to itself while it is
 * in flight, so it is executed exactly once (see `session-client.ts`). Concurrent commands may be executed in any
 * order. This serves the option `concurrency`, which is needed only below feature level 2.
 */
import type { Consistency, Target } from "../../raft/ports/client-listener.ts";
import { DEFAULT_NAMESPACE } from "../../raft/ports/store.ts";
import { proposalOf } from "../../wire/client-codec.ts";
import type { ClientProposal } from "../../wire/proposal.ts";
import { type CallOptions, onlySignalIn } from "./arguments.ts";
import {
  type Outcome,
  type ProposalClient,
  SessionClient,
  type SessionClientDeps,
  type StoreQueryOptions,
} from "./session-client.ts";

interface Slot {
  readonly client: SessionClient;
  /** The number of unsettled commands in this session. */
  inFlight: number;
}

export class SessionPool implements ProposalClient {
  readonly namespace: string;
  readonly #deps: SessionClientDeps;
  readonly #sessionsMax: number;
  /** Sessions are opened on demand, because each costs a log entry and a place in the cluster's session table. */
  readonly #slots: Slot[] = [];

  /** `sessionsMax` must be at least 1. */
  constructor(deps: SessionClientDeps, sessionsMax: number) {
    this.namespace = deps.transport.namespace ?? DEFAULT_NAMESPACE;
    this.#deps = deps;
    this.#sessionsMax = sessionsMax;
  }

  async execute(command: Uint8Array, options?: CallOptions): Promise<Outcome> {
    return this.submit(proposalOf(command), "machine", onlySignalIn("execute", options));
  }

  async submit(proposal: ClientProposal, target?: Target, signal?: AbortSignal): Promise<Outcome> {
    const slot = this.#leastBusy();
    slot.inFlight += 1;
    try {
      return await slot.client.submit(proposal, target, signal);
    } finally {
      slot.inFlight -= 1;
    }
  }

  query(query: Uint8Array, consistency: Consistency, options?: CallOptions): Promise<Outcome> {
    return (this.#slots[0] ?? this.#open()).client.query(query, consistency, options);
  }

  queryStore(query: Uint8Array, options?: StoreQueryOptions): Promise<Outcome> {
    return (this.#slots[0] ?? this.#open()).client.queryStore(query, options);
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
