/**
 * The draft (`draft.ts`) of an array. The slot of an element of the base is its index there, and each added element
 * gets the next higher number. The array is a list of *segments* of consecutive slots, so `shift` and `splice` only cut
 * segments, and move no element.
 */
import { DRAFT, Draft, forbidden } from "./draft.ts";
import type { Json } from "./json.ts";
import { indexIn, NO_INDEX } from "./properties.ts";
import { arrayKeys, itemDescriptor, lengthDescriptor, positionIn, toInteger } from "./proxy-parts.ts";
import { countBefore, RopeReader } from "./rope.ts";
import { KeptSpan } from "./spans.ts";
import { ropeOf } from "./views.ts";

/** A segment ends where the next one starts, or with the array. */
interface Segment {
  /** The index that its first element has now. */
  start: number;
  readonly firstSlot: number;
}

export class ArrayDraft extends Draft<readonly Json[], number> {
  readonly #elements = new RopeReader(ropeOf(this.base));
  #length = this.#elements.size;
  #nextSlot = this.#length;
  /** No segment is empty, and none has both elements of the base and added ones. */
  readonly #segments: Segment[] = this.#length === 0 ? [] : [{ start: 0, firstSlot: 0 }];
  /** What was assigned to numbers that are no indexes, as in `list[-1] = x`. As in JSON, it is not stored. */
  #strays: Map<string | symbol, unknown> | null = null;

  /** Lists the elements in their order. The list ends with the first added one that is undefined or a hole. */
  items(): unknown[] {
    const baseSize = this.#elements.size;
    const changed = [...(this.written?.keys() ?? [])].filter((slot) => slot < baseSize).sort((a, b) => a - b);
    const items: unknown[] = [];
    for (const [at, { start, firstSlot }] of this.#segments.entries()) {
      const endSlot = firstSlot + (this.#segments[at + 1]?.start ?? this.#length) - start;
      let slot = firstSlot;
      for (; slot >= baseSize && slot < endSlot; slot += 1) {
        items.push(this.peek(slot));
        if (items.at(-1) === undefined) return items;
      }
      for (let next = countBefore(changed, (other) => other < slot); slot < endSlot; next += 1) {
        const changedSlot = Math.min(changed[next] ?? endSlot, endSlot);
        if (changedSlot > slot) items.push(new KeptSpan(slot, changedSlot - slot));
        if (changedSlot < endSlot) items.push(this.peek(changedSlot));
        slot = changedSlot + 1;
      }
    }
    return items;
  }

  get(_: object, key: string | symbol, receiver: unknown): unknown {
    this.scope.checkRead(key);
    if (key === "length") return this.#length;
    const index = indexIn(key);
    if (index !== NO_INDEX) return index < this.#length ? this.read(this.#slotAt(index)) : undefined;
    if (key === DRAFT) return this;
    return this.#splicingMethod(key) ?? Reflect.get(Array.prototype, key, receiver) ?? this.#strays?.get(key);
  }

  has(_: object, key: string | symbol): boolean {
    this.scope.checkRead();
    const index = indexIn(key);
    return index === NO_INDEX ? key in Array.prototype : this.#hasElement(index);
  }

  ownKeys(): string[] {
    this.scope.checkRead();
    return arrayKeys(this.#length);
  }

  getOwnPropertyDescriptor(_: object, key: string | symbol): PropertyDescriptor | undefined {
    this.scope.checkRead();
    if (key === "length") return lengthDescriptor(this.#length);
    const index = indexIn(key);
    if (index === NO_INDEX || !this.#hasElement(index)) return undefined;
    return itemDescriptor(this.peek(this.#slotAt(index)), true);
  }

  set(_: object, key: string | symbol, value: unknown): boolean {
    this.markChanged();
    const index = indexIn(key);
    if (index !== NO_INDEX) {
      if (index >= this.#length) this.#resize(index + 1);
      this.write(this.#slotAt(index), value);
    } else if (key === "length") this.#resize(Number(value));
    else if (Number.isNaN(Number.parseInt(String(key), 10)))
      throw forbidden(`give an array the property ${String(key)}`);
    else {
      this.#strays ??= new Map();
      this.#strays.set(key, value);
    }
    return true;
  }

  /** A deleted element becomes undefined. That is not JSON, so the command must fill or remove it. */
  deleteProperty(target: object, key: string | symbol): boolean {
    return key !== "length" && this.set(target, key, undefined);
  }

  protected baseAt(slot: number): Json | undefined {
    return this.#elements.at(slot);
  }

  /** The engine's own methods would move each later element through the traps. */
  #splicingMethod(key: string | symbol): unknown {
    if (key !== "shift" && key !== "unshift" && key !== "splice") return undefined;
    const draft = this;
    return function (this: unknown, ...given: unknown[]): unknown {
      if (this !== draft.proxy) return Reflect.apply(Array.prototype[key], this, given);
      if (key === "splice") return draft.#splice(given);
      if (key === "shift") return draft.#splice([0, 1])[0];
      draft.#splice([0, 0, ...given]);
      return draft.#length;
    };
  }

  #splice(given: readonly unknown[]): unknown[] {
    this.markChanged();
    const [start, count, ...added] = given;
    const from = positionIn(this.#length, start);
    const to = given.length === 1 ? this.#length : Math.min(from + Math.max(toInteger(count), 0), this.#length);
    const removed = Array.from({ length: to - from }, (_, at) => this.read(this.#slotAt(from + at)));
    for (const [at, element] of added.entries()) this.write(this.#nextSlot + at, element);
    this.#replace(from, to, added.length);
    return removed;
  }

  #resize(length: number): void {
    if (length >>> 0 !== length) throw new RangeError("Invalid array length");
    if (length < this.#length) this.#replace(length, this.#length, 0);
    else if (length > this.#length) this.#replace(this.#length, this.#length, length - this.#length);
  }

  /** Puts `count` new slots in place of the elements from `from` up to `to`. */
  #replace(from: number, to: number, count: number): void {
    const growth = count - (to - from);
    const inserted: Segment[] = [];
    const continuesAdded =
      from > 0 && this.#nextSlot > this.#elements.size && this.#slotAt(from - 1) === this.#nextSlot - 1;
    if (count > 0 && !continuesAdded) inserted.push({ start: from, firstSlot: this.#nextSlot });
    if (to < this.#length) inserted.push({ start: to + growth, firstSlot: this.#slotAt(to) });
    const segments = this.#segments;
    const first = countBefore(segments, ({ start }) => start < from);
    const end = countBefore(segments, ({ start }) => start <= to);
    segments.splice(first, end - first, ...inserted);
    for (let at = first + inserted.length; at < segments.length; at += 1) (segments[at] as Segment).start += growth;
    this.#length += growth;
    this.#nextSlot += count;
  }

  #hasElement(index: number): boolean {
    if (index >= this.#length) return false;
    const slot = this.#slotAt(index);
    return slot < this.#elements.size || this.written?.has(slot) === true;
  }

  #slotAt(index: number): number {
    const segments = this.#segments;
    const at = segments.length === 1 ? 0 : countBefore(segments, ({ start }) => start <= index) - 1;
    const { start, firstSlot } = segments[at] as Segment;
    return firstSlot + index - start;
  }
}
