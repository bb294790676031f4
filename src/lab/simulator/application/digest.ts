/** Hashes the arguments and results of calls, so that a story can tell a repeated call from a new one. */
import { createHash } from "node:crypto";
import { type InspectOptions, inspect, types } from "node:util";
import { classNameOf, isObject, ownValueOf } from "./objects.ts";

/** The members of objects that lie deeper than this are left out. */
const DEPTH_MAX = 8;

/** Shows the class of an object and what is no member of it, such as the time of a Date or the stack of an error. */
const SURFACE: InspectOptions = { depth: 0, maxArrayLength: 0, maxStringLength: 0, customInspect: false };
/** Only `inspect` can look into a proxy without running its traps. */
const IN_FULL: InspectOptions = { depth: DEPTH_MAX, maxArrayLength: null, maxStringLength: null, customInspect: false };

/** Bytes and strings are hashed whole and as they are, because formatting them takes far longer than hashing them. */
export function digestOf(value: unknown): string {
  const hash = createHash("sha256");
  /** Each object is hashed once, and its number stands for it wherever it occurs. */
  const objects = new Map<object, { readonly number: number; readonly depth: number }>();
  const add = (member: unknown, depth: number): void => {
    if (isObject(member)) {
      const known = objects.get(member) ?? { number: objects.size, depth };
      objects.set(member, known);
      hash.update(`object ${known.number};`);
    } else if (typeof member === "string") hash.update(`string ${member.length};`).update(member, "utf16le");
    else hash.update(`${inspect(member, SURFACE)};`);
  };
  try {
    add(value, 0);
    for (const [object, { depth }] of objects) {
      if (depth > DEPTH_MAX) break;
      const bytes = bytesOf(object);
      if (bytes !== null) hash.update(`bytes ${bytes.length};`).update(bytes);
      else for (const part of partsOf(object)) add(part, depth + 1);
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

/** Returns a description of the object, and then its keys and values. It runs no getter of a member. */
function partsOf(object: object): unknown[] {
  if (types.isProxy(object)) return [inspect(object, IN_FULL)];
  const className = classNameOf(Object.getPrototypeOf(object));
  const description = ["Object", "Array"].includes(className) ? className : inspect(object, SURFACE);
  const keys = Reflect.ownKeys(object).filter((key) => Object.prototype.propertyIsEnumerable.call(object, key));
  const members = keys.map((key) => [key, ownValueOf(object, key)]);
  const entries: unknown[][] = types.isMap(object) || types.isSet(object) ? [...object.entries()] : [];
  return [description, members.length, entries.length, ...members.flat(), ...entries.flat()];
}
