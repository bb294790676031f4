/**
 * Decides when a line of the prompt runs. The lines of one paste run one after another. Any other line runs at once, so
 * that `heal` can end the fault for which an earlier command waits.
 */

/** The most lines of one paste that may wait. */
export const WAITING_LINES_MAX = 10_000;

export interface PromptQueueDeps {
  /** Parses and executes a line. It never rejects. */
  readonly run: (line: string) => Promise<void>;
  /** Called with the number of lines that will never run, because of `drop` or because too many were waiting. */
  readonly onDropped: (count: number, reason: "cancelled" | "tooMany") => void;
}

interface Paste {
  readonly waiting: string[];
  /** The number of lines that found the queue full, or came after such a line. */
  refused: number;
}

export class PromptQueue {
  readonly #deps: PromptQueueDeps;
  readonly #running = new Set<Paste>();
  /** The paste of the latest line. A typed line is a paste of one line. */
  #latest: Paste | null = null;

  constructor(deps: PromptQueueDeps) {
    this.#deps = deps;
  }

  /** `followsPrevious` is true if the line arrived together with the line before it. */
  enter(line: string, followsPrevious: boolean): void {
    const paste = followsPrevious && this.#latest !== null ? this.#latest : { waiting: [], refused: 0 };
    this.#latest = paste;
    if (paste.refused > 0 || paste.waiting.length === WAITING_LINES_MAX) paste.refused += 1;
    else paste.waiting.push(line);
    if (!this.#running.has(paste)) void this.#runAll(paste);
  }

  /** Drops the lines that wait. The commands that have started go on. */
  drop(): void {
    let count = 0;
    for (const paste of this.#running) {
      count += paste.waiting.splice(0).length + paste.refused;
      paste.refused = 0;
    }
    if (count > 0) this.#deps.onDropped(count, "cancelled");
  }

  async #runAll(paste: Paste): Promise<void> {
    this.#running.add(paste);
    for (let line = paste.waiting.shift(); line !== undefined; line = paste.waiting.shift()) await this.#deps.run(line);
    this.#running.delete(paste);
    if (paste.refused > 0) this.#deps.onDropped(paste.refused, "tooMany");
  }
}
