/**
 * Simulates corruption at rest by flipping one bit in the files of a stopped node. The bit is in the middle of the
 * written data, so that recovery cannot mistake the damage for a torn tail.
 */
import { open, readdir } from "node:fs/promises";
import { join } from "node:path";
import { invalidOption } from "../../../lib/errors.ts";

const FILES = { log: /^segment-.*\.log$/, snapshot: /^snapshot\.dat$/ } as const;

/** @throws GraftError INVALID_OPTION if the file is missing or empty */
export async function flipBit(folder: string, file: "log" | "snapshot"): Promise<void> {
  const names = (await readdir(folder).catch(() => [])).sort();
  const name = names.find((one) => FILES[file].test(one));
  if (name === undefined) throw invalidOption("file", file, `one that is in ${folder}`);
  const handle = await open(join(folder, name), "r+");
  try {
    const bytes = await handle.readFile();
    const last = bytes.findLastIndex((byte) => byte !== 0);
    if (last < 0) throw invalidOption("file", file, "one with something in it");
    const at = Math.floor(last / 2);
    await handle.write(Uint8Array.of((bytes[at] ?? 0) ^ 1), 0, 1, at);
    await handle.sync();
  } finally {
    await handle.close();
  }
}
