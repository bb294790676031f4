/** Checks the arguments that `backup` and `verify` share, and reports the progress of both. */
import { invalidOption } from "../../errors.ts";
import { NamedStream } from "../../platform/named-stream.ts";

export interface BackupProgress {
  readonly bytes: number;
  /** Null while the node writes its snapshot. `bytes` then counts what the node has written. */
  readonly totalBytes: number | null;
}

export interface ProgressOptions {
  /** Called as data is transferred or read. `bytes` starts over if another node takes over. */
  readonly onProgress?: (progress: BackupProgress) => void;
  /** Cancels the call, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}

export function checkPath(option: string, path: unknown, allowed: string): void {
  if (path instanceof NamedStream) return;
  if (typeof path !== "string" || path === "" || path.includes("\0")) throw invalidOption(option, path, allowed);
}

/** Also throws the signal's reason, if it is already aborted. */
export function checkProgressOptions({ onProgress, signal }: ProgressOptions): void {
  if (onProgress !== undefined && typeof onProgress !== "function")
    throw invalidOption("onProgress", onProgress, "a function");
  if (signal !== undefined && !(signal instanceof AbortSignal)) throw invalidOption("signal", signal, "an AbortSignal");
  signal?.throwIfAborted();
}

/**
 * Gives `work` the callback through which it reports its progress. If the caller's callback throws or its signal
 * aborts, the result rejects with that error, which the storage would otherwise report as a fault of the disk.
 */
export async function keepingCallersError<T>(
  { onProgress, signal }: ProgressOptions,
  work: (onProgress: (progress: BackupProgress) => void) => Promise<T>,
): Promise<T> {
  const thrown: unknown[] = [];
  const report = (progress: BackupProgress): void => {
    try {
      onProgress?.(progress);
    } catch (error) {
      thrown.push(error);
      throw error;
    }
  };
  try {
    return await work(report);
  } catch (error) {
    signal?.throwIfAborted();
    throw thrown.length > 0 ? thrown[0] : error;
  }
}

/** A chunk is reported before it is passed on, because a reader that has all it needs does not ask for another. */
export async function* withProgress(
  chunks: AsyncIterable<Uint8Array>,
  totalBytes: number,
  { onProgress, signal }: ProgressOptions,
): AsyncGenerator<Uint8Array> {
  let bytes = 0;
  onProgress?.({ bytes, totalBytes });
  for await (const chunk of chunks) {
    signal?.throwIfAborted();
    bytes += chunk.length;
    onProgress?.({ bytes, totalBytes });
    signal?.throwIfAborted(); // The callback may have aborted, and this may be the last chunk.
    yield chunk;
  }
}
