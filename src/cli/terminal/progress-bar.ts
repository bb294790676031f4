/** Shows the progress of a transfer on one line of a terminal. It writes nothing where that line cannot be redrawn. */
import { formatBytes } from "../../i18n/format.ts";
import { clipText } from "../../i18n/text-width.ts";
import type { Output } from "../environment.ts";
import { canMoveCursor } from "./guarded-output.ts";

const REDRAW_MS = 100;
const BAR_COLUMNS = 24;
const ERASE_LINE = "\r\x1b[K";

export class ProgressBar {
  readonly #output: Output;
  readonly #nowMs: () => number;
  #drawn: { readonly label: string; readonly atMs: number } | null = null;

  constructor(output: Output, nowMs: () => number) {
    this.#output = output;
    this.#nowMs = nowMs;
  }

  /** Without `totalBytes`, only the label and the bytes are shown. */
  show(label: string, bytes: number, totalBytes: number | null): void {
    this.showText(label, totalBytes === null ? formatBytes(bytes) : barOf(bytes, totalBytes));
  }

  /** A new `amount` under the same label is drawn only now and then. */
  showText(label: string, amount: string): void {
    const atMs = this.#nowMs();
    if (!canMoveCursor(this.#output) || (this.#drawn?.label === label && atMs - this.#drawn.atMs < REDRAW_MS)) return;
    this.#drawn = { label, atMs };
    const line = `${label} ${amount}`;
    // A line that wraps could not be erased.
    this.#output.write(ERASE_LINE + clipText(line, (this.#output.columns || 80) - 1));
  }

  clear(): void {
    if (this.#drawn !== null) this.#output.write(ERASE_LINE);
    this.#drawn = null;
  }
}

function barOf(bytes: number, totalBytes: number): string {
  const share = bytes >= totalBytes ? 1 : bytes / totalBytes;
  const bar = "#".repeat(Math.floor(share * BAR_COLUMNS)).padEnd(BAR_COLUMNS, ".");
  return `${String(Math.floor(share * 100)).padStart(3)}% [${bar}] ${formatBytes(bytes)}/${formatBytes(totalBytes)}`;
}
