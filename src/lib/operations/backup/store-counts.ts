/**
 * Counts the keys and namespaces of the built-in store while a snapshot's data passes by. Only the
 * beginning of the data is decoded.
 */
import { PassThrough } from "node:stream";
import { SectionReader } from "../../raft/driver/apply/snapshot-sections.ts";
import { RecordReader, recordCountOf } from "../../store/keys/snapshot.ts";
import type { StoreCounts } from "../../store/namespaces.ts";
import { storeRecords } from "../../wire/store-codec.ts";

export interface CountedData {
  /** The same data. It ends normally even if it is no snapshot, so that a wrong checksum is reported first. */
  readonly chunks: AsyncIterable<Uint8Array>;
  /** Settles by the end of `chunks`. It rejects with GraftError SNAPSHOT_UNREADABLE. */
  readonly counts: Promise<StoreCounts>;
}

export function countingStore(data: AsyncIterable<Uint8Array>, hasStateMachine: boolean): CountedData {
  const copy = new PassThrough({ objectMode: true, highWaterMark: 1 });
  const counts = countsOf(copy, hasStateMachine);
  const counted = counts.catch(() => undefined).then(() => copy.destroy());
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
  return { chunks: chunks(), counts };
}

async function countsOf(data: AsyncIterable<Uint8Array>, hasStateMachine: boolean): Promise<StoreCounts> {
  const reader = new SectionReader(data);
  const version = await reader.skipSessions();
  const counts = { keys: 0, namespaces: 0 };
  if (version === 1 && hasStateMachine) return counts;
  // From version 2 on, records come before the keys of `default`, and end with an empty one (see store/snapshot.ts).
  let isAtKeys = version === 1;
  const records = new RecordReader(version === 1 ? reader.rest() : reader.store());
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
