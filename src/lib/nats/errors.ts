/** That NATS does not answer, or does not let us: said alike by all that speak over it. Law: `servers` are without credentials. */
import { GraftError } from "../errors.ts";

export function natsUnreachable(servers: readonly string[], cause?: unknown): GraftError {
  const shown = servers.join(", ");
  return new GraftError("NATS_UNREACHABLE", `no NATS server answered at ${shown}`, { servers: shown }, { cause });
}

/** `what`: "the connection", "a subscription". */
export function natsRefused(servers: readonly string[], what: string, reason: string): GraftError {
  const shown = servers.join(", ");
  return new GraftError("NATS_REFUSED", `NATS at ${shown} refused ${what}: ${reason}`, { servers: shown, reason });
}
