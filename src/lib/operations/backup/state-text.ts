/**
 * Turns the triples of a typed state machine's snapshot into the JSON text of the state, or of one part of it.
 *
 * The state is never built. Only the text is kept, and outside the heap, so a command can print a state that would
 * not fit into its heap.
 */

import { malformedState, type TripleSink } from "../../service/typed-machine/snapshot.ts";
import type { Json } from "../../service/typed-machine/state/json.ts";

export type SelectedPart =
  /** The pieces of the text in UTF-8. No character is split. */
  | { readonly type: "found"; readonly text: readonly Buffer[] }
  /** The state has only the first `foundKeys` of the keys. */
  | { readonly type: "missing"; readonly foundKeys: number };

const PIECE_CHARACTERS = 64 * 1024;

/** An object or array that may still get children. */
interface Parent {
  readonly isArray: boolean;
  /** Whether the wanted keys lead through it, or it lies within the wanted part. */
  readonly isWanted: boolean;
  children: number;
}

export class StateText implements TripleSink<SelectedPart> {
  readonly #keys: readonly string[];
  readonly #indent: string;
  /** The ancestors of the next value, by their depth. */
  readonly #parents: Parent[] = [];
  readonly #pieces: Buffer[] = [];
  #text = "";
  /** The depth of the deepest value that the keys have led to, or -1 before the root. */
  #foundKeys = -1;

  /** The key of an array's element is its index. `indent` works as the third argument of `JSON.stringify`. */
  constructor(keys: readonly string[], indent: string) {
    this.#keys = keys;
    this.#indent = indent;
  }

  add(depth: unknown, key: unknown, value: Json): void {
    if (typeof depth !== "number") throw malformedState();
    const parent = this.#parents[depth - 1];
    if (parent === undefined && (depth !== 0 || this.#foundKeys >= 0)) throw malformedState();
    this.#closeFrom(depth);
    const isWanted = parent === undefined || this.#enter(parent, depth, key);
    if (isWanted && depth <= this.#keys.length) this.#foundKeys = depth;
    const isShown = isWanted && depth >= this.#keys.length;
    if (typeof value === "object" && value !== null) {
      const isArray = Array.isArray(value);
      this.#parents.push({ isArray, isWanted, children: 0 });
      if (isShown) this.#write(isArray ? "[" : "{");
    } else if (isShown) this.#write(JSON.stringify(value));
  }

  finish(): SelectedPart {
    if (this.#foundKeys < 0) throw malformedState();
    if (this.#foundKeys < this.#keys.length) return { type: "missing", foundKeys: this.#foundKeys };
    this.#closeFrom(0);
    return { type: "found", text: [...this.#pieces, Buffer.from(this.#text)] };
  }

  /** Counts a child of `parent`, writes what precedes its value, and returns whether the child is wanted. */
  #enter(parent: Parent, depth: number, key: unknown): boolean {
    if (!parent.isArray && typeof key !== "string") throw malformedState();
    const index = parent.children;
    parent.children += 1;
    if (!parent.isWanted) return false;
    if (depth <= this.#keys.length) return this.#keys[depth - 1] === (parent.isArray ? String(index) : key);
    const label = parent.isArray ? "" : `${JSON.stringify(key)}${this.#indent === "" ? ":" : ": "}`;
    this.#write(`${index === 0 ? "" : ","}${this.#lineBreak(depth)}${label}`);
    return true;
  }

  /** Ends the objects and arrays at `depth` and below. */
  #closeFrom(depth: number): void {
    while (this.#parents.length > depth) {
      const parent = this.#parents.pop();
      const parentDepth = this.#parents.length;
      if (!parent?.isWanted || parentDepth < this.#keys.length) continue;
      this.#write(`${parent.children === 0 ? "" : this.#lineBreak(parentDepth)}${parent.isArray ? "]" : "}"}`);
    }
  }

  #lineBreak(depth: number): string {
    return this.#indent === "" ? "" : `\n${this.#indent.repeat(depth - this.#keys.length)}`;
  }

  #write(text: string): void {
    this.#text += text;
    if (this.#text.length < PIECE_CHARACTERS) return;
    this.#pieces.push(Buffer.from(this.#text));
    this.#text = "";
  }
}
