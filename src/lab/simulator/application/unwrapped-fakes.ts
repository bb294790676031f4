/**
 * Notices the fakes that a service hands to a replica without a wrapper, such as `stripe.charges` or a connection of a
 * pool. No fault strikes their calls, so a pass would say less than it seems to.
 *
 * An `async` method is what tells a fake from data.
 */
import { Stream } from "node:stream";
import { types } from "node:util";
import { isObject, prototypesOf } from "./objects.ts";
import type { UnwrappedFake } from "./tally.ts";

/** How a value reaches a replica: as a member of a service, as a result, or as an argument of a callback. */
type Way = "member" | "result" | "argument";

/** An object, and the keys that lead to it from the value that the replica has received. */
interface Part {
  readonly object: object;
  readonly keys: readonly string[];
}

/** Every result is searched, so the search of a large one ends after this many objects. */
const PARTS_MAX = 100;

export class UnwrappedFakes {
  readonly #found = new Map<object, UnwrappedFake>();
  readonly #ignored = new WeakSet<object>();
  readonly #wrapped = new WeakSet<object>();

  get all(): UnwrappedFake[] {
    return [...this.#found.values()];
  }

  /** A replica may wrap a fake after it has received it. */
  onWrapped(fake: object, service: object): void {
    this.#found.delete(fake);
    this.#wrapped.add(fake);
    this.#ignored.add(service);
  }

  /** What a replica sends is no fake, even if a service hands it back. */
  onSent(value: unknown): void {
    if (isObject(value)) this.#ignored.add(value);
  }

  /** `source` is the member or the method that the value comes from, such as "pool.connect". */
  onReceived(value: unknown, source: string, way: Way): void {
    const parts: Part[] = isObject(value) ? [{ object: value, keys: [] }] : [];
    for (const { object, keys } of parts) {
      if (this.#ignored.has(object) || isOpaque(object)) continue;
      const method = asyncMethodOf(object);
      if (method !== undefined) {
        this.#found.set(object, { source, method, line: lineToWrite(source, keys, way) });
        continue;
      }
      for (const [key, member] of publicMembersOf(object)) {
        // A row or a cursor may refer to the fake that has made it.
        if (isObject(member) && !this.#wrapped.has(member) && parts.length < PARTS_MAX)
          parts.push({ object: member, keys: [...keys, key] });
      }
    }
  }
}

/**
 * Bytes hold no fake, Node's streams have `async` methods of their own, and looking into a proxy would run its code.
 */
const isOpaque = (object: object): boolean =>
  types.isProxy(object) || ArrayBuffer.isView(object) || object instanceof Stream;

/** True for the prototype of a global class, such as `Response` or `Blob`. */
function isBuiltIn(prototype: object): boolean {
  const name = Object.getOwnPropertyDescriptor(prototype, "constructor")?.value?.name;
  return typeof name === "string" && Reflect.get(globalThis, name)?.prototype === prototype;
}

function asyncMethodOf(object: object): string | undefined {
  const owners = [object, ...prototypesOf(object).filter((prototype) => !isBuiltIn(prototype))];
  return owners.flatMap(publicMembersOf).find(([, member]) => types.isAsyncFunction(member))?.[0];
}

/** Calls no getter. A name that begins with an underscore counts as private. */
function publicMembersOf(object: object): (readonly [key: string, member: unknown])[] {
  const keys = Array.isArray(object) ? Object.keys(object.slice(0, PARTS_MAX)) : Object.getOwnPropertyNames(object);
  return keys
    .filter((key) => !key.startsWith("_"))
    .map((key) => [key, Object.getOwnPropertyDescriptor(object, key)?.value]);
}

/** Returns the code that wraps the fake. It is written inside the fake that hands that one out. */
function lineToWrite(source: string, keys: readonly string[], way: Way): string {
  const isIndex = (key: string): boolean => /^\d+$/.test(key);
  const path = [source, ...keys.filter((key) => !isIndex(key))].join(".");
  const wrapped = `service(${JSON.stringify(path)}, …)`;
  if (isIndex(keys.at(-1) ?? "")) return `[${wrapped}]`;
  if (keys.length > 0 || way === "member") return `${path.split(".").at(-1)}: ${wrapped}`;
  return way === "result" ? `return ${wrapped}` : `callback(${wrapped})`;
}
