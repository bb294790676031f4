/**
 * Finds the lists whose items a schema may have moved. Their unknown fields cannot be assigned by position.
 *
 * A list is in order if the schema has only stripped fields from it. If the schema has converted its items, it is
 * asked about the value with that list rotated, and the list is in order if its output is rotated in the same way.
 */
import { DEPTH_MAX, isPlain } from "../../../store/machine/json.ts";
import { agrees, isContainer, type OutputOf } from "./outputs.ts";

type Path = readonly string[];

const partAt = (value: unknown, path: Path): unknown =>
  path.reduce((part, name) => (part instanceof Map ? part.get(name) : Object(part)[name]), value);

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
  let paths = convertedLists(stored, output, []);
  while (paths.length > 0) {
    const lists = new Set(paths.map((path) => partAt(stored, path)));
    const variant = JSON.stringify(stored, (_, part) => (lists.has(part) ? rotated(part) : part));
    const tried = await outputOf(variant).catch(() => undefined);
    const again = await outputOf(text);
    paths = paths.flatMap((path) => {
      const list = partAt(stored, path);
      const items = partAt(output, path);
      if (agrees(partAt(tried, path), rotated(items), rotated(partAt(again, path))))
        return convertedListsInside(Object(list), items, path);
      moved.add(list);
      return [];
    });
  }
  return moved;
}

/** Returns the paths of the outermost lists of several objects in which the schema has done more than strip fields. */
function convertedLists(stored: unknown, output: unknown, path: Path): Path[] {
  if (!isContainer(stored) || !isContainer(output) || path.length > DEPTH_MAX) return [];
  if (!Array.isArray(stored) || stored.filter(isContainer).length < 2)
    return convertedListsInside(stored, output, path);
  return isOnlyStripped(stored, output, path.length) ? [] : [path];
}

const convertedListsInside = (stored: object, output: unknown, path: Path): Path[] =>
  Object.entries(stored).flatMap(([name, part]) => convertedLists(part, partAt(output, [name]), [...path, name]));

function isOnlyStripped(stored: unknown, output: unknown, depth: number): boolean {
  if (!isContainer(stored) || !isContainer(output) || depth > DEPTH_MAX) return stored === output;
  if (!Array.isArray(output) && !isPlain(output)) return false;
  return Object.keys(output).every((name) => isOnlyStripped(stored[name], output[name], depth + 1));
}
