/**
 * The table of command-line flags. The parser, the help and the suggestions all read this table, so they cannot
 * disagree. Commands that share a flag take its definition from here.
 */

import { DEFAULT_TIMING, FEATURE_LEVEL_MAX } from "../../lib/core/types.ts";
import { CLUSTER_SIZE_MAX } from "../../lib/node/options.ts";
import { LOG_LEVELS } from "../../lib/node/worker/protocol.ts";
import type { OptionKind } from "./command-line.ts";
import { NATS_FLAGS, type NatsSwitchName, type NatsValueName } from "./nats-flags.ts";

export type ValueFlag =
  | "size"
  | "name"
  | "nats"
  | NatsValueName
  | "cluster-key-file"
  | "broker"
  | "data"
  | "election-timeout"
  | "heartbeat"
  | "snapshot-every"
  | "feature-level"
  | "state-machine"
  | "duration"
  | "scenario"
  | "log-level"
  | "chaos"
  | "seed"
  | "dashboard"
  | "history"
  | "trace"
  | "protocol"
  | "id"
  | "timeout"
  | "consistency"
  | "file"
  | "expect"
  | "lang";
export type SwitchFlag =
  | NatsSwitchName
  | "sentinel"
  | "join"
  | "record"
  | "no-prompt"
  | "absent"
  | "json"
  | "help"
  | "version";
export type FlagName = ValueFlag | SwitchFlag;

export type Flag =
  | {
      readonly name: ValueFlag;
      readonly value: string;
      readonly default: string | null;
    }
  | { readonly name: SwitchFlag; readonly value: null; readonly default: null };

export { CLUSTER_SIZE_MAX, LOG_LEVELS };

export const PROGRAM = "graft-cluster";
export const SNAPSHOT_EVERY_MIN = 100;
export const SNAPSHOT_EVERY_MAX = 1_000_000_000;

const { electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs } = DEFAULT_TIMING;

/**
 * The flags of `graft-cluster`. A default is written as a user would type it, and goes through the same parser. Where
 * the default is null, the flag's help explains what happens without it.
 */
export const FLAGS: readonly Flag[] = [
  { name: "size", value: "N", default: "3" },
  { name: "name", value: "NAME", default: "graft" },
  { name: "nats", value: "URL[,URL]", default: null },
  ...NATS_FLAGS,
  { name: "cluster-key-file", value: "FILE", default: null },
  { name: "broker", value: "embedded|nats-server", default: "embedded" },
  { name: "data", value: "DIR", default: null },
  {
    name: "election-timeout",
    value: "MIN-MAX",
    default: `${electionTimeoutMinMs}-${electionTimeoutMaxMs}`,
  },
  { name: "heartbeat", value: "TIME", default: String(heartbeatMs) },
  { name: "state-machine", value: "FILE", default: null },
  { name: "snapshot-every", value: "N", default: "100000" },
  { name: "feature-level", value: "N", default: String(FEATURE_LEVEL_MAX) },
  { name: "record", value: null, default: null },
  { name: "chaos", value: "gentle|rough|brutal", default: null },
  { name: "seed", value: "N", default: null },
  { name: "history", value: "FILE", default: null },
  { name: "sentinel", value: null, default: null },
  { name: "dashboard", value: "PORT", default: null },
  { name: "duration", value: "TIME", default: null },
  { name: "scenario", value: "FILE", default: null },
  { name: "no-prompt", value: null, default: null },
  { name: "json", value: null, default: null },
  { name: "log-level", value: "LEVEL", default: "warn" },
  { name: "lang", value: "en|zh", default: null },
  { name: "help", value: null, default: null },
  { name: "version", value: null, default: null },
];

/** Options that take a number, a duration or a keyword. The values of all others are the user's own text. */
const SYNTAX_VALUED: readonly FlagName[] = [
  "size",
  "broker",
  "election-timeout",
  "heartbeat",
  "snapshot-every",
  "feature-level",
  "duration",
  "log-level",
  "chaos",
  "seed",
  "dashboard",
  "protocol",
  "timeout",
  "consistency",
  "expect",
  "lang",
];

export function optionKindOf({ name, value }: Flag): OptionKind {
  if (value === null) return "switch";
  return SYNTAX_VALUED.includes(name) ? "syntax" : "text";
}

/** Defines a flag that is specific to one command, or that has a different default there. */
export const valueFlag = (name: ValueFlag, value: string, byDefault: string | null = null): Flag => ({
  name,
  value,
  default: byDefault,
});

export const sharedFlags = (...names: readonly FlagName[]): Flag[] => FLAGS.filter(({ name }) => names.includes(name));
