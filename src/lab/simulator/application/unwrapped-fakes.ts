/**
 * Notices the fakes that a service hands to a replica without a wrapper, such as `stripe.charges` or a connection of a
 * pool. No fault strikes their calls, so a pass would say less than it seems to.
 *
 * An `async` method is what tells a fake from data. The search runs no code of the objects that it looks at.
 */
import { Stream } from "node:stream";
import { types } from "node:util";
import { classNameOf, isObject, ownValueOf, prototypesOf } from "./objects.ts";
import type { UnwrappedFake } from "./tally.ts";

/** How a value reaches a replica: as a member of a service, as a result, or as an argument of a callback. */
type Way = "member" | "result" | "argument";

/** An object, and the keys that lead to it from the value that the replica has received. */
interface Part {
  readonly object: object;
  readonly keys: readonly string[];
}

/** Every result is searched, so the search of a large one ends after this many objects. */
const RECEIVED_PARTS_MAX = 100;
/** Any item of a batch may come back alone, so more of what a replica sends is searched. */
const SENT_PARTS_MAX = 1000;

/** These methods of a response only read a body that has already arrived. */
const BODY_READERS = ["json", "text", "arrayBuffer", "blob", "bytes", "formData"];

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
    const parts = new Set(isObject(value) ? [value] : []);
    for (const object of parts) {
      this.#ignored.add(object);
      if (isOpaque(object)) continue;
      for (const [, member] of publicMembersOf(object, SENT_PARTS_MAX))
        if (isObject(member) && parts.size <= SENT_PARTS_MAX) parts.add(member);
    }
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
        if (isObject(member) && !this.#wrapped.has(member) && parts.length < RECEIVED_PARTS_MAX)
          parts.push({ object: member, keys: [...keys, key] });
      }
    }
  }
}

/**
 * Bytes hold no fake, Node's streams have `async` methods of their own, and looking into a proxy would run its code.
 */
const isOpaque = (object: object): boolean =>
  hasProxy(object) || ArrayBuffer.isView(object) || object instanceof Stream;

/** True if the object or one of its prototypes is a proxy. */
const hasProxy = (object: object | null): boolean =>
  object !== null && (types.isProxy(object) || hasProxy(Object.getPrototypeOf(object)));

/** True for the prototype of a global class, such as `Response` or `Blob`. */
function isBuiltIn(prototype: object): boolean {
  const type: unknown = Reflect.get(globalThis, classNameOf(prototype));
  return typeof type === "function" && ownValueOf(type, "prototype") === prototype;
}

/** An async generator does not count, because a service would turn its iterator into a promise. */
function asyncMethodOf(object: object): string | undefined {
  const owners = [object, ...prototypesOf(object).filter((prototype) => !isBuiltIn(prototype))];
  return owners
    .flatMap((owner) => publicMembersOf(owner))
    .filter(([key]) => !BODY_READERS.includes(key))
    .find(([, member]) => types.isAsyncFunction(member) && !types.isGeneratorFunction(member))?.[0];
}

/** A name that begins with an underscore counts as private. */
function publicMembersOf(object: object, itemsMax = RECEIVED_PARTS_MAX): (readonly [key: string, member: unknown])[] {
  const keys = Array.isArray(object)
    ? Array.from({ length: Math.min(object.length, itemsMax) }, (_, index) => String(index))
    : Object.getOwnPropertyNames(object);
  return keys.filter((key) => !key.startsWith("_")).map((key) => [key, ownValueOf(object, key)]);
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
