/** Parses the flags of protocol `raft` that `graft-cluster` and `graft-node` share. */

import type { LogLevel } from "../../lib/node/worker/protocol.ts";
import { FEATURE_LEVEL_FLOOR, FEATURE_LEVEL_MAX } from "../../lib/raft/core/types.ts";
import { fileName, type GivenValues, optionalFlag, parseOneOf, required, wholeNumber } from "./arguments.ts";
import { LOG_LEVELS, SNAPSHOT_EVERY_MAX, SNAPSHOT_EVERY_MIN } from "./flags.ts";

export interface SharedRaftSettings {
  /** Null if frames are not signed. */
  readonly clusterKeyFile: string | null;
  /** The module of the user's state machine, if there is one. */
  readonly stateMachine?: string;
  /** The number of log entries between two snapshots. */
  readonly snapshotEvery: number;
  readonly featureLevel: number;
  /** Whether each node records its most recent events. */
  readonly record: boolean;
  readonly logLevel: LogLevel;
}

export const sharedRaftSettingsOf = (given: GivenValues): SharedRaftSettings => ({
  clusterKeyFile: optionalFlag(given, "cluster-key-file", fileName),
  ...(given.has("state-machine") ? { stateMachine: required(given, "state-machine", fileName) } : {}),
  snapshotEvery: required(given, "snapshot-every", wholeNumber(SNAPSHOT_EVERY_MIN, SNAPSHOT_EVERY_MAX)),
  featureLevel: required(given, "feature-level", wholeNumber(FEATURE_LEVEL_FLOOR, FEATURE_LEVEL_MAX)),
  record: given.has("record"),
  logLevel: required(given, "log-level", parseOneOf(LOG_LEVELS)),
});
