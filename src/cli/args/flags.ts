/**
 * The table of command-line flags. The parser, the help and the suggestions all read this table, so they cannot
 * disagree. Commands that share a flag take its definition from here.
 */

import type { Text } from "../../i18n/messages.ts";
import { CLUSTER_SIZE_MAX } from "../../lib/node/options.ts";
import { LOG_LEVELS } from "../../lib/node/worker/protocol.ts";
import { toHalfWidth } from "../../lib/platform/full-width.ts";
import { DEFAULT_TIMING, FEATURE_LEVEL_MAX } from "../../lib/raft/core/types.ts";
import type { OptionKind } from "./command-line.ts";
import { NATS_FLAGS } from "./nats-flags.ts";

export interface Flag {
  /** The name without the dashes. */
  readonly name: string;
  /** The placeholder of the value, or null for a switch. Completion understands `FILE`, `DIR` and `one|other`. */
  readonly value: string | null;
  readonly default: string | null;
  /** The description in the help. The default is the message `help.NAME` of the commands' catalog. */
  readonly help?: Text;
  /** Describes the values that the flag accepts. The default is the message `allowed.NAME` of the commands' catalog. */
  readonly allowed?: Text;
  /** Replaces the environment variable `GRAFT_NAME`. With null, the flag must be typed. */
  readonly variable?: string | null;
  /** If true, an empty value is not refused as missing, and the command checks it. */
  readonly acceptsEmpty?: boolean;
  /** Names that people guess for this flag. They are refused, with this flag as the suggestion. */
  readonly synonyms?: readonly string[];
}

export { CLUSTER_SIZE_MAX, LOG_LEVELS };

/** The synonyms of `--name`, `--nats` and `--data`, which several commands define in their own ways. */
export const NAME_SYNONYMS: readonly string[] = ["cluster", "cluster-name"];
export const NATS_SYNONYMS: readonly string[] = ["server", "servers", "url", "endpoints"];
export const DATA_SYNONYMS: readonly string[] = ["dir", "data-dir"];

export const PROGRAM = "graft-cluster";
export const SNAPSHOT_EVERY_MIN = 100;
export const SNAPSHOT_EVERY_MAX = 1_000_000_000;

const { electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs } = DEFAULT_TIMING;

/**
 * The flags of `graft-cluster`. A default is written as a user would type it, and goes through the same parser. Where
 * the default is null, the flag's help explains what happens without it.
 */
export const FLAGS: readonly Flag[] = [
  { name: "size", value: "N", default: "3", synonyms: ["nodes", "replicas"] },
  { name: "sites", value: "SITE=N,...", default: null, synonyms: ["regions", "zones"] },
  { name: "rtt", value: "TIME", default: "0ms" },
  { name: "name", value: "NAME", default: "graft", synonyms: NAME_SYNONYMS },
  { name: "nats", value: "URL[,URL]", default: null, synonyms: NATS_SYNONYMS },
  ...NATS_FLAGS,
  { name: "cluster-key-file", value: "FILE", default: null },
  { name: "broker", value: "embedded|nats-server", default: "embedded" },
  // GRAFT_PORT belongs to `graft dashboard`.
  { name: "port", value: "PORT", default: null, variable: null },
  { name: "data", value: "DIR", default: null, synonyms: DATA_SYNONYMS },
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
  { name: "chaos", value: "gentle|rough|brutal|greedy", default: null },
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

/**
 * The placeholders of numbers and durations, which `,...` turns into lists. Keywords are syntax too, and every other
 * value is the user's own text.
 */
const SYNTAX_VALUES = ["N", "TIME", "MIN-MAX", "PORT", "HOST:PORT", "LEVEL", "REVISION", "PROFILE", "RANGES"];

export function optionKindOf({ value }: Flag): OptionKind {
  if (value === null) return "switch";
  return SYNTAX_VALUES.includes(value.replace(",...", "")) || value.includes("|") ? "syntax" : "text";
}

/** Returns whether a value of `--rtt` gives the round trips of pairs of sites. */
export const namesPairs = (rtt: string): boolean => toHalfWidth(rtt).includes("=");

type FlagDetails = Pick<Flag, "help" | "allowed" | "variable" | "synonyms">;

/** Defines a flag that is specific to one command, or that has a different default there. */
export const valueFlag = (
  name: string,
  value: string,
  byDefault: string | null = null,
  details: FlagDetails = {},
): Flag => ({ name, value, default: byDefault, ...details });

export const switchFlag = (name: string, details: FlagDetails = {}): Flag => ({
  name,
  value: null,
  default: null,
  ...details,
});

export const sharedFlags = (...names: readonly string[]): Flag[] => FLAGS.filter(({ name }) => names.includes(name));

/** The flags that every command has. */
export const COMMON_FLAGS: readonly Flag[] = [
  switchFlag("json", { help: "command.help.json" }),
  ...sharedFlags("lang", "help", "version"),
];
