/**
 * A part of the schema's output, with the way to it. The update's function gets that output itself, so that an index or
 * a getter which the schema has added still reaches the same objects. A copy takes the place of an object only if that
 * needs a mark, and is frozen or shared.
 */
import { isContainer, partIn } from "./outputs.ts";

export class OutputPart {
  value: unknown;
  /** True if the object does not stand for this stored one alone, like a constant of the program. */
  isShared: boolean;
  readonly #again: unknown;
  readonly #holder: OutputPart | undefined;
  readonly #name: string;

  /** `again` is this part in a second output for the same text. An object that is in both is a constant. */
  constructor(value: unknown, again: unknown, holder?: OutputPart, name = "") {
    this.value = value;
    this.isShared = isContainer(value) && value === again;
    this.#again = again;
    this.#holder = holder;
    this.#name = name;
  }

  part(name: string): OutputPart {
    return new OutputPart(partIn(this.value, name), partIn(this.#again, name), this, name);
  }

  /** Returns the object, or the copy that has taken its place. */
  writable(): object {
    const object: object = Object(this.value);
    if (!this.isShared && (object instanceof Map || Object.isExtensible(object))) return object;
    const copy = writableCopyOf(object);
    this.value = copy;
    this.isShared = false;
    const holder = this.#holder?.writable();
    if (holder instanceof Map) holder.set(this.#name, copy);
    else if (holder !== undefined) Reflect.set(holder, this.#name, copy);
    return copy;
  }
}

/** A getter stays a getter. */
function writableCopyOf(object: object): object {
  if (Array.isArray(object)) return [...object];
  if (object instanceof Map) return new Map(object);
  const fields = Object.getOwnPropertyDescriptors(object);
  for (const field of Object.values(fields)) {
    field.configurable = true;
    if ("value" in field) field.writable = true;
  }
  return Object.create(Object.getPrototypeOf(object), fields);
}
