/**
 * What root writes in a restore or a rescue belongs to root, so a node that runs as another user cannot start on it.
 * The commands change no owner, because they can only guess the node's user. They print the `chown` instead.
 */
import { realpathSync } from "node:fs";
import { join, relative, resolve, sep } from "node:path";
import { printable } from "../../../i18n/text-width.ts";
import { describeUser, nearestExisting } from "../../../lib/platform/file-owner.ts";
import type { EnvVars } from "../../args/env-vars.ts";
import type { CommandRun } from "../../framework/define-command.ts";
import { shellCommand } from "../../terminal/shell-command.ts";
import { restoreTranslator } from "./restore-report.ts";

const ROOT = 0;
const WRITABLE_BY_ALL = 0o002;

export interface ForeignFolder {
  /** The data folder or, if that does not exist yet, its nearest existing parent. */
  readonly path: string;
  readonly uid: number;
  readonly gid: number;
  /** The data folder, or the topmost folder that is created for it. An existing parent may hold other data. */
  readonly written: string;
}

/** Call this before `dataDir` is created. Returns null unless root is about to write into another user's folder. */
export function foreignFolderOf(dataDir: string): ForeignFolder | null {
  if (process.geteuid?.() !== ROOT) return null;
  const folder = resolve(dataDir);
  const existing = nearestExisting(folder);
  if (existing === null || existing.status.uid === ROOT) return null;
  const { uid, gid, mode } = existing.status;
  // The owner of a shared parent, such as /tmp, says nothing about who will use a folder in it.
  if (existing.path !== folder && (mode & WRITABLE_BY_ALL) !== 0) return null;
  const [created = ""] = relative(existing.path, folder).split(sep);
  // `chown -R` does not follow a symbolic link.
  return { path: existing.path, uid, gid, written: join(realpathSync.native(existing.path), created) };
}

export function warnOfOwner(run: CommandRun, foreign: ForeignFolder | null, env: EnvVars): void {
  if (foreign === null) return;
  const { path, uid, gid, written } = foreign;
  const sudo = env.SUDO_UID === undefined ? [] : ["sudo"];
  const command = shellCommand([...sudo, "chown", "-R", `${uid}:${gid}`, written]);
  const values = { path: printable(path), owner: printable(describeUser(uid)), command };
  run.printError(restoreTranslator(run.language)("ownedByRoot", values));
}
