/**
 * Decodes a stream of text that holds data. It accepts the encodings and line endings that `readTextFile` accepts. Data
 * may hold U+FFFD, so here the decoder itself refuses invalid bytes.
 */
import type { TextDecoder } from "node:util";
import { codeOf } from "../errors.ts";
import { ChunkReader } from "./chunk-reader.ts";
import { decoderFor, withUnixLineEnds } from "./text-file.ts";

/** All text before the first character that cannot be decoded has been yielded. */
export class UndecodableText extends Error {}

/**
 * Yields the text with every line ending as "\n".
 * @throws UndecodableText, or the error of `chunks`
 */
export async function* textChunks(chunks: AsyncIterable<Buffer>): AsyncGenerator<string> {
  const reader = new ChunkReader(chunks);
  const start = await reader.peek(2);
  const decoder = decoderFor(start, { fatal: true });
  // A decoder does not say where it has failed. This one stays a chunk behind, so that it can repeat that chunk.
  const follower = decoderFor(start, { fatal: true });
  let returns = "";
  for await (const chunk of reader.rest()) {
    const decoded = tryDecode(decoder, chunk);
    // UTF-32, and UTF-16 without a mark, may be valid bytes, but leave U+0000.
    if (decoded === null || decoded.includes("\0")) {
      yield withUnixLineEnds(returns + validStartOf(chunk, follower));
      throw new UndecodableText();
    }
    tryDecode(follower, chunk);
    const text = returns + decoded;
    // A carriage return may belong to a line feed in the next chunk.
    returns = /\r*$/.exec(text.slice(-2))?.[0] ?? "";
    yield withUnixLineEnds(text.slice(0, text.length - returns.length));
  }
  yield withUnixLineEnds(returns);
  if (tryDecode(decoder) === null) throw new UndecodableText();
}

/** Returns null for invalid bytes. Without `bytes`, it checks that the text does not end within a character. */
function tryDecode(decoder: TextDecoder, bytes?: Uint8Array): string | null {
  try {
    return decoder.decode(bytes, { stream: bytes !== undefined });
  } catch (error) {
    if (codeOf(error) === "ERR_ENCODING_INVALID_ENCODED_DATA") return null;
    throw error;
  }
}

function validStartOf(chunk: Buffer, decoder: TextDecoder): string {
  let text = "";
  for (let at = 0; at < chunk.length; at += 1) {
    const next = tryDecode(decoder, chunk.subarray(at, at + 1));
    if (next === null || next.includes("\0")) break;
    text += next;
  }
  return text;
}
