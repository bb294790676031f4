/**
 * One process of the floor (see `floor.ts`). The first member leads, and has one batch under way at a time.
 *
 * Invariant: a put is answered, and shown to watches, only after a majority has synced its value.
 * Nothing is ever read back.
 */
import { fdatasync, fsyncSync, openSync, writeSync } from "node:fs";
import type { Msg, NatsConnection } from "nats";
import { loadNats } from "./broker.ts";

export const FLOOR_MEMBER = "floor-member";
/** The key follows each of these prefixes. */
export const FLOOR_SUBJECTS = { put: "put.", watch: "watch.", change: "change." } as const;

export interface FloorMemberOptions {
  readonly member: number;
  readonly size: number;
  readonly servers: string;
  readonly file: string;
}

const APPEND = "append";
/** The number of the batch follows this prefix. */
const SYNCED = "synced.";
const FILE_BYTES = 32 * 1024 * 1024;
const PAGE = Buffer.alloc(4096);
/** This is the default limit of a NATS message. */
const BATCH_BYTES_MAX = 1024 * 1024;

/** Prints one line when the member is ready. */
export async function runFloorMember({ member, size, servers, file }: FloorMemberOptions): Promise<void> {
  const ring = new RingFile(file);
  const connection = await loadNats().connect({ servers, reconnect: false });
  if (member === 0) new FloorLeader(connection, ring, size);
  else connection.subscribe(APPEND, { callback: (_, append) => ring.store(append.data, () => append.respond()) });
  await connection.flush();
  process.stdout.write("ready\n");
}

/** A file that is filled in advance and overwritten in a circle, so that a sync allocates no blocks. */
class RingFile {
  readonly #descriptor: number;
  #position = 0;

  constructor(path: string) {
    this.#descriptor = openSync(path, "w");
    for (let filled = 0; filled < FILE_BYTES; ) filled += writeSync(this.#descriptor, PAGE);
    fsyncSync(this.#descriptor);
  }

  store(bytes: Uint8Array, onSynced: () => void): void {
    const start = this.#position + bytes.length > FILE_BYTES ? 0 : this.#position;
    this.#position = start + writeSync(this.#descriptor, bytes, 0, bytes.length, start);
    fdatasync(this.#descriptor, (error) => {
      if (error !== null) throw error;
      onSynced();
    });
  }
}

interface Batch {
  readonly number: number;
  readonly puts: readonly Msg[];
  missingSyncs: number;
}

class FloorLeader {
  readonly #connection: NatsConnection;
  readonly #ring: RingFile;
  readonly #majority: number;
  readonly #queue: Msg[] = [];
  readonly #watchedKeys = new Set<string>();
  #batch: Batch = { number: 0, puts: [], missingSyncs: 0 };

  constructor(connection: NatsConnection, ring: RingFile, size: number) {
    this.#connection = connection;
    this.#ring = ring;
    this.#majority = Math.floor(size / 2) + 1;
    this.#subscribe(FLOOR_SUBJECTS.put, (put) => {
      if (this.#queue.length === 0) setImmediate(() => this.#replicate());
      this.#queue.push(put);
    });
    this.#subscribe(FLOOR_SUBJECTS.watch, (watch) => {
      this.#watchedKeys.add(watch.subject.slice(FLOOR_SUBJECTS.watch.length));
      watch.respond();
    });
    this.#subscribe(SYNCED, ({ subject }) => this.#countSync(Number(subject.slice(SYNCED.length))));
  }

  #subscribe(prefix: string, handle: (message: Msg) => void): void {
    this.#connection.subscribe(`${prefix}>`, { callback: (_, message) => handle(message) });
  }

  #replicate(): void {
    if (this.#batch.missingSyncs > 0 || this.#queue.length === 0) return;
    const values: Uint8Array[] = [];
    let room = BATCH_BYTES_MAX;
    for (const { data } of this.#queue) {
      room -= data.length;
      if (room < 0) break;
      values.push(data);
    }
    const number = this.#batch.number + 1;
    this.#batch = { number, puts: this.#queue.splice(0, values.length), missingSyncs: this.#majority };
    const bytes = Buffer.concat(values);
    this.#connection.publish(APPEND, bytes, { reply: SYNCED + number });
    this.#ring.store(bytes, () => this.#countSync(number));
  }

  #countSync(number: number): void {
    if (number !== this.#batch.number) return;
    this.#batch.missingSyncs -= 1;
    if (this.#batch.missingSyncs !== 0) return;
    for (const put of this.#batch.puts) {
      put.respond();
      const key = put.subject.slice(FLOOR_SUBJECTS.put.length);
      if (this.#watchedKeys.has(key)) this.#connection.publish(FLOOR_SUBJECTS.change + key, put.data);
    }
    this.#replicate();
  }
}
