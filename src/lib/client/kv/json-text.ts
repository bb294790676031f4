/**
 * Works on the text of a valid JSON value, so that a part of it can be written again as it was stored. `JSON.parse`
 * rounds a number that has too many digits, such as a 64-bit id, and forgets spellings such as `1.0`, which other
 * languages read as another type.
 */

/** A string, a bracket, or a number or a literal. */
const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]|[^\s,:{}[\]"]+/g;

/** Programs that print a double exactly use up to this many digits. */
const DOUBLE_DIGITS = 17;
/** A shorter number, such as 1, may be the result of a calculation instead of a rounded 1.000000000000000001. */
const LONG_NUMBER_CHARACTERS = 16;

const isNumber = (token: string): boolean => /^[-\d]/.test(token);

/** A text without a match has no respelled number. A match may also be in a string, such as "12:30:00.120". */
const UNUSUAL_NUMBER = /(?:^|[:,[])\s*(?:-0(?![.\d])|-?(?:[\d.]{16}|[\d.]+[eE]|\d+\.\d*0(?!\d)|0\.0{6}))/;

const isRespelled = (token: string): boolean => isNumber(token) && JSON.stringify(Number(token)) !== token;

/** True if `JSON.stringify` would write some number of `text` in another way. */
export const mayRespellNumber = (text: string): boolean =>
  UNUSUAL_NUMBER.test(text) && (text.match(TOKEN) ?? []).some(isRespelled);

/** Splits the text of an object, such as `{"a": [1.0]}`, into the texts of its fields. */
export function fieldTextsIn(text: string): Map<string, string> {
  const fields = new Map<string, string>();
  let depth = 0;
  let name: string | null = null;
  let start = 0;
  for (const { 0: token, index } of text.matchAll(TOKEN)) {
    if (depth === 1 && name === null) {
      if (token !== "}") name = JSON.parse(token);
      continue;
    }
    if (depth === 1) start = index;
    if (token === "{" || token === "[") depth += 1;
    if (token === "}" || token === "]") depth -= 1;
    if (depth === 1 && name !== null) {
      fields.set(name, text.slice(start, index + token.length));
      name = null;
    }
  }
  return fields;
}

export const objectText = (fields: ReadonlyMap<string, string>): string =>
  `{${Array.from(fields, ([name, text]) => `${JSON.stringify(name)}:${text}`).join(",")}}`;

/** The numbers of a stored value that JavaScript rounds. */
export class RoundedNumbers {
  /** For each value to which a stored number is rounded, all stored texts that are read as that value. */
  readonly #texts = new Map<number, readonly string[]>();

  constructor(stored: string) {
    if (!mayRespellNumber(stored)) return;
    const texts = new Map<number, string[]>();
    for (const token of new Set(stored.match(TOKEN)?.filter(isNumber))) {
      const same = texts.get(Number(token)) ?? [];
      same.push(token);
      texts.set(Number(token), same);
    }
    for (const [value, same] of texts) if (same.some(isRounded)) this.#texts.set(value, same);
  }

  /** Gives each rounded number in `text` its stored digits back. Returns null if those of one are in doubt. */
  restoredIn(text: string): string | null {
    if (this.#texts.size === 0) return text;
    let isInDoubt = false;
    const restored = text.replace(TOKEN, (token) => {
      const stored = isNumber(token) ? this.#texts.get(Number(token)) : undefined;
      if (stored === undefined) isInDoubt ||= this.#isRoundedString(token);
      else isInDoubt ||= stored.length > 1 || token.length < LONG_NUMBER_CHARACTERS;
      return stored?.[0] ?? token;
    });
    return isInDoubt ? null : restored;
  }

  /** A schema can turn an id into a string only after it has been rounded. */
  #isRoundedString(token: string): boolean {
    if (!token.startsWith('"')) return false;
    const text = token.slice(1, -1);
    const value = Number(text);
    if (this.#texts.get(value)?.includes(text) !== false) return false;
    return text === String(value) || (Number.isInteger(value) && text === String(BigInt(value)));
  }
}

const digitsOf = (text: string): string => /[1-9](\d*[1-9])?/.exec(text.replace(/e.*|\./gi, ""))?.[0] ?? "";

function isRounded(text: string): boolean {
  const digits = digitsOf(text);
  if (digits === digitsOf(String(Number(text)))) return false;
  return !/[.e]/i.test(text) || digits !== digitsOf(Number(text).toPrecision(DOUBLE_DIGITS));
}
