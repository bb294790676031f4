/**
 * Relates a stored value to what its schema has made of it. The *origin* of a part of the schema's output is the stored
 * part from which it came, with the fields that the schema has stripped.
 */
import { isRecord } from "../../../errors.ts";
import { DEPTH_MAX } from "../../../store/machine/json.ts";
import { type JsonSource, partOf } from "./source.ts";

export interface Origin {
  readonly stored: unknown;
  readonly source: JsonSource;
  /** A copy of the part as the function received it, without what is not JSON. */
  readonly seen: unknown;
  /** True for an object or an array that the schema has stripped, or converted to another type. */
  readonly isHidden: boolean;
  /** All stored fields of an object. */
  readonly fields: ReadonlyMap<string, Origin>;
  readonly stripped: readonly string[];
  /** The items of an array, in the order of the output. */
  readonly items: readonly Origin[];
  /** The stored items of an array that the schema has changed beyond recognition. */
  readonly untraced: readonly Origin[];
  /** Whether writing the output back could change this part in a way that the function has not asked for. */
  readonly needsCare: boolean;
}

/** Finding the items that a schema has sorted takes quadratic time, so it ends after this many comparisons. */
const COMPARISONS_MAX = 1_000_000;

const NO_FIELDS = new Map<string, Origin>();
const NONE = [] as const;

type Parts = Partial<Omit<Origin, "stored" | "source" | "seen">>;

/** A value may have 100,000 origins. Spreading defaults into each is several times slower on Node.js 20. */
function originOf(stored: unknown, source: JsonSource, seen: unknown, parts: Parts): Origin {
  const { isHidden = false, needsCare = false, fields = NO_FIELDS, stripped = NONE } = parts;
  const { items = NONE, untraced = NONE } = parts;
  return { stored, source, seen, isHidden, fields, stripped, items, untraced, needsCare };
}

export class Origins {
  /** By the objects and arrays of the output. */
  readonly byOutput = new Map<unknown, Origin>();
  /** By the stored objects and arrays. A part that is traced again replaces its earlier origin. */
  readonly byStored = new Map<unknown, Origin>();

  /** `output` is read now, because the function may change it. */
  trace(stored: unknown, source: JsonSource, output: unknown, depth = 0): Origin {
    if (typeof stored !== "object" || stored === null || depth > DEPTH_MAX) {
      const needsCare = typeof stored === "number" && source.text !== String(stored);
      return originOf(stored, source, copyOf(output), { needsCare });
    }
    let origin: Origin;
    if (Array.isArray(stored) && Array.isArray(output)) origin = this.#traceArray(stored, source, output, depth);
    else if (isRecord(stored) && isRecord(output)) origin = this.#traceObject(stored, source, output, depth);
    else if (isRecord(stored) && output instanceof Map)
      origin = this.#traceObject(stored, source, Object.fromEntries(output), depth);
    else return originOf(stored, source, copyOf(output), { isHidden: true, needsCare: true });
    this.byOutput.set(output, origin);
    this.byStored.set(stored, origin);
    return origin;
  }

  /**
   * Traces a part whose output has another shape than its input. The output then says nothing about what the schema
   * knows, so each stored field counts as stripped unless its name occurs in `next`.
   */
  traceByNames({ stored, source }: Origin, next: unknown): Origin {
    const names = new Set<string>();
    JSON.stringify(next, (name, value) => names.add(name) && value);
    const shown = JSON.stringify(stored, function (this: unknown, name, value) {
      return Array.isArray(this) || names.has(name) ? value : undefined;
    });
    return this.trace(stored, source, JSON.parse(shown));
  }

  #traceObject(stored: Fields, source: JsonSource, output: Fields, depth: number): Origin {
    const fields = new Map<string, Origin>();
    const stripped: string[] = [];
    for (const [name, value] of Object.entries(stored)) {
      const isShown = Object.hasOwn(output, name);
      if (!isShown) stripped.push(name);
      fields.set(name, this.trace(value, partOf(source, name), isShown ? output[name] : undefined, depth + 1));
    }
    const needsCare = stripped.length > 0 || [...fields.values()].some((field) => field.needsCare);
    const seen = Object.fromEntries(
      Object.entries(output).map(([name, value]) => [name, fields.get(name)?.seen ?? copyOf(value)]),
    );
    return originOf(stored, source, seen, { fields, stripped, needsCare });
  }

  #traceArray(stored: readonly unknown[], source: JsonSource, output: readonly unknown[], depth: number): Origin {
    const positions = storedPositions(stored, output);
    const origins = positions.map((from, at) =>
      from === undefined ? undefined : this.trace(stored[from], partOf(source, from), output[at], depth + 1),
    );
    const items = origins.filter((origin) => origin !== undefined);
    // Any of the remaining items may have become the unrecognised one. No object of the output gets their fields.
    const model = positions.indexOf(undefined);
    const traced = new Set(positions);
    const untraced = stored.flatMap((item, from) =>
      model < 0 || traced.has(from) ? [] : new Origins().trace(item, partOf(source, from), output[model], depth + 1),
    );
    const needsCare = [...items, ...untraced].some((origin) => origin.needsCare);
    const seen = origins.map((origin, at) => origin?.seen ?? copyOf(output[at]));
    return originOf(stored, source, seen, { items, untraced, needsCare });
  }
}

type Fields = Readonly<Record<string, unknown>>;

/** A quick test that spares most updates the tracing. It is true if `output` has each field that is stored. */
export function showsAll(stored: unknown, output: unknown, depth = 0): boolean {
  if (typeof stored !== "object" || stored === null || depth > DEPTH_MAX) return true;
  if (typeof output !== "object" || output === null) return false;
  if (output instanceof Map) return !Array.isArray(stored) && showsAll(stored, Object.fromEntries(output), depth);
  return Object.keys(stored).every(
    (name) => Object.hasOwn(output, name) && showsAll(Reflect.get(stored, name), Reflect.get(output, name), depth + 1),
  );
}

/** Returns for each item of the output where it is stored. A schema may sort, filter and convert the items. */
function storedPositions(stored: readonly unknown[], output: readonly unknown[]): (number | undefined)[] {
  const remaining = new Set(stored.keys());
  let comparisons = 0;
  const take = (item: unknown): number | undefined => {
    for (const from of remaining) {
      if (++comparisons > COMPARISONS_MAX) break;
      if (isSameItem(stored[from], item) && remaining.delete(from)) return from;
    }
    return undefined;
  };
  if (stored.length === output.length && stored.every((item, at) => isSameItem(item, output[at])))
    return [...remaining];
  const positions = output.map(take);
  const isLastPair = remaining.size === 1 && stored.length === output.length;
  return isLastPair ? positions.map((from) => from ?? [...remaining][0]) : positions;
}

const normalized = (text: string): string => text.trim().toLowerCase();

/** Whether the two agree in all plain values that the schema has neither stripped nor converted to another type. */
function isSameItem(stored: unknown, output: unknown, depth = 0): boolean {
  if (output === undefined) return depth > 0;
  if (stored === output || typeof stored !== typeof output || stored === null || output === null) return true;
  if (typeof stored === "string") return normalized(stored) === normalized(String(output));
  if (typeof stored !== "object") return false;
  const agrees = ([name, value]: [string, unknown]): boolean => isSameItem(value, Object(output)[name], depth + 1);
  return depth > DEPTH_MAX || Object.entries(stored).every(agrees);
}

function copyOf(output: unknown): unknown {
  if (output === undefined || typeof output === "string" || typeof output === "number") return output;
  try {
    return JSON.parse(JSON.stringify(output));
  } catch {
    return undefined;
  }
}
