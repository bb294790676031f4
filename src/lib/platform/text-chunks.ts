/**
 * Decodes a stream of text that holds data. It accepts the encodings and line endings that `readTextFile` accepts. Data
 * may hold U+FFFD, so here the decoder itself refuses invalid bytes.
 */
import { codeOf } from "../errors.ts";
import { ChunkReader } from "./chunk-reader.ts";
import { decoderFor, withUnixLineEnds } from "./text-file.ts";

/** The chunks before the one that cannot be decoded have been yielded. */
export class UndecodableText extends Error {}

/**
 * Yields the text with every line ending as "\n".
 * @throws UndecodableText, or the error of `chunks`
 */
export async function* textChunks(chunks: AsyncIterable<Buffer>): AsyncGenerator<string> {
  const reader = new ChunkReader(chunks);
  const decoder = decoderFor(await reader.peek(2), { fatal: true });
  let returns = "";
  try {
    for await (const chunk of reader.rest()) {
      const text = returns + decoder.decode(chunk, { stream: true });
      // UTF-32, and UTF-16 without a mark, may be valid bytes, but leave U+0000.
      if (text.includes("\0")) throw new UndecodableText();
      // A carriage return may belong to a line feed in the next chunk.
      returns = /\r*$/.exec(text.slice(-2))?.[0] ?? "";
      yield withUnixLineEnds(text.slice(0, text.length - returns.length));
    }
    yield withUnixLineEnds(returns + decoder.decode());
  } catch (error) {
    throw codeOf(error) === "ERR_ENCODING_INVALID_ENCODED_DATA" ? new UndecodableText() : error;
  }
}
