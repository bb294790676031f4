/**
 * The keys of the terminal, which is open only while it is in raw mode.
 *
 * Once `process.stdin` has been in raw mode, Node resets the terminal at exit. The kernel stops a background job for
 * that, so after Ctrl-Z and `bg` the process could not end. Node leaves a terminal alone whose stream is closed.
 */
import type { ConnectOpts, SocketConstructorOpts } from "node:net";
import { Readable } from "node:stream";
import { isatty, ReadStream } from "node:tty";
import { isInBackground } from "../inherited/background.ts";

const READ_BYTES = 4096;

export class Keyboard extends Readable {
  readonly isTTY = isatty(0);
  #terminal: ReadStream | null = null;

  /** Keys are pushed as they arrive. */
  override _read(): void {}

  setRawMode(isRaw: boolean): void {
    // SIGSTOP and `bg` leave no moment to give up raw mode, and in the background the mode must not be changed.
    if (isInBackground()) {
      this.#terminal?.pause();
      return;
    }
    this.#close();
    if (isRaw) this.#open();
  }

  #open(): void {
    const buffer = Buffer.alloc(READ_BYTES);
    const callback = (bytes: number): boolean => {
      this.push(Buffer.from(buffer.subarray(0, bytes)));
      return true;
    };
    // Without `onread`, a paused stream would still read once more.
    const options: SocketConstructorOpts & ConnectOpts = { onread: { buffer, callback } };
    const terminal = new ReadStream(0, options);
    // Both events mean that the terminal's window was closed.
    terminal.on("error", () => this.push(null)).on("end", () => this.push(null));
    terminal.setRawMode(true).resume();
    this.#terminal = terminal;
  }

  #close(): void {
    this.#terminal?.setRawMode(false).destroy();
    this.#terminal = null;
  }
}
