/**
 * Says what the output shows of a list that the schema may have reordered or filtered, where a position proves nothing.
 * A stored field is shown if the output has its item unchanged, or if every item of the output has that field.
 */
import { DEPTH_MAX } from "../../../store/machine/json.ts";
import { isContainer } from "./outputs.ts";

/**
 * Returns the positions of the stored items that `output` does not have unchanged, in any place. A field is compared
 * only if some stored item has its name at its depth, so a new default changes no item.
 */
export function missingItems(stored: readonly unknown[], output: readonly unknown[]): number[] {
  const storedNames = namesIn(stored, new Set(), 0);
  const counts = new Map<string, number>();
  const count = (item: unknown, change: number): number => {
    const text = comparableText(item, storedNames, 1);
    const sum = (counts.get(text) ?? 0) + change;
    counts.set(text, sum);
    return sum;
  };
  for (const item of output) count(item, 1);
  return stored.flatMap((item, at) => (count(item, -1) < 0 ? at : []));
}

/** Adds each name in `value` to `names`, with its depth. */
function namesIn(value: unknown, names: Set<string>, depth: number): Set<string> {
  if (!isContainer(value) || depth > DEPTH_MAX) return names;
  for (const [name, part] of Object.entries(value)) namesIn(part, names.add(`${depth}/${name}`), depth + 1);
  return names;
}

function comparableText(value: unknown, storedNames: ReadonlySet<string>, depth: number): string {
  if (typeof value === "string" || value instanceof Date) return JSON.stringify(value);
  if (!isContainer(value)) return String(value);
  const names = Object.keys(value).filter((name) => storedNames.has(`${depth}/${name}`));
  return `{${names.sort().map((name) => JSON.stringify(name) + comparableText(value[name], storedNames, depth + 1))}}`;
}

/** The parts of the output that a stored part may have become. A list stands for its items. */
export class Candidates {
  readonly #parts: readonly unknown[];
  readonly #fields = new Map<string, Candidates | undefined>();

  constructor(parts: readonly unknown[]) {
    this.#parts = parts.flat(DEPTH_MAX);
  }

  /** Returns the candidates for the field `name`, or undefined unless each part has that field. */
  field(name: string): Candidates | undefined {
    if (this.#fields.has(name)) return this.#fields.get(name);
    const parts = this.#parts;
    const isShown = parts.length > 0 && parts.every((part) => isContainer(part) && Object.hasOwn(part, name));
    const inside = isShown ? new Candidates(parts.map((part) => Object(part)[name])) : undefined;
    this.#fields.set(name, inside);
    return inside;
  }
}
