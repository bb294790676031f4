/**
 * Turns the flags and environment variables for NATS credentials and TLS into options of the library.
 *
 * A flag takes precedence over a variable. If a flag or a URL gives an identity, the identity variables are ignored,
 * because they may have been set for another purpose. Messages never repeat a secret.
 */

import type { NatsSecurity } from "../../lib/node/options.ts";
import type { EnvVars } from "./env-vars.ts";
import { NATS_VARIABLES, type NameWithVariable, type NatsValueName } from "./nats-flags.ts";
import { usageError } from "./usage.ts";

const IDENTITY: readonly NatsValueName[] = ["user", "token", "nkey", "creds"];
const CERTIFICATE: readonly NatsValueName[] = ["tlscert", "tlskey"];

/** Combines the flags in `given` with the environment variables. */
export function natsSecurityOf(
  given: Pick<ReadonlyMap<string, string>, "get" | "has">,
  urls: readonly string[],
  env: EnvVars,
): NatsSecurity {
  const anyOf = (names: readonly NatsValueName[]): boolean => names.some((name) => given.has(name));
  const named = anyOf(IDENTITY) || urls.some((url) => url.includes("@"));
  const variable = (name: NameWithVariable): string | undefined => env[NATS_VARIABLES[name]] || undefined;
  // NATS_PASSWORD still applies to `--user`, and NATS_TOKEN to `--creds`, because other users of the host can see
  // flags but not variables.
  const completesFlag = (name: NameWithVariable): boolean =>
    given.has("user") ? name === "password" : name === "token" && given.has("creds");
  const secret = (name: NameWithVariable): string | undefined =>
    given.get(name) ?? (named && !completesFlag(name) ? undefined : variable(name));
  const pair = (name: NameWithVariable): string | undefined =>
    given.get(name) ?? (anyOf(CERTIFICATE) ? undefined : variable(name));
  const files = present({
    caFile: given.get("tlsca") ?? variable("tlsca"),
    certFile: pair("tlscert"),
    keyFile: pair("tlskey"),
  });
  const tls = given.has("tlsfirst") ? { ...files, handshakeFirst: true } : files;
  const identity = present({
    user: secret("user"),
    pass: secret("password"),
    token: secret("token"),
    nkeyFile: secret("nkey"),
    credsFile: secret("creds"),
    inboxPrefix: given.get("inbox-prefix"),
  });
  const hasTlsOption = Object.keys(tls).length > 0;
  if (!given.has("no-tls")) return hasTlsOption ? { ...identity, tls } : identity;
  if (hasTlsOption || urls.some((url) => /^tls:/i.test(url))) throw usageError("usage.noTlsAndTls");
  return { ...identity, tls: null };
}

type Present<T> = { [Key in keyof T]?: Exclude<T[Key], undefined> };

function present<T extends Readonly<Record<string, string | undefined>>>(fields: T): Present<T> {
  const result: Present<T> = {};
  for (const key in fields) {
    const value = fields[key];
    if (value !== undefined) Object.assign(result, { [key]: value });
  }
  return result;
}
