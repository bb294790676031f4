/**
 * A stream that may break while it is written to. Law: after an error nothing more is written until somebody has it tried again,
 * and nobody has to ask before writing; who wants to know is told.
 *
 * `| head` closes the pipe (EPIPE), a closed terminal window the terminal (EIO): neither is a failure, there is only nobody
 * left to tell.
 */
import type { Output, OutputStream } from "../environment.ts";

export class GuardedOutput implements Output {
  readonly #stream: OutputStream;
  #error: NodeJS.ErrnoException | null = null;
  #onBroken = () => {};
  /** Stands before what is written next. */
  #prefix = "";

  constructor(stream: OutputStream) {
    this.#stream = stream;
    stream.on("error", (error: NodeJS.ErrnoException) => this.#break(error));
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

  /** Nobody reads any more, for whatever reason. */
  get isBroken(): boolean {
    return this.#error !== null;
  }

  /** What broke it, unless its reader just went away. */
  get failure(): Error | null {
    const readerLeft = this.#error?.code === "EPIPE" || this.#error?.code === "EIO";
    return readerLeft ? null : this.#error;
  }

  /** At once where it is broken already. */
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

  /** For the next line: a disk may have room by then. What it had no room for may have left half a line. */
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
  }
}
