/**
 * Lets `JsonKv.update` write only the top-level fields that its function changes, as SQL does with columns. Otherwise
 * an old version of a program would damage what a newer version, or a program in another language, has stored.
 *
 * Invariants:
 * - A field that the function leaves alone keeps all that is stored in it.
 * - Only the fields that are written must be JSON.
 * - A change of a field in which the schema hides data is refused (`hidden-data.ts`).
 * - A reader with this schema gets what the schema makes of the function's result.
 * - The schema sees only the stored value, the result, and the result with stored top-level fields.
 */
import { isDeepStrictEqual } from "node:util";
import { invalidValue } from "../../errors.ts";
import type { InputSchema } from "../../service/typed-machine/definition.ts";
import { canonicalOrAbsent, isPlain } from "../../service/typed-machine/state/json.ts";
import { type CheckedJson, checkedOrNull, schemaNames } from "../values/json-value.ts";
import {
  ABSENT,
  FieldComparison,
  fieldsByName,
  type Hidden,
  isRecordLike,
  type Part,
  partsOfField,
  WrittenParts,
} from "./hidden-data.ts";
import { type InnerState, innerStateOf, isSameState } from "./inner-state.ts";
import { fieldTextsIn, mayRespellNumber, objectText, RoundedNumbers } from "./json-text.ts";

/** The fields that the schema does not show may each need a call of the schema. This limits the sum of those texts. */
const TRIED_CHARACTERS_MAX = 16 * 1024 * 1024;

/** A value that is no object, such as a list, counts as an object with one field of this name. */
const WHOLE = "value";

/** Unlike `put`, that call keeps the condition, so concurrent updates lose nothing. */
const USE_PLAIN_UPDATE = "use the plain kv.update, which writes the whole value";

const READS_DIFFERENTLY =
  "the schema reads the result differently, or refuses it, with the stored fields that the update leaves alone; " +
  USE_PLAIN_UPDATE;

interface Field {
  readonly text: string;
  readonly comparison: FieldComparison;
  /** What the function gets. It is recorded beforehand, because the function may change it in place. */
  readonly shown: readonly Part[];
  readonly innerState: InnerState;
}

type Texts = ReadonlyMap<string, string>;

export class StoredFields {
  readonly #schema: InputSchema;
  readonly #key: string;
  readonly #text: string;
  readonly #isObject: boolean;
  /** It is empty if the schema shows the value exactly as it is stored. */
  readonly #fields = new Map<string, Field>();

  /** `output` is what the schema has made of `text`. The function must not have got it yet. */
  constructor(schema: InputSchema, key: string, text: string, output: unknown) {
    const value: unknown = JSON.parse(text);
    this.#schema = schema;
    this.#key = key;
    this.#text = text;
    this.#isObject = isRecordLike(value) && isRecordLike(output);
    const shown = this.#valuesIn(output);
    const comparisons = Array.from(
      this.#valuesIn(value),
      ([name, stored]) => new FieldComparison(name, stored, shown.has(name) ? shown.get(name) : ABSENT),
    );
    const isShownAsStored = comparisons.every(({ isExact }) => isExact) && [...shown.values()].every(isJson);
    if (isShownAsStored && !mayRespellNumber(text)) return;
    const texts = this.#textsIn(text);
    for (const comparison of comparisons) {
      const { name } = comparison;
      const parts = partsOfField(name, shown.get(name));
      this.#fields.set(name, {
        text: texts.get(name) ?? "",
        comparison,
        shown: parts,
        innerState: innerStateOf(parts),
      });
    }
  }

  /**
   * Returns the function's `result` as the schema is to check it. A field that is no JSON, such as a Date, gets its
   * stored value if the function has left it alone, because it is not written.
   */
  inputFor(result: unknown): unknown {
    if (this.#isObject && !(isRecordLike(result) && isPlain(result))) return result;
    const restored = new Map<string, unknown>();
    for (const [name, value] of this.#valuesIn(result)) {
      const field = this.#fields.get(name);
      if (field === undefined || isJson(value)) continue;
      const parts = partsOfField(name, value);
      if (areSameParts(field.shown, parts) && isSameState(field.innerState, innerStateOf(parts)))
        restored.set(name, JSON.parse(field.text));
    }
    if (restored.size === 0) return result;
    return this.#isObject ? { ...Object(result), ...Object.fromEntries(restored) } : restored.get(WHOLE);
  }

  /**
   * Returns the text to store for the function's `result`, of which `checked` is the text and the output.
   * @throws GraftError INVALID_VALUE if stored data might be lost
   */
  async textWith(result: unknown, checked: CheckedJson<unknown>): Promise<string> {
    if (this.#fields.size === 0) return checked.text;
    if (this.#isObject && !isRecordLike(result)) {
      // The result has no fields, so it can neither keep one nor make up for anything.
      for (const field of this.#fields.values()) this.#refuseLoss(field, field.comparison.hidden(field.shown));
      return this.#withDigits(checked.text, new RoundedNumbers(this.#text));
    }
    const values = this.#valuesIn(result);
    const changed = this.#changedFields(values);
    this.#checkChanges(changed);
    this.#checkRestored(values, checked.output);

    const numbers = new RoundedNumbers(this.#text);
    const texts = this.#textsIn(checked.text);
    for (const [name, text] of texts) if (changed.has(name)) texts.set(name, this.#withDigits(text, numbers));
    const unseen = new Map<string, string>();
    for (const [name, { text, comparison }] of this.#fields) {
      if (changed.has(name)) continue;
      if (!texts.has(name)) unseen.set(name, text);
      // The result of an exact field differs from its stored text only by defaults, and a random one must be stored.
      // Any other field keeps its stored text, as does one with a number such as `1.0`, and so gets no nested default.
      // If that default is random, a reader would get another value, and the update is refused.
      else if (!comparison.isExact || mayRespellNumber(text)) texts.set(name, text);
    }
    return await this.#withUnseen(texts, unseen, checked);
  }

  /** Returns the parts that the result has in each field that the function has changed, added or deleted. */
  #changedFields(values: ReadonlyMap<string, unknown>): Map<string, readonly Part[]> {
    const changed = new Map<string, readonly Part[]>();
    for (const name of new Set([...this.#fields.keys(), ...values.keys()])) {
      const before = this.#fields.get(name)?.shown ?? [];
      const after = partsOfField(name, values.get(name));
      if (!areSameParts(before, after)) changed.set(name, after);
    }
    return changed;
  }

  #checkChanges(changed: ReadonlyMap<string, readonly Part[]>): void {
    const written = new WrittenParts([...changed.values()].flat());
    for (const [name, field] of this.#fields) {
      if (!changed.has(name)) continue;
      const lost = field.comparison.hidden(field.shown).filter((hidden) => !written.makesUpFor(hidden));
      this.#refuseLoss(field, lost);
    }
  }

  /**
   * A field that is no JSON was checked as it is stored (`inputFor`). A reader must still get what the function has
   * returned, which is not so if the field has a random default, for example.
   */
  #checkRestored(values: ReadonlyMap<string, unknown>, output: unknown): void {
    const read = this.#valuesIn(output);
    for (const [name, value] of values)
      if (!isJson(value) && !isDeepStrictEqual(contentsOf(read.get(name)), contentsOf(value)))
        throw invalidValue(this.#key, READS_DIFFERENTLY);
  }

  /**
   * Adds the stored fields that the schema does not show. A schema that renames `name` to `fullName` only seems to
   * strip it: the old field would override the function's result. So a field stays only if a reader gets the same with
   * it.
   */
  async #withUnseen(texts: Texts, unseen: Texts, checked: CheckedJson<unknown>): Promise<string> {
    const withAll = this.#join(new Map([...texts, ...unseen]));
    if (await this.#readsAs(checked, withAll)) return withAll;
    if (unseen.size === 0 || !(await this.#readsAs(checked, this.#join(texts))))
      throw invalidValue(this.#key, READS_DIFFERENTLY);
    if (unseen.size * withAll.length > TRIED_CHARACTERS_MAX)
      throw invalidValue(
        this.#key,
        `the schema renames some of ${unseen.size} fields, too many to tell which; ${USE_PLAIN_UPDATE}`,
      );
    const kept = new Map(texts);
    for (const [name, text] of unseen) {
      kept.set(name, text);
      if (!(await this.#readsAs(checked, this.#join(kept)))) kept.delete(name);
    }
    return this.#join(kept);
  }

  /**
   * A schema may read the clock or draw a number. So after a difference it gets the result once more, and the parts in
   * which its two outputs for the result differ do not count.
   */
  async #readsAs(checked: CheckedJson<unknown>, text: string): Promise<boolean> {
    if (text === checked.text) return true;
    const read = await checkedOrNull(this.#schema, this.#key, text);
    if (read === null) return false;
    if (isDeepStrictEqual(read.output, checked.output)) return true;
    const again = await checkedOrNull(this.#schema, this.#key, checked.text);
    if (again === null) throw invalidValue(this.#key, "the schema has first accepted the result, and then refused it");
    const found = contentsOf(read.output);
    const first = contentsOf(checked.output);
    const second = contentsOf(again.output);
    const agrees = (content: unknown, at: number): boolean =>
      isDeepStrictEqual(content, found[at]) || !isDeepStrictEqual(content, second[at]);
    return found.length === first.length && first.every(agrees);
  }

  #withDigits(text: string, numbers: RoundedNumbers): string {
    const restored = numbers.restoredIn(text);
    if (restored !== null) return restored;
    throw invalidValue(
      this.#key,
      "the update might change a stored number that has more digits than JavaScript keeps; store it as a string",
    );
  }

  /** Throws if anything would be `lost`. */
  #refuseLoss({ comparison: { name } }: Field, lost: readonly Hidden[]): void {
    if (lost.length === 0) return;
    // A name that the schema does not hold may be the key of a dictionary, which no error shows.
    const field = schemaNames(this.#schema).has(name) ? name : "*";
    throw invalidValue(
      this.#key,
      `the update changes ${this.#isObject ? `value.${field}` : "the value"}, in which the schema hides stored data; ` +
        adviceFor(lost),
    );
  }

  #valuesIn(value: unknown): Map<string, unknown> {
    return new Map(this.#isObject ? Object.entries(fieldsByName(value)) : [[WHOLE, value]]);
  }

  #textsIn(text: string): Map<string, string> {
    return this.#isObject ? fieldTextsIn(text) : new Map([[WHOLE, text]]);
  }

  #join(texts: Texts): string {
    return this.#isObject ? objectText(texts) : (texts.get(WHOLE) ?? "");
  }
}

function adviceFor(lost: readonly Hidden[]): string {
  const remedies: string[] = [];
  if (lost.some((hidden) => hidden.type === "name" && hidden.isUnknown))
    remedies.push("make its objects loose, as with z.looseObject, and copy them with a spread");
  if (lost.some(({ type }) => type !== "name"))
    remedies.push("let the schema replace or drop no value in it, as a catch, a transform or a filter does");
  return remedies.length === 0 ? USE_PLAIN_UPDATE : `${remedies.join("; also ")}; or ${USE_PLAIN_UPDATE}`;
}

function isJson(value: unknown): boolean {
  try {
    canonicalOrAbsent(WHOLE, value);
    return true;
  } catch {
    return false;
  }
}

const areSameParts = (before: readonly Part[], after: readonly Part[]): boolean =>
  before.length === after.length && before.every((part, at) => isSamePart(part, after[at]));

/**
 * An object must be the very one that the function got, because an equal one may stand for something else, to which the
 * hidden data does not belong. A list is the same if its items are.
 */
const isSamePart = (before: Part, after: Part | undefined): boolean =>
  before.place === after?.place &&
  (before.value === after.value || (Array.isArray(before.value) && Array.isArray(after.value)));

/**
 * Lists what a reader finds in an output, for comparing it part by part. An undefined field counts as absent, and -0 as
 * 0. An object stands for itself only if it has no fields that show its content, as a Date has none.
 */
function contentsOf(output: unknown): unknown[] {
  const contentOf = (value: unknown): unknown => {
    if (typeof value !== "object" || value === null) return value === 0 ? 0 : value;
    return isPlain(value) || Object.keys(value).length > 0 ? {} : value;
  };
  return partsOfField(WHOLE, output)
    .filter(({ value }) => value !== undefined)
    .map(({ place, value }) => [place, contentOf(value)]);
}
