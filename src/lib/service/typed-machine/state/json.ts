/**
 * Converts values to their *canonical* form, which is the form that a snapshot restores, and refuses values that JSON
 * would change.
 *
 * Invariant: no handler can tell a canonical value from its restored copy. A canonical value is a frozen tree in which
 * no object occurs twice. Its objects have no prototype, so `__proto__` and `toString` are keys like any other. It
 * holds neither `undefined` nor -0.
 */

export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

export type CanonicalObject = Readonly<Record<string, Json>>;

export const isJsonArray = (value: Json | undefined): value is readonly Json[] => Array.isArray(value);

export const isJsonObject = (value: Json | undefined): value is CanonicalObject =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** The deepest nesting of objects and arrays. The limit also stops the walk of a value that contains itself. */
export const DEPTH_MAX = 64;
export const STRING_CHARACTERS_MAX = 16 * 1024 * 1024;

/** The most keys that an error shows of a path. */
const SHOWN_KEYS_MAX = 8;
const SHOWN_KEY_CHARACTERS_MAX = 64;

/** Thrown for a value that JSON would change. */
export class NotJson extends Error {
  /** The place of the value, such as `state.users[2].born`. */
  readonly path: string;
  /** The kind of the value, such as "a Date". */
  readonly found: string;

  constructor(path: readonly (string | number)[], found: string) {
    const shown = pathText(path);
    super(`${shown} is ${found}, expected ${JSON_ALLOWED}`);
    this.path = shown;
    this.found = found;
  }
}

export const JSON_ALLOWED = `a JSON value (null, a boolean, a finite number, a string of at most ${STRING_CHARACTERS_MAX} characters, or arrays and plain objects of these, at most ${DEPTH_MAX} levels deep)`;

/** The place of a value. Its first step is a name, such as "state". */
export type Path = (string | number)[];

/** Returns what a copy should read in place of an array or an object: an equal one that is quicker to walk. */
export type Opener = (container: object) => object;

const asItIs: Opener = (container) => container;

/**
 * Returns the canonical copy of `value`. `name` begins the path in an error.
 * @throws NotJson
 */
export const canonicalJson = (name: string, value: unknown): Json => canonicalAt([name], value, asItIs);

/** Works like `canonicalJson`, for an input or a result, which may be absent. */
export const canonicalOrAbsent = (name: string, value: unknown, open = asItIs): Json | undefined =>
  value === undefined ? undefined : canonicalAt([name], value, open);

/** Works like `canonicalJson`, for a value inside another one. */
export function canonicalAt(path: Path, value: unknown, open: Opener): Json {
  if (typeof value !== "object" || value === null) return scalar(value, path);
  if (path.length > DEPTH_MAX) throw new NotJson(path, "nested too deeply, or contains itself");
  const container = open(value);
  return Array.isArray(container) ? copyArray(container, path, open) : copyObject(container, path, open);
}

function scalar(value: unknown, path: readonly (string | number)[]): Json {
  switch (typeof value) {
    case "number":
      if (!Number.isFinite(value)) throw new NotJson(path, String(value));
      return value === 0 ? 0 : value;
    case "string":
      if (value.length > STRING_CHARACTERS_MAX) throw new NotJson(path, `a string of ${value.length} characters`);
      return value;
    case "boolean":
      return value;
    case "object":
      return null;
    default:
      throw new NotJson(path, value === undefined ? "undefined" : `a ${typeof value}`);
  }
}

function copyArray(array: readonly unknown[], path: Path, open: Opener): Json {
  const result: Json[] = [];
  for (let index = 0; index < array.length; index += 1) {
    path.push(index);
    result.push(canonicalAt(path, array[index], open));
    path.pop();
  }
  return Object.freeze(result);
}

function copyObject(object: object, path: Path, open: Opener): Json {
  checkObject(object, path);
  const result: Record<string, Json> = Object.create(null);
  for (const key of Object.keys(object)) {
    const value: unknown = Reflect.get(object, key);
    if (value === undefined) continue;
    path.push(key);
    result[key] = canonicalAt(path, value, open);
    path.pop();
  }
  return Object.freeze(result);
}

/** @throws NotJson if JSON would lose the object's class or one of its `symbols` */
export function checkObject(object: object, path: Path, symbols = Object.getOwnPropertySymbols(object)): void {
  if (!isPlain(object)) throw new NotJson(path, kindOf(object));
  if (symbols.length > 0) throw new NotJson(path, "an object with a symbol as a key");
}

/** Whether `object` is a plain object. Those of another realm, such as a test runner's, count too. */
export function isPlain(object: object): boolean {
  const prototype = Object.getPrototypeOf(object);
  if (prototype === null) return true;
  return Object.getPrototypeOf(prototype) === null && typeof prototype.isPrototypeOf === "function";
}

function kindOf(object: object): string {
  const name: unknown = Object.getPrototypeOf(object).constructor?.name;
  if (typeof name !== "string" || name === "" || name === "Object") return "an object with a prototype of its own";
  return `${/^[AEIO]/.test(name) ? "an" : "a"} ${name}`;
}

function pathText([name, ...keys]: readonly (string | number)[]): string {
  const steps = keys.slice(0, SHOWN_KEYS_MAX).map((key) => {
    if (typeof key === "number") return `[${key}]`;
    const shown = key.slice(0, SHOWN_KEY_CHARACTERS_MAX);
    return /^[A-Za-z_$][\w$]*$/.test(shown) ? `.${shown}` : `[${JSON.stringify(shown)}]`;
  });
  return `${name}${steps.join("")}${keys.length > SHOWN_KEYS_MAX ? "..." : ""}`;
}
