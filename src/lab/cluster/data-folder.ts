/**
 * The folder that holds the data folders of a cluster's nodes.
 *
 * A folder that the user named is never removed, nor is any data that a member kept in it. A temporary folder is
 * removed when its cluster is closed, or as `temporary-folders.ts` describes.
 */
import { existsSync, readdirSync, renameSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { GraftError, reasonOf } from "../../lib/errors.ts";
import { keepFolder, makeTemporaryFolder, removeAbandonedFolders, removeFolder } from "./temporary-folders.ts";

const NODE_NAME = /^n[1-9][0-9]*$/;

export class DataFolder {
  readonly path: string;
  readonly isTemporary: boolean;

  constructor(path: string, isTemporary: boolean) {
    this.path = path;
    this.isTemporary = isTemporary;
  }

  /** Returns the ids of the nodes that have a folder here, or none if this folder cannot be read. */
  nodeNames(): string[] {
    try {
      return readdirSync(this.path).filter((name) => NODE_NAME.test(name));
    } catch {
      return [];
    }
  }

  /**
   * Renames the folder of a stopped node to a name that no node uses. Returns that name, or null if the node has no
   * folder.
   * @throws GraftError DATA_FOLDER_UNREADABLE, and the folder keeps its name
   */
  moveAside(node: string): string | null {
    if (!existsSync(join(this.path, node))) return null;
    let count = 1;
    while (existsSync(join(this.path, `${node}.lost-${count}`))) count += 1;
    const aside = `${node}.lost-${count}`;
    try {
      renameSync(join(this.path, node), join(this.path, aside));
    } catch (error) {
      throw unusable(join(this.path, node), error);
    }
    return aside;
  }

  /**
   * Undoes `moveAside`, and removes the node's new folder, with which it never became a member. The renames are
   * synchronous, so a concurrent start finds the old data and not a half-removed folder.
   */
  async moveBack(aside: string | null, node: string): Promise<void> {
    const unused = this.moveAside(node);
    if (aside !== null) renameSync(join(this.path, aside), join(this.path, node));
    if (unused !== null) await this.removeNode(unused);
  }

  /** Removes the folder of a node that never became a member. */
  async removeNode(node: string): Promise<void> {
    await removeFolder(join(this.path, node));
  }

  /** Removes this folder if it is temporary. */
  async remove(): Promise<void> {
    if (this.isTemporary) await removeFolder(this.path);
  }
}

/**
 * Returns the folder that the user named, or a new temporary folder. It first removes what interrupted runs have left.
 * @throws GraftError DATA_FOLDER_UNREADABLE if no temporary folder can be created
 */
export async function openDataFolder(named: string | undefined): Promise<DataFolder> {
  // The named folder may be a left-over one, or the folder of one of its nodes.
  if (named !== undefined) for (const path of [named, join(named, "..")]) await keepFolder(path);
  await removeAbandonedFolders();
  if (named !== undefined) return new DataFolder(named, false);
  const made = await makeTemporaryFolder().catch((error: unknown) => {
    throw unusable(tmpdir(), error);
  });
  return new DataFolder(made, true);
}

function unusable(folder: string, cause: unknown): GraftError {
  const reason = reasonOf(cause);
  return new GraftError("DATA_FOLDER_UNREADABLE", `${folder}: ${reason}`, { folder, reason }, { cause });
}
