/**
 * Computes a digest for each block of applied entries, so that nodes can be checked for divergence.
 *
 * A node reports a block only if it has applied every entry of the block in sequence. Entries covered by a snapshot are
 * left out, and no state has to survive a restart, whereas a running checksum would be lost with each snapshot. Blocks
 * start at the same indexes on all nodes, so any two nodes soon have blocks in common.
 */
import { crc32 } from "node:zlib";
import type { Entry } from "../../raft/core/entry.ts";
import type { Index } from "../../raft/core/types.ts";
import { type AppliedBlock, BLOCK_ENTRIES } from "../ports/applied.ts";

const FNV_PRIME = 16777619;
const FNV_BASIS = 2166136261 | 0;

/** Small contents are buffered up to this size and digested together, because each checksum call has a fixed cost. */
const GATHERED_BYTES_MAX = 16 * 1024;

export class AppliedBlocks {
  readonly #onBlock: (block: AppliedBlock) => void;
  /** The last applied index. */
  #index: Index;
  /** The first index of the current block, or null if this node did not apply the block from its start. */
  #from: Index | null = null;
  /** The hash of the entries' positions, types and lengths. */
  #shape = 0;
  /** The checksum of the entries' contents, excluding the bytes that are still in `#gathered`. */
  #content = 0;
  readonly #gathered = Buffer.allocUnsafeSlow(GATHERED_BYTES_MAX);
  #gatheredBytes = 0;

  constructor(appliedIndex: Index, onBlock: (block: AppliedBlock) => void) {
    this.#index = appliedIndex;
    this.#onBlock = onBlock;
  }

  applied(entry: Entry): void {
    const { index, term } = entry;
    if (index !== this.#index + 1) this.#from = null;
    this.#index = index;
    if (index % BLOCK_ENTRIES === 1) this.#begin(index);
    if (this.#from === null) return;
    const content = contentOf(entry);
    this.#digest(content);
    this.#shape = mixed(mixed(mixed(mixed(this.#shape, index), term), entry.type.length), content.length);
    if (index % BLOCK_ENTRIES === 0) this.#end(this.#from, index);
  }

  #begin(index: Index): void {
    this.#from = index;
    this.#shape = FNV_BASIS;
    this.#content = 0;
    this.#gatheredBytes = 0;
  }

  #digest(content: Uint8Array): void {
    if (content.length > GATHERED_BYTES_MAX - this.#gatheredBytes) this.#digestGathered();
    if (content.length > GATHERED_BYTES_MAX) {
      this.#content = crc32(content, this.#content);
      return;
    }
    this.#gathered.set(content, this.#gatheredBytes);
    this.#gatheredBytes += content.length;
  }

  #digestGathered(): void {
    this.#content = crc32(this.#gathered.subarray(0, this.#gatheredBytes), this.#content);
    this.#gatheredBytes = 0;
  }

  #end(from: Index, to: Index): void {
    this.#from = null;
    this.#digestGathered();
    this.#onBlock({ from, to, digest: hex(this.#shape) + hex(this.#content) });
  }
}

/** Returns the bytes to digest for an entry. A configuration is serialized as JSON. */
function contentOf(entry: Entry): Uint8Array {
  if (entry.type === "command") return entry.command;
  return entry.type === "noOp" ? NOTHING : Buffer.from(JSON.stringify(entry.configuration));
}

const NOTHING = new Uint8Array();

/** Mixes a safe integer into an FNV-style hash. */
const mixed = (hash: number, value: number): number =>
  Math.imul(Math.imul(hash ^ (value >>> 0), FNV_PRIME) ^ Math.floor(value / 2 ** 32), FNV_PRIME);

const hex = (bits: number): string => (bits >>> 0).toString(16).padStart(8, "0");
