/** Hashes the state of a typed state machine a chunk at a time, so that a large one does not block the thread. */
import { createHash } from "node:crypto";
import type { MigratingMachine } from "../../store/machine/command-names.ts";

const DIGEST_CHARACTERS = 16;

export class IncrementalDigest {
  readonly state: unknown;
  readonly #chunks: Iterator<Uint8Array>;
  readonly #hash = createHash("sha256");
  #value: string | null = null;

  constructor(machine: MigratingMachine) {
    this.state = machine.state;
    this.#chunks = machine.stateChunks();
  }

  /** Null until the whole state has been hashed. */
  get value(): string | null {
    return this.#value;
  }

  hashNextChunk(): void {
    const next = this.#chunks.next();
    if (next.done === true) this.#value ??= this.#hash.digest("base64url").slice(0, DIGEST_CHARACTERS);
    else this.#hash.update(next.value);
  }
}
