/**
 * A link over connections that the library opens. It replaces a connection that is lost or silent, or whose server is
 * in lame duck mode.
 *
 * Invariant: one connection is in use at a time, and watchers receive `onDown` and `onUp` between two connections. So
 * no message is delivered twice, and a leader steps down before the other nodes can learn that its connection has
 * ended.
 */

import { realClock } from "../platform/real-clock.ts";
import { ClientLink } from "./client-link.ts";
import type { Dialer } from "./dialer.ts";
import { LivenessMonitor } from "./liveness.ts";
import type { OwnConnection } from "./login.ts";

export interface OwnLinkOptions {
  /** URLs without credentials. */
  readonly servers: readonly string[];
  readonly dialer: Dialer<OwnConnection>;
  readonly pingIntervalMs: number;
  readonly inboxPrefix: string | undefined;
}

interface Current {
  readonly connection: OwnConnection;
  readonly liveness: LivenessMonitor;
}

export class OwnLink extends ClientLink {
  readonly #options: OwnLinkOptions;
  #current: Current | null = null;
  /** Aborts the search for the next connection. null if no search is running. */
  #search: AbortController | null = null;

  constructor(connection: OwnConnection, options: OwnLinkOptions) {
    super(connection.client, options.servers, options.inboxPrefix);
    this.#options = options;
    this.#use(connection);
  }

  override publish(subject: string, bytes: Uint8Array, reply?: string): boolean {
    const isSent = super.publish(subject, bytes, reply);
    if (isSent) this.#current?.liveness.countSent(subject.length + bytes.length + (reply?.length ?? 0));
    return isSent;
  }

  get server(): string | undefined {
    return this.#current?.connection.server;
  }

  get isDrained(): boolean {
    return this.#current?.connection.isDrained() ?? false;
  }

  renew(): void {
    if (this.#current !== null) this.#reconnect(this.#current.connection, `the connection to ${this.shown} was lost`);
  }

  async close(): Promise<void> {
    this.#search?.abort();
    await this.shutDown();
    this.#disconnect(`the connection to ${this.shown} is closed`);
  }

  #use(connection: OwnConnection): void {
    const { client } = connection;
    const liveness = new LivenessMonitor({
      clock: realClock,
      intervalMs: this.#options.pingIntervalMs,
      bytesReceived: () => connection.bytesReceived(),
      ping: () => client.flush(),
      probe: (signal) => connection.probe(signal),
      onDead: () => this.#reconnect(connection, `${this.shown} does not answer pings`),
    });
    this.#current = { connection, liveness };
    void client.closed().then(() => this.#reconnect(connection, `the connection to ${this.shown} was lost`));
    void this.#followStatus(connection);
    this.#handleInfo(connection);
  }

  async #followStatus(connection: OwnConnection): Promise<void> {
    for await (const status of connection.client.status()) {
      if (this.#current?.connection !== connection) return;
      if (status.type === "error") this.handleError(status);
      else if (status.type === "update" || status.type === "ldm") this.#handleInfo(connection);
    }
  }

  #handleInfo({ client: { info } }: OwnConnection): void {
    if (info === undefined) return;
    this.#options.dialer.learn(info.connect_urls ?? []);
    if (info.ldm === true && this.#search === null) void this.#findNext(true);
  }

  #reconnect(lost: OwnConnection, reason: string): void {
    if (this.#current?.connection !== lost) return;
    this.#disconnect(reason);
    void this.#findNext(false);
  }

  #disconnect(reason: string): void {
    const current = this.#current;
    this.#current = null;
    current?.liveness.stop();
    this.handleDown(reason);
    current?.connection.close();
  }

  /**
   * If `isLeaving` is true, the current connection still works, and stays in use until another server has accepted the
   * login.
   */
  async #findNext(isLeaving: boolean): Promise<void> {
    if (this.isClosing) return;
    this.#search?.abort();
    const search = new AbortController();
    this.#search = search;
    const { dialer } = this.#options;
    const next = await (isLeaving
      ? dialer.findOther(search.signal)
      : dialer.reconnect(search.signal, (reason) => this.emit((watcher) => watcher.onKeptOut?.(reason))));
    if (next === null) return;
    if (isLeaving) await this.flushBriefly();
    if (search.signal.aborted) return next.close();
    this.#search = null;
    this.#disconnect(`the server at ${this.shown} is shutting down (lame duck mode)`);
    // A watcher may have closed the link just now.
    if (this.isClosing) return next.close();
    this.replaceClient(next.client);
    this.#use(next);
    this.handleUp();
  }
}
