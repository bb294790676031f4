/**
 * The standard output, when it is redirected to a file.
 *
 * A disk that fills up takes only a part of a write. Node's own stream ignores that count, so the end of the output
 * would be lost without an error.
 */
import { EventEmitter } from "node:events";
import { writeFileSync } from "node:fs";
import type { OutputStream } from "../environment.ts";

/** Each write is complete when it returns, or has emitted `error`. A later write may succeed again. */
export class FileOutput extends EventEmitter implements OutputStream {
  readonly isFile = true;
  readonly #fd: number;

  constructor(stream: typeof process.stdout) {
    super();
    this.#fd = stream.fd;
    // A user's module, such as a state machine, may still print through Node's stream.
    stream.on("error", (error) => this.emit("error", error));
  }

  write(chunk: string | Uint8Array): void {
    try {
      writeFileSync(this.#fd, chunk);
    } catch (error) {
      this.emit("error", error);
    }
  }
}
