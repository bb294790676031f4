/**
 * A block of lines at the bottom of a terminal that is redrawn in place, with ordinary lines scrolling away above it, and
 * perhaps a foot under it: one line in which a person types.
 *
 * Law: while the block stands, the cursor rests on the line after it: at the left and hidden, or at its place in the foot and
 * shown; whatever ends the block shows the cursor again. All of a change goes out in one write, so that no half-drawn state
 * is ever seen.
 *
 * Sequences (ECMA-48; `?25` is DEC's): CUU moves up, CUF to the right, EL clears to the end of the line, ED to the end of the
 * screen.
 */

import type { TerminalSize } from "../../lab/console/node-table.ts";
import { type Span, spansText, spansWidth } from "../../lab/console/span.ts";
import type { Output } from "../environment.ts";

const HIDE_CURSOR = "\x1b[?25l";
const SHOW_CURSOR = "\x1b[?25h";
const CLEAR_LINE_REST = "\x1b[K";
const CLEAR_SCREEN_REST = "\x1b[J";

/** What is being typed. It must fit into one line, with a column to spare for the caret. */
export interface InputLine {
  readonly line: readonly Span[];
  /** From 0: where the caret stands. */
  readonly caret: number;
}

const right = (columns: number): string => (columns === 0 ? "\r" : `\r\x1b[${columns}C`);
const up = (lines: number): string => (lines === 0 ? "\r" : `\r\x1b[${lines}A`);

/** Where a terminal does not tell its size. */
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

  /** Replaces block and foot; writes nothing where they are the same as before. */
  draw(block: Block, inputLine: InputLine | null = this.#inputLine): void {
    const text = this.#blockText(block);
    const inputText = this.#textOfInputLine(inputLine);
    if (text === this.#text && inputText === this.#inputText) return;
    if (text === this.#text && inputLine !== null && this.#inputLine !== null)
      return this.#drawInputLine(inputLine, inputText);
    this.#write(`${this.#toTop()}${text}${CLEAR_SCREEN_REST}`, block, text, inputLine);
  }

  /** A line that stays, above the block. */
  print(line: readonly Span[], block: Block = this.#drawn): void {
    const text = this.#blockText(block);
    const stays = spansText(line, this.#colours);
    this.#write(`${this.#toTop()}${CLEAR_SCREEN_REST}${stays}\n${text}`, block, text, this.#inputLine);
  }

  /** Lets somebody else write whole lines to the same terminal, above the block. */
  interrupt(write: () => void): void {
    const [block, inputLine] = [this.#drawn, this.#inputLine];
    this.erase();
    write();
    this.draw(block, inputLine);
  }

  /** Takes block and foot away and shows the cursor. */
  erase(): void {
    if (this.#drawn.length > 0 || this.#inputLine !== null) this.#output.write(this.#toTop() + CLEAR_SCREEN_REST);
    this.#drawn = [];
    this.#text = "";
    this.#inputLine = null;
    this.#inputText = "";
    if (this.#cursorHidden) this.#output.write(SHOW_CURSOR);
    this.#cursorHidden = false;
  }

  /** With a foot the cursor is hidden only while all is drawn, so that it is not seen to run about. */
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

  /** A key was pressed, and nothing else has changed. */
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

  /** A terminal that became narrower has broken the block's lines: each takes as many rows as it needs now. */
  #height(): number {
    const { columns } = terminalSize(this.#output);
    return this.#drawn.reduce((rows, line) => rows + Math.max(1, Math.ceil(spansWidth(line) / columns)), 0);
  }

  /** Above the caret; the same goes for the foot. */
  #rowsAboveCaret(): number {
    const { columns } = terminalSize(this.#output);
    return this.#inputLine === null ? 0 : Math.floor(this.#inputLine.caret / columns);
  }
}
