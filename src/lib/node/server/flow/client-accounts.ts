/**
 * Keeps an account for each client: its waiting requests, and how much of the leader's bandwidth and CPU it has used. A
 * client is identified by its reply subject without the last token, because a NATS client receives all its replies
 * under one prefix.
 */
import type { ClientUse } from "../../../operations/client-load.ts";
import { DEFAULT_NAMESPACE } from "../../../service/ports/store.ts";

/** The busiest clients are reported for the last complete period of this length. */
const PERIOD_MS = 10_000;
const REPORTED_CLIENTS_MAX = 5;

/** The fixed cost of a request, which is added to the bytes of the request and of its answer. */
export const REQUEST_COST = 128;

/**
 * Converts CPU time to cost, which is measured in bytes. One millisecond counts as the bytes that a link of 100 Mbit/s
 * carries in that time.
 */
export const COST_PER_MS = 12_500;

export class ClientAccount {
  readonly id: string;
  readonly namespace: string;
  /**
   * The number of reads that have been neither served nor refused. A held read, which waits for a change, no longer
   * counts.
   */
  waitingReads = 0;
  /** The cost of the commands that wait in the fair queue. */
  queuedCommandCost = 0;
  /** The cost of the commands that were admitted and not answered. */
  admittedCommandCost = 0;
  /** For each session, the highest sequence that was admitted, until that command is answered. It reveals retries. */
  readonly admittedSequences = new Map<number, number>();
  /** The id of the lease that the client renewed most recently, or null. */
  leaseId: string | null = null;
  /** The leader paces the client's live queries by these reads (`coordinator/machine-observers.ts`). */
  readonly repeatedReads = { costMs: 0, lastAtMs: Number.NEGATIVE_INFINITY };
  /** The number of requests in the current period. `bytes` and `cpuMs` cover the same period. */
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

  /**
   * Returns the account for the reply subject `reply`, and creates it if necessary. `reply` must be an inbox of
   * `namespace`, so that no two namespaces share an account.
   */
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

  /**
   * Returns the use of the client that holds a lease. Returns null unless that client was active in the last complete
   * period, and had renewed the lease by its end.
   */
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
