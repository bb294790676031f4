/**
 * The replicated state of a typed state machine, and how logged outcomes change it. No handler runs here.
 *
 * Each outcome names its base, so the applied outcomes form a chain. The *head* is the last one.
 *
 * Invariants:
 * - An outcome is applied only if its base is the head. Every applied outcome becomes the head, even a rejection,
 *   because a rejection depends on the state too.
 * - An outcome with parts is applied only if all of them have come before it, and the parts alone change nothing.
 * - The first outcome builds only what differs from the node's own state, so a node needs no room for a second copy.
 */
import type { Index } from "../../raft/core/types.ts";
import { decodeOutcome, decodePart, isSameId, type LoggedPart, NO_OUTCOME } from "./outcome-format.ts";
import type { OutcomeId } from "./outcomes.ts";
import { type ChainSnapshot, SnapshotReader } from "./snapshot.ts";
import type { Containers } from "./state/containers.ts";
import { applyDelta } from "./state/delta.ts";
import type { Json } from "./state/json.ts";

const decoder = new TextDecoder();

/** Returns the state that an outcome's change makes of `state`. */
export const changedState = (state: Json, change: Uint8Array, containers: Containers): Json =>
  change.length === 0 ? state : applyDelta(state, JSON.parse(decoder.decode(change)), containers);

/** The parts of an outcome whose last entry has not been applied yet. */
interface Unfinished {
  readonly id: OutcomeId;
  readonly parts: Uint8Array[];
  /** Compares the parts of a first outcome with the state as they come. Doing that at once would block the thread. */
  readonly reader: SnapshotReader | null;
}

export class OutcomeChain {
  /** Before the first outcome, this is the state that the logged commands have left. */
  state: Json;
  readonly containers: Containers;
  #head = NO_OUTCOME;
  #stateId = NO_OUTCOME;
  #stateBytes = 0;
  #commandsEndIndex: Index = 0;
  #unfinished: Unfinished | null = null;

  constructor(state: Json, containers: Containers, stored: ChainSnapshot | null = null) {
    this.state = state;
    this.containers = containers;
    if (stored === null) return;
    this.#head = stored.head;
    this.#stateId = stored.head;
    this.#stateBytes = stored.stateBytes;
    this.#commandsEndIndex = stored.commandsEndIndex;
    const { partsOf: id, parts } = stored;
    for (const [number, change] of parts.entries()) this.#addPart({ id, number, change });
  }

  get head(): OutcomeId {
    return this.#head;
  }

  /** An outcome after which the state has not changed. It is not replicated, so nodes may name different ones. */
  get stateId(): OutcomeId {
    return this.#stateId;
  }

  get hasBegun(): boolean {
    return this.#head.term > 0;
  }

  get stateBytes(): number {
    return this.#stateBytes;
  }

  get commandsEndIndex(): Index {
    return this.#commandsEndIndex;
  }

  /** Returns null while the log has held nothing of an outcome. */
  snapshot(): ChainSnapshot | null {
    if (!this.hasBegun && this.#unfinished === null) return null;
    const { id = NO_OUTCOME, parts = [] } = this.#unfinished ?? {};
    const { head, stateBytes, commandsEndIndex } = this;
    return { head, stateBytes, commandsEndIndex, partsOf: id, parts: [...parts] };
  }

  addPart(bytes: Uint8Array): void {
    this.#addPart(decodePart(bytes));
  }

  fits(bytes: Uint8Array): boolean {
    const { id, base, partCount } = decodeOutcome(bytes);
    if (!isSameId(base, this.#head)) return false;
    return partCount === 0 || this.#unfinishedOf(id)?.parts.length === partCount;
  }

  /** Applies an outcome that fits, and returns a copy of its result. */
  apply(bytes: Uint8Array, index: Index): Uint8Array {
    const { id, stateBytes, result, change } = decodeOutcome(bytes);
    const unfinished = this.#unfinishedOf(id);
    const before = this.state;
    if (this.hasBegun) {
      const wholeChange = unfinished ? Buffer.concat([...unfinished.parts, change]) : change;
      this.state = changedState(this.state, wholeChange, this.containers);
    } else {
      const reader = unfinished?.reader ?? new SnapshotReader(this.state, this.containers);
      reader.add(change);
      const { state, inUse } = reader.finish();
      this.state = state;
      this.#stateId = id;
      this.#commandsEndIndex = inUse.length > 0 ? index : 0;
    }
    if (this.state !== before) this.#stateId = id;
    this.#head = id;
    this.#stateBytes = stateBytes;
    this.#unfinished = null;
    return new Uint8Array(result);
  }

  /** A leader may have lost leadership between two parts. The next outcome or first part drops what it has left. */
  #addPart({ id, number, change }: LoggedPart): void {
    if (number === 0)
      this.#unfinished = {
        id,
        parts: [],
        reader: this.hasBegun ? null : new SnapshotReader(this.state, this.containers),
      };
    const unfinished = this.#unfinishedOf(id);
    if (unfinished?.parts.length !== number) return;
    const copy = new Uint8Array(change);
    unfinished.parts.push(copy);
    unfinished.reader?.add(copy);
  }

  #unfinishedOf(id: OutcomeId): Unfinished | null {
    return this.#unfinished !== null && isSameId(this.#unfinished.id, id) ? this.#unfinished : null;
  }
}
