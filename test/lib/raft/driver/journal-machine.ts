/**
 * A state machine that records every command in order, so two nodes agree if their journals are equal. A snapshot holds
 * the state at the time of the call, and `restore` replaces the whole journal.
 */
import type { StateMachine } from "../../../../src/lib/service/ports/state-machine.ts";

const decoder = new TextDecoder();
const encoder = new TextEncoder();

export class JournalMachine implements StateMachine {
  journal: string[] = [];
  restores = 0;
  /** Called before a command is applied. */
  onApply: (command: string, index: number) => void = () => undefined;
  /** Called before a query is answered. */
  onQuery: () => void = () => undefined;
  /** A restore waits until this promise resolves. */
  restoreGate: Promise<void> = Promise.resolve();
  /** The size of each snapshot chunk. */
  readonly chunkBytes: number;

  constructor(chunkBytes = 1 << 20) {
    this.chunkBytes = chunkBytes;
  }

  apply(command: Uint8Array, index: number): Uint8Array {
    const text = decoder.decode(command);
    this.onApply(text, index);
    this.journal.push(text);
    return encoder.encode(`${text}@${index}`);
  }

  /** Returns the number of commands applied. */
  query(query: Uint8Array): Uint8Array {
    this.onQuery();
    if (decoder.decode(query) !== "count") throw new Error("no such query");
    return encoder.encode(String(this.journal.length));
  }

  snapshot(): Iterable<Uint8Array> {
    return inChunks(encoder.encode(JSON.stringify(this.journal)), this.chunkBytes);
  }

  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    const parts: Uint8Array[] = [];
    for await (const chunk of chunks) parts.push(chunk);
    await this.restoreGate;
    this.journal = JSON.parse(Buffer.concat(parts).toString());
    this.restores += 1;
  }
}

function* inChunks(bytes: Uint8Array, chunkBytes: number): Iterable<Uint8Array> {
  for (let from = 0; from < bytes.length; from += chunkBytes) yield bytes.slice(from, from + chunkBytes);
}
