/** Shows a benchmark's progress on one line of a terminal, at most ten times a second. Nothing is written to a pipe. */
import type { Output } from "../../src/cli/environment.ts";
import { canMoveCursor } from "../../src/cli/terminal/guarded-output.ts";
import { formatSpan } from "../../src/i18n/format.ts";
import type { BenchTranslate } from "./messages.ts";

const GAP_MS = 100;
/** The time that is left is shown once this share is done. Before that, the start would distort it. */
const ESTIMATE_FROM = 0.1;

export class ProgressLine {
  readonly #stream: Output;
  readonly #translate: BenchTranslate;
  readonly #beganMs = performance.now();
  #shownAtMs = Number.NEGATIVE_INFINITY;
  #isShown = false;

  constructor(stream: Output, translate: BenchTranslate) {
    this.#stream = stream;
    this.#translate = translate;
  }

  /** Shows the text alone, because the first trial may take a while. */
  begin(): void {
    this.#isShown = canMoveCursor(this.#stream);
    if (this.#isShown) this.#stream.write(this.#translate("measuring"));
  }

  show(done: number, of: number): void {
    const nowMs = performance.now();
    if (!canMoveCursor(this.#stream) || (nowMs - this.#shownAtMs < GAP_MS && done < of)) return;
    this.#shownAtMs = nowMs;
    this.#isShown = true;
    const text =
      done < ESTIMATE_FROM * of
        ? this.#translate("measuring")
        : this.#translate("measuring.left", {
            span: formatSpan(((nowMs - this.#beganMs) * (of - done)) / done, this.#translate.language),
          });
    this.#stream.write(`\r${done}/${of} ${text}\u001b[K`);
  }

  /** Erases the line, so that other output can be written. */
  clear(): void {
    if (this.#isShown) this.#stream.write("\r\u001b[K");
    this.#isShown = false;
  }
}
