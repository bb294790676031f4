/**
 * The keys of the built-in store, as a replicated state machine. It is deterministic, as `ports/state-machine.ts` requires.
 *
 * The revision of a key is the index of the log entry that last wrote it. Revisions therefore only grow, and never
 * repeat for a key.
 *
 * An invalid command changes nothing and returns "invalid". Such a command is already in the log, so every node must
 * produce the same result for it.
 *
 * The state is a copy-on-write tree. Taking a snapshot is O(1), and later commands do not affect a snapshot that is
 * being read.
 *
 * Invariant: a stored value leaves this file only as a copy or in a snapshot. A value that no snapshot shares is
 * overwritten in place by a new value of the same length, which saves garbage collection for frequently written keys.
 */
import { createHash } from "node:crypto";
import { invalidOption } from "../../errors.ts";
import type { StateMachine } from "../../raft/ports/state-machine.ts";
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
import { encodeSnapshot, RecordReader, readItems } from "./snapshot.ts";
import { Tree } from "./tree.ts";
import { StoredValue } from "./value-pages.ts";

/** A page ends before the item that would exceed this size, but always holds at least one item. */
const PAGE_BYTES_MAX = 256 * 1024;
const ITEM_OVERHEAD_BYTES = 16;
/** One snapshot moves at most this much out of sparse pages, because the old pages are freed only later. */
export const REPACK_BYTES_MAX = 16 * 1024 * 1024;
const NOTHING = new Uint8Array();

/** What a key is taken to cost in memory, besides its bytes and those of its value. */
const KEY_OVERHEAD_BYTES = 256;

/** The part of that cost which lies in the heap. */
const KEY_HEAP_BYTES = 112;

/** The size of a key with its value, as the store's quota counts it. */
export const storedBytes = (key: ByteString, value: { readonly length: number } | null | undefined): number =>
  value === null || value === undefined ? 0 : key.length + value.length + KEY_OVERHEAD_BYTES;

/** The store that the keys are part of. It takes part in each command that `apply` executes. */
export interface KvOwner {
  /** Returns the result that refuses a write which adds `bytes`, or null if there is space. */
  refuseGrowth(bytes: number): Extract<KvResult, { type: "full" }> | null;
  /** `value` is null if the key was deleted. */
  changed(key: ByteString, value: Uint8Array | null, revision: number): void;
}

export class KvMachine implements StateMachine {
  readonly #owner: KvOwner | undefined;
  #tree = new Tree<StoredValue>();
  #bytes = 0;
  #keyBytes = 0;
  #snapshots = 0;

  constructor(owner?: KvOwner) {
    this.#owner = owner;
  }

  /** The sum of `storedBytes` over all keys. */
  get bytes(): number {
    return this.#bytes;
  }

  /** An estimate of the heap that the keys take. The values lie outside the heap. */
  get heapBytes(): number {
    return this.#keyBytes + this.size * KEY_HEAP_BYTES;
  }

  /** The number of keys. */
  get size(): number {
    return this.#tree.size;
  }

  apply(command: Uint8Array, index: number): Uint8Array {
    const decoded = decodeCommand(command);
    return encodeResult(decoded === null ? { type: "invalid" } : this.#execute(decoded, index));
  }

  query(query: Uint8Array): Uint8Array {
    const decoded = decodeQuery(query);
    if (decoded === null) throw invalidOption("query", "?", "a query of the key-value format");
    return encodeResult(decoded.type === "get" ? this.#get(decoded.key) : this.list(decoded));
  }

  snapshot(): Iterable<Uint8Array> {
    const tree = this.#tree.frozen();
    this.#snapshots += 1;
    return encodeSnapshot(tree.size, this.#itemsOf(tree));
  }

  /** Replaces the state after the whole stream has been read. If reading fails, the old state stays. */
  restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    return this.load(new RecordReader(chunks), true);
  }

  /** Works like `restore`, for the next records of `reader`. With `isLast`, no record may follow the keys. */
  async load(reader: RecordReader, isLast: boolean): Promise<void> {
    const tree = new Tree<StoredValue>();
    const snapshots = this.#snapshots;
    let bytes = 0;
    let keyBytes = 0;
    await readItems(reader, ({ key, revision, value }) => {
      tree.set(key, new StoredValue(value, revision, snapshots));
      bytes += storedBytes(key, value);
      keyBytes += key.length;
    });
    if (isLast) await reader.end();
    this.#tree = tree;
    this.#bytes = bytes;
    this.#keyBytes = keyBytes;
  }

  /** Returns the SHA-256 of the state in hex. The hash depends only on the keys, values and revisions. */
  hash(): string {
    const hash = createHash("sha256");
    for (const chunk of this.snapshot()) hash.update(chunk);
    return hash.digest("hex");
  }

  /** The returned value is valid only until the next change. */
  get(key: ByteString): Omit<KvItem, "key"> | null {
    return this.#tree.get(key);
  }

  /** Returns the number of keys that begin with `prefix`, without visiting them. */
  count(prefix: ByteString): number {
    // The appended character is higher than any byte.
    return this.#tree.countBelow(`${prefix}\u0100`) - this.#tree.countBelow(prefix);
  }

  /** Writes a key, or deletes it if `value` is null. The owner is not involved. */
  set(key: ByteString, value: Uint8Array | null, revision: number): void {
    this.#replace(key, this.#tree.get(key), value, revision);
  }

  /** `stored` is what the key holds now. */
  #replace(key: ByteString, stored: StoredValue | null, value: Uint8Array | null, revision: number): void {
    this.#bytes += storedBytes(key, value) - storedBytes(key, stored);
    if (value !== null && stored?.snapshots === this.#snapshots && stored.length === value.length)
      return stored.overwrite(value, revision);
    stored?.discard();
    this.#keyBytes += (value === null ? 0 : key.length) - (stored === null ? 0 : key.length);
    if (value === null) this.#tree.delete(key);
    else this.#tree.set(key, new StoredValue(value, revision, this.#snapshots));
  }

  #execute(command: KvCommand, index: number): KvResult {
    const { key } = command;
    const stored = this.#tree.get(key);
    if ((command.type === "cas" || command.type === "cad") && !isMet(command.expectation, stored))
      return { type: "conflict", revision: stored?.revision ?? 0 };
    if (command.type === "delete" || command.type === "cad") {
      if (stored !== null) this.#change(key, stored, null, index);
      return { type: "written", revision: stored?.revision ?? 0 };
    }
    const refusal = this.#owner?.refuseGrowth(storedBytes(key, command.value) - storedBytes(key, stored));
    if (refusal) return refusal;
    this.#change(key, stored, command.value, index);
    return { type: "written", revision: index };
  }

  #change(key: ByteString, stored: StoredValue | null, value: Uint8Array | null, revision: number): void {
    this.#replace(key, stored, value, revision);
    this.#owner?.changed(key, value, revision);
  }

  /** Yields the items of a frozen tree, and moves values out of sparse pages on the way. */
  *#itemsOf(frozen: Tree<StoredValue>): IterableIterator<KvItem> {
    let movedBytes = 0;
    for (const [key, stored] of frozen.from("")) {
      if (movedBytes < REPACK_BYTES_MAX && stored.isInSparsePage && this.#tree.get(key) === stored) {
        stored.moveToOpenPage();
        movedBytes += stored.length;
      }
      yield { key, revision: stored.revision, value: stored.value };
    }
  }

  #get(key: ByteString): KvResult {
    const stored = this.#tree.get(key);
    return stored === null ? { type: "absent" } : { type: "found", revision: stored.revision, value: stored.value };
  }

  /** The returned values are valid only until the next change. */
  list({
    prefix,
    after,
    limit,
    withValues,
  }: Omit<Extract<KvQuery, { type: "list" }>, "type">): Extract<KvResult, { type: "page" }> {
    const items: KvItem[] = [];
    let bytes = 0;
    for (const [key, stored] of this.#tree.from(after > prefix ? after : prefix)) {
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
