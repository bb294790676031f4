/**
 * Draws a block of lines at the bottom of a terminal and redraws it in place. Ordinary lines scroll away above the
 * block, and an optional input line sits below it.
 *
 * Invariant: while the block is shown, the cursor is on the line after it. The cursor is visible at the caret if there
 * is an input line, and hidden in the first column otherwise. Erasing the block shows the cursor again. Each update is
 * a single write, so a half-drawn screen is never visible.
 *
 * The escape sequences are from ECMA-48, except DEC's `?25`. CUU moves up, CUF moves right, EL clears to the end of the
 * line, and ED clears to the end of the screen.
 */

import { type Span, spansText, spansWidth } from "../../lab/cluster/text/span.ts";
import type { TerminalSize } from "../../lab/console/node-table.ts";
import { wrapSpans } from "../../lab/console/wrap.ts";
import type { Output } from "../environment.ts";

const HIDE_CURSOR = "\x1b[?25l";
const SHOW_CURSOR = "\x1b[?25h";
const CLEAR_LINE_REST = "\x1b[K";
const CLEAR_SCREEN_REST = "\x1b[J";

/** The line that is being typed. It must fit in one row, with a spare column for the caret. */
export interface InputLine {
  readonly line: readonly Span[];
  /** The column of the caret, counted from 0. */
  readonly caret: number;
}

const right = (columns: number): string => (columns === 0 ? "\r" : `\r\x1b[${columns}C`);
const up = (lines: number): string => (lines === 0 ? "\r" : `\r\x1b[${lines}A`);

/** Used if a terminal does not report its size. */
const FALLBACK: TerminalSize = { columns: 80, rows: 24 };

export const terminalSize = ({ columns, rows }: Output): TerminalSize => ({
  columns: columns || FALLBACK.columns,
  rows: rows || FALLBACK.rows,
});

type Block = readonly (readonly Span[])[];

export class Screen {
  readonly #output: Output;
  readonly #colours: boolean;
  #drawn: Block = [];
  #text = "";
  #inputLine: InputLine | null = null;
  #inputText = "";
  #cursorHidden = false;

  constructor(output: Output, colours: boolean) {
    this.#output = output;
    this.#colours = colours;
  }

  /** Replaces the block and the input line. Writes nothing if neither has changed. */
  draw(block: Block, inputLine: InputLine | null = this.#inputLine): void {
    const text = this.#blockText(block);
    const inputText = this.#textOfInputLine(inputLine);
    if (text === this.#text && inputText === this.#inputText) return;
    if (text === this.#text && inputLine !== null && this.#inputLine !== null)
      return this.#drawInputLine(inputLine, inputText);
    this.#write(`${this.#toTop()}${text}${CLEAR_SCREEN_REST}`, block, text, inputLine);
  }

  /** Prints a permanent line above the block. A long line is broken between words. */
  print(line: readonly Span[], block: Block = this.#drawn): void {
    const text = this.#blockText(block);
    const rows = wrapSpans(line, terminalSize(this.#output).columns);
    const stays = rows.map((row) => spansText(row, this.#colours)).join("\n");
    this.#write(`${this.#toTop()}${CLEAR_SCREEN_REST}${stays}\n${text}`, block, text, this.#inputLine);
  }

  /** Lets `write` send whole lines to the same terminal. They appear above the block. */
  interrupt(write: () => void): void {
    const block = this.#drawn;
    const inputLine = this.#inputLine;
    this.erase();
    write();
    this.draw(block, inputLine);
  }

  /** Removes the block and the input line, and shows the cursor. */
  erase(): void {
    if (this.#drawn.length > 0 || this.#inputLine !== null) this.#output.write(this.#toTop() + CLEAR_SCREEN_REST);
    this.forget();
  }

  /** Leaves what was drawn on the screen, and shows the cursor. The next block is drawn where the cursor is then. */
  forget(): void {
    this.#drawn = [];
    this.#text = "";
    this.#inputLine = null;
    this.#inputText = "";
    if (this.#cursorHidden) this.#output.write(SHOW_CURSOR);
    this.#cursorHidden = false;
  }

  /** With an input line, the cursor is hidden only during the write, so that it does not flicker across the screen. */
  #write(sequence: string, block: Block, text: string, inputLine: InputLine | null): void {
    const inputText = this.#textOfInputLine(inputLine);
    const hide = (block.length > 0 || inputLine !== null) && !this.#cursorHidden;
    const show = inputLine === null ? "" : inputText + SHOW_CURSOR;
    this.#output.write((hide ? HIDE_CURSOR : "") + sequence + show);
    this.#cursorHidden = inputLine === null && (this.#cursorHidden || hide);
    this.#drawn = block;
    this.#text = text;
    this.#inputLine = inputLine;
    this.#inputText = inputText;
  }

  /** Redraws only the input line, after a key press. */
  #drawInputLine(inputLine: InputLine, inputText: string): void {
    this.#output.write(`${up(this.#rowsAboveCaret())}${CLEAR_SCREEN_REST}${inputText}`);
    this.#inputLine = inputLine;
    this.#inputText = inputText;
  }

  #blockText(block: Block): string {
    return block.map((line) => `${spansText(line, this.#colours)}${CLEAR_LINE_REST}\n`).join("");
  }

  #textOfInputLine(inputLine: InputLine | null): string {
    return inputLine === null ? "" : `${spansText(inputLine.line, this.#colours)}${right(inputLine.caret)}`;
  }

  #toTop(): string {
    return up(this.#height() + this.#rowsAboveCaret());
  }

  /** Returns the rows that the block takes now. Its lines wrap if the terminal has become narrower. */
  #height(): number {
    const { columns } = terminalSize(this.#output);
    return this.#drawn.reduce((rows, line) => rows + Math.max(1, Math.ceil(spansWidth(line) / columns)), 0);
  }

  /** Returns the rows of the input line that lie above the caret. The input line wraps like the block. */
  #rowsAboveCaret(): number {
    const { columns } = terminalSize(this.#output);
    return this.#inputLine === null ? 0 : Math.floor(this.#inputLine.caret / columns);
  }
}
