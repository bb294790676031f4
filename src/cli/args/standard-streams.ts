/** The operand `-`, which stands for the standard input or output. */
import { createWriteStream } from "node:fs";
import type { Readable, Writable } from "node:stream";
import { NamedStream } from "../../lib/platform/named-stream.ts";
import { isFile } from "../inherited/redirection.ts";

/** The paths under /dev are not opened, because that fails if the stream is a socket, as it is under Node's `spawn`. */
export const isStandardInput = (path: string): boolean => path === "-" || path === "/dev/stdin";
export const isStandardOutput = (path: string): boolean => path === "-" || path === "/dev/stdout";

export const sourceOf = (path: string): string | NamedStream<Readable> =>
  isStandardInput(path) ? new NamedStream("<stdin>", process.stdin) : path;

export const destinationOf = (path: string): string | NamedStream<Writable> =>
  isStandardOutput(path) ? new NamedStream("<stdout>", standardOutput()) : path;

/** Unlike `process.stdout`, a stream of `node:fs` notices that a file has taken only a part of a write. */
const standardOutput = (): Writable =>
  isFile(process.stdout) ? createWriteStream("", { fd: process.stdout.fd, autoClose: false }) : process.stdout;
