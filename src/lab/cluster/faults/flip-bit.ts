/** Simulates corruption at rest by flipping one bit in the files of a stopped node. */
import { open, readdir } from "node:fs/promises";
import { join } from "node:path";
import { invalidOption } from "../../../lib/errors.ts";
import { bitFlipIn, fileToCorrupt } from "../../faults/bit-flip.ts";

/** @throws GraftError INVALID_OPTION if the file is missing or empty */
export async function flipBit(folder: string, file: "log" | "snapshot"): Promise<void> {
  const name = fileToCorrupt(await readdir(folder).catch(() => []), file);
  if (name === undefined) throw invalidOption("file", file, `one that is in ${folder}`);
  const handle = await open(join(folder, name), "r+");
  try {
    const flip = bitFlipIn(await handle.readFile());
    if (flip === null) throw invalidOption("file", file, "one with something in it");
    await handle.write(flip.bytes, 0, flip.bytes.length, flip.position);
    await handle.sync();
  } finally {
    await handle.close();
  }
}
