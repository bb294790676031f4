/**
 * The part of a NATS client's connection that a node uses. It names no package, so that users need
 * only the one they chose.
 */

/**
 * A connection that the application owns, made with `nats` 2.x or `@nats-io/transport-node` 3.x. A node uses
 * it and leaves it open. The connection's own options decide how it reconnects, and its `inboxPrefix`
 * applies to the node's inboxes.
 *
 * @example
 * import { connect } from "@nats-io/transport-node";
 * const connection = await connect({ servers: "127.0.0.1:4222", maxReconnectAttempts: -1 });
 * const node = await startNode({
 *   cluster: { name: "jobs", size: 3 }, dataDir: "n1", thread: "same", nats: { connection }
 * });
 */
export interface NatsClientConnection {
  readonly info?: NatsServerInfo | undefined;
  publish(subject: string, payload?: Uint8Array, options?: { reply?: string }): void;
  subscribe(
    subject: string,
    options?: { queue?: string; callback?: (error: Error | null, message: NatsMessage) => void },
  ): NatsSubscription;
  flush(): Promise<void>;
  status(): AsyncIterable<{ readonly type: string }>;
  closed(): Promise<unknown>;
  isClosed(): boolean;
  isDraining(): boolean;
  getServer(): string;
}

/** Fields of the server's INFO message. */
export interface NatsServerInfo {
  readonly server_id: string;
  readonly client_id: number;
  readonly max_payload: number;
  /** The addresses of the servers in the NATS cluster, as host:port. */
  readonly connect_urls?: readonly string[];
  /** The server is in lame duck mode: it will soon close its connections and shut down. */
  readonly ldm?: boolean;
}

export interface NatsMessage {
  readonly subject: string;
  readonly data: Uint8Array;
  readonly reply?: string;
  readonly headers?: { readonly code: number };
}

export interface NatsSubscription {
  unsubscribe(): void;
  drain(): Promise<void>;
  isClosed(): boolean;
}
