/**
 * Turns what the nodes' threads print into whole lines that can stand above the live table.
 *
 * The threads are always read, so that their output never piles up in memory. A write to a terminal blocks the process,
 * so the output is limited by its rate, and the lines beyond the limit are dropped and counted.
 */
import type { Readable } from "node:stream";
import { printable } from "../../i18n/text-width.ts";
import type { CancellableTimers } from "../../lab/dashboard/cancellable-timers.ts";

/** The limits of each stream, for all threads together. */
export const LINES_PER_SECOND_MAX = 2_000;
export const CHARACTERS_PER_SECOND_MAX = 250_000;
/** Lines are collected for this long, so that a burst redraws the table only once. */
export const BATCH_MS = 20;
/** A line without its newline is shown as it is after this long. */
export const PARTIAL_LINE_MS = 500;

export type StreamName = "stdout" | "stderr";

/** Whole lines for one stream, each with its newline. */
export interface PrintedText {
  readonly stream: StreamName;
  text: string;
}

export interface ThreadOutputDeps {
  readonly timers: CancellableTimers;
  readonly print: (texts: readonly PrintedText[]) => void;
  readonly onDropped: (stream: StreamName, count: number) => void;
}

/** What a stream has printed and dropped in the current second. */
interface Usage {
  lines: number;
  characters: number;
  dropped: number;
  readonly cancel: () => void;
}

/** The start of a line that one thread has not finished yet. */
interface PartialLine {
  readonly stream: StreamName;
  text: string;
  readonly cancel: () => void;
}

export class ThreadOutput {
  readonly #deps: ThreadOutputDeps;
  readonly #partialLines = new Map<Readable, PartialLine>();
  readonly #usages = new Map<StreamName, Usage>();
  readonly #batch: PrintedText[] = [];
  #cancelBatch = (): void => {};
  #isClosed = false;

  constructor(deps: ThreadOutputDeps) {
    this.#deps = deps;
  }

  /** Reads one stream of one thread until the thread exits. */
  read(stream: StreamName, source: Readable): void {
    source.setEncoding("utf8");
    source.on("data", (text: string) => this.#receive(stream, source, text));
    source.on("end", () => this.#endPartialLine(source));
  }

  /** Prints all that is held back, and discards later output. May be called more than once. */
  close(): void {
    this.#isClosed = true;
    for (const source of this.#partialLines.keys()) this.#endPartialLine(source);
    for (const stream of this.#usages.keys()) this.#endSecond(stream);
    this.#printBatch();
  }

  #receive(stream: StreamName, source: Readable, text: string): void {
    if (this.#isClosed) return;
    const lines = text.split("\n");
    const rest = lines.pop() ?? "";
    for (const line of lines) this.#add(stream, this.#takePartialLine(source) + line);
    if (rest !== "") this.#hold(stream, source, rest);
  }

  #hold(stream: StreamName, source: Readable, text: string): void {
    const partial = this.#partialLines.get(source) ?? {
      stream,
      text: "",
      cancel: this.#deps.timers.after(PARTIAL_LINE_MS, () => this.#endPartialLine(source)),
    };
    this.#partialLines.set(source, partial);
    // A longer line is dropped anyway, so the rest of it need not be kept.
    if (partial.text.length <= CHARACTERS_PER_SECOND_MAX) partial.text += text;
  }

  #takePartialLine(source: Readable): string {
    const partial = this.#partialLines.get(source);
    this.#partialLines.delete(source);
    partial?.cancel();
    return partial?.text ?? "";
  }

  #endPartialLine(source: Readable): void {
    const stream = this.#partialLines.get(source)?.stream;
    if (stream !== undefined) this.#add(stream, this.#takePartialLine(source));
  }

  #add(stream: StreamName, line: string): void {
    if (!this.#admit(stream, line)) return;
    const text = `${harmless(line)}\n`;
    const last = this.#batch.at(-1);
    if (last === undefined) this.#cancelBatch = this.#deps.timers.after(BATCH_MS, () => this.#printBatch());
    if (last?.stream === stream) last.text += text;
    else this.#batch.push({ stream, text });
  }

  /** Returns whether the line may be printed. If not, the line is counted as dropped. */
  #admit(stream: StreamName, line: string): boolean {
    const usage = this.#usages.get(stream) ?? {
      lines: 0,
      characters: 0,
      dropped: 0,
      cancel: this.#deps.timers.after(1_000, () => this.#endSecond(stream)),
    };
    this.#usages.set(stream, usage);
    if (usage.lines === LINES_PER_SECOND_MAX || usage.characters + line.length > CHARACTERS_PER_SECOND_MAX) {
      usage.dropped += 1;
      return false;
    }
    usage.lines += 1;
    usage.characters += line.length;
    return true;
  }

  #endSecond(stream: StreamName): void {
    const usage = this.#usages.get(stream);
    this.#usages.delete(stream);
    usage?.cancel();
    if (usage === undefined || usage.dropped === 0) return;
    this.#printBatch();
    this.#deps.onDropped(stream, usage.dropped);
  }

  #printBatch(): void {
    this.#cancelBatch();
    if (this.#batch.length > 0) this.#deps.print(this.#batch.splice(0));
  }
}

const ESCAPE = "\x1b";
/** Matches a tab, or a sequence that sets colours (SGR). */
const KEPT = new RegExp(`(\t|${ESCAPE}\\[[\\d;]*m)`);

/** Escapes the control characters that could move the cursor. Tabs stay, and colours last to the end of the line. */
function harmless(line: string): string {
  const parts = line.replace(/\r$/, "").split(KEPT);
  const text = parts.map((part, at) => (at % 2 === 0 ? printable(part) : part)).join("");
  return text.includes(ESCAPE) ? `${text}${ESCAPE}[0m` : text;
}
