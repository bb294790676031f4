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

/** Returns a view of the bytes after the tag. */
export const envelopeOf = (frame: Uint8Array): Uint8Array => frame.subarray(TAG_BYTES);
