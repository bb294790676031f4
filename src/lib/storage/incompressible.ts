/**
 * Makes bytes that take their full size on every volume. Zeros take almost no space on a volume that compresses, and a
 * repeated block takes none on a volume that deduplicates.
 *
 * The bytes are the key stream of a cipher. They depend only on a seed, so a simulation can be replayed.
 */
import { createCipheriv, createHash } from "node:crypto";

const CHUNK_BYTES = 64 * 1024;

/** Yields `totalBytes` bytes, and computes each chunk only when it is requested. */
export function* incompressibleChunks(seed: string, totalBytes: number): Generator<Uint8Array> {
  const key = createHash("sha256").update(seed).digest();
  const cipher = createCipheriv("aes-256-ctr", key, Buffer.alloc(16));
  const zeros = Buffer.alloc(CHUNK_BYTES);
  for (let left = totalBytes; left > 0; left -= CHUNK_BYTES) yield cipher.update(zeros.subarray(0, left));
}
