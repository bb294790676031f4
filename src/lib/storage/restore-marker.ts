/**
 * The empty files with which a restore or a rescue marks a data folder.
 *
 *     unfinished-restore               the folder is being written
 *     unfinished-rescue-TERM-INDEX     the same; the old files are complete in the subfolder before-rescue-TERM-INDEX
 *     restored-from-CLUSTERID-INDEX    one of the above, renamed when the folder was complete
 *
 * Invariant: the first marker is durable before any other file changes, and it is renamed only when all files are
 * durable. A node refuses a folder with that marker, so it never starts on half of a restore.
 */

import { GraftError } from "../errors.ts";
import type { LogPosition } from "../raft/core/types.ts";

const UNFINISHED = /^unfinished-(restore|rescue)(-\d+-\d+)?$/;
const FINISHED = /^restored-from-([\w-]+)-\d+$/;

export const UNFINISHED_RESTORE = "unfinished-restore";
export const unfinishedRescueName = ({ term, index }: LogPosition): string => `unfinished-rescue-${term}-${index}`;
export const keptFolderName = (unfinishedRescue: string): string => unfinishedRescue.replace("unfinished", "before");
export const finishedName = (clusterId: string, { index }: LogPosition): string =>
  `restored-from-${clusterId}-${index}`;

export const isFinishedMarker = (name: string): boolean => FINISHED.test(name);
/** Returns the id of the cluster from which the folder with these files was restored or rescued, or null. */
export const restoredFrom = (names: readonly string[]): string | null =>
  FINISHED.exec(names.find(isFinishedMarker) ?? "")?.[1] ?? null;
export const unfinishedMarkerIn = (names: readonly string[]): string | undefined =>
  names.find((name) => UNFINISHED.test(name));

/**
 * `names` lists the folder's files. A marker of the command `except` is accepted.
 * @throws GraftError RESTORE_UNFINISHED
 */
export function refuseUnfinished(folder: string, names: readonly string[], except?: "restore" | "rescue"): void {
  const [, command] = UNFINISHED.exec(unfinishedMarkerIn(names) ?? "") ?? [];
  if (command === undefined || command === except) return;
  const message = `a ${command} was interrupted in ${folder}: run it again to finish it`;
  throw new GraftError("RESTORE_UNFINISHED", message, { folder, command });
}
