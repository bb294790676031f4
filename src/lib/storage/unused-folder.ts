/**
 * A data folder gets its node id and cluster name at the first start, before the node has met any other. If the id or
 * the name was a mistake, the operator corrects it and starts again on the same folder. That is safe only while the
 * node has promised nothing.
 */
import { join } from "node:path";
import type { FileSystem } from "./file-system.ts";
import { FORMATION_FILE } from "./formation-file.ts";
import type { FoundLog } from "./recovery.ts";
import { isSegmentName } from "./segment-file.ts";
import { SNAPSHOT_NAME } from "./snapshots.ts";

/**
 * Reports whether the folder holds nothing but its identity. `names` lists its files.
 *
 * A formation file counts as use whatever it says: a node that accepted a proposal of this node waits until this very
 * identity tells it what became of the proposal.
 */
export function isUnusedFolder({ state, base, entries, segments }: FoundLog, names: readonly string[]): boolean {
  const hasHistory = state.formation !== null || state.hardState.term > 0 || base.index > 0 || entries.length > 0;
  return !hasHistory && segments.length === 1 && !names.includes(FORMATION_FILE) && !names.includes(SNAPSHOT_NAME);
}

/**
 * Removes the log of an unused folder. Its files must be closed. The spare segments go first, because after a crash a
 * spare segment without a log would look like a damaged log.
 */
export async function removeUnusedLog(fileSystem: FileSystem, folder: string, log: FoundLog): Promise<void> {
  const inUse = log.segments.map(({ name }) => name);
  const spares = (await fileSystem.list(folder)).filter((name) => isSegmentName(name) && !inUse.includes(name));
  for (const names of [spares, inUse]) {
    for (const name of names) await fileSystem.remove(join(folder, name));
    await fileSystem.syncFolder(folder);
  }
}
