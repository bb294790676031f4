/** The folder of `--out`, into which `graft timing` and the benchmarks write the results of a long run. */
import { lstatSync, mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";

const temporaryFor = (file: string): string => join(dirname(file), `.${basename(file)}.new`);

/**
 * Creates the folder, and tries a write for each of the named files, so that a bad folder wastes no run. The files of
 * an earlier run stay as they are.
 * @throws Error if one of the files could not be written
 */
export function prepareOutFolder(folder: string, names: readonly string[]): void {
  mkdirSync(folder, { recursive: true });
  for (const file of names.map((name) => join(folder, name))) {
    if (lstatSync(file, { throwIfNoEntry: false })?.isDirectory()) throw new Error(`EISDIR: ${file}`);
    try {
      // An empty file would still fit on a full disk.
      writeFileSync(temporaryFor(file), "\n");
    } finally {
      rmSync(temporaryFor(file), { force: true });
    }
  }
}

/** A write that fails leaves the earlier file whole. */
export function replaceFile(file: string, content: string | Uint8Array): void {
  writeFileSync(temporaryFor(file), content);
  renameSync(temporaryFor(file), file);
}
