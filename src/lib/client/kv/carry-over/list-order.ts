/**
 * Finds the lists whose items a schema may have moved. Their unknown fields cannot be assigned by position.
 *
 * A list counts as moved unless its order is shown. The output shows it if the schema has only stripped fields, or has
 * left the ids of the items in their places. Otherwise the schema is asked about the value with that list rotated, and
 * its output must be rotated in the same way.
 */
import { DEPTH_MAX, isPlain } from "../../../store/machine/json.ts";
import { agrees, isContainer, type OutputOf, partIn } from "./outputs.ts";

type Path = readonly string[];

const partAt = (value: unknown, path: Path): unknown => path.reduce(partIn, value);

/** A pair only loses its first item. Rotating it would reverse it, which a schema that reverses lists would follow. */
const rotated = (list: unknown): unknown =>
  Array.isArray(list) ? [...list.slice(1), ...(list.length > 2 ? [list[0]] : [])] : list;

/** Returns parts of `stored`, which is the parsed `text`. The schema is asked once for each level of nested lists. */
export async function movedLists(
  text: string,
  stored: unknown,
  output: unknown,
  outputOf: OutputOf,
): Promise<ReadonlySet<unknown>> {
  const moved = new Set<unknown>();
  let paths = listsInDoubt(stored, output, []);
  while (paths.length > 0) {
    const lists = new Set(paths.map((path) => partAt(stored, path)));
    const variant = JSON.stringify(stored, (_, part) => (lists.has(part) ? rotated(part) : part));
    const tried = await outputOf(variant).catch(() => undefined);
    const again = await outputOf(text);
    paths = paths.flatMap((path) => {
      const list = partAt(stored, path);
      const items = partAt(output, path);
      if (agrees(partAt(tried, path), rotated(items), rotated(partAt(again, path))))
        return listsInDoubtInside(Object(list), items, path);
      moved.add(list);
      return [];
    });
  }
  return moved;
}

/** Returns the paths of the outermost lists whose order the output does not show. */
function listsInDoubt(stored: unknown, output: unknown, path: Path): Path[] {
  if (!isContainer(stored) || !isContainer(output) || path.length > DEPTH_MAX) return [];
  if (!Array.isArray(stored)) return listsInDoubtInside(stored, output, path);
  if (!stored.some(isContainer) || isOnlyStripped(stored, output, path.length)) return [];
  return keepsPlaces(stored, output) ? listsInDoubtInside(stored, output, path) : [path];
}

/**
 * Whether the items have an *id*, which is a field that differs in each item and has not changed, and no field has
 * passed from one item to another. A schema that sorts and numbers its items fails the second test. A single object
 * needs no id if the other items have not changed.
 */
function keepsPlaces(stored: readonly unknown[], output: object): boolean {
  const itemAt = (at: number): unknown => Reflect.get(output, at);
  if (stored.filter(isContainer).length === 1)
    return stored.every((item, at) => isContainer(item) || item === itemAt(at));
  let hasId = false;
  for (const name of Object.keys(Object(stored[0]))) {
    const before = stored.map((item) => Object(item)[name]);
    const values = new Set(before);
    const changed = before.flatMap((value, at) => {
      const after = Object(itemAt(at))[name];
      return after === value ? [] : [after];
    });
    if (changed.some((after) => after !== undefined && values.has(after))) return false;
    hasId ||= changed.length === 0 && values.size === stored.length;
  }
  return hasId;
}

const listsInDoubtInside = (stored: object, output: unknown, path: Path): Path[] =>
  Object.entries(stored).flatMap(([name, part]) => listsInDoubt(part, partAt(output, [name]), [...path, name]));

function isOnlyStripped(stored: unknown, output: unknown, depth: number): boolean {
  if (!isContainer(stored) || !isContainer(output) || depth > DEPTH_MAX) return stored === output;
  if (!Array.isArray(output) && !isPlain(output)) return false;
  return Object.keys(output).every((name) => isOnlyStripped(stored[name], output[name], depth + 1));
}
