/**
 * The file to which a chaos run writes its client operations. A write error, such as a full disk, ends the file but not
 * the run. The error is kept so that the report can say that the file is incomplete.
 */
import { once } from "node:events";
import { createWriteStream, type WriteStream } from "node:fs";
import { invalidOption } from "../../lib/errors.ts";

export class HistoryFile {
  readonly #stream: WriteStream;
  readonly #closed: Promise<void>;
  #failure: string | null = null;

  /** @throws GraftError INVALID_OPTION, which includes the file system's message */
  static async open(path: string): Promise<HistoryFile> {
    const stream = createWriteStream(path);
    await once(stream, "open").catch(({ message }: Error) => {
      throw invalidOption("historyFile", path, `a file that can be written (${message})`);
    });
    return new HistoryFile(stream);
  }

  private constructor(stream: WriteStream) {
    this.#stream = stream;
    // An error also closes the stream, possibly long before the run ends.
    this.#closed = new Promise((resolve) => stream.once("close", () => resolve()));
    stream.on("error", ({ message }) => {
      this.#failure ??= message;
    });
  }

  /** The first write error, or null if the file is complete. The value is final only after `close`. */
  get failure(): string | null {
    return this.#failure;
  }

  write(text: string): void {
    if (this.#failure === null) this.#stream.write(text);
  }

  close(): Promise<void> {
    if (this.#failure === null) this.#stream.end();
    return this.#closed;
  }
}
