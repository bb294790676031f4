/**
 * Notices the fakes that a service hands to a replica without a wrapper, such as `stripe.charges` or a connection of a
 * pool. No fault hits their calls, so a pass would say less than it seems to.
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

type Member = readonly [key: string, value: unknown];

/** The search of a large result ends after this many objects. */
const RECEIVED_PARTS_MAX = 100;
/** The members that are inspected in a run for each method, in each direction. */
const BUDGET_MEMBERS = 10_000;
/** This many members of each value are not charged, so that the answers of an idle queue never use up its budget. */
const FREE_MEMBERS = 20;
/** The primitives of a sent array are not charged. To bound the work, its search ends after this many in a row. */
const PRIMITIVES_IN_ROW_MAX = 100;

/** These methods of a response only read a body that has already arrived. */
const BODY_READERS = ["json", "text", "arrayBuffer", "blob", "bytes", "formData"];

/** How many more members may be inspected for each method. */
class Budgets {
  readonly #left = new Map<string, number>();

  leftFor(method: string): number {
    return this.#left.get(method) ?? BUDGET_MEMBERS;
  }

  charge(method: string, members: number): void {
    if (members > FREE_MEMBERS) this.#left.set(method, this.leftFor(method) - (members - FREE_MEMBERS));
  }
}

export class UnwrappedFakes {
  readonly #found = new Map<object, UnwrappedFake>();
  readonly #ignored = new WeakSet<object>();
  readonly #wrapped = new WeakSet<object>();
  /** The members that the fakes had when they were wrapped. */
  readonly #ownParts = new WeakSet<object>();
  readonly #sentBudgets = new Budgets();
  readonly #receivedBudgets = new Budgets();
  /**
   * False once an argument was too large for its budget. Any method may hand a part of that argument back, where it
   * would look like a fake, so only `#ownParts` are examined for the rest of the run.
   */
  #knowsAllSent = true;
  readonly #stoppedAt = new Set<string>();

  get all(): UnwrappedFake[] {
    return [...this.#found.values()];
  }

  /** The methods with a value that was not searched, because their budget was used up. */
  get stoppedAt(): string[] {
    return [...this.#stoppedAt];
  }

  /** A replica may wrap a fake after it has received it. */
  onWrapped(fake: object, service: object): void {
    this.#found.delete(fake);
    this.#wrapped.add(fake);
    this.#ignored.add(service);
    if (isOpaque(fake)) return;
    for (const [, member] of publicMembersOf(fake)) if (isObject(member)) this.#ownParts.add(member);
  }

  /** What a replica sends is no fake, even if a service hands it back. Any item of a batch may come back alone. */
  onSent(value: unknown, method: string): void {
    if (!isObject(value) || !this.#knowsAllSent) return;
    const membersMax = FREE_MEMBERS + this.#sentBudgets.leftFor(method);
    const parts = new Set([value]);
    let inspected = 0;
    for (const object of parts) {
      this.#ignored.add(object);
      if (isOpaque(object)) continue;
      const members = sentMembersOf(object);
      inspected += members.length;
      if (inspected > membersMax) {
        this.#knowsAllSent = false;
        this.#stoppedAt.add(method);
        return;
      }
      for (const member of members) if (isObject(member)) parts.add(member);
    }
    this.#sentBudgets.charge(method, inspected);
  }

  /** `source` is the member or the method that the value comes from, such as "pool.connect". */
  onReceived(value: unknown, source: string, way: Way): void {
    if (!isObject(value)) return;
    if (this.#receivedBudgets.leftFor(source) <= 0) {
      this.#stoppedAt.add(source);
      return;
    }
    const parts: Part[] = [{ object: value, keys: [] }];
    let inspected = 0;
    for (const { object, keys } of parts) {
      if (!this.#knowsAllSent && !this.#ownParts.has(object)) continue;
      if (this.#ignored.has(object) || isOpaque(object)) continue;
      const members = publicMembersOf(object);
      inspected += members.length;
      const method = asyncMethodAmong([...members, ...inheritedMembersOf(object)]);
      if (method !== undefined) {
        this.#found.set(object, { source, method, line: lineToWrite(source, keys, way) });
        continue;
      }
      for (const [key, member] of members) {
        // A row or a cursor may refer to the fake that has made it.
        if (isObject(member) && !this.#wrapped.has(member) && parts.length < RECEIVED_PARTS_MAX)
          parts.push({ object: member, keys: [...keys, key] });
      }
    }
    this.#receivedBudgets.charge(source, inspected);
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

const inheritedMembersOf = (object: object): Member[] =>
  prototypesOf(object)
    .filter((prototype) => !isBuiltIn(prototype))
    .flatMap((prototype) => publicMembersOf(prototype));

/** An async generator does not count, because a service would turn its iterator into a promise. */
const asyncMethodAmong = (members: readonly Member[]): string | undefined =>
  members
    .filter(([key]) => !BODY_READERS.includes(key))
    .find(([, member]) => types.isAsyncFunction(member) && !types.isGeneratorFunction(member))?.[0];

/** A name that begins with an underscore counts as private. */
function publicMembersOf(object: object): Member[] {
  const keys = Array.isArray(object)
    ? Array.from({ length: Math.min(object.length, RECEIVED_PARTS_MAX) }, (_, index) => String(index))
    : Object.getOwnPropertyNames(object);
  return keys.filter((key) => !key.startsWith("_")).map((key) => [key, ownValueOf(object, key)]);
}

/**
 * Returns the members to search. For an array, these are its objects, up to the first long run of primitives. An object
 * after that run is not known to have been sent, so it can cause a false warning if a service hands it back.
 */
function sentMembersOf(object: object): unknown[] {
  if (!Array.isArray(object)) return publicMembersOf(object).map(([, member]) => member);
  const objects: object[] = [];
  let primitivesInRow = 0;
  for (let index = 0; index < object.length && primitivesInRow < PRIMITIVES_IN_ROW_MAX; index++) {
    const item = ownValueOf(object, index);
    if (isObject(item)) objects.push(item);
    primitivesInRow = isObject(item) ? 0 : primitivesInRow + 1;
  }
  return objects;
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
