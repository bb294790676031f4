/**
 * Defines the options of a NATS connection, and separates the server URLs from the credentials.
 *
 * Credentials go only to the server. A server URL may contain credentials (`nats://user:pass@host`), so this file
 * removes them before the URL can reach an error message or a log.
 */
import { type GraftError, invalidOption } from "../errors.ts";
import { withoutCredentials } from "../given-value.ts";
import type { NatsAccess } from "./security.ts";

export interface NatsOptions extends NatsAccess {
  /** The connection name that the server's monitoring shows. */
  readonly name: string;
  /**
   * In ms: the limit for the first connection, over all servers, and for each later login. The default is 2500, plus up
   * to 30 s for the first lookup of a host name.
   */
  readonly timeoutMs?: number | undefined;
  /** In ms. A server that sends nothing at all for two intervals after a ping is considered dead. Default 1000. */
  readonly pingIntervalMs?: number | undefined;
}

export interface Credentials {
  user?: string;
  pass?: string;
  token?: string;
}

export interface NatsAddress {
  /** The URLs without credentials, which are safe to show. */
  readonly servers: string[];
  readonly credentials: Credentials;
  /**
   * True if a URL starts with `tls://` or the `tls` option is set. A server that offers no TLS is then refused,
   * although the NATS client itself would continue unencrypted.
   */
  readonly tls: boolean;
}

/**
 * Separates the server URLs from the credentials. Credential options take precedence over the first URL that has
 * credentials.
 */
export function natsAddress(options: NatsOptions): NatsAddress {
  const servers = typeof options.servers === "string" ? options.servers.split(",") : options.servers;
  if (servers.length === 0) throw invalidServer("none");
  const parsed = Array.from(servers, (server, index) => parseServer(server, servers.slice(index + 1)));
  const { user, pass, token, nkeyFile, credsFile } = options;
  const given: Credentials = {
    ...(user === undefined ? {} : { user }),
    ...(pass === undefined ? {} : { pass }),
    ...(token === undefined ? {} : { token }),
  };
  const inUrl = parsed.find((server) => Object.keys(server.credentials).length > 0)?.credentials ?? {};
  return {
    servers: parsed.map((server) => server.shown),
    credentials: Object.keys(given).length > 0 || nkeyFile !== undefined || credsFile !== undefined ? given : inUrl,
    tls: Boolean(options.tls) || parsed.some((server) => server.shown.startsWith("tls://")),
  };
}

function parseServer(server: string, later: readonly string[]): { shown: string; credentials: Credentials } {
  // A JavaScript caller may pass an unset environment variable.
  if (typeof server !== "string") throw invalidServer(server);
  const match = /^(?:(nats|tls):\/\/)?(?:([^/]*)@)?([^@/\s]+)\/?$/i.exec(server.trim());
  const [, scheme = "nats", secret, host] = match ?? [];
  if (host === undefined || !URL.canParse(`http://${host}`)) {
    // The error omits everything before an @, because that text may be a password. A comma in it has split the URL.
    const isSplit = !server.includes("@") && later.some((part) => typeof part === "string" && part.includes("@"));
    throw invalidServer(withoutCredentials(isSplit ? [server, ...later].join() : server));
  }
  return { shown: `${scheme.toLowerCase()}://${host}`, credentials: secret === undefined ? {} : parseSecret(secret) };
}

/** Parses `user:pass` or a single token, as other NATS clients do. */
function parseSecret(secret: string): Credentials {
  const colon = secret.indexOf(":");
  if (colon < 0) return { token: decoded(secret) };
  return { user: decoded(secret.slice(0, colon)), pass: decoded(secret.slice(colon + 1)) };
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

const invalidServer = (given: unknown): GraftError => invalidOption("servers", given, "nats://host:port");
