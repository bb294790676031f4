/** Finds the number of keys of the built-in store while a snapshot's data passes by. Only the beginning of the data is decoded. */
import { PassThrough } from "node:stream";
import { SectionReader } from "../../raft/driver/apply/snapshot-sections.ts";
import { RecordReader, recordCountOf } from "../../store/keys/snapshot.ts";

export interface CountedData {
  /** The same data. It ends normally even if it is no snapshot, so that a wrong checksum is reported first. */
  readonly chunks: AsyncIterable<Uint8Array>;
  /** Settles by the end of `chunks`. It rejects with GraftError SNAPSHOT_UNREADABLE. */
  readonly keys: Promise<number>;
}

export function countingKeys(data: AsyncIterable<Uint8Array>, hasStateMachine: boolean): CountedData {
  const copy = new PassThrough({ objectMode: true, highWaterMark: 1 });
  const keys = keyCountOf(copy, hasStateMachine);
  const counted = keys.catch(() => undefined).then(() => copy.destroy());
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
  return { chunks: chunks(), keys };
}

async function keyCountOf(data: AsyncIterable<Uint8Array>, hasStateMachine: boolean): Promise<number> {
  const reader = new SectionReader(data);
  const version = await reader.skipSessions();
  if (version === 1 && hasStateMachine) return 0;
  // In version 2, leases and locks come before the keys, and end with an empty record (see store/snapshot.ts).
  let isAtKeys = version === 1;
  const records = new RecordReader(version === 1 ? reader.rest() : reader.store());
  for (let record = await records.next(); record !== null; record = await records.next()) {
    if (isAtKeys) return recordCountOf(record);
    isAtKeys = record.length === 0;
  }
  return 0;
}
