/**
 * The recent changes of the keys, from which watches are served.
 *
 * The history is a sequence of steps. A step holds the writes of one command, or the removal of one key whose TTL or
 * lease has ended. It is never split. Only the cursor is replicated state. Each node keeps the latest steps in a ring
 * of its own, which is empty after a snapshot is restored.
 *
 * The ring is divided into blocks, and a block gets an index by key when a watch first needs one. A watch that is far
 * behind therefore costs one search for each block, instead of a scan of every change. Writes do not update any index.
 *
 * Invariant: a cursor is accepted only if it was issued for the same sequence of changes. A cursor holds a checksum of
 * all earlier steps, so a cursor from before a restore is refused even if the history has reached the same position
 * again.
 */
import { crc32 } from "node:zlib";
import { freeIfLarge } from "../platform/large-buffers.ts";
import type { ChangeKind, Cursor, Decoded } from "../wire/store-codec.ts";
import type { ByteString } from "./keys/bytes.ts";
import { DEFAULT_OPERATOR_LIMITS } from "./limits.ts";
import { firstNotBelow, type PrefixSet } from "./prefix-set.ts";

export interface StoredChange {
  readonly kind: ChangeKind;
  readonly key: ByteString;
  /** The new value. It is empty unless the change is a put. */
  readonly value: Uint8Array;
}

export interface HistoryStep {
  readonly revision: number;
  readonly changes: readonly StoredChange[];
  readonly digest: number;
}

/** The changes of one step that match a watch. */
export interface WatchMatch {
  readonly position: number;
  readonly revision: number;
  readonly changes: readonly StoredChange[];
}

/**
 * The index of one block. `keys` holds the changed keys in sorted order, and `positions[n]` is the step that changed
 * `keys[n]`.
 */
interface BlockIndex {
  readonly keys: readonly ByteString[];
  readonly positions: readonly number[];
}

const BLOCK_STEPS = 512;

/** The cost of one search in a block's index, as the number of steps that could be scanned in the same time. */
const SEARCH_STEPS = 8;

/** The approximate limit of changes that one call of `matching` examines, so that it does not block the event loop. */
export const SEARCHED_CHANGES_MAX = 4096;

const NOTHING = new Uint8Array();

/** Copies a value outside Buffer's pool, where a small copy would keep 8 KiB of unrelated bytes alive. */
const unpooledCopy = (value: Uint8Array): Uint8Array => (value.length === 0 ? NOTHING : new Uint8Array(value));

/** The estimated memory of a change, besides its key and value. */
const CHANGE_OVERHEAD_BYTES = 256;

const sizeOf = ({ changes }: HistoryStep): number =>
  changes.reduce((sum, { key, value }) => sum + key.length + value.length + CHANGE_OVERHEAD_BYTES, 0);

const blockEnd = (position: number): number => Math.ceil(position / BLOCK_STEPS) * BLOCK_STEPS;

const searchCost = ({ sorted, keys }: PrefixSet): number => (sorted.length + keys.size) * SEARCH_STEPS;

export class History {
  /** The size up to which the ring grows. A lower value takes effect with the next step. */
  bytesMax: number;
  readonly #id: number;
  /** The steps by position. The first step has position 1. */
  readonly #ring = new Map<number, HistoryStep>();
  #ringBytes = 0;
  /** The indexes of the blocks, by the position of each block's last step. */
  readonly #indexes = new Map<number, BlockIndex>();
  /** The position and the digest just before the oldest step in the ring. */
  #start: { readonly position: number; readonly digest: number };

  constructor({ history, position, digest }: Decoded<Cursor>, bytesMax = DEFAULT_OPERATOR_LIMITS.historyBytes) {
    this.bytesMax = bytesMax;
    this.#id = history;
    this.#start = { position, digest };
  }

  /** The size of the ring. */
  get bytes(): number {
    return this.#ringBytes;
  }

  /** The position of the last step. */
  get position(): number {
    return this.#start.position + this.#ring.size;
  }

  /** Returns the cursor for `position`, which `covers` must accept. */
  cursorAt(position: number): Decoded<Cursor> {
    return { history: this.#id, position, digest: (this.#ring.get(position) ?? this.#start).digest };
  }

  /** Whether the ring holds all steps after `position`. */
  covers(position: number): boolean {
    return position >= this.#start.position && position <= this.position;
  }

  accepts({ history, position, digest }: Decoded<Cursor>): boolean {
    return history === this.#id && this.covers(position) && this.cursorAt(position).digest === digest;
  }

  /** Iterates over the steps after `position`, which must be covered. */
  *after(position: number): IterableIterator<HistoryStep> {
    for (let step = this.#ring.get(++position); step !== undefined; step = this.#ring.get(++position)) yield step;
  }

  /** Returns the last position that `matching` can reach from `position` within `SEARCHED_CHANGES_MAX`. */
  searchEnd(position: number, prefixes: PrefixSet): number {
    let end = position;
    for (let looks = 0; end < this.position && looks < SEARCHED_CHANGES_MAX; ) {
      const last = blockEnd(end + 1);
      const usesIndex = this.#indexes.has(last) && searchCost(prefixes) < last - end;
      end = usesIndex ? last : end + 1;
      looks += usesIndex ? searchCost(prefixes) : (this.#ring.get(end)?.changes.length ?? 0);
    }
    return end;
  }

  /**
   * Iterates over the steps that change a key in `prefixes`, from just after `position` up to `end`. `covers` must
   * accept `position`.
   */
  *matching(position: number, prefixes: PrefixSet, end = this.position): IterableIterator<WatchMatch> {
    for (let first = position + 1; first <= end; ) {
      const last = Math.min(blockEnd(first), end);
      for (const candidate of this.#candidates(first, last, prefixes)) {
        const { revision = 0, changes: all = [] } = this.#ring.get(candidate) ?? {};
        const changes = all.filter(({ key }) => prefixes.matches(key));
        yield { position: candidate, revision, changes };
      }
      first = last + 1;
    }
  }

  /** Returns the positions of the matching steps from `first` to `last`. Both must lie in the same block. */
  #candidates(first: number, last: number, prefixes: PrefixSet): number[] {
    const length = last - first + 1;
    // Scan if that is cheaper than using the index. Building an index reads the whole block, so only a search of the
    // whole block builds one.
    if (searchCost(prefixes) >= length || (length < BLOCK_STEPS && !this.#indexes.has(last)))
      return this.#scan(first, last, prefixes);
    const { sorted, keys: exact } = prefixes;
    const { keys, positions } = this.#indexOf(last);
    const found = new Set<number>();
    for (const prefix of sorted)
      for (let at = firstNotBelow(keys, prefix); keys[at]?.startsWith(prefix); at += 1) found.add(positions[at] ?? 0);
    for (const key of exact)
      for (let at = firstNotBelow(keys, key); keys[at] === key; at += 1) found.add(positions[at] ?? 0);
    return [...found].filter((position) => position >= first).sort((a, b) => a - b);
  }

  #scan(first: number, last: number, prefixes: PrefixSet): number[] {
    const isWatched = ({ key }: StoredChange): boolean => prefixes.matches(key);
    const found: number[] = [];
    for (let position = first; position <= last; position += 1)
      if (this.#ring.get(position)?.changes.some(isWatched)) found.push(position);
    return found;
  }

  #indexOf(last: number): BlockIndex {
    let index = this.#indexes.get(last);
    if (index !== undefined) return index;
    const changes: { key: ByteString; position: number }[] = [];
    for (let position = last - BLOCK_STEPS + 1; position <= last; position += 1)
      for (const { key } of this.#ring.get(position)?.changes ?? []) changes.push({ key, position });
    changes.sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0));
    index = { keys: changes.map(({ key }) => key), positions: changes.map(({ position }) => position) };
    this.#indexes.set(last, index);
    return index;
  }

  /**
   * Appends a step with copies of the values, and drops the oldest steps beyond `bytesMax`. The values of dropped steps
   * are freed, so a reader must not keep a value across this call.
   */
  add(revision: number, changes: readonly StoredChange[]): void {
    let { digest } = this.cursorAt(this.position);
    for (const { kind, key, value } of changes) {
      digest = crc32(`${revision} ${kind} ${value.length} ${key}`, digest);
      if (value.length > 0) digest = crc32(value, digest);
    }
    const copies = changes.map(({ kind, key, value }) => ({ kind, key, value: unpooledCopy(value) }));
    const step = { revision, changes: copies, digest };
    this.#ring.set(this.position + 1, step);
    this.#ringBytes += sizeOf(step);
    for (const oldest of this.after(this.#start.position)) {
      if (this.#ringBytes <= this.bytesMax) break;
      this.#start = { position: this.#start.position + 1, digest: oldest.digest };
      this.#ring.delete(this.#start.position);
      this.#indexes.delete(this.#start.position);
      this.#ringBytes -= sizeOf(oldest);
      for (const { value } of oldest.changes) freeIfLarge(value);
    }
  }
}
