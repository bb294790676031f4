/**
 * Reads the text files that people give to the program: credentials, keys, certificates, scenarios and result files.
 *
 * A file gives the same text whichever editor saved it. Reading is synchronous, because a node reads its credentials
 * each time it reconnects, and must not wait for libuv's thread pool, which the application may keep busy.
 */
import { closeSync, openSync, readSync } from "node:fs";
import { codeOf, type GraftError, invalidOption, isGraftError, reasonOf } from "../errors.ts";

const MIB = 1024 * 1024;
const CHUNK_BYTES = 64 * 1024;

/** The default size limit, 16 MiB. */
export const TEXT_FILE_BYTES_MAX = 16 * MIB;
/** The size limit for the results of benchmarks and simulations, which grow with the number of trials: 256 MiB. */
export const RESULT_FILE_BYTES_MAX = 256 * MIB;

/**
 * Returns the text of a file in UTF-8 or UTF-16 (either byte order), without byte order marks and with
 * every line ending as "\n". Bytes that are not valid in the encoding become U+FFFD, so a comment in a
 * legacy encoding does no harm.
 *
 * @param option The name of the option that gave the file, for the error.
 * @throws GraftError INVALID_OPTION if the file cannot be read, is larger than `bytesMax`, or is in UTF-32. The error
 * names the file and never repeats its content.
 * @example
 * const lines = readTextFile("clusterKeyFile", "/etc/graft/keys").split("\n");
 */
export function readTextFile(option: string, file: string, bytesMax = TEXT_FILE_BYTES_MAX): string {
  const refusal = (detail: string, allowed: string, reason: string): GraftError => {
    const value = detail === "" ? file : `${file} (${detail})`;
    return invalidOption(option, value, allowed, { value, file, reason });
  };
  let bytes: Buffer | null;
  try {
    bytes = readAtMost(file, bytesMax);
  } catch (error) {
    throw refusal(codeOf(error), "a file that can be read", reasonOf(error));
  }
  const limit = `${bytesMax / MIB} MiB`;
  if (bytes === null) throw refusal("too large", `a file of at most ${limit}`, `it is larger than ${limit}`);
  if (isUtf32(bytes)) throw refusal("UTF-32", "text in UTF-8 or UTF-16", "it is in UTF-32; save it as UTF-8");
  // Files that were concatenated have a byte order mark in the middle too.
  return withUnixLineEnds(decode(bytes)).replace(/(?<=^|\n)\uFEFF+/g, "");
}

export const withUnixLineEnds = (text: string): string => text.replace(/\r{1,2}\n|\r/g, "\n");

/** Returns why `readTextFile` refused a file, for a message that already names the file. */
export const unreadableReason = (error: unknown): string =>
  isGraftError(error) && error.values.reason !== undefined ? String(error.values.reason) : reasonOf(error);

/**
 * Returns null if there are more than `bytesMax` bytes. The size is counted while reading, because a
 * pipe does not report one.
 */
function readAtMost(file: string, bytesMax: number): Buffer | null {
  const descriptor = openSync(file, "r");
  try {
    const buffer = Buffer.alloc(CHUNK_BYTES);
    const chunks: Buffer[] = [];
    for (let total = 0; total <= bytesMax; ) {
      const count = readSync(descriptor, buffer);
      if (count === 0) return Buffer.concat(chunks);
      chunks.push(Buffer.from(buffer.subarray(0, count)));
      total += count;
    }
    return null;
  } finally {
    closeSync(descriptor);
  }
}

export const isUtf32 = (bytes: Buffer): boolean => ["fffe0000", "0000feff"].includes(bytes.toString("hex", 0, 4));

function decode(bytes: Buffer): string {
  const order = utf16ByteOrder(bytes);
  if (order === null) return bytes.toString("utf8");
  const units = bytes.subarray(0, bytes.length - (bytes.length % 2));
  return (order === "big" ? units.swap16() : units).toString("utf16le");
}

/**
 * Returns null if the bytes are not UTF-16. Without a byte order mark, the ASCII characters decide: in UTF-16 each
 * has one zero byte, and UTF-8 text has none. At least a tenth of the characters must be ASCII, so that a stray
 * zero byte decides nothing.
 */
export function utf16ByteOrder(bytes: Buffer): "little" | "big" | null {
  const mark = bytes.toString("hex", 0, 2);
  if (mark === "fffe") return "little";
  if (mark === "feff") return "big";
  if (!bytes.includes(0)) return null;
  let little = 0;
  let big = 0;
  for (let at = 0; at + 1 < bytes.length; at += 2) {
    if (isAscii(bytes.readUInt16LE(at))) little += 1;
    if (isAscii(bytes.readUInt16BE(at))) big += 1;
  }
  if (Math.max(little, big) < bytes.length / 2 / 10) return null;
  return little >= big ? "little" : "big";
}

const isAscii = (codeUnit: number): boolean => codeUnit > 0 && codeUnit < 0x80;
