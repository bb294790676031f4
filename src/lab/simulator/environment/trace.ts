/**
 * The trace of a simulation, with one line for each event. Two runs with the same trace hash were the same run: the
 * hash covers the content and the exact time of every line. The text of the lines is built only if a caller wants it.
 *
 * Most events are frame deliveries. They are hashed in binary form, as a fixed-length header followed by the frame.
 */
import { createHash, type Hash } from "node:crypto";
import { crc32 } from "node:zlib";
import { createCodec } from "../../../lib/wire/codec.ts";
import { messageText } from "./core-text.ts";

/** The size of the buffer in which records wait to be hashed. Hashing a few bytes costs as much as a few hundred. */
const BUFFER_BYTES = 64 * 1024;

/** The size of a record's header: the time, the lengths of the two names, and the length of the payload. */
const RECORD_BYTES = 8 + 1 + 1 + 4;

export class Trace {
  readonly #hash: Hash = createHash("sha256");
  readonly #nowMs: () => number;
  readonly #keep: ((line: string) => void) | null;
  readonly #codec = createCodec();
  readonly #buffer = Buffer.allocUnsafe(BUFFER_BYTES);
  readonly #view = new DataView(this.#buffer.buffer, this.#buffer.byteOffset, BUFFER_BYTES);
  #length = 0;

  constructor(nowMs: () => number, keep: ((line: string) => void) | null) {
    this.#nowMs = nowMs;
    this.#keep = keep;
  }

  write(line: string): void {
    this.#record("", "", Buffer.from(line));
    this.#keep?.(`${this.#nowMs().toFixed(3)} ${line}`);
  }

  /** Records the delivery of a frame. */
  frame(from: string, to: string, bytes: Uint8Array): void {
    this.#record(from, to, bytes);
    if (this.#keep === null) return;
    this.#keep(`${this.#nowMs().toFixed(3)} ${from} > ${to} ${this.#frameText(bytes)}`);
  }

  /** Ends the trace and returns its hash in hex. */
  digest(): string {
    this.#flush();
    return this.#hash.digest("hex").slice(0, 32);
  }

  /** Adds one record to the hash. Its numbers are little-endian, so that all hosts agree. Names must be ASCII. */
  #record(from: string, to: string, bytes: Uint8Array): void {
    const recordBytes = RECORD_BYTES + from.length + to.length;
    if (this.#length + recordBytes + bytes.length > BUFFER_BYTES) this.#flush();
    this.#view.setFloat64(this.#length, this.#nowMs(), true);
    this.#view.setUint8(this.#length + 8, from.length);
    this.#view.setUint8(this.#length + 9, to.length);
    this.#view.setUint32(this.#length + 10, bytes.length, true);
    this.#length += RECORD_BYTES;
    this.#name(from);
    this.#name(to);
    if (this.#length + bytes.length > BUFFER_BYTES) {
      this.#flush();
      this.#hash.update(bytes);
      return;
    }
    this.#buffer.set(bytes, this.#length);
    this.#length += bytes.length;
  }

  /** Formats a frame. A frame between nodes is decoded, and any other is shown by its length and checksum. */
  #frameText(bytes: Uint8Array): string {
    const decoded = this.#codec.decode(bytes);
    if (!decoded.ok) return `${bytes.length} ${crc32(bytes).toString(16)}`;
    const { message } = decoded.frame;
    return message === null ? "presence" : messageText(message);
  }

  #name(name: string): void {
    for (let at = 0; at < name.length; at += 1) this.#buffer[this.#length + at] = name.charCodeAt(at);
    this.#length += name.length;
  }

  #flush(): void {
    this.#hash.update(this.#buffer.subarray(0, this.#length));
    this.#length = 0;
  }
}
