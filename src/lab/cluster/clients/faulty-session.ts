/** Stands between a production client and its session, to take its lease away or to lose the outcome of a write. */

import { abortable } from "../../../lib/client/calls/signals.ts";
import { type Outcome, uncertain } from "../../../lib/client/session/attempts.ts";
import type { ProposalClient, StoreQueryOptions } from "../../../lib/client/session/session-client.ts";
import { GraftError } from "../../../lib/errors.ts";
import type { Target } from "../../../lib/raft/ports/client-listener.ts";
import type { LinkWatcher } from "../../../lib/raft/ports/nats-link.ts";
import { isKvFormat } from "../../../lib/raft/ports/store.ts";
import type { ClientProposal } from "../../../lib/wire/proposal.ts";
import { extendedCommands, storeQueries } from "../../../lib/wire/store-codec.ts";

export interface FaultySessionDeps {
  readonly inner: ProposalClient;
  /** Ends a lease in the cluster, even if the client is cut off. */
  readonly revoke: (leaseId: string) => Promise<void>;
  /** Returns whether the next write, which must fail, is executed. Returns undefined if it must not fail. */
  readonly takeWriteFault: () => boolean | undefined;
}

const RENEWED: Outcome = { index: 0, result: new Uint8Array() };

export class FaultySession implements ProposalClient {
  /** The client ends its lease when these are told that the connection has ended. */
  readonly watchers: LinkWatcher[] = [];
  readonly #deps: FaultySessionDeps;
  /** The latest lease that the client has requested. */
  #lease: { readonly id: string; readonly answered: Promise<unknown> } | null = null;
  /** During a pause, the lease whose end is hidden from the client, and the answers that wait for the end of the pause. */
  #paused: { readonly leaseId: string | null; readonly waiting: (() => void)[] } | null = null;

  constructor(deps: FaultySessionDeps) {
    this.#deps = deps;
  }

  /** The client learns of the loss before the cluster can grant its claims to another. */
  async expire(): Promise<void> {
    const revoked = this.#revoke();
    this.#reportLoss();
    await revoked;
  }

  async pause(): Promise<void> {
    if (this.#paused !== null) return;
    this.#paused = { leaseId: this.#lease?.id ?? null, waiting: [] };
    await this.#revoke();
  }

  resume(): void {
    if (this.#paused === null) return;
    const { leaseId, waiting } = this.#paused;
    this.#paused = null;
    if (leaseId === this.#lease?.id) this.#reportLoss();
    for (const answer of waiting) answer();
  }

  readonly query: ProposalClient["query"] = (...call) => this.#deps.inner.query(...call);

  readonly execute: ProposalClient["execute"] = (...call) => this.#write(() => this.#deps.inner.execute(...call));

  submit(proposal: ClientProposal, target: Target = "machine", signal?: AbortSignal): Promise<Outcome> {
    const send = (): Promise<Outcome> => this.#deps.inner.submit(proposal, target, signal);
    if (target === "machine" || isKvFormat(proposal.command)) return this.#write(send);
    const command = extendedCommands.decode(proposal.command);
    if (command?.transaction || command?.increment || command?.deletePrefix) return this.#write(send);
    const outcome = send();
    if (command?.grantLease) this.#lease = { id: command.grantLease.id, answered: outcome.catch(() => undefined) };
    return outcome;
  }

  /** The pause may have begun while the query was under way, so only the answer is changed. */
  async queryStore(bytes: Uint8Array, options?: StoreQueryOptions): Promise<Outcome> {
    const query = storeQueries.decode(bytes);
    const deliver = options?.onPush;
    // A grant that is pushed during a pause counts as lost, so the client asks for it again.
    const onPush = deliver && ((push: Outcome) => (this.#paused === null || !query?.awaitClaim) && deliver(push));
    const outcome = await this.#deps.inner.queryStore(bytes, { ...options, onPush });
    const paused = this.#paused;
    if (paused === null) return outcome;
    if (query?.renewLease?.lease?.id === paused.leaseId) return RENEWED;
    if (query?.awaitClaim)
      await abortable(new Promise<void>((resolve) => paused.waiting.push(resolve)), options?.signal);
    return outcome;
  }

  async #write(send: () => Promise<Outcome>): Promise<Outcome> {
    const executed = this.#deps.takeWriteFault();
    if (executed === undefined) return await send();
    if (executed) await send();
    throw uncertain("failNextWrite has lost the answer");
  }

  async #revoke(): Promise<void> {
    if (this.#lease === null) return;
    const { id, answered } = this.#lease;
    await answered;
    await this.#deps.revoke(id);
  }

  #reportLoss(): void {
    const error = new GraftError("LEASE_EXPIRED", "the client's lease has ended");
    for (const watcher of this.watchers) watcher.onEnded?.(error);
  }
}
