/**
 * Keeps the backup that a new one would replace, if the two are of different clusters. Nodes that have lost their
 * folders may form an empty cluster, whose nightly backup would otherwise destroy the only copy of the data.
 */
import { rename, stat } from "node:fs/promises";
import { dirname } from "node:path";
import { codeOf } from "../../errors.ts";
import { realFileSystem } from "../../storage/real-file-system.ts";
import { supersedes } from "../../wire/lineage.ts";
import type { BackupHeader } from "./backup-header.ts";
import { openBackup } from "./backup-reader.ts";

/** Renames `file` to `keptAs`, unless a backup with the header `next` may replace it. Returns whether it has. */
export async function keepOtherBackup(file: string, keptAs: string, next: BackupHeader): Promise<boolean> {
  if (await isMissingOrEmpty(file)) return false;
  const earlier = await headerOf(file);
  if (earlier !== null && continues(next, earlier)) return false;
  await rename(file, keptAs);
  await realFileSystem.syncFolder(dirname(keptAs));
  return true;
}

/** A restored cluster continues its origin. A copy that was restored under another name, for a trial, does not. */
const continues = (next: BackupHeader, earlier: BackupHeader): boolean =>
  next.clusterName === earlier.clusterName &&
  (next.clusterId === earlier.clusterId || supersedes(next.clusterId, earlier.clusterId));

async function isMissingOrEmpty(file: string): Promise<boolean> {
  try {
    return (await stat(file)).size === 0;
  } catch (error) {
    if (codeOf(error) === "ENOENT") return true;
    throw error;
  }
}

/** Returns null if the head cannot be read, as when a newer version wrote it. Such a backup may be of any cluster. */
async function headerOf(file: string): Promise<BackupHeader | null> {
  const reader = await openBackup(file).catch(() => null);
  await reader?.close();
  return reader?.header ?? null;
}
