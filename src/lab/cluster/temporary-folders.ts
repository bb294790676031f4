/**
 * Makes the temporary folders of clusters, and removes them even if their cluster is never closed.
 *
 * An exit listener removes the folders of this process. Ctrl-C and other signals end a process without that listener,
 * and a library must not install signal handlers. So each folder has a file that names its owner, and a later start
 * removes abandoned folders.
 *
 * Invariant: a folder is removed by another process only if its owner is surely gone, it holds nothing but the folders
 * of nodes, and no node runs on any of those. In any doubt the folder stays.
 */
import { readFileSync, readlinkSync, rmSync, writeFileSync } from "node:fs";
import { lstat, mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { hostname, tmpdir } from "node:os";
import { basename, join } from "node:path";
import { codeOf } from "../../lib/errors.ts";
import { isFolderLocked } from "../../lib/storage/folder-lock.ts";

const PREFIX = "graft-";
/** `mkdtemp` appends six characters. */
const NAME = /^graft-[A-Za-z0-9]{6}$/;
const OWNER_FILE = "temporary.json";
/** The folder of a node, or one that `DataFolder` has moved aside. */
const NODE_FOLDER = /^n[0-9]+(\.lost-[0-9]+)?$/;

/** Removal is retried, because workers that are being terminated may still be writing. */
const REMOVAL = { recursive: true, force: true, maxRetries: 10, retryDelay: 20 } as const;

interface Owner {
  /** The name of the folder. A folder that somebody has copied or renamed is meant to be kept. */
  readonly folder: string;
  readonly pid: number;
  /** Where `pid` is valid. Containers and hosts may share a temporary folder, and cannot see each other's processes. */
  readonly pidScope: string;
}

/** The folders of this process. They share one exit listener, because Node warns of a leak from eleven listeners on. */
const ownFolders = new Set<string>();

function removeOwnFolders(): void {
  for (const path of ownFolders)
    try {
      rmSync(path, REMOVAL);
    } catch {
      // The remaining folders are still removed.
    }
}

export async function makeTemporaryFolder(): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), PREFIX));
  if (ownFolders.size === 0) process.once("exit", removeOwnFolders);
  ownFolders.add(path);
  try {
    const owner: Owner = { folder: basename(path), pid: process.pid, pidScope: currentPidScope() };
    writeFileSync(join(path, OWNER_FILE), JSON.stringify(owner));
  } catch {
    // The folder works without the file. If the disk is full, the nodes will report that.
  }
  return path;
}

export async function removeFolder(path: string): Promise<void> {
  await rm(path, REMOVAL);
  if (ownFolders.delete(path) && ownFolders.size === 0) process.off("exit", removeOwnFolders);
}

/**
 * Protects a folder that an interrupted run has left, because the user now starts a cluster in it. Other
 * folders are not changed.
 */
export async function keepFolder(path: string): Promise<void> {
  const owner = await ownerOf(path).catch(() => null);
  if (owner !== null && NAME.test(owner.folder)) await rm(join(path, OWNER_FILE)).catch(() => undefined);
}

/** Never fails, because a folder that cannot be examined or removed must not prevent a start. */
export async function removeAbandonedFolders(): Promise<void> {
  const names = await readdir(tmpdir()).catch(() => []);
  const paths = names.filter((name) => NAME.test(name)).map((name) => join(tmpdir(), name));
  for (const path of paths)
    try {
      if ((await isAbandoned(path)) && !(await isUsedByOthers(path))) await rm(path, { recursive: true, force: true });
    } catch {
      // The folder is not one of ours, or another process is removing it too.
    }
}

async function isAbandoned(path: string): Promise<boolean> {
  const stats = await lstat(path);
  // Windows has no user ids, but gives each user a temporary folder.
  if (!stats.isDirectory() || stats.uid !== (process.getuid?.() ?? stats.uid)) return false;
  const { folder, pid, pidScope } = await ownerOf(path);
  return folder === basename(path) && pidScope === currentPidScope() && isGone(pid);
}

/** Somebody who examines an interrupted run may save files in its folder, or start a node on the data. */
async function isUsedByOthers(path: string): Promise<boolean> {
  const names = (await readdir(path)).filter((name) => name !== OWNER_FILE);
  for (const name of names) if (!NODE_FOLDER.test(name) || (await isFolderLocked(join(path, name)))) return true;
  return false;
}

const ownerOf = async (path: string): Promise<Owner> => JSON.parse(await readFile(join(path, OWNER_FILE), "utf8"));

/**
 * Signal 0 only asks whether the process exists. If its id has been reused, the folder stays until
 * that process has ended too.
 */
function isGone(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return false;
  } catch (error) {
    return codeOf(error) === "ESRCH";
  }
}

/** Names the host and, on Linux, the running kernel and the PID namespace. @throws if /proc cannot be read */
function currentPidScope(): string {
  if (process.platform !== "linux") return hostname();
  return `${readFileSync("/proc/sys/kernel/random/boot_id", "utf8").trim()} ${readlinkSync("/proc/self/ns/pid")}`;
}
