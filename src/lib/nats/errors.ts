/**
 * Builds the errors for a NATS server that is unreachable or refuses an operation. `servers` must not contain
 * credentials.
 */
import { GraftError } from "../errors.ts";
import { LoginTimedOut } from "./diagnosis.ts";
import type { NatsLink } from "./link.ts";

/**
 * A server waits only so long for a login, and then reports "Authentication Timeout". That says nothing about the
 * credentials, so it counts as a server that did not answer, and not as a refusal.
 */
export function natsUnreachable(servers: readonly string[], cause?: unknown): GraftError {
  const shown = servers.join(", ");
  if (cause instanceof LoginTimedOut) {
    const message = `the login did not reach NATS at ${shown} in time: ${cause.message}`;
    return new GraftError("NATS_UNREACHABLE", message, { servers: shown, reason: "slowLogin" }, { cause });
  }
  return new GraftError("NATS_UNREACHABLE", `no NATS server answered at ${shown}`, { servers: shown }, { cause });
}

export const CONNECTION = "the connection";

/** The configured servers, and the host and port of the one that has refused, if that is known. */
type RefusingServer = Pick<NatsLink, "servers" | "server">;

/**
 * Builds the error for a refusal of `what`, which is `CONNECTION` or an operation on a working connection, such as "a
 * subscription". Each server of a NATS cluster has its own configuration, so one may refuse what the others allow. The
 * error therefore names the server that has refused, if that is known.
 */
export function natsRefused({ servers, server: address }: RefusingServer, what: string, reason: string): GraftError {
  const shown = servers.join(", ");
  const server = address ? (servers.find((url) => url.endsWith(`//${address}`)) ?? address) : shown;
  const values = { servers: shown, server, reason, ...(what === CONNECTION ? {} : { operation: what }) };
  return new GraftError("NATS_REFUSED", `NATS at ${server} refused ${what}: ${reason}`, values);
}

/**
 * Builds the error for a refused connection. The commands advise differently when no credentials were presented, when a
 * creds file was refused, and when other credentials were. So the error carries `login`, the kind of credentials that
 * were presented, unless that is null because there were none.
 */
export function connectionRefused(by: RefusingServer, reason: string, login: string | null): GraftError {
  const refusal = natsRefused(by, CONNECTION, reason);
  return login === null ? refusal : new GraftError("NATS_REFUSED", refusal.message, { ...refusal.values, login });
}

/**
 * Adds advice to the refusal of a client's request. NATS reports the same "Permissions Violation" if one server has an
 * outdated configuration, if the client uses the wrong namespace, and if it has logged in as the wrong kind of user.
 * The client cannot tell which it is, so the advice names all three.
 */
export function refusedInNamespace(refusal: GraftError, namespace: string): GraftError {
  if (!String(refusal.values.reason).includes("Permissions Violation")) return refusal;
  const advice = `If other servers accept this user, that server has another configuration. Otherwise check the option namespace: the client uses the namespace ${namespace}`;
  const kinds = "The operator and the nodes are not clients, and a reader cannot write";
  return new GraftError("NATS_REFUSED", `${refusal.message}. ${advice}. ${kinds}`, { ...refusal.values, namespace });
}
