/**
 * Stands between a production client and its session, to take its lease away or to lose the outcome of a write.
 *
 * During a pause, the application's own calls are answered, so that its work can try a late write. All that the
 * client would learn in the background waits until the pause ends: pushes, the answers to held reads, and those
 * to schedules and shards.
 */

import { JOBS_PREFIX } from "../../../lib/client/jobs/records.ts";
import { type Outcome, uncertain } from "../../../lib/client/session/attempts.ts";
import type { ProposalClient, StoreQueryOptions } from "../../../lib/client/session/session-client.ts";
import { GraftError } from "../../../lib/errors.ts";
import type { LinkWatcher } from "../../../lib/nats/link.ts";
import { abortable } from "../../../lib/platform/signals.ts";
import type { Target } from "../../../lib/service/ports/client-listener.ts";
import type { ClientProposal } from "../../../lib/wire/proposal.ts";
import { extendedCommands, storeQueries } from "../../../lib/wire/store-codec.ts";
import { type ClientWrite, machineWriteOf, storeWriteOf, type WriteFault } from "./failing-writes.ts";

export interface FaultySessionDeps {
  readonly inner: ProposalClient;
  /** Ends a lease in the cluster, even if the client is cut off. */
  readonly revoke: (leaseId: string) => Promise<void>;
  /** Returns null if the write must not fail. */
  readonly takeWriteFault: (decode: () => ClientWrite) => WriteFault | null;
}

const RENEWED: Outcome = { index: 0, result: new Uint8Array() };

/** Every format of a request holds its keys and the names of its claims as plain text. */
const concernsJobs = (request: Uint8Array): boolean => Buffer.from(request).includes(JOBS_PREFIX);

export class FaultySession implements ProposalClient {
  readonly namespace: string;
  /** The client ends its lease when these are told that the connection has ended. */
  readonly watchers: LinkWatcher[] = [];
  readonly #deps: FaultySessionDeps;
  /** The latest lease that the client has requested. */
  #lease: { readonly id: string; readonly answered: Promise<unknown> } | null = null;
  /**
   * During a pause, the lease whose end is hidden from the client, and the answers that wait for the end of the pause.
   */
  #paused: { readonly leaseId: string | null; readonly waiting: (() => void)[] } | null = null;

  constructor(deps: FaultySessionDeps) {
    this.namespace = deps.inner.namespace;
    this.#deps = deps;
  }

  /** The client learns of the loss before the cluster can grant its claims to another. */
  async expire(): Promise<void> {
    const revoked = this.#revoke();
    this.#reportLoss();
    await revoked;
  }

  /** A client that is paused already may have obtained a new lease, which ends too. */
  async pause(): Promise<void> {
    this.#paused = { leaseId: this.#lease?.id ?? null, waiting: this.#paused?.waiting ?? [] };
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

  readonly execute: ProposalClient["execute"] = (command, options) =>
    this.#write(
      () => machineWriteOf(command),
      () => this.#deps.inner.execute(command, options),
    );

  submit(proposal: ClientProposal, target: Target = "machine", signal?: AbortSignal): Promise<Outcome> {
    const send = (): Promise<Outcome> => this.#deps.inner.submit(proposal, target, signal);
    if (target === "machine") return this.#write(() => machineWriteOf(proposal.command), send);
    // Schedules and shards write records of their own. `failNextWrite` never hits those writes.
    if (concernsJobs(proposal.command)) return send().finally(() => this.#resumed(signal));
    const write = storeWriteOf(proposal.command);
    if (write !== null) return this.#write(() => write, send);
    const command = extendedCommands.decode(proposal.command);
    // A client that closes waits for the answers to its commands.
    if (command?.revokeLease) this.resume();
    const outcome = send();
    if (command?.grantLease) this.#lease = { id: command.grantLease.id, answered: outcome.catch(() => undefined) };
    return outcome;
  }

  /** The pause may have begun while the query was under way, so only the answer is changed. */
  async queryStore(bytes: Uint8Array, options?: StoreQueryOptions): Promise<Outcome> {
    const deliver = options?.onPush;
    const onPush = deliver && ((push: Outcome) => this.#whenAwake(() => deliver(push)));
    const answer = this.#deps.inner.queryStore(bytes, { ...options, onPush });
    if (options?.waitMs || concernsJobs(bytes)) return await answer.finally(() => this.#resumed(options?.signal));
    const outcome = await answer;
    const isHidden =
      this.#paused !== null && storeQueries.decode(bytes)?.renewLease?.lease?.id === this.#paused.leaseId;
    return isHidden ? RENEWED : outcome;
  }

  #whenAwake(deliver: () => boolean): boolean {
    if (this.#paused === null) return deliver();
    this.#paused.waiting.push(deliver);
    return true;
  }

  async #resumed(signal: AbortSignal | undefined): Promise<void> {
    const paused = this.#paused;
    if (paused !== null) await abortable(new Promise<void>((resolve) => paused.waiting.push(resolve)), signal);
  }

  async #write(decode: () => ClientWrite, send: () => Promise<Outcome>): Promise<Outcome> {
    const fault = this.#deps.takeWriteFault(decode);
    if (fault === null) return await send();
    if (fault.executed) await send();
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
