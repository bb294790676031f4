/** Checks the types of the `nats` option at run time, for JavaScript callers. The files that it names are checked when they are read. */
import { WAIT_MS_MAX } from "../core/types.ts";
import { invalidOption, isRecord, numberIfNumeric } from "../errors.ts";

type Fields = Readonly<Record<string, unknown>>;

/**
 * Accepts `{ connection }`, or `{ servers }` with credentials and timeouts.
 * @throws GraftError INVALID_OPTION
 */
export function checkNatsOption(nats: unknown): void {
  if (isRecord(nats) && "connection" in nats) return checkConnection(nats.connection);
  if (!isRecord(nats) || (typeof nats.servers !== "string" && !Array.isArray(nats.servers)))
    throw invalidOption("nats", nats, "an object with servers, or with a connection");
  for (const server of [nats.servers].flat())
    if (typeof server !== "string") throw invalidOption("servers", server, "nats://host:port");
  checkStrings("nats", nats, ["user", "nkeyFile", "credsFile"]);
  // An unset password or token may be null.
  checkStrings("nats", { pass: nats.pass ?? "", token: nats.token ?? "" }, ["pass", "token"]);
  for (const name of ["timeoutMs", "pingIntervalMs"]) {
    const ms = numberIfNumeric(nats[name] ?? 1);
    if (typeof ms !== "number" || !(ms > 0 && ms <= WAIT_MS_MAX))
      throw invalidOption(`nats.${name}`, ms, `ms, above 0, at most ${WAIT_MS_MAX}`);
  }
  checkTls(nats.tls);
}

function checkConnection(connection: unknown): void {
  const methods = ["getServer", "publish", "subscribe"];
  if (!isRecord(connection) || methods.some((name) => typeof connection[name] !== "function"))
    throw invalidOption("nats.connection", connection, "an open connection of a NATS client");
}

/** `true` requires TLS with the default certificate authorities, as `{}` does. */
function checkTls(tls: unknown): void {
  if (tls === undefined || typeof tls === "boolean") return;
  if (!isRecord(tls))
    throw invalidOption("nats.tls", tls, "an object with caFile, certFile, keyFile and handshakeFirst");
  checkStrings("nats.tls", tls, ["caFile", "certFile", "keyFile"]);
  if (tls.handshakeFirst !== undefined && typeof tls.handshakeFirst !== "boolean")
    throw invalidOption("tls.handshakeFirst", tls.handshakeFirst, "true or false");
}

function checkStrings(parent: string, fields: Fields, names: readonly string[]): void {
  for (const name of names)
    if (fields[name] !== undefined && typeof fields[name] !== "string")
      throw invalidOption(`${parent}.${name}`, fields[name], "a string");
}
