/** The broker's statistics. The counters start at zero when the broker starts, and only grow. */
export interface BrokerCounters {
  /** The number of accepted connections. */
  accepted: number;
  messagesIn: number;
  /** Counts payloads and headers, but not control lines. */
  bytesIn: number;
  /** Counts a message once for each receiver. */
  messagesOut: number;
  bytesOut: number;
  slowConsumers: number;
  staleConnections: number;
  /** The number of connections that were closed because their input could not be parsed. */
  protocolErrors: number;
  permissionViolations: number;
  /** The number of publications that were answered with a 503. */
  noResponders: number;
}

export interface BrokerStats extends Readonly<BrokerCounters> {
  /** This field and the following ones are current values, not totals. */
  readonly connections: number;
  readonly subscriptions: number;
  /** The output that the operating system has not accepted yet. */
  readonly pendingBytes: number;
  /** The memory held for incomplete messages and control lines. */
  readonly heldBytes: number;
  readonly matchCacheEntries: number;
}

export const newCounters = (): BrokerCounters => ({
  accepted: 0,
  messagesIn: 0,
  bytesIn: 0,
  messagesOut: 0,
  bytesOut: 0,
  slowConsumers: 0,
  staleConnections: 0,
  protocolErrors: 0,
  permissionViolations: 0,
  noResponders: 0,
});
