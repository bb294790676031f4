/** The flags of `graft-node`, and the settings that they are parsed to. */

import type { NatsAccess } from "../../../lib/node/options.ts";
import type { Timing } from "../../../lib/raft/core/types.ts";
import { MEMORY_LIMIT_BYTES_MIN } from "../../../lib/service/ports/memory.ts";
import {
  clusterNameOf,
  fileName,
  type GivenValues,
  optionalFlag,
  parseName,
  parseOneOf,
  required,
  serversOf,
  timingOf,
  wholeNumber,
} from "../../args/arguments.ts";
import { parseDuration, parseWaitMs } from "../../args/duration.ts";
import type { EnvVars } from "../../args/env-vars.ts";
import { CLUSTER_SIZE_MAX, type Flag, NATS_SYNONYMS, sharedFlags, valueFlag } from "../../args/flags.ts";
import { parseLimitValue } from "../../args/limit-values.ts";
import { NATS_FLAGS } from "../../args/nats-flags.ts";
import { natsSecurityOf } from "../../args/nats-security.ts";
import { type SharedRaftSettings, sharedRaftSettingsOf } from "../../args/raft-flags.ts";
import { UsageError } from "../../args/usage.ts";
import { type ListenAddress, parseListenAddress } from "./listen-address.ts";

export const NODE_PROGRAM = "graft-node";

export type NodeCommandSettings = CommonSettings & ProtocolSettings;

/**
 * `raft` is null with protocol `graft`. Under protocol `raft` the size has no default, because nodes that have lost
 * their folders would then form an empty cluster.
 */
type ProtocolSettings =
  | { readonly raft: RaftSettings; readonly size: number | null }
  | { readonly raft: null; readonly size: number };

interface CommonSettings {
  readonly name: string;
  readonly nats: NatsAccess;
  readonly dataDir: string;
  /** Null selects the id that is stored in the data folder, or else the default id. */
  readonly id: string | null;
  readonly timing: Timing;
  /** Null runs the node until it is stopped. */
  readonly durationMs: number | null;
  /** Where the probes and metrics are served. Null serves nothing. */
  readonly listen: ListenAddress | null;
}

/** The settings that only protocol `raft` has. */
export interface RaftSettings extends SharedRaftSettings {
  /** Whether to join an existing cluster and never form a new one. */
  readonly join: boolean;
  readonly memoryLimitBytes?: number;
  readonly leaseMs?: number;
  readonly priority?: number;
}

const PRIORITY_MAX = 1_000_000;
const GRAFT_DEFAULT_SIZE = 3;

const JOIN: Flag = { name: "join", value: null, default: null };

const RAFT_FLAGS = [
  JOIN,
  valueFlag("lease", "TIME"),
  valueFlag("priority", "N", "0"),
  valueFlag("listen", "HOST:PORT"),
  valueFlag("memory-limit", "SIZE"),
  ...sharedFlags("cluster-key-file", "state-machine", "snapshot-every", "feature-level", "record", "log-level"),
];

export const NODE_FLAGS: readonly Flag[] = [
  valueFlag("protocol", "raft|graft", "raft"),
  ...sharedFlags("data"),
  ...sharedFlags("name"),
  ...sharedFlags("size").map((flag) => ({ ...flag, default: null })),
  valueFlag("nats", "URL[,URL]", "nats://127.0.0.1:4222", { synonyms: NATS_SYNONYMS }),
  valueFlag("id", "ID"),
  ...NATS_FLAGS,
  ...sharedFlags("election-timeout", "heartbeat"),
  ...RAFT_FLAGS,
  ...sharedFlags("duration"),
];

export function nodeSettingsOf(given: GivenValues, env: EnvVars): NodeCommandSettings {
  const of = <T>(option: string, parse: (text: string) => T | null): T => required(given, option, parse);
  if (!given.has("data")) throw new UsageError({ type: "missingValue", option: "data" });
  const servers = serversOf(given, env);
  const protocol = of("protocol", parseOneOf(["raft", "graft"] as const));
  const size = optionalFlag(given, "size", wholeNumber(1, CLUSTER_SIZE_MAX));
  return {
    ...(protocol === "raft"
      ? { raft: raftSettingsOf(given), size }
      : { raft: noneOfRaft(given), size: size ?? GRAFT_DEFAULT_SIZE }),
    name: of("name", clusterNameOf(protocol)),
    nats: { servers, ...natsSecurityOf(given, servers, env) },
    dataDir: of("data", fileName),
    id: optionalFlag(given, "id", parseName),
    timing: timingOf(given),
    durationMs: optionalFlag(given, "duration", parseDuration),
    listen: protocol === "raft" ? optionalFlag(given, "listen", parseListenAddress) : null,
  };
}

const raftSettingsOf = (given: GivenValues): RaftSettings => ({
  join: given.has("join"),
  ...(given.has("memory-limit") ? { memoryLimitBytes: required(given, "memory-limit", parseMemoryLimit) } : {}),
  ...(given.has("lease") && { leaseMs: required(given, "lease", leaseWithin(timingOf(given))) }),
  ...(given.has("priority") && { priority: required(given, "priority", wholeNumber(0, PRIORITY_MAX)) }),
  ...sharedRaftSettingsOf(given),
});

function parseMemoryLimit(text: string): number | null {
  const bytes = parseLimitValue("memoryLimitBytes", text) ?? 0;
  return Number.isSafeInteger(bytes) && bytes >= MEMORY_LIMIT_BYTES_MIN ? bytes : null;
}

const leaseWithin =
  ({ electionTimeoutMinMs }: Timing) =>
  (text: string): number | null => {
    const leaseMs = /^0(m?s)?$/.test(text) ? 0 : parseWaitMs(text);
    return leaseMs !== null && leaseMs < electionTimeoutMinMs ? leaseMs : null;
  };

function noneOfRaft(given: GivenValues): null {
  for (const { name } of RAFT_FLAGS)
    if (given.typed.has(name)) throw new UsageError({ type: "needsRaft", option: name });
  return null;
}
