/**
 * Reads the text files that people give to the program: credentials, keys, certificates, scenarios and result files.
 *
 * A file is in UTF-8, unless its byte order mark says UTF-16. Reading is synchronous, because a node reads its
 * credentials each time it reconnects, and must not wait for libuv's thread pool, which the application may keep busy.
 */
import { closeSync, openSync, readSync } from "node:fs";
import { TextDecoder } from "node:util";
import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";
import { codeOf, type GraftError, invalidOption, isGraftError, reasonOf } from "../errors.ts";

const MIB = 1024 * 1024;
const CHUNK_BYTES = 64 * 1024;
const ENCODINGS = "UTF-8, or in UTF-16 with a byte order mark";

/** The default size limit, 16 MiB. */
export const TEXT_FILE_BYTES_MAX = 16 * MIB;
/** The size limit for the results of benchmarks and simulations, which grow with the number of trials: 256 MiB. */
export const RESULT_FILE_BYTES_MAX = 256 * MIB;

/** `start` must hold the first two bytes of the text. */
export const decoderFor = (start: Uint8Array, options?: { readonly fatal: boolean }): TextDecoder =>
  new TextDecoder(getBOMEncoding(start) ?? "utf-8", options);

/**
 * Returns the text of a file, with every line ending as "\n".
 *
 * @param option The name of the option that gave the file, for the error.
 * @throws GraftError INVALID_OPTION if the file cannot be read, is larger than `bytesMax`, or is in another encoding.
 * The error names the file and never repeats its content.
 * @example
 * const lines = readTextFile("--scenario", "failover.scenario").split("\n");
 */
export const readTextFile = (option: string, file: string, bytesMax = TEXT_FILE_BYTES_MAX): string =>
  readWithout(/[\0\uFFFD]/, option, file, bytesMax);

/**
 * Works like `readTextFile`, but lets invalid bytes pass as U+FFFD. Keys and certificates are in ASCII and are checked
 * by their readers, so a comment beside them does no harm in a legacy encoding.
 */
export const readKeyFile = (option: string, file: string): string =>
  readWithout(/\0/, option, file, TEXT_FILE_BYTES_MAX);

/** Works like `readTextFile`, but a line that begins with `#` is a comment, and may be in a legacy encoding. */
export const readCommentedFile = (option: string, file: string): string =>
  readWithout(/\0|^(?![ \t]*#).*\uFFFD/m, option, file, TEXT_FILE_BYTES_MAX);

/**
 * @param garbled Matches what a wrong encoding leaves in the text. Invalid bytes become U+FFFD. UTF-32, and UTF-16
 * without a mark, may be valid bytes, but leave U+0000.
 */
function readWithout(garbled: RegExp, option: string, file: string, bytesMax: number): string {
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
  const text = withUnixLineEnds(decoderFor(bytes).decode(bytes));
  const at = text.search(garbled);
  if (at < 0) return text;
  const line = text.slice(0, at).split("\n").length;
  const reason = `line ${line} is not text in ${ENCODINGS}; save the file as UTF-8`;
  const value = `${file} (line ${line} is garbled)`;
  throw invalidOption(option, value, `text in ${ENCODINGS}`, { value, file, reason, garbledLine: line });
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
