/**
 * Decodes the format of `plain-values.ts`. Any input is either read with bounded memory and depth, or refused with
 * MalformedBytes.
 */

import { ByteReader, MalformedBytes } from "../../../platform/bytes.ts";
import { SMALL, TAGS } from "./plain-values.ts";

const DEPTH_MAX = 64;
/** The largest command or snapshot chunk. It is far more than a frame can hold. */
const BYTES_MAX = 16 * 1024 * 1024;
/** The most commands that one reader expands. It is far more than a log in memory holds. */
const COMMANDS_MAX = 2 ** 25;

/** Reads the output of one writer from its beginning. Its methods throw MalformedBytes. */
export class ValueReader extends ByteReader {
  readonly #texts: string[] = [];
  readonly #shapes: (readonly string[])[] = [];
  #begun: object[] | null = null;
  #depth = 0;
  #commandsLeft = COMMANDS_MAX;

  f64(): number {
    return this.view(8).readDoubleLE();
  }

  readGraph(): unknown {
    this.#begun = [];
    try {
      return this.read();
    } finally {
      this.#begun = null;
    }
  }

  read(): unknown {
    const tag = this.u8();
    if (tag >= SMALL) return tag - SMALL;
    switch (tag) {
      case TAGS.null:
        return null;
      case TAGS.undefined:
        return undefined;
      case TAGS.false:
        return false;
      case TAGS.true:
        return true;
      case TAGS.float:
        return this.f64();
      case TAGS.whole:
        return this.#varint();
      case TAGS.newText:
      case TAGS.knownText:
        return this.#text(tag);
      case TAGS.bytes:
        return standIn(this.#varint());
      case TAGS.same:
        return this.#known(this.#begun ?? []);
      default:
        return this.#nested(tag);
    }
  }

  #nested(tag: number): unknown {
    this.#depth += 1;
    if (this.#depth > DEPTH_MAX) throw new MalformedBytes("values nested too deep");
    try {
      switch (tag) {
        case TAGS.array:
          return this.#array(this.#count());
        case TAGS.newShape:
        case TAGS.knownShape:
          return this.#fields(tag === TAGS.newShape ? this.#newShape() : this.#known(this.#shapes));
        case TAGS.map:
          return this.#map(this.#count());
        case TAGS.set:
          return this.#set(this.#count());
        default:
          throw new MalformedBytes(`no value begins with ${tag}`);
      }
    } finally {
      this.#depth -= 1;
    }
  }

  #text(tag: number): string {
    if (tag === TAGS.knownText) return this.#known(this.#texts);
    const text = this.view(this.#varint()).toString("utf8");
    this.#texts.push(text);
    return text;
  }

  #begin<T extends object>(value: T): T {
    this.#begun?.push(value);
    return value;
  }

  #array(count: number): unknown[] {
    const values: unknown[] = this.#begin([]);
    while (values.length < count) {
      if (this.bytes[this.at] !== TAGS.commands) values.push(this.read());
      else this.#commands(values, count);
    }
    return values;
  }

  #commands(values: unknown[], countMax: number): void {
    this.at += 1;
    let index = this.#varint();
    const term = this.#varint();
    for (let count = this.#varint(); count > 0; count = this.#varint()) {
      const command = standIn(this.#varint());
      this.#commandsLeft -= count;
      if (values.length + count > countMax || this.#commandsLeft < 0)
        throw new MalformedBytes("more commands than there are places");
      for (let left = count; left > 0; left--) values.push({ type: "command", index: index++, term, command });
    }
  }

  #newShape(): readonly string[] {
    const keys: string[] = [];
    for (let count = this.#count(); count > 0; count--) {
      const tag = this.u8();
      if (tag !== TAGS.newText && tag !== TAGS.knownText) throw new MalformedBytes("a key that is no text");
      const key = this.#text(tag);
      if (key === "__proto__") throw new MalformedBytes("a key that is none");
      keys.push(key);
    }
    this.#shapes.push(keys);
    return keys;
  }

  #fields(keys: readonly string[]): object {
    const value: Record<string, unknown> = this.#begin({});
    for (const key of keys) value[key] = this.read();
    return value;
  }

  #map(count: number): Map<unknown, unknown> {
    const map = this.#begin(new Map<unknown, unknown>());
    for (let left = count; left > 0; left--) {
      const key = this.read();
      map.set(key, this.read());
    }
    return map;
  }

  #set(count: number): Set<unknown> {
    const set = this.#begin(new Set<unknown>());
    for (let left = count; left > 0; left--) set.add(this.read());
    return set;
  }

  #known<T>(list: readonly T[]): T {
    const found = list[this.#varint()];
    if (found === undefined) throw new MalformedBytes("a number that names nothing");
    return found;
  }

  /** Reads the size of a collection. Except in a run of commands, each element takes at least one byte. */
  #count(): number {
    const count = this.#varint();
    if (count > this.left + this.#commandsLeft) throw new MalformedBytes("more values than there are bytes");
    return count;
  }

  #varint(): number {
    let value = 0;
    for (let scale = 1; ; scale *= 128) {
      const byte = this.u8();
      value += (byte & 127) * scale;
      if (!Number.isSafeInteger(value)) throw new MalformedBytes("a number beyond the safe integers");
      if (byte < 128) return value;
    }
  }
}

let zeros = new Uint8Array(0);

/** Returns `length` zeros. All results share one buffer, which is never written to. */
function standIn(length: number): Uint8Array {
  if (length > BYTES_MAX) throw new MalformedBytes(`${length} bytes, which no message holds`);
  if (length > zeros.length) zeros = new Uint8Array(Math.max(length, zeros.length * 2));
  return zeros.subarray(0, length);
}
