/**
 * Where a run of chaos writes what its clients asked and were told. Law: a disk that takes no more ends the file, never the run;
 * what ended it is kept, for whoever reads the file must know that it is cut short.
 */
import { once } from "node:events";
import { createWriteStream, type WriteStream } from "node:fs";
import { invalidOption } from "../../lib/errors.ts";

export class HistoryFile {
  readonly #stream: WriteStream;
  readonly #closed: Promise<void>;
  #failure: string | null = null;

  /** @throws GraftError INVALID_OPTION, with what the file system says */
  static async open(path: string): Promise<HistoryFile> {
    const stream = createWriteStream(path);
    await once(stream, "open").catch(({ message }: Error) => {
      throw invalidOption("historyFile", path, `a file that can be written (${message})`);
    });
    return new HistoryFile(stream);
  }

  private constructor(stream: WriteStream) {
    this.#stream = stream;
    // An error closes it too, long before the run is over.
    this.#closed = new Promise((resolve) => stream.once("close", () => resolve()));
    stream.on("error", ({ message }) => {
      this.#failure ??= message;
    });
  }

  /** null: all that was written is there. To be believed once it is closed. */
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
