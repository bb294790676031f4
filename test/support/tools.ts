/** Finds the programs that some tests need besides Node.js. */
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";

/** Debian keeps programs such as `nft` outside the PATH of an ordinary user. */
export const SYSTEM_PATH = [process.env.PATH, "/usr/sbin", "/sbin"].join(delimiter);

/**
 * Returns null if all programs are installed, and otherwise the reason to skip a test. Under
 * GRAFT_CI it throws instead.
 */
export function missingTools(...names: readonly string[]): string | null {
  const folders = SYSTEM_PATH.split(delimiter);
  const missing = names.filter((name) => !folders.some((folder) => existsSync(join(folder, name))));
  if (missing.length === 0) return null;
  if (process.env.GRAFT_CI === "1") throw new Error(`The gate needs ${missing.join(", ")}.`);
  return `no ${missing.join(", ")} on PATH`;
}

export const skipNoteFor = (reason: string | null): string => (reason === null ? "" : ` (skipped: ${reason})`);
