/**
 * The file system calls that an I/O thread makes, and the program that it runs.
 *
 * The program is a string rather than a file. It therefore runs the same from the sources, from our bundles, and from a bundle that
 * an application makes of this package.
 */

/** The fields of `fs.BigIntStats` that the storage reads. Its methods cannot be passed between threads. */
export interface FileStatus {
  readonly dev: bigint;
  readonly ino: bigint;
  readonly size: bigint;
  readonly isFolder: boolean;
}

/** Each call is the function of `node:fs` with that name, unless its comment says otherwise. */
export interface IoCalls {
  open(path: string, flags: string, mode?: number): number;
  close(descriptor: number): void;
  /** Fills the start of `buffer`, and returns the number of bytes. */
  read(descriptor: number, buffer: Uint8Array, position: number): number;
  fdatasync(descriptor: number): void;
  fsync(descriptor: number): void;
  fstat(descriptor: number): FileStatus;
  stat(path: string): FileStatus;
  lstat(path: string): FileStatus;
  /** Returns the status of each path, or the code of the error that `stat` gave for it. */
  statAll(paths: readonly string[]): (FileStatus | string)[];
  mkdir(path: string, mode?: number): void;
  readdir(path: string): string[];
  rename(from: string, to: string): void;
  unlink(path: string): void;
}

/** Makes a call without blocking the calling thread. Rejects with the error of `node:fs`, including its `code`. */
export type Io = <Name extends keyof IoCalls>(
  name: Name,
  ...args: Parameters<IoCalls[Name]>
) => Promise<ReturnType<IoCalls[Name]>>;

/**
 * An I/O thread sends "ready" once, and then one reply for each `[name, ...args]` that it receives; null stands for a call without a
 * result. A bare descriptor asks for `fdatasync`: every write of the log needs one, and a number is cheaper to send than an array.
 * A read is sent with the length of its buffer, and the reply holds the bytes.
 */
export type IoReply = "ready" | null | { readonly value: unknown } | { readonly error: { readonly message: string } };

export const IO_PROGRAM = `
const fs = require("node:fs");
const { parentPort } = require("node:worker_threads");

const status = (stat) => (target) => {
  const found = stat(target, { bigint: true });
  return { dev: found.dev, ino: found.ino, size: found.size, isFolder: found.isDirectory() };
};
const calls = {
  read(descriptor, length, position) {
    const bytes = new Uint8Array(length);
    return bytes.subarray(0, fs.readSync(descriptor, bytes, 0, length, position));
  },
  fstat: status(fs.fstatSync),
  stat: status(fs.statSync),
  lstat: status(fs.lstatSync),
  statAll: (paths) =>
    paths.map((path) => {
      try {
        return calls.stat(path);
      } catch (error) {
        return String(error.code);
      }
    }),
};

parentPort.on("message", (message) => {
  const [name, ...args] = typeof message === "number" ? ["fdatasync", message] : message;
  try {
    const value = (calls[name] ?? fs[name + "Sync"])(...args);
    parentPort.postMessage(value === undefined ? null : { value }, name === "read" ? [value.buffer] : undefined);
  } catch (error) {
    parentPort.postMessage({ error: { ...error, message: error.message } });
  }
});
parentPort.postMessage("ready");
`;
