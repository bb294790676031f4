/**
 * Finds the fields of a stored value that a schema has stripped, and puts them into the value's successor. Without
 * this, an update by an old version of a program would delete what a newer version has added.
 *
 * An object of the successor gets the fields of the object that it is, or else of the object that was in its place. An
 * item of an array has no place, because items move.
 */
import { isRecord } from "../../errors.ts";
import { DEPTH_MAX } from "../../store/machine/json.ts";

/** What is missing in one object or array of the schema's output, or below it. */
interface Gaps {
  readonly fields: readonly (readonly [string, unknown])[];
  readonly inFields: ReadonlyMap<string, Gaps>;
  /** For an array: its items as they were read. */
  readonly items: readonly unknown[];
}

export class StrippedFields {
  /** True once it is known that a stripped field may not have been put back. */
  isIncomplete = false;
  readonly #byObject = new Map<unknown, Gaps>();
  readonly #root: Gaps | undefined;

  /** `output` is compared now, because the application may change it. */
  constructor(stored: unknown, output: unknown) {
    this.#root = this.#compare(stored, output, 0);
  }

  get isEmpty(): boolean {
    return this.#root === undefined;
  }

  /** Returns a copy of `next` with the stripped fields. `next` must be JSON. */
  addedTo(next: unknown): unknown {
    return this.#restore(next, this.#root);
  }

  #compare(stored: unknown, output: unknown, depth: number): Gaps | undefined {
    if (depth > DEPTH_MAX) return undefined;
    if (Array.isArray(stored) && Array.isArray(output)) return this.#compareItems(stored, output, depth);
    if (!isRecord(stored) || !isRecord(output)) return undefined;
    const fields: [string, unknown][] = [];
    const inFields = new Map<string, Gaps>();
    for (const [name, value] of Object.entries(stored)) {
      if (!Object.hasOwn(output, name)) fields.push([name, value]);
      else {
        const gaps = this.#compare(value, output[name], depth + 1);
        if (gaps !== undefined) inFields.set(name, gaps);
      }
    }
    return this.#noted(output, { fields, inFields, items: [] }, fields.length + inFields.size > 0);
  }

  #compareItems(stored: readonly unknown[], output: readonly unknown[], depth: number): Gaps | undefined {
    const withGaps = output.filter((item, at) => this.#compare(stored[at], item, depth + 1) !== undefined);
    // A schema may sort or filter an array, and an item must not get the fields of another.
    if (withGaps.length > 0 && !stored.every((item, at) => isSameItem(item, output[at]))) {
      this.isIncomplete = true;
      for (const item of withGaps) this.#forget(item);
    }
    return this.#noted(output, { fields: [], inFields: new Map(), items: [...output] }, withGaps.length > 0);
  }

  #noted(output: object, gaps: Gaps, isMissingAny: boolean): Gaps | undefined {
    this.#byObject.set(output, isMissingAny ? gaps : NO_GAPS);
    return isMissingAny ? gaps : undefined;
  }

  #forget(output: unknown): void {
    if (this.#byObject.delete(output)) for (const value of Object.values(Object(output))) this.#forget(value);
  }

  #restore(next: unknown, inPlace?: Gaps): unknown {
    const { fields, inFields, items } = this.#byObject.get(next) ?? inPlace ?? NO_GAPS;
    if (Array.isArray(next)) {
      const before = new Set(items);
      const after = new Set(next);
      const hasLeft = items.some((item) => !after.has(item) && (this.#byObject.get(item) ?? NO_GAPS) !== NO_GAPS);
      // A new item may be a changed copy of one that has left.
      this.isIncomplete ||= hasLeft && next.some((item) => !before.has(item));
      return next.map((item) => this.#restore(item));
    }
    if (!isRecord(next)) return next;
    const own = Object.entries(next).map(([name, value]) => [name, this.#restore(value, inFields.get(name))]);
    return Object.fromEntries([...own, ...fields.filter(([name]) => !Object.hasOwn(next, name))]);
  }
}

const NO_GAPS: Gaps = { fields: [], inFields: new Map(), items: [] };

/** Whether the two agree in all plain values that the schema has neither stripped nor converted to another type. */
function isSameItem(stored: unknown, output: unknown, depth = 0): boolean {
  if (output === undefined) return depth > 0;
  if (typeof stored !== typeof output || stored === null || output === null || depth > DEPTH_MAX) return true;
  if (typeof stored !== "object") return stored === output;
  return Object.entries(stored).every(([name, value]) => isSameItem(value, Object(output)[name], depth + 1));
}
