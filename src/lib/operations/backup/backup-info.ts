/** Describes a backup file to the callers of `backup` and `verify`. */

import { codeOf, reasonOf } from "../../errors.ts";
import { type Configuration, featureLevelOf, type NodeId } from "../../raft/core/types.ts";
import { backupUnreadable } from "./backup-errors.ts";
import type { BackupSummary } from "./backup-format.ts";
import type { BackupContents } from "./contents.ts";

/** What a backup file holds. */
export interface BackupInfo {
  readonly type: "backup";
  readonly file: string;
  /** The size of the file. */
  readonly bytes: number;
  readonly cluster: string;
  readonly clusterId: string;
  /** The node that supplied the snapshot. */
  readonly node: NodeId;
  /** When the backup was taken, in ISO 8601, by the clock of that node. */
  readonly createdAt: string;
  /** The backup holds the effect of every log entry up to this one, and of no later one. */
  readonly index: number;
  /** The term of the entry at `index`. */
  readonly term: number;
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
  readonly featureLevel: number;
  /** The number of keys in the built-in store, in all namespaces. */
  readonly keys: number;
  /** The number of namespaces besides `default`. */
  readonly namespaces: number;
  /** Whether the cluster ran a state machine of the application. */
  readonly hasStateMachine: boolean;
  /** The size of that state machine's snapshot, or 0 if there is none. */
  readonly machineBytes: number;
  /** The hash that `stateHash()` of a node gives at `index`. */
  readonly stateHash: string;
  /** Set by `backup` if `file` held a backup of another cluster: the path to which that backup was moved. */
  readonly keptAs?: string;
}

/** During a change of members, both the old and the new voters are listed. */
export function membersOf(configuration: Configuration): Pick<BackupInfo, "voters" | "learners" | "featureLevel"> {
  const { voters, outgoing, learners } = configuration;
  return {
    voters: [...new Set([...voters, ...outgoing].map(({ id }) => id))],
    learners: learners.map(({ id }) => id),
    featureLevel: featureLevelOf(configuration),
  };
}

/** The data must have been verified. */
export async function backupInfo(
  file: string,
  summary: BackupSummary,
  contents: Promise<BackupContents>,
): Promise<BackupInfo> {
  const { header, stateHash, fileBytes, keptAs } = summary;
  const { keys, namespaces, machineBytes } = await contents.catch((error: unknown) => {
    throw codeOf(error) === "SNAPSHOT_UNREADABLE" ? backupUnreadable(file, reasonOf(error)) : error;
  });
  return {
    type: "backup",
    file,
    bytes: fileBytes,
    cluster: header.clusterName,
    clusterId: header.clusterId,
    node: header.nodeId,
    createdAt: new Date(header.createdAtMs).toISOString(),
    index: header.last.index,
    term: header.last.term,
    ...membersOf(header.configuration),
    keys,
    namespaces,
    hasStateMachine: header.hasStateMachine,
    machineBytes,
    stateHash,
    ...(keptAs !== undefined && { keptAs }),
  };
}
