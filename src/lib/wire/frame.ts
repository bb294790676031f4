/**
 * The layout of a frame on the wire.
 *
 *     +----------------+----------------------------------+
 *     | tag, 32 bytes  | Envelope (raft.proto)            |
 *     +----------------+----------------------------------+
 *
 * The tag authenticates everything after it (`signature.ts`). A cluster without a key sends a zero tag and rejects any
 * other, so that an unverified tag is never mistaken for a verified one.
 */

export const TAG_BYTES = 32;

/** By default a NATS server accepts 1 MiB including headers. The 4 KiB are left for the headers. */
export const FRAME_BYTES_MAX = 1024 * 1024 - 4096;

/** Concatenates `start`, which begins with the tag, and the remaining byte arrays. */
export function frameOf(start: Uint8Array, ...chunks: readonly Uint8Array[]): Uint8Array {
  let length = start.length;
  for (const chunk of chunks) length += chunk.length;
  // Small frames come from Node's buffer pool, which is much cheaper than an allocation. A frame is short-lived.
  const frame = Buffer.allocUnsafe(length);
  frame.set(start);
  let position = start.length;
  for (const chunk of chunks) {
    frame.set(chunk, position);
    position += chunk.length;
  }
  return frame;
}

/** Returns a view of the bytes after the tag. */
export const envelopeOf = (frame: Uint8Array): Uint8Array => frame.subarray(TAG_BYTES);
