/**
 * An in-memory snapshot store that guarantees no more than its interface requires. Only `commit` replaces the latest
 * snapshot. The writer that `begin` returns throws if it is used after the next `begin`.
 */

import { crc32 } from "node:zlib";
import { GraftError } from "../../../../src/lib/errors.ts";
import type { Configuration, LogPosition } from "../../../../src/lib/raft/core/types.ts";
import type {
  PinnedSnapshot,
  SnapshotMeta,
  SnapshotSink,
  SnapshotStore,
} from "../../../../src/lib/raft/ports/snapshots.ts";

interface Whole {
  readonly meta: SnapshotMeta;
  readonly data: Uint8Array;
}

export class MemorySnapshots implements SnapshotStore {
  /** The calls of `begin`, `write` and `commit`, in order. */
  readonly journal: string[] = [];
  #whole: Whole | null;
  #open: SnapshotSink | null = null;
  /** A write waits until this promise resolves. */
  writeGate: Promise<void> = Promise.resolve();
  /** If true, writes fail for lack of space. */
  full = false;

  constructor(whole: Whole | null = null) {
    this.#whole = whole;
  }

  get latest(): SnapshotMeta | null {
    return this.#whole?.meta ?? null;
  }

  /** Returns what survives a power cut, which is the latest complete snapshot. */
  afterCrash(): MemorySnapshots {
    return new MemorySnapshots(this.#whole);
  }

  async begin(last: LogPosition, configuration: Configuration): Promise<SnapshotSink> {
    this.journal.push(`begin ${last.index}`);
    const chunks: Uint8Array[] = [];
    let offset = 0;
    const mustBeOpen = (): void => {
      if (this.#open !== sink) throw new Error("this snapshot has been dropped");
    };
    const sink: SnapshotSink = {
      get offset() {
        return offset;
      },
      write: async (chunk) => {
        await this.writeGate;
        mustBeOpen();
        if (this.full) throw new GraftError("DISK_FULL", "no space left", { reason: "no space left" });
        this.journal.push(`write ${offset}+${chunk.length}`);
        chunks.push(chunk.slice());
        offset += chunk.length;
      },
      commit: async () => {
        mustBeOpen();
        this.journal.push(`commit ${last.index}`);
        const meta = { last, configuration, bytes: offset };
        this.#whole = { meta, data: new Uint8Array(Buffer.concat(chunks)) };
        this.#open = null;
        return meta;
      },
      abort: async () => {
        this.journal.push(`abort ${last.index}`);
        this.#open = null;
      },
    };
    this.#open = sink;
    return sink;
  }

  async hasSpaceFor({ bytes }: SnapshotMeta): Promise<boolean> {
    this.journal.push(`check space for ${bytes}`);
    this.#open = null;
    return !this.full;
  }

  pin(): PinnedSnapshot {
    if (this.#whole === null) throw new Error("there is no snapshot");
    const { meta, data } = this.#whole;
    const read = async (offset: number, length: number) => data.slice(offset, offset + length);
    return {
      meta,
      dataCrc: crc32(data),
      read,
      release: async () => void this.journal.push(`release ${meta.last.index}`),
    };
  }

  async read(offset: number, length: number): Promise<Uint8Array> {
    return (this.#whole?.data ?? new Uint8Array()).slice(offset, offset + length);
  }
}
