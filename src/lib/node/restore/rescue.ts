/**
 * Makes a one-node cluster of the data folder of a stopped member, after a majority is lost for good.
 *
 * A node does not store how much of its log is committed, so every entry is applied. That keeps all acknowledged writes
 * which reached this node, and may add some whose outcome their clients never learned.
 *
 * Invariant: the old files are durable in a subfolder before the first of them is removed. A rescue that was cut off
 * after that starts again from the subfolder, so the copy is removed only if the copying itself fails.
 */

import { join, resolve } from "node:path";
import { causedError, GraftError, isGraftError } from "../../errors.ts";
import {
  checkPath,
  checkProgressOptions,
  keepingCallersError,
  type ProgressOptions,
  withProgress,
} from "../../operations/backup/arguments.ts";
import { type FolderInfo, folderInfo } from "../../operations/backup/verify.ts";
import { optionalOptions } from "../../platform/optional-options.ts";
import { checkOptionNames } from "../../platform/unknown-options.ts";
import { sameMember } from "../../raft/core/types.ts";
import { latestChunks } from "../../raft/driver/snapshots/snapshot-manager.ts";
import { CheckedStateMachine } from "../../service/apply/checked-state-machine.ts";
import { Sessions } from "../../service/apply/sessions.ts";
import { mayOpen } from "../../service/ports/folder-marker.ts";
import type { StateMachine } from "../../service/ports/state-machine.ts";
import { MachineStart } from "../../service/typed-machine/cluster/migration/machine-start.ts";
import { isMachineDefinition, type MachineDefinition } from "../../service/typed-machine/definition.ts";
import type { FileSystem } from "../../storage/file-system.ts";
import { takeLock } from "../../storage/open-storage.ts";
import { type FolderContents, readFolder } from "../../storage/read-folder.ts";
import {
  keptFolderName,
  refuseUnfinished,
  unfinishedMarkerIn,
  unfinishedRescueName,
} from "../../storage/restore-marker.ts";
import { folderUnreadable, needingSpace, onDisk } from "../../storage/storage-errors.ts";
import { Store } from "../../store/store.ts";
import { must } from "../option-checks.ts";
import { type LoadedMachine, loadMachine, machineUrl, wrongKind } from "../state-machine-module.ts";
import { duringStep } from "./disk-failure.ts";
import {
  checkMaxTtl,
  isStateFile,
  type LockWaitOption,
  REAL_RESTORE_ENVIRONMENT,
  type RestoredCluster,
  type RestoreEnvironment,
  writeSuccessor,
} from "./successor-folder.ts";
import { type LeaseSummary, leaseSummary } from "./successor-state.ts";

export interface RescueOptions extends LockWaitOption {
  /** Called while the snapshot is read, and again from 0 while the old files are copied. */
  readonly onProgress?: ProgressOptions["onProgress"];
  /** The state machine that the node ran, if it ran one. The rescue applies the node's log to it. */
  readonly stateMachine?: string | URL | MachineDefinition | undefined;
  /**
   * Nothing is changed unless this is true, or a function that resolves to true. The folder stays locked
   * while the function runs.
   */
  readonly confirm?: boolean | ((plan: RescuePlan) => boolean | Promise<boolean>) | undefined;
}

/**
 * What a survivor's folder holds. Whatever the cluster committed after `lastIndex` is lost in a
 * rescue from this folder.
 */
export interface RescuePlan extends Omit<FolderInfo, "type">, LeaseSummary {
  /** The keys of the built-in store after the whole log, in all namespaces, ephemeral ones included. */
  readonly keys: number;
  /** The number of namespaces besides `default`. */
  readonly namespaces: number;
  /** The subfolder in which the old files are kept. */
  readonly keptIn: string;
  /** An earlier rescue was interrupted, and this one finishes it. */
  readonly isResumed: boolean;
}

export interface RescueOutcome {
  readonly plan: RescuePlan;
  /** Null if the rescue was not confirmed. */
  readonly rescued: RestoredCluster | null;
}

const COPY_BYTES = 4 * 1024 * 1024;

/** @throws GraftError INVALID_OPTION */
export function checkedRescueOptions(dataDir: string, given: RescueOptions | undefined): RescueOptions {
  checkPath("dataDir", dataDir, "the path of a data folder");
  const options = optionalOptions("options", given, "an object such as { confirm: true }");
  const { confirm = false } = options;
  must(typeof confirm === "boolean" || typeof confirm === "function", "confirm", confirm, "true, false or a function");
  const decisive = ["stateMachine", "maxTtlMs"];
  checkOptionNames("rescue", options, [...decisive, "confirm", "onProgress"], decisive);
  checkMaxTtl(options);
  checkProgressOptions(progressOf(options));
  return { ...options, confirm };
}

export const isConfirmed = async ({ confirm }: RescueOptions, plan: RescuePlan): Promise<boolean> =>
  (typeof confirm === "function" ? await confirm(plan) : confirm) === true;

/** Runs the rescue in the calling thread. `rescue-thread.ts` chooses that thread. */
export async function rescueFolder(
  dataDir: string,
  given?: RescueOptions,
  environment: RestoreEnvironment = REAL_RESTORE_ENVIRONMENT,
): Promise<RescueOutcome> {
  const options = checkedRescueOptions(dataDir, given);
  const source = options.stateMachine;
  const machine =
    source === undefined ? null : await loadMachine(isMachineDefinition(source) ? source : machineUrl(source));
  const folder = resolve(dataDir);
  // Taking the lock would create a folder that does not exist.
  await environment.fileSystem.list(folder).catch((error: unknown) => {
    throw folderUnreadable(folder, error);
  });
  const lock = await takeLock(environment.fileSystem, folder);
  try {
    return await keepingCallersError(progressOf(options), (onProgress) =>
      rescueLocked(environment, folder, machine, { ...options, onProgress }),
    );
  } finally {
    await lock.release();
  }
}

async function rescueLocked(
  environment: RestoreEnvironment,
  folder: string,
  machine: LoadedMachine | null,
  options: RescueOptions,
): Promise<RescueOutcome> {
  const { maxTtlMs, onProgress } = options;
  const { fileSystem } = environment;
  const names = await onDisk(fileSystem.list(folder));
  refuseUnfinished(folder, names, "rescue");
  const unfinished = unfinishedMarkerIn(names);
  const isResumed = unfinished !== undefined;
  const contents = await readSurvivor(fileSystem, isResumed ? join(folder, keptFolderName(unfinished)) : folder);
  const { identity, formation, hardState } = contents.recovered;
  const { configuration } = contents;
  const kind = machine?.kind ?? "store";
  const store = new Store();
  let own: StateMachine | null;
  try {
    if (formation === null || configuration === null) throw nothingToRescue(folder);
    if (contents.machine !== null && !mayOpen(kind, contents.machine, contents.wasStore))
      throw wrongKind(folder, kind, contents.machine);
    own = machine?.() ?? null;
    const sessions = new Sessions(own, store);
    await replay(contents, sessions, progressOf(options));
    if (!sessions.hasMachineState) own = null;
  } finally {
    await contents.close();
  }

  const last = { term: Math.max(hardState.term, contents.last.term), index: contents.last.index };
  const marker = unfinished ?? unfinishedRescueName(last);
  const keptIn = join(folder, keptFolderName(marker));
  const { type: _, ...info } = folderInfo(folder, contents);
  const plan = { ...info, ...store.namespaces.counts(), ...leaseSummary(store, maxTtlMs), keptIn, isResumed };
  if (!(await isConfirmed(options, plan))) return { plan, rescued: null };

  const onCopied = (bytes: number): void =>
    onProgress?.({ bytes: Math.min(bytes, info.bytes), totalBytes: info.bytes });
  if (!isResumed) await duringStep({ step: "copy", folder }, keepOldFiles(environment, folder, keptIn, onCopied));
  const machineData = own === null ? null : new CheckedStateMachine(own).snapshot();
  const old = { store, machineData, clusterId: formation.clusterId, configuration, last };
  const writing = writeSuccessor(environment, {
    ...identity,
    folder,
    marker,
    machine: own === null ? "store" : kind,
    old,
    maxTtlMs,
  });
  return { plan, rescued: await duringStep({ step: "rescue", folder, keptIn }, writing) };
}

const progressOf = ({ onProgress }: RescueOptions): ProgressOptions => (onProgress === undefined ? {} : { onProgress });

function readSurvivor(fileSystem: FileSystem, folder: string): Promise<FolderContents> {
  return readFolder(fileSystem, folder).catch((error: unknown) => {
    throw isGraftError(error) && error.values.reason === "noLog" ? nothingToRescue(folder) : error;
  });
}

const nothingToRescue = (folder: string): GraftError =>
  new GraftError("NOTHING_TO_RESCUE", `${folder} is not the data folder of a member of a Raft cluster`, { folder });

/** @throws GraftError SNAPSHOT_UNREADABLE, APPLY_FAILED */
async function replay(
  { snapshots, recovered, wasStore }: FolderContents,
  sessions: Sessions,
  progress: ProgressOptions,
): Promise<void> {
  const { latest } = snapshots;
  if (latest !== null) await sessions.restore(withProgress(latestChunks(snapshots), latest.bytes, progress));
  const snapshotIndex = latest?.last.index ?? 0;
  const { base, entries, formation, identity } = recovered;
  const self = { id: identity.nodeId, incarnation: identity.incarnation };
  const isFounder = formation?.configuration.voters.some((voter) => sameMember(voter, self)) === true;
  const machineStart = new MachineStart((index) => entries[index - base.index - 1]);
  sessions.followLog(machineStart, isFounder && !wasStore && latest === null);
  for (const entry of entries) {
    const { index } = entry;
    try {
      if (entry.type === "command" && index > snapshotIndex) sessions.apply(entry.command, index);
    } catch (cause) {
      throw causedError("APPLY_FAILED", `entry ${index}`, cause, { index });
    }
  }
}

/** A copy that fails is removed, because it is of no use and may fill the disk. */
async function keepOldFiles(
  { fileSystem, removeEmptyFolder }: RestoreEnvironment,
  folder: string,
  keptIn: string,
  onCopied: (bytes: number) => void,
): Promise<void> {
  try {
    await onDisk(needingSpace(copyStateFiles(fileSystem, folder, keptIn, onCopied)));
  } catch (error) {
    // A failing disk may refuse this too. The next rescue then replaces what is left.
    await removeStateFiles(fileSystem, keptIn)
      .then(() => removeEmptyFolder(keptIn))
      .catch(() => undefined);
    throw error;
  }
}

async function removeStateFiles(fileSystem: FileSystem, folder: string): Promise<void> {
  for (const name of (await fileSystem.list(folder)).filter(isStateFile)) await fileSystem.remove(join(folder, name));
}

/** Copies the files durably, in place of what an interrupted copy has left. */
async function copyStateFiles(
  fileSystem: FileSystem,
  from: string,
  to: string,
  onCopied: (bytes: number) => void,
): Promise<void> {
  await fileSystem.makeFolder(to);
  await removeStateFiles(fileSystem, to);
  const buffer = Buffer.allocUnsafe(COPY_BYTES);
  let copied = 0;
  for (const name of (await fileSystem.list(from)).filter(isStateFile)) {
    const source = await fileSystem.open(join(from, name), "read");
    try {
      const copy = await fileSystem.open(join(to, name), "create");
      try {
        for (let at = 0, bytes = COPY_BYTES; bytes === COPY_BYTES; at += bytes) {
          bytes = await source.read(buffer, at);
          if (bytes > 0) await copy.write(buffer.subarray(0, bytes), at);
          copied += bytes;
          onCopied(copied);
        }
        await copy.sync();
      } finally {
        await copy.close();
      }
    } finally {
      await source.close();
    }
  }
  await fileSystem.syncFolder(to);
}
