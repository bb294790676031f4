/** Helpers for the code that calls generated encoders and decoders. */
import protobuf from "protobufjs/minimal.js";

/**
 * Returns a writer with room for `bytes`. By itself, a writer grows to fit a large field, and then doubles to
 * add its message's length.
 */
export function writerFor(bytes: number): protobuf.Writer {
  const writer = protobuf.Writer.create();
  if (bytes > writer.buf.length) writer.buf = Buffer.allocUnsafe(bytes);
  return writer;
}

/**
 * Reads a bytes field. For an absent field, protobufjs returns a Buffer that all messages share, so a new array
 * replaces it.
 */
export const bytesFrom = (bytes: Uint8Array | null | undefined): Uint8Array =>
  bytes === null || bytes === undefined || bytes.length === 0 ? new Uint8Array() : bytes;

/** Returns null where protobufjs throws. The bytes fields of the result are views of `bytes`. */
export function tryDecode<T>(schema: { decode(bytes: Uint8Array): T }, bytes: Uint8Array): T | null {
  try {
    return schema.decode(bytes);
  } catch {
    return null;
  }
}

/**
 * Returns a plain Uint8Array copy. Small copies come from Node's buffer pool, which is much cheaper than an allocation.
 */
export function copyOf(bytes: Uint8Array): Uint8Array {
  const { buffer, byteOffset, length } = Buffer.from(bytes);
  return new Uint8Array(buffer, byteOffset, length);
}
