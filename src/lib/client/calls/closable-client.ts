/** Passes a client's requests on until it is closed, and then waits for the commands that are still under way. */

import type { Clock } from "../../platform/clock.ts";
import { within } from "../../platform/deadline.ts";
import type { Target } from "../../service/ports/client-listener.ts";
import { proposalOf } from "../../wire/client-codec.ts";
import type { ClientProposal } from "../../wire/proposal.ts";
import type { CallOptions } from "../session/arguments.ts";
import type { ClusterTiming } from "../session/cluster-timing.ts";
import {
  CALL_TIMEOUT_MS,
  type Outcome,
  type ProposalClient,
  type StoreQueryOptions,
} from "../session/session-client.ts";

export class ClosableClient implements ProposalClient {
  readonly namespace: string;
  readonly #client: ProposalClient;
  readonly #clock: Clock;
  readonly #timing: ClusterTiming;
  #unsettledCommands = 0;
  /** Called when no command is left unsettled. */
  #onSettled = (): void => {};
  /** The number of commands that have succeeded. */
  #answers = 0;
  #closedBy: Error | null = null;

  constructor(client: ProposalClient, clock: Clock, timing: ClusterTiming) {
    this.namespace = client.namespace;
    this.#client = client;
    this.#clock = clock;
    this.#timing = timing;
  }

  async execute(command: Uint8Array, options?: CallOptions): Promise<Outcome> {
    return await this.submit(proposalOf(command), "machine", options?.signal);
  }

  async submit(proposal: ClientProposal, target?: Target, signal?: AbortSignal): Promise<Outcome> {
    this.#unsettledCommands += 1;
    try {
      const outcome = await this.#open.submit(proposal, target, signal);
      this.#answers += 1;
      return outcome;
    } finally {
      if (--this.#unsettledCommands === 0) this.#onSettled();
    }
  }

  async query(...call: Parameters<ProposalClient["query"]>): Promise<Outcome> {
    return await this.#open.query(...call);
  }

  async queryStore(query: Uint8Array, options?: StoreQueryOptions): Promise<Outcome> {
    return await this.#open.queryStore(query, options);
  }

  /**
   * Refuses further requests with `reason`. A long queue of commands is waited for as long as the
   * cluster keeps answering them.
   */
  async close(reason: Error): Promise<void> {
    this.#closedBy = reason;
    const settled = new Promise<void>((resolve) => {
      this.#onSettled = resolve;
      if (this.#unsettledCommands === 0) resolve();
    });
    for (let answers = -1; answers < this.#answers; ) {
      answers = this.#answers;
      if ((await within(settled, this.#timing.scaled(CALL_TIMEOUT_MS), this.#clock)) !== "late") break;
    }
  }

  get #open(): ProposalClient {
    if (this.#closedBy !== null) throw this.#closedBy;
    return this.#client;
  }
}
