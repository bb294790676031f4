/**
 * Keeps an account for each client: its waiting requests, and how much of the leader's bandwidth and CPU it has used. A
 * client is identified by its reply subject without the last token, because a NATS client receives all its replies
 * under one prefix.
 */
import type { ClientUse, RecentClient, RecentClients } from "../../../operations/client-load.ts";
import { DEFAULT_NAMESPACE } from "../../../service/ports/store.ts";

/** The busiest clients are reported for the last complete period of this length. */
const PERIOD_MS = 10_000;
const REPORTED_CLIENTS_MAX = 5;
/** The list of recent clients must fit into one NATS message. */
const LISTED_CLIENTS_MAX = 500;
const LISTED_BYTES_MAX = 128 * 1024;

/** The fixed cost of a request, which is added to the bytes of the request and of its answer. */
export const REQUEST_COST = 128;

/**
 * Converts CPU time to cost, which is measured in bytes. One millisecond counts as the bytes that a link of 100 Mbit/s
 * carries in that time.
 */
export const COST_PER_MS = 12_500;

interface Totals {
  readonly requests: number;
  readonly bytes: number;
  readonly cpuMs: number;
}

const NOTHING: Totals = { requests: 0, bytes: 0, cpuMs: 0 };

export class ClientAccount {
  readonly id: string;
  readonly namespace: string;
  /** The name that the client has sent, or null. */
  name: string | null = null;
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
  /** The id of the lease that the client took or renewed most recently, or null. */
  leaseId: string | null = null;
  /** The leader paces the client's live queries by these reads (`coordinator/machine-observers.ts`). */
  readonly repeatedReads = { costMs: 0, lastAtMs: Number.NEGATIVE_INFINITY };
  /** The number of requests in the current period. `bytes` and `cpuMs` cover the same period. */
  requests = 0;
  bytes = 0;
  cpuMs = 0;
  /** The same for the period before, if that is recent. */
  previous = NOTHING;

  constructor(id: string, namespace = DEFAULT_NAMESPACE) {
    this.id = id;
    this.namespace = namespace;
  }
}

const costOf = ({ requests, bytes, cpuMs }: Totals): number => requests * REQUEST_COST + bytes + cpuMs * COST_PER_MS;

const useOf = ({ id, name }: ClientAccount, { requests, bytes, cpuMs }: Totals, seconds: number): ClientUse => ({
  client: id,
  ...(name !== null && { name }),
  requestsPerSecond: requests / seconds,
  bytesPerSecond: bytes / seconds,
  cpuRatio: cpuMs / 1000 / seconds,
});

const recentTotals = ({ requests, bytes, cpuMs, previous }: ClientAccount): Totals => ({
  requests: requests + previous.requests,
  bytes: bytes + previous.bytes,
  cpuMs: cpuMs + previous.cpuMs,
});

export class ClientAccounts {
  readonly #accounts = new Map<string, ClientAccount>();
  /** The accounts that have sent a command in this period or the one before, by its session. */
  #bySession = new Map<number, ClientAccount>();
  #bySessionBefore = new Map<number, ClientAccount>();
  #periodStartMs: number;
  /** The time from which `previous` and the current totals of the accounts count. */
  #recentFromMs: number;
  #busiest: readonly ClientUse[] = [];
  /** The use in the last complete period, by namespace and lease. */
  #byLease = new Map<string, ClientUse>();

  constructor(nowMs: number) {
    this.#periodStartMs = nowMs;
    this.#recentFromMs = nowMs;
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

  /** Notes who has sent a command, because the state machine knows only the command's session. */
  noteSession(sessionId: number, account: ClientAccount): void {
    this.#bySession.set(sessionId, account);
  }

  /** Adds the time of a typed command to the account that has sent it. */
  chargeSession(sessionId: number, tookMs: number): void {
    const account = this.#bySession.get(sessionId) ?? this.#bySessionBefore.get(sessionId);
    if (account !== undefined) account.cpuMs += tookMs;
  }

  /** Lists the clients of the current period and the one before, in one namespace or in all. */
  recent(namespace: string | null, nowMs: number): RecentClients {
    this.#endPeriodIfDue(nowMs);
    // In a period that has only just begun, a single request would look like a high rate.
    const seconds = Math.max(1, (nowMs - this.#recentFromMs) / 1000);
    const active = [...this.#accounts.values()]
      .filter((account) => namespace === null || account.namespace === namespace)
      .map((account) => ({ account, totals: recentTotals(account) }))
      .filter(({ totals }) => costOf(totals) > 0)
      .sort((a, b) => costOf(b.totals) - costOf(a.totals));
    const items: RecentClient[] = [];
    let bytes = 0;
    for (const { account, totals } of active.slice(0, LISTED_CLIENTS_MAX)) {
      const item = { ...useOf(account, totals, seconds), namespace: account.namespace, leaseId: account.leaseId };
      bytes += Buffer.byteLength(JSON.stringify(item));
      if (bytes > LISTED_BYTES_MAX) break;
      items.push(item);
    }
    return { items, count: active.length };
  }

  /** Returns the clients that have cost most, the busiest first. */
  busiest(nowMs: number): readonly ClientUse[] {
    this.#endPeriodIfDue(nowMs);
    return this.#busiest;
  }

  /**
   * Returns the use of the client that holds a lease. Returns null unless that client was active in the last complete
   * period, and had taken or renewed the lease by its end.
   */
  useOfLease(namespace: string, leaseId: string, nowMs: number): ClientUse | null {
    this.#endPeriodIfDue(nowMs);
    return this.#byLease.get(`${namespace} ${leaseId}`) ?? null;
  }

  #endPeriodIfDue(nowMs: number): void {
    if (nowMs - this.#periodStartMs < PERIOD_MS) return;
    const seconds = (nowMs - this.#periodStartMs) / 1000;
    // Any request would have ended the period when it was due, so all those of an overlong period are old.
    const isRecent = nowMs - this.#periodStartMs < 2 * PERIOD_MS;
    this.#recentFromMs = isRecent ? this.#periodStartMs : nowMs;
    this.#periodStartMs = nowMs;
    this.#bySessionBefore = this.#bySession;
    this.#bySession = new Map();
    const active = [...this.#accounts.values()].filter((account) => costOf(account) > 0);
    const useInPeriod = (account: ClientAccount): ClientUse => useOf(account, account, seconds);
    this.#busiest = active
      .sort((a, b) => costOf(b) - costOf(a))
      .slice(0, REPORTED_CLIENTS_MAX)
      .map(useInPeriod);
    const renewing = active.filter(({ leaseId }) => leaseId !== null);
    this.#byLease = new Map(renewing.map((each) => [`${each.namespace} ${each.leaseId}`, useInPeriod(each)]));
    for (const account of this.#accounts.values()) {
      const { id, requests, bytes, cpuMs, waitingReads, queuedCommandCost, admittedCommandCost } = account;
      if (costOf(account) + waitingReads + queuedCommandCost + admittedCommandCost === 0) this.#accounts.delete(id);
      account.previous = isRecent ? { requests, bytes, cpuMs } : NOTHING;
      account.requests = account.bytes = account.cpuMs = 0;
    }
  }
}
