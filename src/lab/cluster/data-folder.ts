/**
 * Where the nodes of a cluster keep their folders. Law: a folder that was named is never removed, nor what a node has ever
 * kept in it; a temporary one always is, at the latest when the process exits. (One that a signal ends by itself has no say in that.)
 */
import { existsSync, readdirSync, renameSync, rmSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { codeOf, GraftError, reasonOf } from "../../lib/errors.ts";

/** Workers that are being terminated may still be writing. */
const REMOVAL = { recursive: true, force: true, maxRetries: 10, retryDelay: 20 } as const;

const NODE_NAME = /^n[1-9][0-9]*$/;
const SEGMENT_NAME = /^segment-\d+\.log$/;

/** Temporary ones that are there. One listener sees to all: from eleven on, Node warns of a leak. */
const temporary = new Set<string>();

function removeTemporary(): void {
  for (const path of temporary)
    try {
      rmSync(path, REMOVAL);
    } catch {
      // the others are to go all the same
    }
}

function willGo(path: string): void {
  if (temporary.size === 0) process.once("exit", removeTemporary);
  temporary.add(path);
}

function hasGone(path: string): void {
  temporary.delete(path);
  if (temporary.size === 0) process.off("exit", removeTemporary);
}

export class DataFolder {
  readonly path: string;
  readonly #isTemporary: boolean;

  constructor(path: string, isTemporary: boolean) {
    this.path = path;
    this.#isTemporary = isTemporary;
    if (isTemporary) willGo(path);
  }

  /** Of the nodes that have a folder here; none where there is no folder to look into. */
  nodeNames(): string[] {
    try {
      return readdirSync(this.path).filter((name) => NODE_NAME.test(name));
    } catch {
      return [];
    }
  }

  /**
   * Gives the folder of a node that is down another name, which is no node's, and gives back that; null: it has none.
   * @throws GraftError DATA_FOLDER_UNREADABLE: it is where it was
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
   * Gives a node the folder back that it had before, in place of one in which it has never taken part. At once: whoever starts it
   * meanwhile finds what it had, and not what is being removed.
   */
  async moveBack(aside: string | null, node: string): Promise<void> {
    const unused = this.moveAside(node);
    if (aside !== null) renameSync(join(this.path, aside), join(this.path, node));
    if (unused !== null) await this.removeNode(unused);
  }

  /** Of a node that has never taken part. */
  async removeNode(node: string): Promise<void> {
    await rm(join(this.path, node), REMOVAL);
  }

  /** Of a temporary folder; otherwise nothing. */
  async remove(): Promise<void> {
    if (!this.#isTemporary) return;
    await rm(this.path, REMOVAL);
    hasGone(this.path);
  }
}

/** The folder that the user named, or a new temporary one. @throws GraftError DATA_FOLDER_UNREADABLE where none can be made */
export async function openDataFolder(named: string | undefined): Promise<DataFolder> {
  if (named !== undefined) return new DataFolder(named, false);
  const made = await mkdtemp(join(tmpdir(), "graft-")).catch((error: unknown) => {
    throw unusable(tmpdir(), error);
  });
  return new DataFolder(made, true);
}

/**
 * Checks that a node which has run before still has its log. Opening a missing or empty folder would make a new log in it, for
 * instance on a bare mount point, and the node could not start on that.
 * @throws GraftError DATA_FOLDER_LOST
 */
export function requireLog(folder: string): void {
  try {
    if (readdirSync(folder).some((name) => SEGMENT_NAME.test(name))) return;
  } catch (error) {
    // Opening the folder reports any other problem.
    if (codeOf(error) !== "ENOENT") return;
  }
  const message = `${folder} holds no log any more: put the folder back, or replace the node`;
  throw new GraftError("DATA_FOLDER_LOST", message, { folder, file: folder });
}

function unusable(folder: string, cause: unknown): GraftError {
  const reason = reasonOf(cause);
  return new GraftError("DATA_FOLDER_UNREADABLE", `${folder}: ${reason}`, { folder, reason }, { cause });
}
