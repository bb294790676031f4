/**
 * Checksums for the blocks of a snapshot's data, with which any part of it can be checked when it is read. The file has
 * only one checksum for all of its data, so these are kept in memory.
 *
 * The checksum of a block is the CRC-32 of all data up to the block's end. One pass over the data therefore yields both
 * the checksums of the blocks and that of the file.
 */
import { crc32 } from "node:zlib";

/** A read is widened to whole blocks, so a block is small. The checksums take 0.2% of the data's size. */
export const BLOCK_BYTES = 4096;

export class BlockChecksums {
  readonly #crcs: number[] = [];
  #bytes = 0;

  /** The CRC-32 of all data so far. */
  get crc(): number {
    return this.#crcs.at(-1) ?? 0;
  }

  /** Adds the next part of the data, which may have any length. */
  add(data: Uint8Array): void {
    for (let at = 0; at < data.length; ) {
      const part = data.subarray(at, at + BLOCK_BYTES - (this.#bytes % BLOCK_BYTES));
      this.#crcs[Math.floor(this.#bytes / BLOCK_BYTES)] = crc32(part, this.crc);
      this.#bytes += part.length;
      at += part.length;
    }
  }

  /**
   * Checks whole blocks that were read at `offset`. Returns the offset of the first damaged block, or null if all are
   * sound.
   */
  findDamage(blocks: Uint8Array, offset: number): number | null {
    for (let at = 0; at < blocks.length; at += BLOCK_BYTES) {
      const block = (offset + at) / BLOCK_BYTES;
      const found = crc32(blocks.subarray(at, at + BLOCK_BYTES), this.#crcs[block - 1] ?? 0);
      if (found !== this.#crcs[block]) return offset + at;
    }
    return null;
  }
}
