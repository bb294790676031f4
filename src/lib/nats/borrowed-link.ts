/**
 * A link over a connection that the application owns. Its client pings and reconnects; the link
 * follows its status events.
 */
import { GraftError } from "../errors.ts";
import type { NatsClientConnection } from "./client-connection.ts";
import { ClientLink } from "./client-link.ts";
import { endStatuses, inboxPrefixOf, onClosed, type Statuses } from "./clients.ts";
import { isInbox } from "./subjects.ts";

export class BorrowedLink extends ClientLink {
  readonly #borrowed: NatsClientConnection;
  readonly #stopListening: () => void;

  constructor(client: NatsClientConnection) {
    const prefix = inboxPrefixOf(client);
    // Nodes do not reply to the cluster's own subjects or to system subjects, so such a prefix cannot be used.
    super(client, [client.getServer()], prefix && isInbox(`${prefix}.`) ? prefix : undefined);
    this.#borrowed = client;
    const statuses = client.status();
    const cancel = onClosed(client, () => this.#handleClosed());
    this.#stopListening = () => {
      cancel();
      endStatuses(statuses);
    };
    void this.#followStatus(statuses);
  }

  get server(): string {
    return this.#borrowed.getServer();
  }

  /** Removes the link's subscriptions and listeners, and leaves the connection open. */
  close(): Promise<void> {
    this.#stopListening();
    return this.shutDown();
  }

  async #followStatus(statuses: Statuses): Promise<void> {
    for await (const status of statuses) {
      if (this.isClosing) return;
      if (status.type === "error") this.handleError(status);
      else if (status.type === "disconnect") this.handleDown(`the connection to ${this.shown} was lost`);
      else if (status.type === "staleConnection") this.handleDown(`${this.shown} does not answer pings`);
      else if (status.type === "reconnect") this.handleUp();
    }
  }

  #handleClosed(): void {
    const reason = `the connection to ${this.shown} is closed`;
    this.handleDown(reason);
    const error = new GraftError("NATS_CLOSED", reason, { servers: this.shown });
    if (!this.isClosing) this.emit((watcher) => watcher.onEnded?.(error));
  }
}
