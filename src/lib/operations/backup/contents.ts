/**
 * Counts the keys and namespaces of the built-in store, and the bytes of the application's state machine, while a
 * snapshot's data passes by. Only the beginning of the store is decoded.
 */
import { PassThrough } from "node:stream";
import { SectionReader, type SnapshotVersion } from "../../service/apply/snapshot-sections.ts";
import { RecordReader, recordCountOf } from "../../store/keys/snapshot.ts";
import type { StoreCounts } from "../../store/namespaces.ts";
import { storeRecords } from "../../wire/store-codec.ts";

export interface BackupContents extends StoreCounts {
  readonly machineBytes: number;
}

export interface CountedData {
  /** The same data. It ends normally even if it is no snapshot, so that a wrong checksum is reported first. */
  readonly chunks: AsyncIterable<Uint8Array>;
  /** Settles by the end of `chunks`. It rejects with GraftError SNAPSHOT_UNREADABLE. */
  readonly contents: Promise<BackupContents>;
}

export function countingContents(data: AsyncIterable<Uint8Array>, hasStateMachine: boolean): CountedData {
  const copy = new PassThrough({ objectMode: true, highWaterMark: 1 });
  const contents = contentsOf(copy, hasStateMachine);
  const counted = contents.catch(() => undefined).then(() => copy.destroy());
  async function* chunks(): AsyncGenerator<Uint8Array> {
    try {
      for await (const chunk of data) {
        if (!copy.destroyed) await Promise.race([new Promise((taken) => copy.write(chunk, taken)), counted]);
        yield chunk;
      }
    } finally {
      copy.end();
    }
  }
  return { chunks: chunks(), contents };
}

async function contentsOf(data: AsyncIterable<Uint8Array>, hasStateMachine: boolean): Promise<BackupContents> {
  const reader = new SectionReader(data);
  const version = await reader.skipSessions();
  const store = version === 1 ? reader.rest() : reader.store();
  if (!hasStateMachine) return { ...(await countsOf(store, version)), machineBytes: 0 };
  // Version 1 has only one section, which is then that of the state machine.
  if (version === 1) return { keys: 0, namespaces: 0, machineBytes: await lengthOf(store) };
  const counts = await countsOf(store, version);
  for await (const _ of store);
  return { ...counts, machineBytes: await lengthOf(reader.rest()) };
}

async function lengthOf(chunks: AsyncIterable<Uint8Array>): Promise<number> {
  let bytes = 0;
  for await (const { length } of chunks) bytes += length;
  return bytes;
}

async function countsOf(store: AsyncIterable<Uint8Array>, version: SnapshotVersion): Promise<StoreCounts> {
  const counts = { keys: 0, namespaces: 0 };
  // From version 2 on, records come before the keys of `default`, and end with an empty one (see store/snapshot.ts).
  let isAtKeys = version === 1;
  const records = new RecordReader(store);
  for (let record = await records.next(); record !== null; record = await records.next()) {
    if (isAtKeys) return { ...counts, keys: counts.keys + recordCountOf(record) };
    isAtKeys = record.length === 0;
    const namespace = storeRecords.decode(record)?.namespace;
    if (!namespace || namespace.deleting) continue;
    counts.keys += namespace.keys;
    counts.namespaces += 1;
  }
  return counts;
}
