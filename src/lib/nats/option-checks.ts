/**
 * Checks the options of a NATS connection at run time, for JavaScript callers. The files that the options name are
 * checked when they are read.
 */

import { type GraftError, invalidOption, isRecord } from "../errors.ts";
import { numberIfNumeric, typeName } from "../given-value.ts";
import { warnOfUnknown } from "../platform/unknown-options.ts";
import { WAIT_MS_MAX } from "../raft/core/types.ts";
import { checkConnection } from "./clients.ts";
import { type NatsOptions, natsAddress } from "./options.ts";
import type { NatsTls } from "./security.ts";
import { isInbox } from "./subjects.ts";

export const NATS_ACCESS_OPTIONS: Readonly<Record<Exclude<keyof NatsOptions, "name">, true>> = {
  servers: true,
  timeoutMs: true,
  pingIntervalMs: true,
  user: true,
  pass: true,
  token: true,
  nkeyFile: true,
  credsFile: true,
  tls: true,
  inboxPrefix: true,
};

/** Warns of the unknown fields of a node's option `nats`. Beside `connection`, no field has an effect. */
export function warnOfUnknownNats(nats: object): void {
  warnOfUnknown("nats.", nats, "connection" in nats ? { connection: true } : NATS_ACCESS_OPTIONS);
}

const INBOX_PREFIX_LENGTH_MAX = 128;

/**
 * Checks the `nats` option of a node before its `{node}` placeholders are filled in. The option is `{ connection }`, or
 * `{ servers }` with credentials and timeouts.
 * @throws GraftError INVALID_OPTION
 */
export function checkNatsOption(nats: unknown): void {
  if (isRecord(nats) && "connection" in nats) return checkConnection(nats.connection);
  if (!isRecord(nats) || (typeof nats.servers !== "string" && !Array.isArray(nats.servers)))
    throw invalidOption("nats", nats, "an object with servers, or with a connection");
  // Only a string can hold a placeholder. The inbox prefix is checked after its placeholder has been filled in.
  for (const option of ["user", "nkeyFile", "credsFile"])
    if (nats[option] !== undefined && typeof nats[option] !== "string")
      throw invalidOption(`nats.${option}`, nats[option], "a string");
  const { inboxPrefix: _, timeoutMs, pingIntervalMs, ...others } = nats;
  const times = { timeoutMs: numberIfNumeric(timeoutMs ?? 1), pingIntervalMs: numberIfNumeric(pingIntervalMs ?? 1) };
  natsAddress(checkNatsOptions({ ...others, ...times, name: "" } as NatsOptions, "nats."));
}

/**
 * Returns the options without a name or credential that was null. In errors, `path` precedes an option's name.
 * @throws GraftError INVALID_OPTION
 */
export function checkNatsOptions(given: NatsOptions, path = ""): NatsOptions {
  const { servers, timeoutMs = 1, pingIntervalMs = 1, nkeyFile, credsFile, inboxPrefix } = given;
  if (typeof servers !== "string" && !Array.isArray(servers))
    throw invalidOption("servers", servers, "URLs, in a list or with commas between them");
  // A timer fires at once if its delay is negative or too large.
  for (const [option, ms] of Object.entries({ timeoutMs, pingIntervalMs }))
    if (typeof ms !== "number" || !(ms > 0 && ms <= WAIT_MS_MAX))
      throw invalidOption(path + option, ms, `ms, above 0, at most ${WAIT_MS_MAX}`);
  const { tls: givenTls, ...options } = given;
  for (const option of ["name", "user", "pass", "token"] as const) {
    const value: unknown = given[option];
    // The client calls a credential that is a function at each login.
    const isUsable = typeof value === "string" || (typeof value === "function" && option !== "name");
    if (value === undefined || value === null) Reflect.deleteProperty(options, option);
    else if (!isUsable) throw invalidOption(path + option, typeName(value), "a string");
  }
  const tls = checkTls(givenTls, path);
  const files = { "tls.caFile": tls?.caFile, "tls.certFile": tls?.certFile, "tls.keyFile": tls?.keyFile };
  for (const [option, file] of Object.entries<unknown>({ nkeyFile, credsFile, ...files }))
    if (file !== undefined && typeof file !== "string" && !(file instanceof URL))
      throw invalidOption(path + option, file, "the path of a file");
  if (inboxPrefix !== undefined) checkInboxPrefix(inboxPrefix);
  return tls === undefined ? options : { ...options, tls };
}

/** `true` requires TLS, as `{}` does; `false`, as from `condition && { ... }`, is the same as no option. */
function checkTls(tls: NatsTls | boolean | null | undefined, path: string): NatsTls | null | undefined {
  if (tls === undefined || tls === false) return undefined;
  if (tls === null) return null;
  if (tls === true) return {};
  if (typeof tls !== "object" || Array.isArray(tls))
    throw invalidOption(`${path}tls`, typeName(tls), "{ caFile, certFile, keyFile, handshakeFirst }");
  const { handshakeFirst = false } = tls;
  if (typeof handshakeFirst !== "boolean") throw invalidOption("tls.handshakeFirst", handshakeFirst, "true or false");
  return tls;
}

function checkInboxPrefix(prefix: unknown): void {
  const refuse = (allowed: string): GraftError => invalidOption("inboxPrefix", prefix, allowed);
  const isSubject = typeof prefix === "string" && prefix.split(".").every((token) => /^[^\s\p{C}*>]+$/u.test(token));
  if (!isSubject || prefix.length > INBOX_PREFIX_LENGTH_MAX)
    throw refuse(
      `a subject such as _INBOX_app, without spaces, wildcards or a final dot, of at most ${INBOX_PREFIX_LENGTH_MAX} characters`,
    );
  if (!isInbox(`${prefix}.`)) throw refuse("a subject outside graft.>, graft-alive.> and those that start with $");
  if (prefix.includes("{node}")) throw refuse("a prefix without {node}, because a client has no node id");
}
