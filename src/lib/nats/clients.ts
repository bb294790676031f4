/**
 * Hides the differences between the NATS clients `nats` 2.x and `@nats-io/transport-node` 3.x, and reads the internals
 * that their interfaces omit. Every property is optional here, so a client that lacks one gets the default behaviour.
 */
import { invalidOption } from "../errors.ts";
import type { NatsClientConnection } from "./client-connection.ts";

interface Internals extends NatsClientConnection {
  readonly options?: { readonly noEcho?: boolean; readonly inboxPrefix?: string };
  readonly protocol?: { readonly connected?: boolean; readonly lastError?: Error };
}

interface Permission {
  readonly operation?: string;
  readonly subject?: string;
}

interface Status {
  readonly type: string;
  /** The error code, in 2.x. */
  readonly data?: unknown;
  /** Only in 2.x. */
  readonly permissionContext?: Permission;
  /** Only in 3.x. */
  readonly error?: Error & Permission;
}

export type ServerError =
  | { readonly type: "publishDenied"; readonly subject: string }
  | { readonly type: "subscribeDenied" }
  | { readonly type: "other"; readonly reason: string };

/** Reads a status event of type "error". */
export function serverErrorOf(connection: Internals, { data, permissionContext, error }: Status): ServerError {
  const { operation, subject = "" } = permissionContext ?? error ?? {};
  if (operation === "publish") return { type: "publishDenied", subject };
  if (operation !== undefined) return { type: "subscribeDenied" };
  // 2.x reports all errors that it does not know under one code, and keeps the server's text elsewhere.
  const text = data === "NATS_PROTOCOL_ERR" ? connection.protocol?.lastError?.message : error?.message;
  return { type: "other", reason: text ?? String(data) };
}

/** Whether a publication would be written to a socket now. Status events report the same a few microtasks later. */
export function isConnected(connection: Internals): boolean {
  const isAway = connection.info === undefined || connection.protocol?.connected === false;
  return !isAway && !connection.isClosed() && !connection.isDraining();
}

export type Statuses = ReturnType<NatsClientConnection["status"]> & { stop?(): void };

/** Removes an iterator of status events from its connection. `return()` would do that only after the next event. */
export const endStatuses = (statuses: Statuses): void => statuses.stop?.();

const closeListeners = new WeakMap<NatsClientConnection, Set<() => void>>();

/**
 * Calls `listener` when the connection is closed for good. Returns a function that cancels this. A callback of a
 * promise cannot be removed, so all listeners of a connection share one.
 */
export function onClosed(connection: NatsClientConnection, listener: () => void): () => void {
  const listeners = closeListeners.get(connection) ?? listenForClose(connection);
  listeners.add(listener);
  return () => listeners.delete(listener);
}

function listenForClose(connection: NatsClientConnection): Set<() => void> {
  const listeners = new Set<() => void>();
  closeListeners.set(connection, listeners);
  void connection.closed().then(() => {
    for (const listener of listeners) listener();
  });
  return listeners;
}

export const inboxPrefixOf = (connection: Internals): string | undefined => connection.options?.inboxPrefix;

/**
 * Whether the server delivers the connection's own publications to it.
 * @throws GraftError INVALID_OPTION if the argument is not a connection
 */
export function hasEcho(connection: NatsClientConnection): boolean {
  checkConnection(connection);
  const { options }: Internals = connection;
  return options?.noEcho !== true;
}

const METHODS = ["publish", "subscribe", "flush", "status", "closed", "isClosed", "isDraining", "getServer"] as const;

/** @throws GraftError INVALID_OPTION, for example if a JavaScript caller did not await `connect()` */
export function checkConnection(connection: unknown): void {
  if (METHODS.every((method) => typeof Object(connection)[method] === "function")) return;
  const allowed = "the awaited result of connect() from nats 2.x or @nats-io/transport-node 3.x";
  throw invalidOption("nats.connection", connection, allowed);
}
