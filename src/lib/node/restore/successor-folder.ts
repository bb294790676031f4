/**
 * Writes the data folder of a one-node cluster that succeeds another. The folder holds one snapshot
 * and an empty log after it.
 *
 * Invariant: wherever the writing is cut off, the folder is as it was, or complete, or marked as unfinished
 * (`storage/restore-marker.ts`).
 */

import { randomBytes } from "node:crypto";
import { rmdir } from "node:fs/promises";
import { join } from "node:path";
import { realClock } from "../../platform/real-clock.ts";
import {
  type Configuration,
  configurationOfVoters,
  FEATURE_LEVEL_FLOOR,
  type LogPosition,
  type NodeId,
} from "../../raft/core/types.ts";
import { MARKERS, type MachineKind } from "../../service/ports/folder-marker.ts";
import { COMMANDS_FILE } from "../../storage/commands-file.ts";
import type { FileSystem } from "../../storage/file-system.ts";
import { FORMATION_FILE } from "../../storage/formation-file.ts";
import { DEFAULT_SEGMENT_BYTES, firstSegment } from "../../storage/open-storage.ts";
import { realFileSystem } from "../../storage/real-file-system.ts";
import { finishedName, isFinishedMarker } from "../../storage/restore-marker.ts";
import { isSegmentName } from "../../storage/segment-file.ts";
import { SNAPSHOT_NAME, SnapshotFiles } from "../../storage/snapshots.ts";
import { onDisk } from "../../storage/storage-errors.ts";
import { VERDICT_FILE } from "../../storage/verdict-file.ts";
import { LEASE_TTL_MS_MAX } from "../../store/limits.ts";
import { successorId } from "../../wire/lineage.ts";
import { isWhole, must } from "../option-checks.ts";
import { firstPosition, type LeaseSummary, leaseSummary, type OldState, successorData } from "./successor-state.ts";

/** Everything that a restore or a rescue uses outside its own memory. */
export interface RestoreEnvironment {
  readonly fileSystem: FileSystem;
  removeEmptyFolder(path: string): Promise<void>;
  wallMs(): number;
  /** Returns 16 random bytes in hex. */
  randomHex(): string;
}

export const REAL_RESTORE_ENVIRONMENT: RestoreEnvironment = {
  fileSystem: realFileSystem,
  removeEmptyFolder: (path) => rmdir(path),
  wallMs: () => realClock.wallMs(),
  randomHex: () => randomBytes(16).toString("hex"),
};

export interface LockWaitOption {
  /**
   * The longest `ttlMs` that a client of the old cluster may use. The new cluster grants no lock for that
   * long. The default is the highest limit `leaseTtlMs` of the old cluster. Pass 0 only if no client of
   * the old cluster is running.
   */
  readonly maxTtlMs?: number | undefined;
}

export function checkMaxTtl({ maxTtlMs = 0 }: LockWaitOption): void {
  must(isWhole(maxTtlMs, 0, LEASE_TTL_MS_MAX), "maxTtlMs", maxTtlMs, `0 to ${LEASE_TTL_MS_MAX} (one day)`);
}

/** The one-node cluster that a restore or a rescue has written. It runs once a node is started on `folder`. */
export interface RestoredCluster extends LeaseSummary {
  readonly folder: string;
  readonly cluster: string;
  readonly clusterId: string;
  readonly node: NodeId;
  /** All terms of the new cluster are above this one. */
  readonly term: number;
  /** All revisions and fencing tokens that the new cluster issues are above this index. */
  readonly index: number;
  /** The keys of the built-in store, in all namespaces. Ephemeral keys are gone. */
  readonly keys: number;
  /** The number of namespaces besides `default`. */
  readonly namespaces: number;
  /** Whether the node must be started with the application's state machine. */
  readonly hasStateMachine: boolean;
  /** The size of that state machine's snapshot, or 0 if there is none. */
  readonly machineBytes: number;
  /**
   * This machine's clock is behind the stored term or index, so tokens that were issued after
   * those may be issued again.
   */
  readonly isClockBehind: boolean;
}

export interface SuccessorRequest extends LockWaitOption {
  readonly folder: string;
  readonly clusterName: string;
  readonly nodeId: NodeId;
  /** The name of the marker that the folder has while it is unfinished. */
  readonly marker: string;
  /** Null leaves it to the node's first start to record the kind. */
  readonly machine: MachineKind | null;
  readonly old: OldState & {
    readonly clusterId: string;
    readonly configuration: Configuration;
    /** The highest term and the highest index that were stored. */
    readonly last: LogPosition;
  };
}

const NAMED_FILES: readonly string[] = [
  SNAPSHOT_NAME,
  FORMATION_FILE,
  VERDICT_FILE,
  COMMANDS_FILE,
  ...Object.values(MARKERS).flat(),
];

/** Whether a file holds part of a node's state, or was being written to do so. No other file is ever removed. */
export function isStateFile(name: string): boolean {
  const finalName = name.replace(/\.new$/, "");
  return isSegmentName(finalName) || NAMED_FILES.includes(finalName) || isFinishedMarker(name);
}

/**
 * Replaces the state files of a folder, which the caller has locked.
 * @throws GraftError STORAGE_FAILED, DISK_FULL, or the error of `old.machineData`
 */
export async function writeSuccessor(
  { fileSystem, wallMs, randomHex }: RestoreEnvironment,
  { folder, clusterName, nodeId, marker, machine, old, maxTtlMs }: SuccessorRequest,
): Promise<RestoredCluster> {
  const { term, index, isClockBehind } = firstPosition(old.last, wallMs());
  const clusterId = successorId(old.clusterId, term, randomHex());
  const identity = { clusterName, nodeId, incarnation: randomHex() };
  const self = { id: nodeId, incarnation: identity.incarnation };
  const configuration = configurationOfVoters([self], old.configuration.leaseMs, FEATURE_LEVEL_FLOOR);
  const state = { identity, formation: { clusterId, configuration }, hardState: { term, votedFor: null } };
  const leases = leaseSummary(old.store, maxTtlMs);
  let machineBytes = 0;
  async function* counted(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) {
      machineBytes += chunk.length;
      yield chunk;
    }
  }
  const machineData = old.machineData && counted(old.machineData);
  const data = successorData({ ...old, machineData }, index, leases.lockWaitMs);

  await onDisk(markAndClear(fileSystem, folder, marker));
  await writeSnapshot(new SnapshotFiles(fileSystem, folder, null), { term, index }, configuration, data);
  const finish = async (): Promise<void> => {
    for (const name of machine === null ? [] : MARKERS[machine]) await createEmpty(fileSystem, join(folder, name));
    // This also syncs the folder, and with it every name so far.
    const log = await firstSegment({ fileSystem, folder, segmentBytes: DEFAULT_SEGMENT_BYTES }, state, { term, index });
    await log.file.close();
    await fileSystem.rename(join(folder, marker), join(folder, finishedName(old.clusterId, old.last)));
    await fileSystem.syncFolder(folder);
  };
  await onDisk(finish());
  const contents = { ...old.store.namespaces.counts(), hasStateMachine: machineData !== null, machineBytes };
  return { folder, cluster: clusterName, clusterId, node: nodeId, term, index, ...contents, ...leases, isClockBehind };
}

/**
 * The folder is synced even if it has the marker already, because the run that created it may have
 * been killed before its sync.
 */
async function markAndClear(fileSystem: FileSystem, folder: string, marker: string): Promise<void> {
  const names = await fileSystem.list(folder);
  if (!names.includes(marker)) await createEmpty(fileSystem, join(folder, marker));
  await fileSystem.syncFolder(folder);
  for (const name of names.filter(isStateFile)) await fileSystem.remove(join(folder, name));
}

async function createEmpty(fileSystem: FileSystem, path: string): Promise<void> {
  await (await fileSystem.open(path, "create")).close();
}

async function writeSnapshot(
  snapshots: SnapshotFiles,
  last: LogPosition,
  configuration: Configuration,
  data: AsyncIterable<Uint8Array>,
): Promise<void> {
  try {
    const sink = await snapshots.begin(last, configuration);
    for await (const chunk of data) await sink.write(chunk);
    await sink.commit();
  } finally {
    await snapshots.close().catch(() => undefined);
  }
}
