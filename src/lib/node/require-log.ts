/** Guards the restart of a node against a data folder that has disappeared. */
import { readdirSync } from "node:fs";
import { codeOf, GraftError } from "../errors.ts";

const SEGMENT_NAME = /^segment-\d+\.log$/;

/**
 * Checks that a node which has run before still has its log. Opening a missing or empty folder would make a new log in
 * it, for instance on a bare mount point, and the node could not start on that.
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
