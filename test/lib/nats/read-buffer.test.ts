/** The reused memory into which a socket reads. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { LINE_BYTES_MAX, ReadBuffer } from "../../../src/lib/nats/read-buffer.ts";

/**
 * Reads `stream` as a socket does, at most `sizes[n]` bytes at a time. Returns copies of the chunks that are not empty.
 */
function chunksOf(stream: Buffer, sizes: readonly number[]): Buffer[] {
  const buffer = new ReadBuffer();
  const chunks: Buffer[] = [];
  let previous = { view: Buffer.alloc(0) as Buffer, copy: Buffer.alloc(0) };
  for (let at = 0, reads = 0; at < stream.length; reads += 1) {
    const count = stream.copy(buffer.space, 0, at, at + (sizes[reads % sizes.length] ?? 1));
    if (count === 0) throw new Error("the buffer has no space");
    if (!previous.view.equals(previous.copy)) throw new Error("a chunk changed before the next read was taken");
    at += count;
    const view = buffer.take(count);
    previous = { view, copy: Buffer.from(view) };
    if (view.length > 0) chunks.push(previous.copy);
  }
  return chunks;
}

/** Builds a NATS message whose payload itself looks like NATS protocol lines, to mislead a parser. */
const message = (start: string, bytes: number): Buffer =>
  Buffer.concat([Buffer.from(`${start} ${bytes}\r\n`), Buffer.alloc(bytes, "\r\nMSG a 1 9\r\n"), Buffer.from("\r\n")]);

const operation = fc.oneof(
  fc.constantFrom("PING", "PONG", "+OK", "-ERR 'limit 20'", 'INFO {"a":1}').map((line) => Buffer.from(`${line}\r\n`)),
  fc
    .tuple(fc.constantFrom("MSG a.1 2", "MSG a 1 inbox.7", "HMSG a 1 16"), fc.oneof(fc.nat(40), fc.nat(100_000)))
    .map(([start, bytes]) => message(start, bytes)),
);

test("a stream that is split into reads of any size comes out complete, in whole protocol operations", () => {
  const sizes = fc.array(fc.oneof(fc.integer({ min: 1, max: 30 }), fc.integer({ min: 1, max: 70_000 })));
  fc.assert(
    fc.property(fc.array(operation, { maxLength: 12 }), sizes, (operations, cuts) => {
      const chunks = chunksOf(Buffer.concat(operations), [...cuts, 4000]);
      expect(Buffer.concat(chunks).equals(Buffer.concat(operations))).toBe(true);
      const endsOf = (parts: Buffer[]) => parts.map((_, last) => Buffer.concat(parts.slice(0, last + 1)).length);
      expect(endsOf(operations)).toEqual(expect.arrayContaining(endsOf(chunks)));
    }),
  );
});

test("a protocol operation is returned as soon as its last byte is read", () => {
  const operations = [message("MSG a 1", 0), Buffer.from("PING\r\n"), message("HMSG a 1 2", 12)];
  expect(chunksOf(Buffer.concat(operations), [1])).toEqual(operations);
});

test("ReadBuffer returns a message of several megabytes as one chunk", () => {
  const large = message("MSG a 1", 5_000_000);
  expect(chunksOf(large, [65_536]).map((chunk) => chunk.equals(large))).toEqual([true]);
});

test.each([
  ["a message without a size", "MSG a b\r\n"],
  ["a message with an absurd size", `MSG a 1 ${"0".repeat(400)}1\r\n`],
  ["a line that does not end", "x".repeat(LINE_BYTES_MAX + 1)],
])("ReadBuffer passes on %s instead of waiting for more bytes, so that the parser can refuse it", (_, text) => {
  expect(Buffer.concat(chunksOf(Buffer.from(text), [65_536]))).toHaveLength(text.length);
});
