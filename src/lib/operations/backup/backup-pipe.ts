/** Writes a backup to a stream or a named pipe, as fast as its reader takes it. */
import { constants, openSync } from "node:fs";
import { Socket } from "node:net";
import type { Writable } from "node:stream";
import { codeOf } from "../../errors.ts";
import type { NamedStream } from "../../platform/named-stream.ts";
import { sleep } from "../../platform/timers.ts";
import { backupNotWritten } from "./backup-errors.ts";
import { type BackupWriter, encodeBackup } from "./backup-format.ts";

const READER_POLL_MS = 50;

/** The stream is left open. */
export function streamWriter({ name, stream }: NamedStream<Writable>, signal?: AbortSignal): BackupWriter {
  let isUntouched = true;
  const append = (bytes: Uint8Array): Promise<void> =>
    new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      isUntouched = false;
      const onAbort = (): void => reject(signal?.reason);
      signal?.addEventListener("abort", onAbort);
      stream.write(bytes, (error) => {
        signal?.removeEventListener("abort", onAbort);
        if (error) reject(backupNotWritten(name, error));
        else resolve();
      });
    });
  // The callback of `write` gets the same error.
  stream.on("error", () => undefined);
  return {
    get canStartOver() {
      return isUntouched;
    },
    write: (header, chunks) => encodeBackup(name, header, chunks, append),
    close: async () => undefined,
  };
}

/**
 * Waits until the pipe has a reader. It polls, because nothing could cancel a blocking `open`.
 * @throws GraftError BACKUP_NOT_WRITTEN, or the reason of the signal
 */
export async function openNamedPipe(path: string, signal?: AbortSignal): Promise<Socket> {
  for (; ; await sleep(READER_POLL_MS)) {
    signal?.throwIfAborted();
    try {
      return new Socket({ fd: openSync(path, constants.O_WRONLY | constants.O_NONBLOCK), readable: false });
    } catch (error) {
      if (codeOf(error) !== "ENXIO") throw backupNotWritten(path, error);
    }
  }
}
