/** The flags by which a client finds a running cluster, and the settings that they are parsed to. */
import type { NatsSecurity } from "../../lib/node/options.ts";
import { DEFAULT_NAMESPACE } from "../../lib/service/ports/store.ts";
import { type GivenValues, optionalFlag, parseName, required, serversOf } from "./arguments.ts";
import { parseDuration } from "./duration.ts";
import type { EnvVars } from "./env-vars.ts";
import { type Flag, NAME_SYNONYMS, NATS_SYNONYMS, valueFlag } from "./flags.ts";
import { NATS_FLAGS } from "./nats-flags.ts";
import { natsSecurityOf } from "./nats-security.ts";

/** Returns the flags that every client has, with the default `timeout`, followed by the command's `own` flags. */
export const clientFlags = (timeout: string, ...own: readonly Flag[]): readonly Flag[] => [
  valueFlag("nats", "URL[,URL]", "nats://127.0.0.1:4222", { help: "command.help.nats", synonyms: NATS_SYNONYMS }),
  ...NATS_FLAGS,
  valueFlag("name", "NAME", "graft", { synonyms: NAME_SYNONYMS }),
  valueFlag("cluster-id", "ID", null, { help: "command.help.cluster-id", allowed: "allowed.cluster-id" }),
  valueFlag("timeout", "TIME", timeout, { allowed: "allowed.duration" }),
  ...own,
];

export interface ClusterTarget {
  readonly nats: readonly string[];
  readonly security: NatsSecurity;
  readonly name: string;
  readonly clusterId?: string;
  readonly timeoutMs: number;
}

/** Returns the options with which a client of the library connects to `target`. */
export const connectionOptions = ({ nats, security, name, clusterId, timeoutMs }: ClusterTarget) => ({
  ...security,
  servers: nats,
  cluster: name,
  ...(clusterId && { clusterId }),
  callTimeoutMs: timeoutMs,
});

/** Parses the values of `clientFlags`. */
export function targetOf({ given, env }: { readonly given: GivenValues; readonly env: EnvVars }): ClusterTarget {
  const nats = serversOf(given, env);
  const clusterId = optionalFlag(given, "cluster-id", parseName);
  return {
    nats,
    security: natsSecurityOf(given, nats, env),
    name: required(given, "name", parseName),
    ...(clusterId && { clusterId }),
    timeoutMs: required(given, "timeout", parseDuration),
  };
}

/** The flag of every command that uses the built-in store. */
export const NAMESPACE_FLAG: Flag = valueFlag("namespace", "NAME", DEFAULT_NAMESPACE, { allowed: "allowed.name" });

export interface StoreTarget extends ClusterTarget {
  readonly namespace: string;
  /** Nobody has chosen `timeoutMs`, so the client's default applies, which follows the cluster's timeouts. */
  readonly hasDefaultTimeout?: boolean;
}

/** Parses the values of `clientFlags` and `NAMESPACE_FLAG`. */
export const storeTargetOf = (typed: Parameters<typeof targetOf>[0]): StoreTarget => ({
  ...targetOf(typed),
  namespace: required(typed.given, "namespace", parseName),
  hasDefaultTimeout: !typed.given.has("timeout"),
});

/** Returns the options for `connect`. */
export function storeOptions(target: StoreTarget) {
  const { callTimeoutMs, ...options } = connectionOptions(target);
  return { ...options, namespace: target.namespace, ...(target.hasDefaultTimeout ? {} : { callTimeoutMs }) };
}
