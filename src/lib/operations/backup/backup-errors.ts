/** Builds the errors of backups. Each has the values that a translation of its message needs. */
import { causedError, GraftError, isGraftError } from "../../errors.ts";

const DEFECTS = {
  truncated: "it is truncated",
  altered: "it was damaged or altered after it was written",
  foreign: "it is not a backup of graft-ts",
  newer: "a newer version of graft-ts wrote it",
} as const;

export type BackupDefect = keyof typeof DEFECTS;

export const backupRefused = (file: string, reason: BackupDefect): GraftError =>
  new GraftError("BACKUP_UNREADABLE", `${file} cannot be used: ${DEFECTS[reason]}`, { file, reason });

/** Wraps an error of the system. A GraftError is returned as it is. */
export function backupUnreadable(file: string, cause: unknown): GraftError {
  if (isGraftError(cause)) return cause;
  return causedError("BACKUP_UNREADABLE", `${file} cannot be read`, cause, { file });
}

/** Wraps an error of the system. A GraftError is returned as it is. */
export function backupNotWritten(file: string, cause: unknown): GraftError {
  if (isGraftError(cause)) return cause;
  return causedError("BACKUP_NOT_WRITTEN", `${file} was not written`, cause, { file });
}

export const notReplaced = (file: string): GraftError =>
  new GraftError("BACKUP_NOT_WRITTEN", `${file} exists and is not a backup, so it was not replaced`, {
    file,
    reason: "otherFile",
  });

const OBSTACLES = {
  noAnswer: "no node answers",
  noLeader: "it has no leader",
  notPermitted: "the NATS server does not give this user the operator's permissions of examples/nats-server.conf",
} as const;

export function backupFailed(cluster: string, reason: keyof typeof OBSTACLES, cause?: GraftError): GraftError {
  const message = `the cluster ${cluster} was not backed up: ${OBSTACLES[reason]}`;
  return new GraftError("BACKUP_FAILED", message, { cluster, reason }, cause && { cause });
}

/** `failures` holds the error of each node that was asked. */
export function nodesFailed(cluster: string, failures: ReadonlyMap<string, GraftError>): GraftError {
  const details = [...failures].map(([node, { code, message }]) => `${node}: ${code} (${message})`).join("; ");
  const message = `the cluster ${cluster} was not backed up: ${details}`;
  return new GraftError("BACKUP_FAILED", message, { cluster, reason: "nodesFailed", details });
}
