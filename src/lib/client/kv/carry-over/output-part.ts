/**
 * A part of the schema's output, with the way to it. The update's function gets that output itself, so that an index or
 * a getter which the schema has added still reaches the same objects. Only a frozen object is replaced, to take a mark.
 */

export class OutputPart {
  #value: unknown;
  readonly #holder: OutputPart | undefined;
  readonly #name: string;

  constructor(value: unknown, holder?: OutputPart, name = "") {
    this.#value = value;
    this.#holder = holder;
    this.#name = name;
  }

  get value(): unknown {
    return this.#value;
  }

  /** Returns the object. If it is frozen, a copy first takes its place in the output. */
  writable(): object {
    const object: object = Object(this.#value);
    if (object instanceof Map || !Object.isFrozen(object)) return object;
    const copy = writableCopyOf(object);
    this.#value = copy;
    const holder = this.#holder?.writable();
    if (holder instanceof Map) holder.set(this.#name, copy);
    else if (holder !== undefined) Reflect.set(holder, this.#name, copy);
    return copy;
  }
}

/** A getter stays a getter. */
function writableCopyOf(object: object): object {
  if (Array.isArray(object)) return [...object];
  const fields = Object.getOwnPropertyDescriptors(object);
  for (const field of Object.values(fields)) {
    field.configurable = true;
    if ("value" in field) field.writable = true;
  }
  return Object.create(Object.getPrototypeOf(object), fields);
}
