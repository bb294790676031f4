/**
 * Writes the numbers of an updated value. `JSON.parse` rounds a number that has too many digits, such as a 64-bit id,
 * and forgets spellings such as `1.0`, which other languages read as another type.
 */
import type { JsonSource } from "./source.ts";

/** A function does not arrive by chance at a stored number that has this many digits. */
const DISTINCTIVE_DIGITS = 15;
/** Programs that print a double exactly use up to this many digits. */
const DOUBLE_DIGITS = 17;

export class StoredNumbers {
  /** True if the successor may hold a rounded number whose stored digits cannot be put back. */
  #isAmbiguous = false;
  /** All stored numbers, by the value that they are read as. */
  readonly #byValue = new Map<number, JsonSource[]>();
  readonly #kept = new Set<JsonSource>();
  readonly #added = new Set<number>();

  constructor(root: JsonSource) {
    const sources = [root];
    for (const source of sources) {
      for (const part of source.parts.values()) sources.push(part);
      if (!/^[-\d]/.test(source.text)) continue;
      const equal = this.#byValue.get(Number(source.text)) ?? [];
      if (equal.push(source) === 1) this.#byValue.set(Number(source.text), equal);
    }
  }

  /** Whether a number may have lost digits. It is final once all values have been written. */
  get mayLoseDigits(): boolean {
    const isLost = (source: JsonSource): boolean => isRounded(source.text) && !this.#kept.has(source);
    return this.#isAmbiguous || [...this.#added].some((value) => this.#byValue.get(value)?.some(isLost));
  }

  /** Returns the text of a value that has taken the place of the stored number `source`. */
  inPlaceOf(source: JsonSource, value: unknown): string {
    const read = Number(source.text);
    if (value === read) {
      this.#kept.add(source);
      return source.text;
    }
    // A schema can turn an id into a string only after it has been rounded.
    if (typeof value === "string" && isDistinctive(read) && isRounded(source.text))
      this.#isAmbiguous ||= value === String(read) || (Number.isInteger(read) && value === String(BigInt(read)));
    return this.elsewhere(value);
  }

  /** Returns the text of a value that is new, or that the function has moved or copied. */
  elsewhere(value: unknown): string {
    if (typeof value !== "number") return JSON.stringify(value);
    if (!isDistinctive(value)) {
      this.#added.add(value);
      return JSON.stringify(value);
    }
    const texts = (this.#byValue.get(value) ?? []).map(({ text }) => text);
    const rounded = texts.find(isRounded);
    this.#isAmbiguous ||= rounded !== undefined && texts.some((text) => text !== rounded);
    return rounded ?? JSON.stringify(value);
  }
}

const digitsOf = (text: string): string => /[1-9](\d*[1-9])?/.exec(text.replace(/e.*|\./gi, ""))?.[0] ?? "";

const isDistinctive = (value: number): boolean =>
  Math.abs(value) > Number.MAX_SAFE_INTEGER || digitsOf(String(value)).length >= DISTINCTIVE_DIGITS;

function isRounded(text: string): boolean {
  const digits = digitsOf(text);
  if (digits === digitsOf(String(Number(text)))) return false;
  return !/[.e]/i.test(text) || digits !== digitsOf(Number(text).toPrecision(DOUBLE_DIGITS));
}
