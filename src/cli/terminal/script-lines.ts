/**
 * Splits a script into numbered lines as it arrives. The script is in UTF-8, unless its byte order mark says UTF-16.
 * Bytes that are not text become U+FFFD, so that one bad line does not hide the `quit` after it.
 */
import { ChunkReader } from "../../lib/platform/chunk-reader.ts";
import { decoderFor } from "../../lib/platform/text-file.ts";

/** A line has room for a `put` of the largest key and value. */
export const LINE_LENGTH_MAX = 300_000;

export interface ScriptLine {
  /** Counts from 1, and includes empty lines. */
  readonly number: number;
  /** A line that is too long is cut just above the limit. */
  readonly text: string;
}

/** A carriage return at the end of a chunk may belong to a line feed in the next one, so it ends no line yet. */
const LINE_END = /\r{0,2}\n|\r(?=[^\r\n]|\r[^\n])/;

/** Yields the complete lines of each chunk. The next chunk is read only when the caller asks for it. */
export async function* scriptLines(chunks: AsyncIterable<Buffer>): AsyncGenerator<ScriptLine[]> {
  const reader = new ChunkReader(chunks);
  const decoder = decoderFor(await reader.peek(2));
  let count = 0;
  let unfinished = "";
  const numbered = (text: string): ScriptLine => ({ number: ++count, text: text.slice(0, LINE_LENGTH_MAX + 1) });
  for await (const chunk of reader.rest()) {
    const texts = (unfinished + decoder.decode(chunk, { stream: true })).split(LINE_END);
    unfinished = texts.pop()?.slice(0, LINE_LENGTH_MAX + "\r\r".length + 1) ?? "";
    yield texts.map(numbered);
  }
  yield [numbered((unfinished + decoder.decode()).replace(/\r{1,2}$/, ""))];
}
