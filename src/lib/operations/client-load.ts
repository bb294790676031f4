/** What a leader reports about the load of its clients. */

/** What one client has used of the leader recently. */
export interface ClientUse {
  /** The prefix of the client's reply subjects. */
  readonly client: string;
  /** The client's `name`. Absent if it has sent none, or connects from another NATS account. */
  readonly name?: string;
  readonly requestsPerSecond: number;
  /** The bytes of requests and answers. */
  readonly bytesPerSecond: number;
  /**
   * The share of the leader's elapsed time that went into the client's reads and typed commands. It includes waiting
   * for a core.
   */
  readonly cpuRatio: number;
}

/** A client that has used the leader in the last 10 to 20 seconds. */
export interface RecentClient extends ClientUse {
  readonly namespace: string;
  /** The lease that the client was last seen to take or renew, or null. It may have ended since. */
  readonly leaseId: string | null;
}

/** The clients that have used the leader lately. */
export interface RecentClients {
  /** The busiest clients, the busiest first. There are at most 500, and fewer if their names are very long. */
  readonly items: readonly RecentClient[];
  /** The number of all such clients, including those that are not listed. */
  readonly count: number;
}

export interface ClientLoad {
  /** The requests that wait in the fair queue. */
  readonly queued: { readonly commands: number; readonly reads: number; readonly claims: number };
  /** The total of requests that were refused because too many were waiting, or because they had waited too long. */
  readonly refused: number;
  /** The five busiest clients of the last ten seconds or so, the busiest first. */
  readonly busiest: readonly ClientUse[];
  /**
   * A subject of the namespaces to which NATS does not let this node subscribe. While it is
   * present, no namespace is served.
   */
  readonly namespacesRefused?: string;
}
