/**
 * An in-memory file system that can lose unsynced data, for tests and the simulator.
 *
 * It guarantees no more than the FileSystem port does. After `crash`, each unsynced write is kept, lost, cut to a
 * prefix, or kept in some of its sectors, and each unsynced directory change is kept or lost. `choose` makes these
 * decisions, and equal choices give equal disks. As on Linux, the writes of a failed sync stay readable, but no later
 * sync makes them durable.
 *
 * `crash` and `kill` invalidate all open files and locks, so the previous user's further operations on them fail.
 */
import { posix } from "node:path";
import type { File, FileLock, FileSystem, OpenMode } from "../../../../lib/storage/file-system.ts";
import {
  type Choose,
  changeInode,
  crashInode,
  failSyncInode,
  type Inode,
  newInode,
  syncedInode,
  syncInode,
} from "./memory-inode.ts";

export type { Choose };

export type OperationType = "makeFolder" | "create" | "open" | "write" | "sync" | "rename" | "remove" | "syncFolder";

/** A change of the disk, a sync, or the opening of a file. */
export interface FileOperation {
  readonly type: OperationType;
  readonly path: string;
  /** The number of bytes written, or 0 for other operations. */
  readonly bytes: number;
  /** The contents of a write. Other operations have none. */
  readonly data?: Uint8Array;
}

interface NameChange {
  readonly name: string;
  /** The file that gets the name, or null if the name is removed. */
  readonly inode: Inode | null;
  /** The old name in a rename. It is removed atomically with this change. */
  readonly former: string | null;
}

interface Folder {
  /** The names that `list` shows. */
  names: Map<string, Inode>;
  /** The names that are sure to survive a crash. */
  durable: Map<string, Inode>;
  unsynced: NameChange[];
}

/**
 * Replaces backslashes with slashes. The storage joins paths with the separator of the real host, and a simulation must
 * run the same on Windows.
 */
const portable = (path: string): string => path.replaceAll("\\", "/");
const dirname = (path: string): string => posix.dirname(portable(path));
const basename = (path: string): string => posix.basename(portable(path));

export class MemoryFileSystem implements FileSystem {
  /** Called before each operation. If it returns an error, the operation fails with that error and is not performed. */
  failOperation: ((operation: FileOperation) => Error | null) | null = null;
  /** Returns how many bytes of a failed write are written anyway. */
  landedOfFailed: ((operation: FileOperation) => number) | null = null;
  /** Called after each completed operation. It may call `powerOff`. */
  onOperation: ((operation: FileOperation) => void) | null = null;

  readonly #folders = new Map<string, Folder>();
  readonly #locks = new Map<string, symbol>();
  #powered = true;
  /** Increases with each crash or kill. Files that were opened in an earlier generation are invalid. */
  #generation = 0;

  /** Makes every call fail until `crash` or `kill` is called. */
  powerOff(): void {
    this.#powered = false;
  }

  /** Simulates a power failure and a reboot. `choose` decides which unsynced changes survive. */
  crash(choose: Choose): void {
    for (const folder of this.#folders.values()) crashFolder(folder, choose);
    for (const inode of this.#inodes()) crashInode(inode, choose);
    this.kill();
  }

  /**
   * Simulates the death of the process while the host keeps running. All writes stay readable, and unsynced ones stay
   * unsynced.
   */
  kill(): void {
    this.#generation += 1;
    this.#powered = true;
    this.#locks.clear();
  }

  /** Returns another disk with the same files, as a reader would see them, all synced. */
  copy(): MemoryFileSystem {
    const copy = new MemoryFileSystem();
    for (const path of this.#folders.keys()) {
      const names = new Map(this.names(path).map((name) => [name, syncedInode(this.#inode(`${path}/${name}`))]));
      copy.#folders.set(path, { names, durable: new Map(names), unsynced: [] });
    }
    return copy;
  }

  /** Returns what `list` would return, synchronously. */
  names(folder: string): string[] {
    return [...(this.#folders.get(portable(folder))?.names.keys() ?? [])].sort();
  }

  /** Returns a copy of the file as a reader would see it. */
  contents(path: string): Buffer {
    return Buffer.from(this.#inode(path).visible);
  }

  /** Overwrites part of a file durably, without its writer's knowledge. */
  corrupt(path: string, position: number, bytes: Uint8Array): void {
    const inode = this.#inode(path);
    changeInode(inode, { bytes: Buffer.from(bytes), position });
    syncInode(inode);
  }

  async makeFolder(path: string): Promise<void> {
    this.#operate({ type: "makeFolder", path, bytes: 0 }, () => {
      if (this.#folders.has(portable(path))) return;
      this.#folders.set(portable(path), { names: new Map(), durable: new Map(), unsynced: [] });
    });
  }

  async list(path: string): Promise<string[]> {
    this.#check(this.#generation);
    return [...this.#folder(path).names.keys()].sort();
  }

  async open(path: string, mode: OpenMode): Promise<File> {
    const generation = this.#generation;
    const create = mode === "create";
    this.#operate({ type: create ? "create" : "open", path, bytes: 0 }, () => {
      if (create) this.#create(path);
    });
    return this.#handle(this.#inode(path), generation);
  }

  async rename(from: string, to: string): Promise<void> {
    this.#operate({ type: "rename", path: to, bytes: 0 }, () => {
      if (dirname(from) !== dirname(to)) throw failure("EXDEV", `rename '${from}' to another folder`);
      const inode = this.#inode(from);
      changeFolder(this.#folder(dirname(to)), { name: basename(to), inode, former: basename(from) });
      inode.path = portable(to);
    });
  }

  async remove(path: string): Promise<void> {
    this.#operate({ type: "remove", path, bytes: 0 }, () => {
      this.#inode(path);
      changeFolder(this.#folder(dirname(path)), { name: basename(path), inode: null, former: null });
    });
  }

  async syncFolder(path: string): Promise<void> {
    this.#operate({ type: "syncFolder", path, bytes: 0 }, () => {
      const folder = this.#folder(path);
      folder.durable = new Map(folder.names);
      folder.unsynced = [];
    });
  }

  async lock(path: string): Promise<FileLock | null> {
    const folder = portable(path);
    this.#check(this.#generation);
    this.#folder(folder);
    if (this.#locks.has(folder)) return null;
    const holder = Symbol(folder);
    this.#locks.set(folder, holder);
    const release = async (): Promise<void> => {
      if (this.#locks.get(folder) === holder) this.#locks.delete(folder);
    };
    return { release };
  }

  #create(path: string): void {
    const folder = this.#folder(dirname(path));
    const name = basename(path);
    if (folder.names.has(name)) throw failure("EEXIST", `open '${path}'`);
    changeFolder(folder, { name, inode: newInode(portable(path)), former: null });
  }

  #handle(inode: Inode, generation: number): File {
    const operate = (operation: Omit<FileOperation, "path">, perform: () => void, failed: () => void): void => {
      this.#check(generation);
      this.#operate({ ...operation, path: inode.path }, perform, failed);
    };
    return {
      read: async (buffer, position) => {
        this.#check(generation);
        const bytes = inode.visible.subarray(position, position + buffer.length);
        buffer.set(bytes);
        return bytes.length;
      },
      write: async (source, position) => {
        const change = { bytes: Buffer.from(source), position };
        const failed = (): void => {
          const landed = this.landedOfFailed?.({ type: "write", path: inode.path, bytes: source.length }) ?? 0;
          if (landed > 0) changeInode(inode, { ...change, bytes: change.bytes.subarray(0, landed) });
        };
        operate({ type: "write", bytes: source.length, data: source }, () => changeInode(inode, change), failed);
      },
      sync: async () => {
        const failed = (): void => failSyncInode(inode);
        operate({ type: "sync", bytes: 0 }, () => syncInode(inode), failed);
      },
      size: async () => {
        this.#check(generation);
        return inode.visible.length;
      },
      close: async () => undefined,
    };
  }

  #operate(requested: FileOperation, perform: () => void, failed = (): void => undefined): void {
    const operation = { ...requested, path: portable(requested.path) };
    const generation = this.#generation;
    this.#check(generation);
    const error = this.failOperation?.(operation) ?? null;
    if (error !== null) {
      failed();
      throw error;
    }
    perform();
    this.onOperation?.(operation);
    this.#check(generation);
  }

  #check(generation: number): void {
    if (!this.#powered || generation !== this.#generation) throw failure("EIO", "the power is off");
  }

  #folder(path: string): Folder {
    const folder = this.#folders.get(portable(path));
    if (folder === undefined) throw failure("ENOENT", `no folder '${path}'`);
    return folder;
  }

  #inode(path: string): Inode {
    const inode = this.#folders.get(dirname(path))?.names.get(basename(path));
    if (inode === undefined) throw failure("ENOENT", `no file '${path}'`);
    return inode;
  }

  #inodes(): Set<Inode> {
    return new Set([...this.#folders.values()].flatMap((folder) => [...folder.names.values()]));
  }
}

function changeFolder(folder: Folder, change: NameChange): void {
  applyName(folder.names, change);
  folder.unsynced.push(change);
}

function crashFolder(folder: Folder, choose: Choose): void {
  for (const change of folder.unsynced) {
    if (choose(2) === 1) applyName(folder.durable, change);
  }
  folder.unsynced = [];
  folder.names = new Map(folder.durable);
}

function applyName(names: Map<string, Inode>, { name, inode, former }: NameChange): void {
  if (former !== null && names.get(former) === inode) names.delete(former);
  if (inode === null) names.delete(name);
  else names.set(name, inode);
}

const failure = (code: string, what: string): Error => Object.assign(new Error(`${code}: ${what}`), { code });
