/** Builds the storage's errors. Each has a code and the values that a translation of its message needs. */
import { constants } from "node:os";
import { codeOf, type ErrorCode, type ErrorValues, GraftError, isGraftError, reasonOf } from "../errors.ts";
import { describeUser, nearestExisting } from "../platform/file-owner.ts";
import type { Identity } from "../raft/ports/storage.ts";

/**
 * The disk is full, or no more files may be opened. A lack of descriptors is treated like a full disk because it is
 * also temporary and occurs before anything is written: neither `write` nor `fsync` reports it.
 */
const FULL_CODES = new Set(["ENOSPC", "EMFILE", "ENFILE"]);

/** The fields that Node.js adds to the error of a system call. */
const fieldsOf = (error: unknown): Partial<NodeJS.ErrnoException> => Object(error);

/** Node.js has no name for EDQUOT, and calls it "Unknown system error -122" on Linux. */
const isOverQuota = (error: unknown): boolean => fieldsOf(error).errno === -constants.errno.EDQUOT;

export const isFull = (error: unknown): boolean => FULL_CODES.has(codeOf(error)) || isOverQuota(error);

/** Wraps an error of the file system. If that is a lack of permission, the error also names both users. */
export function fileError(code: ErrorCode, what: string, cause: unknown, values: ErrorValues = {}): GraftError {
  const reason = isOverQuota(cause) ? `EDQUOT: disk quota exceeded, ${fieldsOf(cause).syscall}` : reasonOf(cause);
  const users = usersOf(cause);
  const note =
    users === null ? "" : `; ${users.path} belongs to ${users.owner}, and this process runs as ${users.user}`;
  return new GraftError(code, `${what}: ${reason}${note}`, { ...values, reason, ...users }, { cause });
}

/** Returns the file or folder that was refused, its owner, and the user of this process. Windows has no user ids. */
function usersOf(error: unknown): Record<"path" | "owner" | "user", string> | null {
  const { code, path } = fieldsOf(error);
  const uid = process.geteuid?.();
  if ((code !== "EACCES" && code !== "EPERM") || path === undefined || uid === undefined) return null;
  const refused = nearestExisting(path);
  return refused && { path: refused.path, owner: describeUser(refused.status.uid), user: describeUser(uid) };
}

export const storageFailed = (cause: unknown): GraftError =>
  fileError("STORAGE_FAILED", "a write to the data folder failed", cause);

export const diskFull = (cause: unknown): GraftError => fileError("DISK_FULL", "the disk is full", cause);

/** Awaits an operation that allocates disk space. Rejects with DISK_FULL if the disk is full rather than failing. */
export async function needingSpace<T>(work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    throw isFull(error) ? diskFull(error) : error;
  }
}

/** Awaits a file operation, and wraps any error that has no code of ours in STORAGE_FAILED. */
export async function onDisk<T>(work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    throw isGraftError(error) ? error : storageFailed(error);
  }
}

/** A damaged or missing folder cannot say how many members the cluster has, so the advice covers each case. */
const RECOVERY =
  "If the other members can form a majority, start the node with `join: true` on an empty folder while they run (in a cluster of `startCluster`, use `replace`). " +
  "A cluster of one node has no other copy: restore a backup with `graft restore`. " +
  "If a majority is lost for good, use `graft rescue` on a member that has its data";

export function logDamaged(file: string, offset: number): GraftError {
  const message = `${file} is damaged at byte ${offset}; keep the folder until the cluster has recovered. ${RECOVERY}`;
  return new GraftError("LOG_DAMAGED", message, { file, offset });
}

export function otherVersion(folder: string, file: string, what: string): GraftError {
  const reason = `${file} was written by another version (${what})`;
  return new GraftError("DATA_FOLDER_UNREADABLE", `${folder}: ${reason}`, { folder, reason });
}

export const folderUnreadable = (folder: string, cause: unknown): GraftError =>
  fileError("DATA_FOLDER_UNREADABLE", folder, cause, { folder });

/** `file` is the path that no longer leads to what the node opened: the folder itself, or a file in it. */
export function folderLost(folder: string, file: string): GraftError {
  const advice = `restart the node once its data is back. If the data is gone, the node needs a copy. ${RECOVERY}`;
  const message = `${file} was deleted, replaced or unmounted while the node was running; ${advice}`;
  return new GraftError("DATA_FOLDER_LOST", message, { folder, file });
}

export function folderOfAnother(folder: string, expected: Omit<Identity, "incarnation">, found: Identity): GraftError {
  const values = {
    folder,
    expectedClusterName: expected.clusterName,
    expectedNodeId: expected.nodeId,
    foundClusterName: found.clusterName,
    foundNodeId: found.nodeId,
  };
  const owner = `${found.nodeId} of cluster ${found.clusterName}`;
  return new GraftError(
    "DATA_FOLDER_OF_ANOTHER",
    `${folder} belongs to ${owner}: use that id and name, or another folder`,
    values,
  );
}
