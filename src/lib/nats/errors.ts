/**
 * Builds the errors for a NATS server that is unreachable or refuses an operation. `servers` must not contain
 * credentials.
 */
import { GraftError } from "../errors.ts";
import { LoginTimedOut } from "./diagnosis.ts";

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

/** `what` is `CONNECTION`, or names an operation on a working connection, such as "a subscription". */
export function natsRefused(servers: readonly string[], what: string, reason: string): GraftError {
  const shown = servers.join(", ");
  const values = { servers: shown, reason, ...(what === CONNECTION ? {} : { operation: what }) };
  return new GraftError("NATS_REFUSED", `NATS at ${shown} refused ${what}: ${reason}`, values);
}

/** `login` is the kind of credentials that were presented, or null. The advice of the commands depends on it. */
export function connectionRefused(servers: readonly string[], reason: string, login: string | null): GraftError {
  const refusal = natsRefused(servers, CONNECTION, reason);
  return login === null ? refusal : new GraftError("NATS_REFUSED", refusal.message, { ...refusal.values, login });
}

/** A client that is refused has usually named the wrong namespace, or logged in as the wrong kind of user. */
export function refusedInNamespace(refusal: GraftError, namespace: string): GraftError {
  if (!String(refusal.values.reason).includes("Permissions Violation")) return refusal;
  const advice = `The client uses the namespace ${namespace}; if its user belongs to another, pass the option namespace`;
  const kinds = "The operator and the nodes are not clients, and a reader cannot write";
  return new GraftError("NATS_REFUSED", `${refusal.message}. ${advice}. ${kinds}`, { ...refusal.values, namespace });
}
