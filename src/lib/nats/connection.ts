/**
 * Creates a link to NATS, either over connections that the library opens or over a connection that the application
 * owns.
 */

import { GraftError } from "../errors.ts";
import { realClock } from "../platform/real-clock.ts";
import type { NatsClientConnection } from "./client-connection.ts";
import { ClientLink } from "./client-link.ts";
import { checkConnection, endStatuses, inboxPrefixOf, onClosed, type Statuses } from "./clients.ts";
import { LoginRefused } from "./diagnosis.ts";
import { Dialer } from "./dialer.ts";
import { connectionRefused, natsUnreachable } from "./errors.ts";
import { HostResolver } from "./host-resolver.ts";
import type { NatsLink } from "./link.ts";
import { prepareLogin } from "./login.ts";
import { checkNatsOptions } from "./option-checks.ts";
import { type NatsAddress, type NatsOptions, natsAddress } from "./options.ts";
import { OwnLink } from "./own-link.ts";
import { isInbox } from "./subjects.ts";

export type { NatsLink, NatsOptions };

const CONNECT_TIMEOUT_MS = 2500;
/**
 * The system's resolver waits 5 s for each name server that is silent. A caller's own `timeoutMs` includes the lookup.
 */
const LOOKUP_TIMEOUT_MS = 30_000;
const PING_INTERVAL_MS = 1000;

/**
 * Connects to one of the servers. The link then reconnects by itself until it is closed. `signal` ends only the wait
 * for the first connection, and the call then rejects with its reason.
 * @throws GraftError NATS_UNREACHABLE {servers} if no server answered within `timeoutMs`; NATS_REFUSED
 * {servers, server, reason} if one answered, but one side did not accept the other; INVALID_OPTION if an option, or a
 * file that it names, is unusable
 */
export async function connectNats(given: NatsOptions, signal?: AbortSignal): Promise<NatsLink> {
  const options = checkNatsOptions(given);
  signal?.throwIfAborted();
  const { timeoutMs = CONNECT_TIMEOUT_MS, pingIntervalMs = PING_INTERVAL_MS, inboxPrefix } = options;
  const address = natsAddress(options);
  const { servers } = address;
  const logIn = prepareLogin(options, address, timeoutMs);
  const resolver = new HostResolver();
  const dialer = new Dialer({ servers, timeoutMs, clock: realClock, resolve: (host) => resolver.resolve(host), logIn });
  const connection = await dialer
    .connect(options.timeoutMs === undefined ? LOOKUP_TIMEOUT_MS : 0, signal)
    .catch((error: unknown) => {
      signal?.throwIfAborted();
      throw error instanceof LoginRefused
        ? connectionRefused({ servers, server: error.server }, error.message, loginKindOf(options, address))
        : natsUnreachable(servers, error);
    });
  return new OwnLink(connection, { servers, dialer, pingIntervalMs, inboxPrefix });
}

function loginKindOf({ nkeyFile, credsFile }: NatsOptions, { credentials }: NatsAddress): string | null {
  if (nkeyFile !== undefined) return "nkey";
  if (credsFile !== undefined) return "creds";
  if (credentials.user !== undefined) return "user";
  return credentials.token === undefined ? null : "token";
}

/**
 * Makes a link over the application's connection. Closing the link unsubscribes and leaves the connection open.
 * @throws GraftError NATS_UNREACHABLE if the connection is closed or draining; INVALID_OPTION if it is not a connection
 */
export function adoptNats(connection: NatsClientConnection): NatsLink {
  checkConnection(connection);
  if (connection.isClosed() || connection.isDraining())
    throw natsUnreachable([connection.getServer()], new Error("the connection is closed"));
  return new BorrowedLink(connection);
}

/**
 * A link over a connection that the application owns. Its client pings and reconnects; the link
 * follows its status events.
 */
class BorrowedLink extends ClientLink {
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
