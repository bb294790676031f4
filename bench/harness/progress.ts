/** Shows a benchmark's progress on one line of a terminal, at most ten times a second. Nothing is written to a pipe. */

export interface ProgressStream {
  readonly isTTY?: boolean;
  write(text: string): unknown;
}

const GAP_MS = 100;

export class ProgressLine {
  readonly #stream: ProgressStream;
  readonly #text: string;
  #shownAtMs = Number.NEGATIVE_INFINITY;
  #isShown = false;

  constructor(stream: ProgressStream, text: string) {
    this.#stream = stream;
    this.#text = text;
  }

  /** Shows the text alone, because the first trial may take a while. */
  begin(): void {
    this.#isShown = this.#stream.isTTY === true;
    if (this.#isShown) this.#stream.write(this.#text);
  }

  show(done: number, of: number): void {
    const nowMs = performance.now();
    if (this.#stream.isTTY !== true || (nowMs - this.#shownAtMs < GAP_MS && done < of)) return;
    this.#shownAtMs = nowMs;
    this.#isShown = true;
    this.#stream.write(`\r${done}/${of} ${this.#text}\u001b[K`);
  }

  /** Erases the line, so that other output can be written. */
  clear(): void {
    if (this.#isShown) this.#stream.write("\r\u001b[K");
    this.#isShown = false;
  }
}
