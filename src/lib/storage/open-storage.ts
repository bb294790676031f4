/**
 * Opens a data folder. The folder is read and validated first, and changed only afterwards.
 *
 * Invariant: a refused folder is left unchanged and unlocked (docs/internals/architecture.md, rule 7).
 *
 * Invariant: the recovered state is durable. A killed process may have written it without syncing, so it is written
 * back and synced before it is used. A sync alone would not be enough: after a failed sync, the page cache marks bytes
 * as clean that the disk may not have (docs/internals/architecture.md, rule 6).
 */

import { join } from "node:path";
import { GraftError, invalidOption, isGraftError } from "../errors.ts";
import type { LogPosition } from "../raft/core/types.ts";
import type { Identity } from "../raft/ports/storage.ts";
import { BatchBuffer } from "./batch-buffer.ts";
import { COMMANDS_FILE, StoredCommands } from "./commands-file.ts";
import type { File, FileLock, FileSystem } from "./file-system.ts";
import { FORMATION_FILE } from "./formation-file.ts";
import { NO_ENTRIES } from "./log-shape.ts";
import { type LogState, NO_RECORDS } from "./record.ts";
import { type FoundLog, recover } from "./recovery.ts";
import { renamingOpenFiles } from "./rename-open-files.ts";
import { refuseUnfinished } from "./restore-marker.ts";
import { decodeSegmentHeader, isZero, SEGMENT_HEADER_BYTES } from "./segment.ts";
import {
  createSegment,
  isSegmentName,
  isUnfinishedName,
  readWhole,
  retire,
  type SegmentFile,
  sealSegment,
  segmentName,
  writeDurably,
} from "./segment-file.ts";
import { openSnapshots, SNAPSHOT_NAME, type SnapshotFiles, UNFINISHED_SNAPSHOT_NAME } from "./snapshots.ts";
import { SpareSegments } from "./spare-segments.ts";
import { folderOfAnother, folderUnreadable, logDamaged, otherVersion } from "./storage-errors.ts";
import { readVerdict, VERDICT_FILE, verdictError } from "./verdict-file.ts";
import { type LogSegment, Wal } from "./wal.ts";

/** This holds about 2,000 votes. A new folder gets two segments, so a larger size would slow down the first start. */
export const DEFAULT_SEGMENT_BYTES = 256 * 1024;
const DEFAULT_SEGMENT_BYTES_MAX = 8 * 1024 * 1024;
const SEGMENT_BYTES_MIN = 512;
const SEGMENT_BYTES_MAX = 1024 * 1024 * 1024;

const LOG_START: LogPosition = { index: 0, term: 0 };

export interface StorageOptions {
  readonly fileSystem: FileSystem;
  readonly folder: string;
  readonly clusterName: string;
  readonly nodeId: string;
  /** Returns 16 random bytes in hex. It is called once, and only for a new folder. */
  readonly makeIncarnation: () => string;
  /** The size of the first segments, from 512 bytes to 1 GiB. The default is 256 KiB. */
  readonly segmentBytes?: number;
  /**
   * The size up to which segments grow as entries fill them. The default is 8 MiB, and `segmentBytes` is its lower
   * limit.
   */
  readonly segmentBytesMax?: number;
  /** Receives the state of a valid log before the folder is changed. Reject with a GraftError to refuse the folder. */
  readonly beforeRepair?: (state: LogState) => Promise<void>;
}

interface OpenSegment extends SegmentFile {
  readonly bytes: Buffer;
}

/**
 * Opens the data folder, creating it if necessary. Rejects with DATA_FOLDER_IN_USE, DATA_FOLDER_OF_ANOTHER,
 * DATA_FOLDER_UNREADABLE, LOG_DAMAGED, INVALID_OPTION or the code of the folder's verdict. The folder is then unlocked
 * and unchanged, unless the disk failed during the repair, which the next opening completes.
 */
export async function openStorage(options: StorageOptions): Promise<Wal> {
  const { folder, segmentBytes = DEFAULT_SEGMENT_BYTES } = options;
  const fileSystem = renamingOpenFiles(options.fileSystem);
  const segmentBytesMax = Math.max(options.segmentBytesMax ?? DEFAULT_SEGMENT_BYTES_MAX, segmentBytes);
  checkSegmentBytes("segmentBytes", segmentBytes);
  checkSegmentBytes("segmentBytesMax", segmentBytesMax);
  const lock = await takeLock(fileSystem, folder);
  const opened: File[] = [];
  try {
    return await openLocked({ ...options, fileSystem, segmentBytes, segmentBytesMax }, lock, opened);
  } catch (error) {
    await Promise.allSettled(opened.map((file) => file.close()));
    await lock.release();
    throw openError(folder, error);
  }
}

/** DISK_FULL describes a node that keeps running. A node that cannot start reports DATA_FOLDER_UNREADABLE instead. */
function openError(folder: string, error: unknown): GraftError {
  if (!isGraftError(error)) return folderUnreadable(folder, error);
  return error.code === "DISK_FULL" ? folderUnreadable(folder, error.cause) : error;
}

type Options = StorageOptions & { readonly segmentBytes: number; readonly segmentBytesMax: number };

/** `opened` collects the open files, so that the caller can close them after an error. */
async function openLocked(options: Options, lock: FileLock, opened: File[]): Promise<Wal> {
  const { fileSystem, folder, segmentBytesMax } = options;
  const names = await fileSystem.list(folder);
  refuseUnfinished(folder, names);
  const segments: OpenSegment[] = [];
  for (const name of names.filter(isSegmentName)) segments.push(await readSegment(fileSystem, folder, name, opened));
  const recovery = recover(segments);
  if (recovery.type === "damaged") throw logDamaged(join(folder, recovery.file), recovery.offset);
  if (recovery.type === "otherVersion") throw otherVersion(folder, recovery.file, recovery.what);
  if (recovery.type === "found" && !isOwn(options, recovery.log.state.identity)) {
    if (!isUnusedFolder(recovery.log, names)) throw folderOfAnother(folder, options, recovery.log.state.identity);
    for (const file of opened.splice(0)) await file.close();
    await removeUnusedLog(fileSystem, folder, recovery.log);
    return openLocked(options, lock, opened);
  }
  if (recovery.type === "found" && names.includes(VERDICT_FILE)) await refuseSuperseded(options, recovery.log.state);
  const snapshots = await openSnapshots(fileSystem, folder, names, opened);
  const joined = joinLogAndSnapshot(folder, recovery.type === "found" ? recovery.log : null, snapshots);
  if (joined !== null && options.beforeRepair !== undefined) await options.beforeRepair(joined.log.state);
  const commandsFile = new StoredCommands(fileSystem, folder);
  if (names.includes(COMMANDS_FILE)) await commandsFile.read();
  // Up to this point the folder has only been read.
  for (const name of names.filter(isLeftOver)) await fileSystem.remove(join(folder, name));
  if (recovery.type === "empty" || joined === null) return createLog(options, lock, opened, snapshots);
  const { nextGeneration } = recovery;
  const { log, restartFrom } = joined;
  await repairLog(fileSystem, folder, log, segments);
  const chain = log.segments.map((each) => ({ ...each, file: fileOf(each.name, segments) }));
  const spare = await keepOneSpare(options, log, segments);
  const spares = new SpareSegments(fileSystem, folder, namesInUse(log, spare), spare, segmentBytesMax);
  const wal = new Wal({
    lock,
    log,
    segments: chain,
    nextGeneration,
    restartFrom,
    spares,
    segmentBytesMax,
    snapshots,
    commandsFile,
  });
  wal.recheckSpace();
  return wal;
}

async function refuseSuperseded({ fileSystem, folder }: Options, { identity, formation }: LogState): Promise<void> {
  const verdict = formation && (await readVerdict(fileSystem, folder, formation.clusterId));
  if (verdict !== null) throw verdictError(verdict, identity, folder);
}

/** A verdict in a folder that was not refused is about a cluster to which the folder no longer belongs. */
const isLeftOver = (name: string): boolean =>
  isUnfinishedName(name) ||
  [UNFINISHED_SNAPSHOT_NAME, VERDICT_FILE, `${VERDICT_FILE}.new`, `${COMMANDS_FILE}.new`].includes(name);

/** Creates the log of a new folder. The first batch records the node's identity. */
async function createLog(options: Options, lock: FileLock, opened: File[], snapshots: SnapshotFiles): Promise<Wal> {
  const { fileSystem, folder, clusterName, nodeId, segmentBytesMax } = options;
  const identity = { clusterName, nodeId, incarnation: options.makeIncarnation() };
  const state: LogState = { identity, formation: null, hardState: { term: 0, votedFor: null } };
  const first = await firstSegment(options, state, LOG_START);
  opened.push(first.file);
  const spare = await createSegment(fileSystem, folder, segmentName(1), first.size, Buffer.alloc(0));
  opened.push(spare.file);
  const segments = [first];
  const log: FoundLog = { segments, state, base: LOG_START, entries: [], tornBytes: 0 };
  const spares = new SpareSegments(fileSystem, folder, [first.name, spare.name], spare, segmentBytesMax);
  const commandsFile = new StoredCommands(fileSystem, folder);
  return new Wal({
    lock,
    log,
    segments,
    nextGeneration: 2,
    restartFrom: null,
    spares,
    segmentBytesMax,
    snapshots,
    commandsFile,
  });
}

/** Durably creates an empty log that starts after `base`. The caller closes the segment's file. */
export async function firstSegment(
  { fileSystem, folder, segmentBytes }: Pick<Options, "fileSystem" | "folder" | "segmentBytes">,
  state: LogState,
  base: LogPosition,
): Promise<LogSegment> {
  const at = { generation: 1, sequence: 1 };
  const buffer = new BatchBuffer();
  const extent = { base, oldest: at.generation };
  const end = SEGMENT_HEADER_BYTES + buffer.encode({ ...NO_RECORDS, ...state, extent });
  const size = Math.max(segmentBytes, 2 * end);
  const content = buffer.segment({ ...at, position: SEGMENT_HEADER_BYTES, size });
  const created = await createSegment(fileSystem, folder, segmentName(0), size, content);
  return { ...created, ...at, end, lastIndex: NO_ENTRIES };
}

interface Joined {
  readonly log: FoundLog;
  /** The position at which the log on disk must be restarted, if any. */
  readonly restartFrom: LogPosition | null;
}

/**
 * Reconciles the log with the snapshot. Returns null if there is no log. If the log does not hold the snapshot's last
 * entry (the power failed between the two writes), the log restarts at the end of the snapshot. A compacted log whose
 * snapshot is missing is damaged.
 */
export function joinLogAndSnapshot(folder: string, log: FoundLog | null, { latest }: SnapshotFiles): Joined | null {
  if (log === null) {
    if (latest !== null) throw logDamaged(join(folder, segmentName(0)), 0);
    return null;
  }
  if ((latest?.last.index ?? 0) < log.base.index) throw logDamaged(join(folder, SNAPSHOT_NAME), 0);
  if (latest === null || holds(log, latest.last)) return { log, restartFrom: null };
  return { log: { ...log, base: latest.last, entries: [] }, restartFrom: latest.last };
}

function holds({ base, entries }: FoundLog, last: LogPosition): boolean {
  if (last.index === base.index) return last.term === base.term;
  return entries[last.index - base.index - 1]?.term === last.term;
}

/**
 * Makes the recovered log durable, zeroes the bytes after its last batch, and seals the previous segment. Then retires
 * the segments that are not part of the log. Earlier segments need no rewrite: except for their seals, they were
 * durable before the last segment was started.
 */
async function repairLog(
  fileSystem: FileSystem,
  folder: string,
  log: FoundLog,
  segments: OpenSegment[],
): Promise<void> {
  const active = log.segments.at(-1);
  if (active === undefined) throw new Error("the log has no segment");
  const bytes = segments.find(({ name }) => name === active.name)?.bytes ?? Buffer.alloc(0);
  const clean = isZero(bytes.subarray(active.end, active.size));
  bytes.fill(0, active.end);
  await writeDurably(fileOf(active.name, segments), clean ? bytes.subarray(0, active.end) : bytes, 0);
  await fileSystem.syncFolder(folder);
  const former = log.segments.at(-2);
  if (former !== undefined) await sealSegment({ ...former, file: fileOf(former.name, segments) }, active.generation);
  for (const { name, file, bytes: content } of segments) {
    if (isInUse(log, name) || decodeSegmentHeader(content).type === "none") continue;
    await retire(file);
  }
}

const isInUse = (log: FoundLog, name: string): boolean => log.segments.some((segment) => segment.name === name);

const namesInUse = (log: FoundLog, spare: SegmentFile | null): string[] =>
  [...log.segments, ...(spare === null ? [] : [spare])].map(({ name }) => name);

function fileOf(name: string, segments: readonly OpenSegment[]): File {
  const segment = segments.find((each) => each.name === name);
  if (segment === undefined) throw new Error(`the segment ${name} is not open`);
  return segment.file;
}

/** Keeps the largest unused segment as a spare, and removes the other unused segments. */
async function keepOneSpare(
  { fileSystem, folder }: StorageOptions,
  log: FoundLog,
  segments: readonly OpenSegment[],
): Promise<SegmentFile | null> {
  const unused = segments.filter(({ name }) => !isInUse(log, name)).sort((a, b) => b.size - a.size);
  const [spare, ...surplus] = unused;
  for (const { name, file } of surplus) {
    await file.close();
    await fileSystem.remove(join(folder, name));
  }
  return spare === undefined ? null : { name: spare.name, file: spare.file, size: spare.size };
}

async function readSegment(fileSystem: FileSystem, folder: string, name: string, opened: File[]): Promise<OpenSegment> {
  const file = await fileSystem.open(join(folder, name), "existing");
  opened.push(file);
  const bytes = await readWhole(file);
  return { name, file, bytes, size: bytes.length };
}

/** Creates the folder if necessary, and locks it. */
export async function takeLock(fileSystem: FileSystem, folder: string): Promise<FileLock> {
  let lock: FileLock | null;
  try {
    await fileSystem.makeFolder(folder);
    lock = await fileSystem.lock(folder);
  } catch (error) {
    throw folderUnreadable(folder, error);
  }
  if (lock === null) throw new GraftError("DATA_FOLDER_IN_USE", `${folder} is in use by another node`, { folder });
  return lock;
}

function checkSegmentBytes(option: string, value: number): void {
  if (Number.isSafeInteger(value) && value >= SEGMENT_BYTES_MIN && value <= SEGMENT_BYTES_MAX) return;
  throw invalidOption(option, value, `a whole number from ${SEGMENT_BYTES_MIN} to ${SEGMENT_BYTES_MAX}`);
}

const isOwn = ({ clusterName, nodeId }: StorageOptions, identity: Identity): boolean =>
  identity.clusterName === clusterName && identity.nodeId === nodeId;

/**
 * A data folder gets its node id and cluster name at the first start, before the node has met any other. If the id or
 * the name was a mistake, the operator corrects it and starts again on the same folder. That is safe only while the
 * node has promised nothing.
 *
 * Reports whether the folder holds nothing but its identity. `names` lists its files.
 *
 * A formation file counts as use whatever it says: a node that accepted a proposal of this node waits until this very
 * identity tells it what became of the proposal.
 */
function isUnusedFolder({ state, base, entries, segments }: FoundLog, names: readonly string[]): boolean {
  const hasHistory = state.formation !== null || state.hardState.term > 0 || base.index > 0 || entries.length > 0;
  return !hasHistory && segments.length === 1 && !names.includes(FORMATION_FILE) && !names.includes(SNAPSHOT_NAME);
}

/**
 * Removes the log of an unused folder. Its files must be closed. The spare segments go first, because after a crash a
 * spare segment without a log would look like a damaged log.
 */
async function removeUnusedLog(fileSystem: FileSystem, folder: string, log: FoundLog): Promise<void> {
  const inUse = log.segments.map(({ name }) => name);
  const spares = (await fileSystem.list(folder)).filter((name) => isSegmentName(name) && !inUse.includes(name));
  for (const names of [spares, inUse]) {
    for (const name of names) await fileSystem.remove(join(folder, name));
    await fileSystem.syncFolder(folder);
  }
}
