/**
 * Decodes a stream of text that holds data. It accepts the encodings and line endings that `readTextFile` accepts, but
 * refuses bytes that are not valid UTF-8, because replacing them would change the data.
 */
import { isUtf8 } from "node:buffer";
import { ChunkReader } from "./chunk-reader.ts";
import { isUtf32, utf16ByteOrder, withUnixLineEnds } from "./text-file.ts";

/** The encoding is detected from this many bytes. */
const SAMPLE_BYTES = 64 * 1024;

/** The lines before the one that cannot be decoded have been yielded, so the caller knows its number. */
export class UndecodableText extends Error {}

/**
 * Yields the text with every line ending as "\n". Byte order marks are left in.
 * @throws UndecodableText
 */
export async function* textChunks(chunks: AsyncIterable<Buffer>): AsyncGenerator<string> {
  const reader = new ChunkReader(chunks);
  const sample = await reader.peek(SAMPLE_BYTES);
  if (isUtf32(sample)) throw new UndecodableText();
  const order = utf16ByteOrder(sample);
  let returns = "";
  for await (const chunk of order === null ? fromUtf8(reader.rest()) : fromUtf16(reader.rest(), order)) {
    const text = returns + chunk;
    // A carriage return may belong to a line feed in the next chunk.
    returns = /\r*$/.exec(text.slice(-2))?.[0] ?? "";
    yield withUnixLineEnds(text.slice(0, text.length - returns.length));
  }
  yield withUnixLineEnds(returns);
}

async function* fromUtf8(chunks: AsyncIterable<Buffer>): AsyncGenerator<string> {
  let carried: Buffer = Buffer.alloc(0);
  for await (const chunk of chunks) {
    const bytes = Buffer.concat([carried, chunk]);
    const whole = bytes.subarray(0, lastCharacterStart(bytes));
    carried = bytes.subarray(whole.length);
    yield* validLines(whole);
  }
  yield* validLines(carried);
}

/** The last character may be incomplete. It has at most three continuation bytes. */
function lastCharacterStart(bytes: Buffer): number {
  let at = bytes.length - 1;
  while (at > 0 && at > bytes.length - 4 && (bytes.readUInt8(at) & 0xc0) === 0x80) at -= 1;
  return Math.max(0, at);
}

function* validLines(bytes: Buffer): Generator<string> {
  if (isUtf8(bytes)) return yield bytes.toString();
  for (let start = 0; ; ) {
    const end = bytes.indexOf("\n", start) + 1;
    if (end === 0 || !isUtf8(bytes.subarray(start, end))) throw new UndecodableText();
    yield bytes.toString("utf8", start, end);
    start = end;
  }
}

async function* fromUtf16(chunks: AsyncIterable<Buffer>, order: "little" | "big"): AsyncGenerator<string> {
  let carried: Buffer = Buffer.alloc(0);
  for await (const chunk of chunks) {
    const bytes = Buffer.concat([carried, chunk]);
    const units = bytes.subarray(0, bytes.length - (bytes.length % 2));
    carried = bytes.subarray(units.length);
    yield (order === "big" ? units.swap16() : units).toString("utf16le");
  }
}
