/**
 * Builds the errors for a NATS server that is unreachable or refuses an operation. `servers` must not contain
 * credentials.
 */
import { GraftError } from "../errors.ts";
import { LoginTimedOut } from "./diagnosis.ts";
import type { NatsLink } from "./link.ts";

/** A server that gave up waiting for the login counts as one that did not answer. */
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
 * `what` is `CONNECTION`, or names an operation on a working connection, such as "a subscription". Each server has a
 * configuration of its own, so the error names the one that has refused.
 */
export function natsRefused({ servers, server: address }: RefusingServer, what: string, reason: string): GraftError {
  const shown = servers.join(", ");
  const server = address ? (servers.find((url) => url.endsWith(`//${address}`)) ?? address) : shown;
  const values = { servers: shown, server, reason, ...(what === CONNECTION ? {} : { operation: what }) };
  return new GraftError("NATS_REFUSED", `NATS at ${server} refused ${what}: ${reason}`, values);
}

/** `login` is the kind of credentials that were presented, or null. The advice of the commands depends on it. */
export function connectionRefused(by: RefusingServer, reason: string, login: string | null): GraftError {
  const refusal = natsRefused(by, CONNECTION, reason);
  return login === null ? refusal : new GraftError("NATS_REFUSED", refusal.message, { ...refusal.values, login });
}

/** A client cannot tell an outdated server from a wrong namespace or a wrong kind of user, so this names all. */
export function refusedInNamespace(refusal: GraftError, namespace: string): GraftError {
  if (!String(refusal.values.reason).includes("Permissions Violation")) return refusal;
  const advice = `If other servers accept this user, that server has another configuration. Otherwise check the option namespace: the client uses the namespace ${namespace}`;
  const kinds = "The operator and the nodes are not clients, and a reader cannot write";
  return new GraftError("NATS_REFUSED", `${refusal.message}. ${advice}. ${kinds}`, { ...refusal.values, namespace });
}
