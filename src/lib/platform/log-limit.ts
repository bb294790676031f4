/** Bounds the log lines that wait for a slow reader. A node must not wait, so further lines are dropped and counted. */

export const LOG_BACKLOG_MAX = 4 * 1024 * 1024;

/** The part of a writable stream that shows how far its reader is behind. */
interface LogStream {
  readonly writableLength?: number;
  on(event: "drain", listener: () => void): unknown;
}

export class LogLimit {
  readonly #stream: LogStream;
  readonly #onDropped: (count: number) => void;
  #dropped = 0;
  #isListening = false;

  /** `onDropped` is called before the next line that is admitted, or when the reader has caught up. */
  constructor(stream: LogStream, onDropped: (count: number) => void) {
    this.#stream = stream;
    this.#onDropped = onDropped;
  }

  /** Returns whether the next line may be written. If not, the line is counted as dropped. */
  admit(): boolean {
    if ((this.#stream.writableLength ?? 0) < LOG_BACKLOG_MAX) {
      this.reportDropped();
      return true;
    }
    if (!this.#isListening) this.#stream.on("drain", () => this.reportDropped());
    this.#isListening = true;
    this.#dropped += 1;
    return false;
  }

  reportDropped(): void {
    const count = this.#dropped;
    if (count === 0) return;
    this.#dropped = 0;
    this.#onDropped(count);
  }
}
