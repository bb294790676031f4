/** What a leader reports about the load of its clients. */

/** What one client has used of the leader recently. */
export interface ClientUse {
  /** The prefix of the client's reply subjects. */
  readonly client: string;
  readonly requestsPerSecond: number;
  /** The bytes of requests and answers. */
  readonly bytesPerSecond: number;
  /** The share of the leader's elapsed time that went into the client's reads. It includes waiting for a core. */
  readonly cpuRatio: number;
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
