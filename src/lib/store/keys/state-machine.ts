/**
 * The keys of the built-in store, as a replicated state machine. It is deterministic, as
 * `ports/state-machine.ts` requires.
 *
 * The revision of a key is the index of the log entry that last wrote it. Revisions therefore only grow, and never
 * repeat for a key.
 *
 * An invalid command changes nothing and returns "invalid". Such a command is already in the log, so every node must
 * produce the same result for it.
 *
 * Taking a snapshot is O(1), and later commands do not affect a snapshot that is being read.
 *
 * Invariant: any change may overwrite or move any stored value. A result therefore holds a copy, and a caller that gets
 * a view from `get` or `list` must copy or encode it before the next change.
 */
import { createHash } from "node:crypto";
import { invalidOption } from "../../errors.ts";
import type { StateMachine } from "../../service/ports/state-machine.ts";
import type { ByteString } from "./bytes.ts";
import {
  decodeCommand,
  decodeQuery,
  type Expectation,
  encodeResult,
  type KvCommand,
  type KvItem,
  type KvQuery,
  type KvResult,
} from "./format.ts";
import { OpenSnapshot } from "./open-snapshot.ts";
import type { KeyRecord } from "./record.ts";
import { type KeyPlace, RecordMap } from "./record-map.ts";
import { RecordReader, readKeyRecords } from "./snapshot.ts";

/** A page ends before the item that would exceed this size, but always holds at least one item. */
const PAGE_BYTES_MAX = 256 * 1024;
const ITEM_OVERHEAD_BYTES = 16;
const NOTHING = new Uint8Array();

/** What the quota charges for a key, besides its bytes and those of its value. All nodes must agree on it. */
const KEY_OVERHEAD_BYTES = 256;

/** The size of a key with its value, as the store's quota counts it. */
export const storedBytes = (key: ByteString, value: { readonly length: number } | null | undefined): number =>
  value === null || value === undefined ? 0 : key.length + value.length + KEY_OVERHEAD_BYTES;

const bytesOfRecord = (key: ByteString, stored: KeyRecord | null): number =>
  storedBytes(key, stored && { length: stored.valueBytes });

/** The hooks of the store that contains the keys. `apply` calls them for each command that changes a key. */
export interface KvOwner {
  /** Returns the refusal for a write that would add `bytes`, or null if there is space. */
  refuseGrowth(bytes: number): Extract<KvResult, { type: "full" }> | null;
  /** Is called after a key has changed. `value` is null if the key was deleted. */
  changed(key: ByteString, value: Uint8Array | null, revision: number): void;
}

export class KvMachine implements StateMachine {
  readonly #owner: KvOwner | undefined;
  #records = new RecordMap();
  #bytes = 0;
  /** The number of snapshots that have begun. */
  #generation = 0;
  /** The snapshots of `#records` that are being read. */
  readonly #snapshots = new Set<OpenSnapshot>();

  constructor(owner?: KvOwner) {
    this.#owner = owner;
  }

  /** The sum of `storedBytes` over all keys. */
  get bytes(): number {
    return this.#bytes;
  }

  /**
   * The size of the buffers that hold the keys, and the old values that snapshots still need. The buffers lie outside
   * V8's heap.
   */
  get allocatedBytes(): number {
    let bytes = this.#records.allocatedBytes;
    for (const snapshot of this.#snapshots) bytes += snapshot.allocatedBytes;
    return bytes;
  }

  /** The number of keys. */
  get size(): number {
    return this.#records.size;
  }

  apply(command: Uint8Array, index: number): Uint8Array {
    const decoded = decodeCommand(command);
    return encodeResult(decoded === null ? { type: "invalid" } : this.#execute(decoded, index));
  }

  query(query: Uint8Array): Uint8Array {
    const decoded = decodeQuery(query);
    if (decoded === null) throw invalidOption("query", "?", "a query in the compact format");
    return encodeResult(decoded.type === "get" ? this.#get(decoded.key) : this.list(decoded));
  }

  snapshot(): OpenSnapshot {
    const snapshot: OpenSnapshot = new OpenSnapshot(this.#records, this.#generation, () =>
      this.#snapshots.delete(snapshot),
    );
    this.#generation += 1;
    this.#snapshots.add(snapshot);
    return snapshot;
  }

  /** Replaces the state after the whole stream has been read. If reading fails, the old state stays. */
  restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    return this.load(new RecordReader(chunks), true);
  }

  /** Works like `restore`, for the next records of `reader`. With `isLast`, no record may follow the keys. */
  async load(reader: RecordReader, isLast: boolean): Promise<void> {
    const records = new RecordMap();
    const contentBytes = await readKeyRecords(reader, records);
    if (isLast) await reader.end();
    this.#records = records;
    this.#bytes = contentBytes + records.size * KEY_OVERHEAD_BYTES;
    // Open snapshots go on reading the old map, which no longer changes.
    this.#snapshots.clear();
  }

  /** Returns the SHA-256 of the state in hex. The hash depends only on the keys, values and revisions. */
  hash(): string {
    const hash = createHash("sha256");
    for (const chunk of this.snapshot()) hash.update(chunk);
    return hash.digest("hex");
  }

  /** Returns a key's revision and value, or null. The value is a view that is valid only until the next change. */
  get(key: ByteString): Omit<KvItem, "key"> | null {
    const stored = this.#records.get(key);
    return stored && { revision: stored.revision, value: stored.value };
  }

  /** Returns the number of keys that begin with `prefix`, without visiting them. */
  count(prefix: ByteString): number {
    // U+0100 is higher than any byte, so the range covers every key with this prefix.
    return this.#records.count(prefix, `${prefix}\u0100`);
  }

  /** Writes a key, or deletes it if `value` is null. Unlike `apply`, it does not call the owner's hooks. */
  set(key: ByteString, value: Uint8Array | null, revision: number): void {
    this.#replace(key, this.#records.find(key), value, revision);
  }

  /** Writes `value` at the key's `place`. A null `value` deletes the key. */
  #replace(key: ByteString, place: KeyPlace, value: Uint8Array | null, revision: number): void {
    const stored = this.#records.recordAt(place);
    this.#bytes += storedBytes(key, value) - bytesOfRecord(key, stored);
    if (stored !== null) for (const snapshot of this.#snapshots) snapshot.beforeChange(stored);
    if (value === null) this.#records.delete(key, place);
    else this.#records.set({ key, revision, value }, this.#generation, place);
  }

  #execute(command: KvCommand, index: number): KvResult {
    const { key } = command;
    const place = this.#records.find(key);
    const stored = this.#records.recordAt(place);
    const revision = stored?.revision ?? 0;
    if ((command.type === "cas" || command.type === "cad") && !isMet(command.expectation, stored))
      return { type: "conflict", revision };
    if (command.type === "delete" || command.type === "cad") {
      if (stored !== null) this.#change(key, place, null, index);
      return { type: "written", revision };
    }
    const refusal = this.#owner?.refuseGrowth(storedBytes(key, command.value) - bytesOfRecord(key, stored));
    if (refusal) return refusal;
    this.#change(key, place, command.value, index);
    return { type: "written", revision: index };
  }

  #change(key: ByteString, place: KeyPlace, value: Uint8Array | null, revision: number): void {
    this.#replace(key, place, value, revision);
    this.#owner?.changed(key, value, revision);
  }

  #get(key: ByteString): KvResult {
    const stored = this.#records.get(key);
    return stored === null ? { type: "absent" } : { type: "found", revision: stored.revision, value: stored.value };
  }

  /** Returns a page of the keys under `prefix`. The values are views that are valid only until the next change. */
  list({
    prefix,
    after,
    limit,
    withValues,
  }: Omit<Extract<KvQuery, { type: "list" }>, "type">): Extract<KvResult, { type: "page" }> {
    const items: KvItem[] = [];
    let bytes = 0;
    for (const stored of this.#records.from(after > prefix ? after : prefix)) {
      const { key } = stored;
      if (key === after) continue;
      if (!key.startsWith(prefix)) break;
      const value = withValues ? stored.value : NOTHING;
      bytes += key.length + value.length + ITEM_OVERHEAD_BYTES;
      if (items.length === limit || (bytes > PAGE_BYTES_MAX && items.length > 0))
        return { type: "page", more: true, items };
      items.push({ key, revision: stored.revision, value });
    }
    return { type: "page", more: false, items };
  }
}

export function isMet(expectation: Expectation, stored: Omit<KvItem, "key"> | null): boolean {
  switch (expectation.type) {
    case "absent":
      return stored === null;
    case "revision":
      return stored?.revision === expectation.revision;
    case "value":
      return stored !== null && Buffer.compare(stored.value, expectation.value) === 0;
  }
}
