/**
 * Wraps an output stream that may fail. After an error, writes are dropped until `tryAgain` is called, so callers need
 * no check before writing. `whenBroken` reports the error.
 *
 * A reader that has merely gone away does not count as a failure.
 */
import type { EnvVars } from "../args/env-vars.ts";
import type { Output, OutputStream } from "../environment.ts";

/** A command that can wait for its reader buffers this much first, so that a slow script still gets a whole burst. */
export const OUTPUT_BACKLOG_MAX = 32 * 1024 * 1024;

/**
 * `| head` closes the pipe (EPIPE, or EOF on Windows), a parent process closes its socket (ECONNRESET), and closing a
 * window closes the terminal (EIO).
 */
const READER_LEFT: readonly (string | undefined)[] = ["EPIPE", "EOF", "ECONNRESET", "EIO"];

/** Whether text that was written to `output` can be redrawn or erased. */
export const canMoveCursor = ({ isTTY, isDumb }: Output): boolean => isTTY === true && isDumb !== true;

export class GuardedOutput implements Output {
  readonly isDumb: boolean;
  /** True if the command was stopped while it waited for the reader, and so has not printed all that happened. */
  wasWaitAborted = false;
  readonly #stream: OutputStream;
  #error: NodeJS.ErrnoException | null = null;
  #onBroken = () => {};
  #endWait = (): void => {};
  /** Text to put before the next write. */
  #prefix = "";

  constructor(stream: OutputStream, { TERM }: EnvVars = {}) {
    this.isDumb = TERM === "dumb";
    this.#stream = stream;
    stream.on("error", (error: NodeJS.ErrnoException) => this.#break(error));
    stream.on("drain", () => this.#endWait());
  }

  get isTTY(): boolean {
    return this.#stream.isTTY === true;
  }

  get columns(): number | undefined {
    return this.#stream.columns;
  }

  get rows(): number | undefined {
    return this.#stream.rows;
  }

  /** Whether writes are being dropped, for any reason. */
  get isBroken(): boolean {
    return this.#error !== null;
  }

  /** The error that broke the stream, or null if the stream works or its reader has merely gone away. */
  get failure(): Error | null {
    const readerLeft = this.#stream.isFile !== true && READER_LEFT.includes(this.#error?.code);
    return readerLeft ? null : this.#error;
  }

  /** Calls `callback` when the stream breaks, or immediately if it is already broken. */
  whenBroken(callback: () => void): void {
    if (this.#error === null) this.#onBroken = callback;
    else callback();
  }

  write(text: string): void {
    if (this.#error !== null) return;
    const prefix = this.#prefix;
    this.#prefix = "";
    this.#stream.write(prefix + text);
  }

  /**
   * If the buffer is full, waits until the reader has emptied it, the stream breaks, or `signal` aborts. Only one
   * caller may wait at a time.
   */
  async waitForReader(signal: AbortSignal): Promise<void> {
    if ((this.#stream.writableLength ?? 0) < OUTPUT_BACKLOG_MAX || this.isBroken || signal.aborted) return;
    await new Promise<void>((resolve) => {
      this.#endWait = () => resolve();
      signal.addEventListener("abort", this.#endWait);
    });
    signal.removeEventListener("abort", this.#endWait);
    this.wasWaitAborted = signal.aborted && !this.isBroken;
  }

  /**
   * Resumes writing, because a full disk may have space again. A newline ends any line that was only partly written.
   */
  tryAgain(): void {
    this.#error = null;
    this.#prefix = "\n";
  }

  onResize(listener: () => void): void {
    this.#stream.on("resize", listener);
  }

  #break(error: NodeJS.ErrnoException): void {
    if (this.#error !== null) return;
    this.#error = error;
    this.#onBroken();
    this.#endWait();
  }
}
