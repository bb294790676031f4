/**
 * Keeps an account for each client: what waits for it, and how much of the leader it has used. A client is a reply subject without
 * its last token, because a NATS client receives all its replies under one prefix.
 */
import type { ClientUse } from "../../../raft/ports/client-load.ts";
import { DEFAULT_NAMESPACE } from "../../../raft/ports/store.ts";

/** The busiest clients are reported for the last complete period of this length. */
const PERIOD_MS = 10_000;
const REPORTED_CLIENTS_MAX = 5;

/** Every request costs this much besides its bytes and those of its answer. */
export const REQUEST_COST = 128;

/** Costs are measured in bytes. A millisecond of CPU time counts as much as a millisecond on a line of 100 Mbit/s. */
export const COST_PER_MS = 12_500;

export class ClientAccount {
  readonly id: string;
  readonly namespace: string;
  /** The reads that have been neither served nor refused. A read that is held until a change no longer counts. */
  waitingReads = 0;
  /** The cost of the commands that wait in the fair queue. */
  queuedCommandCost = 0;
  /** The cost of the commands that were admitted and not answered. */
  admittedCommandCost = 0;
  /** The highest admitted sequence of each session, until that command is answered. */
  readonly admittedSequences = new Map<number, number>();
  /** The lease that the client has renewed last, or null. */
  leaseId: string | null = null;
  /** The use in the current period. */
  requests = 0;
  bytes = 0;
  cpuMs = 0;

  constructor(id: string, namespace = DEFAULT_NAMESPACE) {
    this.id = id;
    this.namespace = namespace;
  }
}

const costOf = ({ requests, bytes, cpuMs }: ClientAccount): number =>
  requests * REQUEST_COST + bytes + cpuMs * COST_PER_MS;

export class ClientAccounts {
  readonly #accounts = new Map<string, ClientAccount>();
  #periodStartMs: number;
  #busiest: readonly ClientUse[] = [];
  /** The use in the last complete period, by namespace and lease. */
  #byLease = new Map<string, ClientUse>();

  constructor(nowMs: number) {
    this.#periodStartMs = nowMs;
  }

  /** `reply` must be an inbox of `namespace`, so no two namespaces share an account. */
  of(reply: string, nowMs: number, namespace = DEFAULT_NAMESPACE): ClientAccount {
    this.#endPeriodIfDue(nowMs);
    const id = reply.slice(0, Math.max(0, reply.lastIndexOf(".")));
    let account = this.#accounts.get(id);
    if (account === undefined) {
      account = new ClientAccount(id, namespace);
      this.#accounts.set(id, account);
    }
    return account;
  }

  /** Returns the clients that have cost most, the busiest first. */
  busiest(nowMs: number): readonly ClientUse[] {
    this.#endPeriodIfDue(nowMs);
    return this.#busiest;
  }

  /** Returns null unless the lease's client was active in the last complete period, and had renewed the lease by then. */
  useOfLease(namespace: string, leaseId: string, nowMs: number): ClientUse | null {
    this.#endPeriodIfDue(nowMs);
    return this.#byLease.get(`${namespace} ${leaseId}`) ?? null;
  }

  #endPeriodIfDue(nowMs: number): void {
    if (nowMs - this.#periodStartMs < PERIOD_MS) return;
    const seconds = (nowMs - this.#periodStartMs) / 1000;
    this.#periodStartMs = nowMs;
    const active = [...this.#accounts.values()].filter((account) => costOf(account) > 0);
    const useOf = ({ id, requests, bytes, cpuMs }: ClientAccount): ClientUse => ({
      client: id,
      requestsPerSecond: requests / seconds,
      bytesPerSecond: bytes / seconds,
      cpuRatio: cpuMs / 1000 / seconds,
    });
    this.#busiest = active
      .sort((a, b) => costOf(b) - costOf(a))
      .slice(0, REPORTED_CLIENTS_MAX)
      .map(useOf);
    const renewing = active.filter(({ leaseId }) => leaseId !== null);
    this.#byLease = new Map(renewing.map((account) => [`${account.namespace} ${account.leaseId}`, useOf(account)]));
    for (const account of this.#accounts.values()) {
      const { id, waitingReads, queuedCommandCost, admittedCommandCost } = account;
      if (costOf(account) + waitingReads + queuedCommandCost + admittedCommandCost === 0) this.#accounts.delete(id);
      account.requests = account.bytes = account.cpuMs = 0;
    }
  }
}
