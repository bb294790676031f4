/** Hashes the arguments and results of calls, so that a story can tell a repeated call from a new one. */
import { createHash } from "node:crypto";
import { type InspectOptions, inspect, types } from "node:util";
import { classNameOf, isObject, ownValueOf } from "./objects.ts";

/** The members of objects that lie deeper than this are left out. */
const DEPTH_MAX = 8;

/** Shows an object's class and what is no member of it, such as the source of a RegExp or the stack of an error. */
const SURFACE: InspectOptions = { depth: 0, maxArrayLength: 0, maxStringLength: 0, customInspect: false };
/** Only `inspect` can look into a proxy without running its traps. */
const IN_FULL: InspectOptions = { depth: DEPTH_MAX, maxArrayLength: null, maxStringLength: null, customInspect: false };

/** Bytes and strings are hashed whole and as they are, because formatting them takes far longer than hashing them. */
export function digestOf(value: unknown): string {
  const hash = createHash("sha256");
  /** Each object is hashed once, and its number stands for it wherever it occurs. */
  const objects = new Map<object, { readonly number: number; readonly depth: number }>();
  const textOf = (member: unknown, depth: number): string => {
    if (typeof member === "string") return `string ${member.length} ${member}`;
    if (typeof member === "function") return inspect(member, SURFACE);
    if (!isObject(member)) return `${typeof member} ${String(member)}`;
    const known = objects.get(member) ?? { number: objects.size, depth };
    objects.set(member, known);
    return `object ${known.number}`;
  };
  const add = (parts: readonly unknown[], depth: number): void =>
    void hash.update(`${parts.length}:${parts.map((part) => textOf(part, depth)).join()};`, "utf16le");
  try {
    add([value], 0);
    for (const [object, { depth }] of objects) {
      if (depth > DEPTH_MAX) break;
      const bytes = bytesOf(object);
      if (bytes === null) add(partsOf(object), depth + 1);
      else hash.update(`bytes ${bytes.length};`).update(bytes);
    }
  } catch {
    // A buffer may be detached, and `inspect` may run a getter that throws. Neither may change the run.
  }
  return hash.digest("base64");
}

function bytesOf(object: object): Uint8Array | null {
  if (ArrayBuffer.isView(object)) return new Uint8Array(object.buffer, object.byteOffset, object.byteLength);
  return types.isAnyArrayBuffer(object) ? new Uint8Array(object) : null;
}

/** Returns a description of the object, and then its members. An array's keys are left out, which is far quicker. */
function partsOf(object: object): unknown[] {
  if (types.isProxy(object)) return [inspect(object, IN_FULL)];
  if (Array.isArray(object)) return ["Array", ...Object.values(object)];
  const parts: unknown[] = [descriptionOf(object)];
  for (const key of [...Object.keys(object), ...Object.getOwnPropertySymbols(object)])
    parts.push(key, ownValueOf(object, key));
  if (types.isMap(object) || types.isSet(object)) for (const entry of object.entries()) parts.push(...entry);
  // These members of an error are not enumerable.
  if (types.isNativeError(object)) parts.push(ownValueOf(object, "cause"), ownValueOf(object, "errors"));
  return parts;
}

/** `inspect` is slow, so it describes only built-in objects that rows rarely hold. */
function descriptionOf(object: object): string {
  if (types.isDate(object)) return `Date ${Date.prototype.getTime.call(object)}`;
  const isOrdinary = Object.prototype.toString.call(object) === "[object Object]";
  return isOrdinary ? classNameOf(Object.getPrototypeOf(object)) : inspect(object, SURFACE);
}
