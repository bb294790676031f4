/**
 * Defines and validates the options of a NATS connection: the servers and the credentials.
 *
 * Credentials go only to the server. A server URL may contain credentials (`nats://user:pass@host`), so this file
 * removes them before the URL can reach an error message or a log.
 */
import { WAIT_MS_MAX } from "../core/types.ts";
import { GraftError, invalidOption, withoutCredentials } from "../errors.ts";
import type { NatsAccess, NatsTls } from "../ports/nats.ts";
import { isInbox } from "./subjects.ts";

const INBOX_PREFIX_LENGTH_MAX = 128;

export interface NatsOptions extends NatsAccess {
  /** The connection name that the server's monitoring shows. */
  readonly name: string;
  /** In ms: the limit for the first connection, over all servers, and for each later login. Default 2500. */
  readonly timeoutMs?: number;
  /** In ms. A server that sends nothing at all for two intervals after a ping is considered dead. Default 1000. */
  readonly pingIntervalMs?: number;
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

/** Shows a wrong value in a message. Objects are shown by their type alone, because they may hold secrets. */
export function printable(value: unknown): string | number {
  if (typeof value === "number") return value;
  return Object(value) === value ? Object.prototype.toString.call(value) : String(value);
}

/**
 * Checks the types at run time, for JavaScript callers. In the result, a name, credential or `tls` that was null is absent.
 * @throws GraftError INVALID_OPTION
 */
export function checkNatsOptions(given: NatsOptions): NatsOptions {
  const { servers, timeoutMs = 1, pingIntervalMs = 1, nkeyFile, credsFile, inboxPrefix } = given;
  if (typeof servers !== "string" && !Array.isArray(servers))
    throw invalidOption("servers", printable(servers), "URLs, in a list or with commas between them");
  // A timer fires at once if its delay is negative or too large.
  for (const [option, ms] of Object.entries({ timeoutMs, pingIntervalMs }))
    if (typeof ms !== "number" || !(ms > 0 && ms <= WAIT_MS_MAX))
      throw invalidOption(option, printable(ms), `ms, above 0, at most ${WAIT_MS_MAX}`);
  const { tls: givenTls, ...options } = given;
  for (const option of ["name", "user", "pass", "token"] as const) {
    const value: unknown = given[option];
    // The client calls a credential that is a function at each login.
    const isUsable = typeof value === "string" || (typeof value === "function" && option !== "name");
    if (value === undefined || value === null) Reflect.deleteProperty(options, option);
    else if (!isUsable) throw invalidOption(option, `of type ${typeof value}`, "a string");
  }
  const tls = checkTls(givenTls);
  const files = { "tls.caFile": tls?.caFile, "tls.certFile": tls?.certFile, "tls.keyFile": tls?.keyFile };
  for (const [option, file] of Object.entries<unknown>({ nkeyFile, credsFile, ...files }))
    if (file !== undefined && typeof file !== "string" && !(file instanceof URL))
      throw invalidOption(option, printable(file), "the path of a file");
  if (inboxPrefix !== undefined) checkInboxPrefix(inboxPrefix);
  return tls === undefined ? options : { ...options, tls };
}

/** `true` requires TLS, as `{}` does; `false` is the same as no option. */
function checkTls(tls: NatsTls | boolean | null | undefined): NatsTls | undefined {
  if (tls === undefined || tls === null || tls === false) return undefined;
  if (tls === true) return {};
  if (typeof tls !== "object" || Array.isArray(tls))
    throw invalidOption(
      "tls",
      `of type ${Array.isArray(tls) ? "array" : typeof tls}`,
      "{ caFile, certFile, keyFile, handshakeFirst }",
    );
  const { handshakeFirst = false } = tls;
  if (typeof handshakeFirst !== "boolean")
    throw invalidOption("tls.handshakeFirst", printable(handshakeFirst), "true or false");
  return tls;
}

function checkInboxPrefix(prefix: unknown): void {
  const refuse = (allowed: string): GraftError => invalidOption("inboxPrefix", printable(prefix), allowed);
  const isSubject = typeof prefix === "string" && prefix.split(".").every((token) => /^[^\s\p{C}*>]+$/u.test(token));
  if (!isSubject || prefix.length > INBOX_PREFIX_LENGTH_MAX)
    throw refuse(
      `a subject such as _INBOX_app, without spaces, wildcards or a final dot, of at most ${INBOX_PREFIX_LENGTH_MAX} characters`,
    );
  if (!isInbox(`${prefix}.`)) throw refuse("a subject outside graft.>, graft-alive.> and those that start with $");
  if (prefix.includes("{node}")) throw refuse("a prefix without {node}, because a client has no node id");
}

/**
 * Separates the server URLs from the credentials. Credential options take precedence over the first URL that has
 * credentials.
 */
export function natsAddress(options: NatsOptions): NatsAddress {
  const servers = typeof options.servers === "string" ? options.servers.split(",") : options.servers;
  if (servers.length === 0) throw invalid("none");
  const parsed = Array.from(servers, parseServer);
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
    tls: options.tls !== undefined || parsed.some((server) => server.shown.startsWith("tls://")),
  };
}

function parseServer(server: string): { shown: string; credentials: Credentials } {
  // A JavaScript caller may pass an unset environment variable.
  if (typeof server !== "string") throw invalid(String(printable(server)));
  const match = /^(?:(nats|tls):\/\/)?(?:([^/]*)@)?([^@/\s]+)\/?$/i.exec(server.trim());
  const [, scheme = "nats", secret, host] = match ?? [];
  // The error omits everything before an @, because that text may be a password.
  if (host === undefined || !URL.canParse(`http://${host}`)) throw invalid(withoutCredentials(server));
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

function invalid(value: string): GraftError {
  const values = { option: "servers", value, allowed: "nats://host:port" };
  return new GraftError("INVALID_OPTION", `not the address of a NATS server: ${value}`, values);
}
