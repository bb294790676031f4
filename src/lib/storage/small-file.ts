/** Reads and replaces the small files that a data folder holds beside its log and its snapshot. */
import { join } from "node:path";
import type { FileSystem } from "./file-system.ts";
import { readWhole, writeDurably } from "./segment-file.ts";

export async function readSmallFile(fileSystem: FileSystem, path: string): Promise<Buffer> {
  const file = await fileSystem.open(path, "read");
  try {
    return await readWhole(file);
  } finally {
    await file.close();
  }
}

/**
 * Resolves once `text` is durable. A crash leaves either the old file or the new one, because the text is written under
 * a temporary name, synced, and only then renamed.
 */
export async function replaceSmallFile(
  fileSystem: FileSystem,
  folder: string,
  name: string,
  text: string,
): Promise<void> {
  const temporaryName = `${name}.new`;
  const temporaryPath = join(folder, temporaryName);
  if ((await fileSystem.list(folder)).includes(temporaryName)) await fileSystem.remove(temporaryPath);
  const file = await fileSystem.open(temporaryPath, "create");
  try {
    await writeDurably(file, Buffer.from(text), 0);
  } finally {
    await file.close();
  }
  await fileSystem.rename(temporaryPath, join(folder, name));
  await fileSystem.syncFolder(folder);
}
