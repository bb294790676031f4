/**
 * Line editing for the prompt, built on Node's `readline`: history with the arrow keys, Ctrl-A, -E, -K, -U, -W, and
 * Tab.
 *
 * The editor never writes to the terminal, and readline's own output is discarded. Instead, `onChange` notifies the
 * owner of the screen, which reads `line` and draws it.
 */
import { createInterface, type Interface } from "node:readline";
import { Writable } from "node:stream";
import type { Completion } from "../../lab/console/prompt-completion.ts";
import type { TypedLine } from "../../lab/console/view.ts";
import type { InputStream } from "../environment.ts";

export interface EditorHandlers {
  /** Called when the text, the caret or the completions have changed. */
  onChange(): void;
  /** `followsPrevious` is true if the line began in the same paste as the end of the line before it. */
  onLine(line: string, followsPrevious: boolean): void;
  /** Called for Ctrl-C on a line with text, which the editor clears. */
  onCancel(): void;
  /** Called for Ctrl-C on an empty line. */
  onInterrupt(): void;
  /** Called for Ctrl-D on an empty line, or when the input is closed. */
  onEnd(): void;
  /** Called for Ctrl-Z. */
  onSuspend(): void;
  complete(line: string): Completion;
}

const HISTORY_LINES = 500;
/** A long paste arrives in several chunks, with less than this time between them. */
export const PASTE_GAP_MS = 100;

export class PromptEditor {
  readonly #input: InputStream;
  readonly #handlers: EditorHandlers;
  readonly #nowMs: () => number;
  readonly #interface: Interface;
  #offers: readonly string[] = [];
  #isChangeScheduled = false;
  #isClosed = false;
  /** Whether the latest chunk of input is a single key press. */
  #isSingleKey = false;
  /** When the previous line ended, or null if the user ended it by pressing Enter. */
  #pastedAtMs: number | null = null;
  #followsPrevious = false;

  constructor(input: InputStream, nowMs: () => number, handlers: EditorHandlers) {
    this.#input = input;
    this.#nowMs = nowMs;
    this.#handlers = handlers;
    const nowhere = new Writable({
      write: (_chunk, _encoding, done) => {
        this.#changed();
        done();
      },
    });
    this.#interface = createInterface({
      input,
      output: nowhere,
      terminal: true,
      prompt: "",
      historySize: HISTORY_LINES,
      removeHistoryDuplicates: true,
      completer: (line: string) => this.#complete(line),
    });
    input.prependListener("data", this.#beforeChunk);
    input.on("keypress", this.#onKey);
    this.#interface
      .on("line", (line) => this.#lineEnded(line))
      .on("SIGINT", () => this.#interrupt())
      .on("SIGTSTP", () => handlers.onSuspend())
      .on("error", () => this.#ended()) // The terminal window was closed.
      .on("close", () => this.#ended());
  }

  get line(): TypedLine {
    return { text: this.#interface.line, caret: this.#interface.cursor };
  }

  /** The completions that Tab found, if there were several. The next key clears them. */
  get offers(): readonly string[] {
    return this.#offers;
  }

  /** Sets raw mode, which must be on while editing and off while another process uses the terminal. */
  setRaw(raw: boolean): void {
    if (!this.#isClosed) this.#input.setRawMode?.(raw);
  }

  /** Restores the terminal. May be called more than once. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#input.removeListener("data", this.#beforeChunk);
    this.#input.removeListener("keypress", this.#onKey);
    this.#interface.close();
  }

  /** The start of a line decides, because the last line of a paste often lacks its newline and waits for Enter. */
  readonly #beforeChunk = (chunk: Buffer | string): void => {
    this.#isSingleKey = chunk.length === 1;
    if (this.#interface.line !== "") return;
    this.#followsPrevious = this.#pastedAtMs !== null && this.#nowMs() - this.#pastedAtMs < PASTE_GAP_MS;
  };

  #lineEnded(line: string): void {
    this.#handlers.onLine(line, this.#followsPrevious);
    this.#pastedAtMs = this.#isSingleKey ? null : this.#nowMs();
    // This holds for the rest of the chunk.
    this.#followsPrevious = true;
  }

  readonly #onKey = (_text: unknown, key: { readonly name?: string } | undefined): void => {
    if (key?.name !== "tab") this.#offers = [];
    this.#changed();
  };

  #complete(line: string): [string[], string] {
    const { partial, offers } = this.#handlers.complete(line);
    this.#offers = offers.length > 1 ? offers : [];
    return [offers.map((offer) => (offers.length === 1 ? `${offer} ` : offer)), partial];
  }

  /** Calls `onChange` once per event loop turn, after readline has finished handling the key. */
  #changed(): void {
    if (this.#isChangeScheduled) return;
    this.#isChangeScheduled = true;
    setImmediate(() => {
      this.#isChangeScheduled = false;
      if (!this.#isClosed) this.#handlers.onChange();
    });
  }

  #interrupt(): void {
    if (this.#interface.line === "") return this.#handlers.onInterrupt();
    this.#interface.write(null, { ctrl: true, name: "e" });
    this.#interface.write(null, { ctrl: true, name: "u" });
    this.#handlers.onCancel();
  }

  #ended(): void {
    if (this.#isClosed) return;
    this.close();
    this.#handlers.onEnd();
  }
}
