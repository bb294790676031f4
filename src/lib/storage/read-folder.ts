/**
 * Reads a data folder as a starting node would find it, with the same checks, but without repairing or locking it.
 *
 * Invariant: files are opened for reading only, so a folder on a read-only volume can be read, and no byte changes.
 */
import { join } from "node:path";
import { GraftError, isGraftError } from "../errors.ts";
import type { Configuration, LogPosition } from "../raft/core/types.ts";
import type { SnapshotStore } from "../raft/ports/snapshots.ts";
import type { Recovered } from "../raft/ports/storage.ts";
import { hasRunWithoutMachine, type MachineKind, markedKind } from "../service/ports/folder-marker.ts";
import type { File, FileSystem } from "./file-system.ts";
import { FORMATION_FILE, readFormationFile } from "./formation-file.ts";
import { joinLogAndSnapshot } from "./open-storage.ts";
import { recover } from "./recovery.ts";
import { refuseUnfinished } from "./restore-marker.ts";
import { isSegmentName, readWhole } from "./segment-file.ts";
import { openSnapshots } from "./snapshots.ts";
import { folderUnreadable, logDamaged, otherVersion } from "./storage-errors.ts";

export interface FolderContents {
  readonly recovered: Recovered;
  /** The snapshot has been verified, and can be read until `close` is called. */
  readonly snapshots: Pick<SnapshotStore, "latest" | "read">;
  /** The last entry of the log, whether committed or not. */
  readonly last: LogPosition;
  /** The newest configuration, whether committed or not. Null if the node belongs to no cluster yet. */
  readonly configuration: Configuration | null;
  readonly machine: MachineKind | null;
  /** Whether a node without a state machine has run on the folder. */
  readonly wasStore: boolean;
  /** The size of the segments and of the snapshot. */
  readonly bytes: number;
  close(): Promise<void>;
}

/**
 * The caller must make sure that no node runs on the folder, by taking its lock or with `isFolderLocked`. `onRead` is
 * called after each read of a file.
 * @throws GraftError LOG_DAMAGED or DATA_FOLDER_UNREADABLE, whose `values.reason` is "noLog" if
 * this is not a node's folder
 */
export async function readFolder(
  fileSystem: FileSystem,
  folder: string,
  onRead: (bytes: number) => void = () => undefined,
): Promise<FolderContents> {
  const opened: File[] = [];
  const close = async (): Promise<void> =>
    void (await Promise.allSettled(opened.splice(0).map((file) => file.close())));
  try {
    return { ...(await readContents(fileSystem, folder, opened, onRead)), close };
  } catch (error) {
    await close();
    throw isGraftError(error) ? error : folderUnreadable(folder, error);
  }
}

async function readContents(
  fileSystem: FileSystem,
  folder: string,
  opened: File[],
  onRead: (bytes: number) => void,
): Promise<Omit<FolderContents, "close">> {
  const open = async (path: string): Promise<File> => observed(await fileSystem.open(path, "read"), onRead);
  const names = await fileSystem.list(folder);
  refuseUnfinished(folder, names);
  const segments: { name: string; bytes: Buffer }[] = [];
  for (const name of names.filter(isSegmentName)) {
    const file = await open(join(folder, name));
    segments.push({ name, bytes: await readWhole(file).finally(() => file.close()) });
  }
  const recovery = recover(segments);
  if (recovery.type === "damaged") throw logDamaged(join(folder, recovery.file), recovery.offset);
  if (recovery.type === "otherVersion") throw otherVersion(folder, recovery.file, recovery.what);
  const snapshots = await openSnapshots(fileSystem, folder, names, opened, open);
  const joined = joinLogAndSnapshot(folder, recovery.type === "found" ? recovery.log : null, snapshots);
  if (joined === null)
    throw new GraftError("DATA_FOLDER_UNREADABLE", `${folder} holds no Raft log`, { folder, reason: "noLog" });
  const { state, base, entries, tornBytes } = joined.log;
  const { identity, formation, hardState } = state;
  if (formation === null && names.includes(FORMATION_FILE))
    await readFormationFile({ fileSystem, folder, incarnation: identity.incarnation });
  const { index, term } = entries.at(-1) ?? base;
  const change = entries.findLast((entry) => entry.type === "configuration");
  return {
    recovered: { identity, formation, hardState, base, entries, tornBytes },
    snapshots,
    last: { index, term },
    configuration: change?.configuration ?? snapshots.latest?.configuration ?? formation?.configuration ?? null,
    machine: markedKind((name) => names.includes(name)),
    wasStore: hasRunWithoutMachine((name) => names.includes(name)),
    bytes: segments.reduce((sum, { bytes }) => sum + bytes.length, snapshots.bytesOnDisk),
  };
}

const observed = (file: File, onRead: (bytes: number) => void): File => ({
  async read(buffer, position) {
    const bytes = await file.read(buffer, position);
    onRead(bytes);
    return bytes;
  },
  write: (bytes, position) => file.write(bytes, position),
  sync: () => file.sync(),
  size: () => file.size(),
  close: () => file.close(),
});
