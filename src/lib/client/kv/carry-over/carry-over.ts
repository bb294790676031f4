/**
 * Keeps what an update's function cannot see of a stored JSON value: the fields that its schema strips, and the digits
 * that JavaScript rounds. Otherwise an old version of a program would damage what a newer version, or a program in
 * another language, has stored.
 *
 * Invariant: such data is written back, or the update is refused. It is dropped only with a part that the function has
 * removed.
 *
 * A schema that renames a field only seems to strip it. So a field counts as unknown only if the schema's output is the
 * same with it and without it.
 */
import { isDeepStrictEqual } from "node:util";
import { invalidValue } from "../../../errors.ts";
import { DEPTH_MAX } from "../../../store/machine/json.ts";
import { type Origin, Origins, showsAll } from "./origins.ts";
import { jsonSourceOf } from "./source.ts";
import { type StoredField, Successor } from "./successor.ts";

/** Returns what the schema makes of a JSON text, and rejects if the text fails the schema. */
export type OutputOf = (text: string) => Promise<unknown>;

/**
 * An attempt passes variants of the value to the schema to tell unknown fields from renamed ones. It gives up when it
 * has exceeded both of these limits, so its cost is linear in the size of the value.
 */
const TRIES_MAX = 32;
const TRIED_CHARACTERS_MAX = 512 * 1024;

const ADVICE = "or use a schema that keeps unknown fields";

export class CarryOver {
  readonly #key: string;
  readonly #outputOf: OutputOf;
  readonly #origins: Origins;
  readonly #root: Origin;
  #tries = 0;
  #triedCharacters = 0;

  /** Returns null if nothing can be lost. Call it before the function, which may change `output`. */
  static of(key: string, text: string, output: unknown, outputOf: OutputOf): CarryOver | null {
    const stored: unknown = JSON.parse(text);
    if (showsAll(stored, output) && !MAY_CHANGE_NUMBER.test(text)) return null;
    const origins = new Origins();
    const root = origins.trace(stored, jsonSourceOf(text), output);
    return root.needsCare ? new CarryOver(key, outputOf, origins, root) : null;
  }

  private constructor(key: string, outputOf: OutputOf, origins: Origins, root: Origin) {
    this.#key = key;
    this.#outputOf = outputOf;
    this.#origins = origins;
    this.#root = root;
  }

  /**
   * Returns the text to store for `next`, which has passed the schema with the output `expected`.
   * @throws GraftError INVALID_VALUE if stored data might be lost
   */
  async textOf(next: unknown, expected: unknown): Promise<string> {
    const successor = new Successor(this.#origins, this.#root, next);
    if (successor.mayLoseDigits)
      this.#refuse(
        "the update might change a stored number that has more digits than JavaScript keeps; " +
          "leave that number in its place, or store it as a string",
      );
    await this.#refuseIfUnknown(successor.fieldsInDoubt());
    const whole = successor.textWith(new Set(successor.kinds.keys()));
    if (successor.kinds.size === 0) return whole;
    const withAll = await this.#tried(whole);
    if (isDeepStrictEqual(withAll, { output: expected })) return whole;
    const bare = successor.textWith(new Set());
    let unknown = new Set<string>();
    const keepUnknown = async (kinds: readonly string[]): Promise<void> => {
      const more = new Set([...unknown, ...kinds]);
      if (kinds.length === 0 || (await this.#hasSameOutput(bare, expected, successor.textWith(more)))) unknown = more;
      else if (kinds.length > 1) {
        await keepUnknown(kinds.slice(0, kinds.length >> 1));
        await keepUnknown(kinds.slice(kinds.length >> 1));
      }
    };
    const shown = namesPassedOn([...successor.kinds.values()], expected, withAll?.output);
    await keepUnknown([...successor.kinds].flatMap(([kind, name]) => (shown.has(name) ? [] : kind)));
    return successor.textWith(unknown);
  }

  async #refuseIfUnknown(doubted: readonly StoredField[]): Promise<void> {
    if (doubted.length === 0) return;
    const { stored, source } = this.#root;
    const holders = new Map(doubted.map(({ name, holder }) => [name, holder]));
    const without = (names: ReadonlySet<string>): string =>
      JSON.stringify(stored, function (this: unknown, name, value) {
        return names.has(name) && this === holders.get(name) ? undefined : value;
      });
    const expected = await this.#outputOf(source.text);
    const withNone = await this.#tried(without(new Set(holders.keys())));
    const shown = namesPassedOn([...holders.keys()], withNone?.output ?? expected, expected);
    for (const name of holders.keys())
      if (!shown.has(name) && (await this.#hasSameOutput(source.text, expected, without(new Set([name])))))
        this.#refuse(
          `the update might drop or misplace the stored field ${JSON.stringify(name)}, which the schema does not ` +
            "know; change objects instead of copying them, remove and add in two updates, replace the whole value " +
            `with put, ${ADVICE}`,
        );
  }

  /** Whether the schema makes the same of `variant` as of `text`, whose output was `expected`. */
  async #hasSameOutput(text: string, expected: unknown, variant: string): Promise<boolean> {
    const tried = await this.#tried(variant);
    if (tried === null) return false;
    return isDeepStrictEqual(tried.output, expected) || agrees(tried.output, expected, await this.#outputOf(text));
  }

  /** Returns null if `text` fails the schema. */
  async #tried(text: string): Promise<{ readonly output: unknown } | null> {
    this.#triedCharacters += text.length;
    if (++this.#tries > TRIES_MAX && this.#triedCharacters > TRIED_CHARACTERS_MAX)
      this.#refuse(`the schema hides too many stored fields to tell which of them it knows; use put, ${ADVICE}`);
    return await this.#outputOf(text).then(
      (output) => ({ output }),
      () => null,
    );
  }

  #refuse(reason: string): never {
    throw invalidValue(this.#key, reason);
  }
}

/**
 * Returns those of `names` that the schema passes on in some form, as it does with the keys of a dictionary. The
 * outputs are those for a value without and with one field for each of the names, so one try decides all.
 */
function namesPassedOn(names: readonly string[], without: unknown, withAll: unknown): Set<string> {
  const missing = new Map<string, number>();
  const count = (name: string, by: number): void => void missing.set(name, (missing.get(name) ?? 0) + by);
  for (const name of [...names, ...wordsIn(without)]) count(name, 1);
  for (const name of wordsIn(withAll)) count(name, -1);
  return new Set(names.filter((name) => (missing.get(name) ?? 0) <= 0));
}

/** Returns the keys, strings and numbers of an output, which may hold maps, sets and cycles. */
function wordsIn(output: unknown): string[] {
  const words: string[] = [];
  const objects = new Set<object>([[output]]);
  for (const object of objects) {
    const isList = Array.isArray(object) || object instanceof Set || object instanceof Map;
    for (const part of isList ? object : Object.entries(object))
      if (typeof part === "object" && part !== null) objects.add(part);
      else if (typeof part === "string" || typeof part === "number") words.push(String(part));
  }
  return words;
}

/** Finds each number that `JSON.stringify` may write in another way, and some strings that look like one. */
const MAY_CHANGE_NUMBER = /(?:^|[:,[])\s*(?:-0(?![.\d])|-?(?:[\d.]{16}|[\d.]+[eE]|\d+\.\d*0(?!\d)|0\.0{6}))/;

/**
 * Compares `output` with `before`, except where `before` differs from `after`. Those two are outputs for one text, so
 * they differ only in what the schema draws at random or reads from the clock.
 */
function agrees(output: unknown, before: unknown, after: unknown, depth = 0): boolean {
  if (isDeepStrictEqual(output, before)) return true;
  if (isDeepStrictEqual(before, after)) return false;
  if (typeof before !== "object" || depth > DEPTH_MAX) return true;
  return Object.keys({ ...Object(output), ...before }).every((name) =>
    agrees(Object(output)[name], Object(before)[name], Object(after)[name], depth + 1),
  );
}
