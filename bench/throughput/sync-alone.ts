/** Measures the disk alone: sequential writes of one entry's size, each followed by fdatasync. */
import { closeSync, fdatasync, openSync, write, writeSync } from "node:fs";
import { join } from "node:path";
import { performance } from "node:perf_hooks";
import { Scratch } from "../clusters/scratch.ts";
import type { BenchRecorder } from "../harness/record.ts";

const COUNT = 2_000;
const BYTES = 400;

export async function syncAlone(record: BenchRecorder): Promise<void> {
  const scratch = new Scratch();
  const descriptor = openSync(join(scratch.path, "file"), "w");
  try {
    // The file is preallocated like a segment, so that a sync does not have to allocate blocks.
    writeSync(descriptor, Buffer.alloc(COUNT * BYTES));
    await synced(descriptor, Buffer.alloc(1), 0);
    const samples = record.spread(`fdatasync of ${BYTES} B alone`, "ms");
    const bytes = Buffer.alloc(BYTES, 7);
    for (let place = 0; place < COUNT; place += 1) {
      const startedMs = performance.now();
      await synced(descriptor, bytes, place * BYTES);
      samples.add(performance.now() - startedMs);
    }
  } finally {
    closeSync(descriptor);
    scratch.remove();
  }
}

const synced = (descriptor: number, bytes: Buffer, position: number): Promise<void> =>
  new Promise((resolve, reject) => {
    write(descriptor, bytes, 0, bytes.length, position, (error) => {
      if (error) reject(error);
      else fdatasync(descriptor, (failure) => (failure ? reject(failure) : resolve()));
    });
  });
