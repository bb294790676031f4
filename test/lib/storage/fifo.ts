/** Uses a FIFO to block every thread that opens it for reading, until the test releases them or ends. */
import { execFileSync, spawnSync } from "node:child_process";
import { closeSync, mkdtempSync, openSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";

export const hasFifos = process.platform !== "win32" && spawnSync("mkfifo").error === undefined;
if (!hasFifos) process.stdout.write("skipped: the tests of blocked file system calls need mkfifo\n");

/**
 * Calls `block` with the path of a FIFO. `block` must open the FIFO, and resolve once it has closed it. Returns a
 * function that unblocks the opens.
 */
export function blockOnFifo(block: (path: string) => Promise<unknown>): () => Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "graft-fifo-"));
  const path = join(folder, "fifo");
  execFileSync("mkfifo", [path]);
  const blocked = block(path);
  let released: Promise<void> | null = null;
  const release = async (): Promise<void> => {
    const writer = openSync(path, "r+");
    await blocked;
    closeSync(writer);
    rmSync(folder, { recursive: true });
  };
  const releaseOnce = (): Promise<void> => (released ??= release());
  onTestFinished(releaseOnce);
  return releaseOnce;
}
