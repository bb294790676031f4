/**
 * The replicated state machine of the key-value store. It is deterministic, as `ports/state-machine.ts` requires.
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
import { invalidOption } from "../errors.ts";
import type { StateMachine } from "../ports/state-machine.ts";
import { type ByteString, pooledCopy, repacked } from "./bytes.ts";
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
import { decodeSnapshot, encodeSnapshot } from "./snapshot.ts";
import { Tree } from "./tree.ts";

interface Stored {
  revision: number;
  value: Uint8Array;
  /** The number of snapshots taken before this object was created. Any later snapshot may share the object. */
  readonly snapshots: number;
}

/** A page ends before the item that would exceed this size, but always holds at least one item. */
const PAGE_BYTES_MAX = 256 * 1024;
const ITEM_OVERHEAD_BYTES = 16;
const NOTHING = new Uint8Array();

export class KvMachine implements StateMachine {
  #tree = new Tree<Stored>();
  #snapshots = 0;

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
    return encodeResult(decoded.type === "get" ? this.#get(decoded.key) : this.#list(decoded));
  }

  snapshot(): Iterable<Uint8Array> {
    const tree = this.#tree.frozen();
    this.#snapshots += 1;
    return encodeSnapshot(tree.size, itemsOf(tree));
  }

  /** Replaces the state after the whole stream has been read. If reading fails, the old state stays. */
  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    const tree = new Tree<Stored>();
    const snapshots = this.#snapshots;
    for await (const { key, revision, value } of decodeSnapshot(chunks))
      tree.set(key, { revision, value: pooledCopy(value), snapshots });
    this.#tree = tree;
  }

  /** Returns the SHA-256 of the state in hex. The hash depends only on the keys, values and revisions. */
  hash(): string {
    const hash = createHash("sha256");
    for (const chunk of this.snapshot()) hash.update(chunk);
    return hash.digest("hex");
  }

  #execute(command: KvCommand, index: number): KvResult {
    const { key } = command;
    const stored = this.#tree.get(key);
    if ((command.type === "cas" || command.type === "cad") && !isMet(command.expectation, stored))
      return { type: "conflict", revision: stored?.revision ?? 0 };
    if (command.type === "delete" || command.type === "cad") {
      this.#tree.delete(key);
      return { type: "written", revision: stored?.revision ?? 0 };
    }
    this.#put(key, command.value, index, stored);
    return { type: "written", revision: index };
  }

  #put(key: ByteString, value: Uint8Array, revision: number, stored: Stored | null): void {
    const snapshots = this.#snapshots;
    if (stored === null || stored.snapshots < snapshots || stored.value.length !== value.length)
      return this.#tree.set(key, { revision, value: pooledCopy(value), snapshots });
    stored.revision = revision;
    stored.value.set(value);
  }

  #get(key: ByteString): KvResult {
    const stored = this.#tree.get(key);
    return stored === null ? { type: "absent" } : { type: "found", revision: stored.revision, value: stored.value };
  }

  #list({ prefix, after, limit, withValues }: Extract<KvQuery, { type: "list" }>): KvResult {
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

export const createStateMachine = (): KvMachine => new KvMachine();

/** Yields all items, and repacks their values on the way so that mostly unused pages can be freed. */
function* itemsOf(tree: Tree<Stored>): IterableIterator<KvItem> {
  for (const [key, stored] of tree.from("")) {
    stored.value = repacked(stored.value);
    yield { key, revision: stored.revision, value: stored.value };
  }
}

function isMet(expectation: Expectation, stored: Stored | null): boolean {
  switch (expectation.type) {
    case "absent":
      return stored === null;
    case "revision":
      return stored?.revision === expectation.revision;
    case "value":
      return stored !== null && Buffer.compare(stored.value, expectation.value) === 0;
  }
}
