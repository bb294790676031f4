/**
 * The port to NATS. Transports, listeners and clients use it, whether a real connection or the simulator is behind it.
 */
import type { GraftError } from "../errors.ts";

/** How long to wait before retrying an operation that the server refused. */
export const RETRY_WAIT_MS = 3000;

/** Names a connection by the server id and the client id in the server's INFO. */
export const connectionName = (serverId: string, clientId: number): string => `${serverId}/${clientId}`;

/** Receives the status events of a link. Every handler is optional. */
export interface LinkWatcher {
  onDown?(reason: string): void;
  /** Follows `onDown` if the connection will never return, because the application that owns it has closed it. */
  onEnded?(error: GraftError): void;
  /** The link has reconnected. The server may not have processed the subscriptions yet. */
  onUp?(): void;
  /** The server refused a publication on `subject`. */
  onPublicationRefused?(subject: string, reason: string): void;
  /** The link is still down: a server answers again, but refuses the login. */
  onKeptOut?(reason: string): void;
}

/**
 * A message that arrives at a subscription. Its fields are read from the socket's buffer, which the next messages
 * overwrite. A caller must not keep the frame, and must copy the `bytes` that it keeps.
 */
export interface LinkFrame {
  readonly subject: string;
  readonly bytes: Uint8Array;
  /** The reply subject, or "" if there is none. */
  readonly reply: string;
  /** True for the server's own reply to a request that has no subscriber (status 503). */
  readonly isNoResponders: boolean;
}

export interface LinkSubscription {
  /**
   * Unsubscribes. Messages that the server sends before it processes the unsubscribe still arrive, so they can be
   * answered.
   */
  drain(): void;
}

/** A connection to NATS, independent of the client library behind it. */
export interface NatsLink {
  /** The server URLs, without credentials. */
  readonly servers: readonly string[];
  /** The host and port of the server that the link is connected to. A link without real servers omits this. */
  readonly server?: string | undefined;
  readonly isUp: boolean;
  /** The server's name for this connection (see `connectionName`), or "" if there is no connection. */
  readonly connection: string;
  /** The size of the largest publication that the server accepts. */
  readonly payloadBytesMax: number;
  /**
   * Returns false if the link is down; the message is then never sent. The link keeps a reference to `bytes` until they
   * are sent.
   */
  publish(subject: string, bytes: Uint8Array, reply?: string): boolean;
  /**
   * True if the link keeps no reference to the bytes of any publication. A link that cannot know
   * that omits this property.
   */
  readonly isDrained?: boolean;
  /**
   * Subscribes to `subject`. If the server forbids that, the link calls `onRefused`, retries later, and calls
   * `onRefused` after each further refusal. `queue` names a queue group, in which one subscriber receives each message.
   */
  subscribe(
    subject: string,
    onFrame: (frame: LinkFrame) => void,
    onRefused: (reason: string) => void,
    queue?: string,
  ): LinkSubscription;
  /** Returns a unique subject. The caller may append more tokens. */
  newInbox(): string;
  /**
   * Resolves when the server has read everything that was sent. If the connection ends first, the promise rejects or
   * never settles.
   */
  flush(): Promise<void>;
  /**
   * Works like `flush`, and also waits until watchers have received all refusals. A link that never refuses omits this
   * method.
   */
  taken?(): Promise<void>;
  /**
   * Replaces the connection, because a server reports its limits only to new connections. A link with fixed limits
   * omits this method.
   */
  renew?(): void;
  watch(watcher: LinkWatcher): void;
  /** Sends buffered messages and closes the link. Resolves within two seconds, whatever the state of the server. */
  close(): Promise<void>;
}
