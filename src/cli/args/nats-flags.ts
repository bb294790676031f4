/**
 * The flags and environment variables for NATS credentials and TLS. Their names are those of the
 * `nats` command-line tool.
 */

import type { NatsEnvVars } from "./env-vars.ts";

export const NATS_FLAGS = [
  { name: "user", value: "NAME", default: null },
  { name: "password", value: "TEXT", default: null },
  { name: "token", value: "TEXT", default: null },
  { name: "nkey", value: "FILE", default: null },
  { name: "creds", value: "FILE", default: null },
  { name: "tlsca", value: "FILE", default: null },
  { name: "tlscert", value: "FILE", default: null },
  { name: "tlskey", value: "FILE", default: null },
  { name: "tlsfirst", value: null, default: null },
  { name: "no-tls", value: null, default: null },
  { name: "inbox-prefix", value: "SUBJECT", default: null },
] as const;

export type NatsFlagName = (typeof NATS_FLAGS)[number]["name"];
export type NatsValueName = Exclude<NatsFlagName, "tlsfirst" | "no-tls">;
/** The options that have an environment variable. */
export type NameWithVariable = Exclude<NatsValueName, "inbox-prefix">;

export const NATS_VARIABLES: Readonly<Record<NameWithVariable, keyof NatsEnvVars>> = {
  user: "NATS_USER",
  password: "NATS_PASSWORD",
  token: "NATS_TOKEN",
  nkey: "NATS_NKEY",
  creds: "NATS_CREDS",
  tlsca: "NATS_CA",
  tlscert: "NATS_CERT",
  tlskey: "NATS_KEY",
};

export const isNatsFlag = (name: string): name is NatsFlagName => NATS_FLAGS.some((flag) => flag.name === name);
