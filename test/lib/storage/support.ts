/** Helpers for the storage tests: an in-memory data folder, sample batches and entries, and seeded random choices. */

import type { Choose } from "../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import { isGraftError } from "../../../src/lib/errors.ts";
import type { Entry } from "../../../src/lib/raft/core/entry.ts";
import { configurationOfVoters, type LogPosition } from "../../../src/lib/raft/core/types.ts";
import type { Formation, Recovered, Storage, StorageBatch } from "../../../src/lib/raft/ports/storage.ts";
import type { FileSystem } from "../../../src/lib/storage/file-system.ts";
import { openStorage, type StorageOptions } from "../../../src/lib/storage/open-storage.ts";
import { BATCH_HEADER_BYTES, type BatchPlace, finishBatch, zerosAfter } from "../../../src/lib/storage/segment.ts";
import type { Wal } from "../../../src/lib/storage/wal.ts";

export const FOLDER = "/data/n1";
export const INCARNATION = "0123456789abcdef0123456789abcdef";

export const member = (id: string) => ({ id, incarnation: `${id}-`.padEnd(32, "e") });

export const formation: Formation = {
  clusterId: "c".repeat(32),
  configuration: configurationOfVoters([member("n1"), member("n2"), member("n3")]),
};

export const NOTHING: StorageBatch = { formation: null, hardState: null, entries: [], restartFrom: null };

/** Returns command entries of one term, from index `first` to `last`. Each has `bytes` bytes that identify it. */
export const commands = (term: number, first: number, last: number, bytes = 40): Entry[] =>
  Array.from({ length: last - first + 1 }, (_, i) => {
    const index = first + i;
    const command = Buffer.alloc(bytes, `${index}@${term} `);
    return { type: "command", index, term, command };
  });

export const write = (...entries: Entry[]): StorageBatch => ({ ...NOTHING, entries });

/** Encodes a batch and the end-of-log marker that follows it, without validating the records. */
export function encodeBatch(at: BatchPlace, records: Buffer): Buffer {
  const length = BATCH_HEADER_BYTES + records.length;
  const bytes = Buffer.alloc(length + zerosAfter(at, length, 1));
  records.copy(bytes, BATCH_HEADER_BYTES);
  finishBatch(bytes.subarray(0, length), at);
  return bytes;
}

/** Writes and commits a snapshot of `data` that ends at `last`. */
export async function takeSnapshot(
  storage: Storage,
  last: LogPosition,
  data = `state at ${last.index}`,
): Promise<void> {
  const sink = await storage.snapshots.begin(last, formation.configuration);
  await sink.write(Buffer.from(data));
  await sink.commit();
}

export const vote = (term: number, votedFor: string | null): StorageBatch => ({
  ...NOTHING,
  hardState: { term, votedFor: votedFor === null ? null : member(votedFor) },
});

export const open = (fileSystem: FileSystem, options: Partial<StorageOptions> = {}): Promise<Wal> =>
  openStorage({
    fileSystem,
    folder: FOLDER,
    clusterName: "zy_cluster",
    nodeId: "n1",
    makeIncarnation: () => INCARNATION,
    segmentBytes: 512,
    segmentBytesMax: 2048,
    ...options,
  });

export const append = (storage: Storage, batch: StorageBatch): Promise<void> =>
  new Promise((done, fail) => storage.append(batch, (error) => (error === null ? done() : fail(error))));

/** Opens and closes the storage, and returns what it recovered. */
export async function reopen(fileSystem: FileSystem, options: Partial<StorageOptions> = {}): Promise<Recovered> {
  const storage = await open(fileSystem, options);
  await storage.close();
  return storage.recovered;
}

/** Returns the code and the values of the error with which `promise` rejects. */
export async function refusal(promise: Promise<unknown>): Promise<{ code: string; values: Record<string, unknown> }> {
  try {
    await promise;
  } catch (error) {
    if (isGraftError(error)) return { code: error.code, values: { ...error.values } };
    throw error;
  }
  throw new Error("nothing was refused");
}

/** Returns a random number generator (mulberry32). Equal seeds give equal choices. */
export function chooser(seed: number): Choose {
  let state = seed >>> 0;
  return (bound) => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) % bound;
  };
}

/** A crash that loses everything that was not synced. */
export const loseAll: Choose = () => 0;
/** A crash that keeps the first `length` bytes of each unsynced write, and every unsynced file name. */
export const keepPrefix =
  (length: number): Choose =>
  (bound) =>
    bound === 4 ? 2 : bound === 2 ? 1 : Math.min(length, bound - 1);

/** Lets the storage's background work finish. */
export const settle = (): Promise<void> => new Promise((done) => setImmediate(done));
