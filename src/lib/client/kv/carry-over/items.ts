/**
 * Recognises the items of an array in what an update's function has made of it. A position says nothing, because items
 * move. So a copy is recognised by its `id`, or else by its texts, or else by being unchanged.
 */
import { isRecord } from "../../../errors.ts";
import type { Item, Origin } from "./origins.ts";

export interface ItemMatching {
  /** The origin of each item of the successor, if it has one. */
  readonly origins: readonly (Origin | undefined)[];
  /** The stored items whose stripped fields may be lost, or may go to the wrong item. */
  readonly doubtful: readonly Origin[];
}

interface Group {
  readonly items: Item[];
  /** Positions in the successor. */
  readonly positions: number[];
}

const ID_NAME = /^id$|_id$|[a-z]I[dD]$/;

/** `sameObjects` has the origins of the items that the function has returned as it received them. */
export function matchItems(
  items: readonly Item[],
  next: readonly unknown[],
  sameObjects: readonly (Origin | undefined)[],
): ItemMatching {
  const origins = [...sameObjects];
  const groupsBy = (keyOf: (value: unknown) => string | undefined): Group[] => {
    const groups = new Map<string | undefined, Group>();
    const groupOf = (value: unknown): Group => {
      const key = keyOf(value);
      const group = groups.get(key) ?? { items: [], positions: [] };
      if (key !== undefined) groups.set(key, group);
      return group;
    };
    const taken = new Set(origins.map((origin) => origin?.stored).filter(isObject));
    for (const item of items) if (!taken.has(item.origin.stored as object)) groupOf(item.seen).items.push(item);
    for (const [at, value] of next.entries()) if (origins[at] === undefined) groupOf(value).positions.push(at);
    return [...groups.values()];
  };
  const pair = (group: Group): Origin[] =>
    group.positions.slice(0, group.items.length).flatMap((at, nth) => {
      origins[at] = group.items[nth]?.origin;
      return origins[at] ?? [];
    });

  for (const group of groupsBy(identityOf)) if (group.items.length === 1 && group.positions.length === 1) pair(group);
  const equalGroups = groupsBy(contentOf);
  const unchanged = equalGroups.filter((group) => !isAmbiguous(group)).flatMap(pair);
  const taken = new Set(origins.map((origin) => origin?.source));
  const added = next.filter((value, at) => origins[at] === undefined && isObject(value));
  const changed = items.filter(
    ({ origin, seen }) => !taken.has(origin.source) && added.some((value) => mayBeCopy(value, seen)),
  );
  // Where items have changed, one of them may have come to look like another.
  return { origins, doubtful: changed.length === 0 ? [] : [...changed.map(({ origin }) => origin), ...unchanged] };
}

/** Whether `value`, which is in another place, looks like a copy of the stored object `stored`. */
export function resembles(value: Readonly<Record<string, unknown>>, { stored, fields, stripped }: Origin): boolean {
  if (idOf(value) !== undefined && idOf(stored) !== undefined) return idOf(value) === idOf(stored);
  const shown = [...fields].filter(([name]) => !stripped.includes(name));
  const texts = shown.filter(([name, field]) => isIdentifying(name, field.stored));
  const isEqual = ([name, field]: [string, Origin]): boolean => isObject(field.stored) || value[name] === field.stored;
  if (shown.length === 0 || !shown.every(([name]) => Object.hasOwn(value, name))) return false;
  return texts.length > 0 ? texts.some(isEqual) : shown.every(isEqual);
}

/** Some of several items that look alike are gone, and they differ in what the function could not see. */
const isAmbiguous = ({ items, positions }: Group): boolean =>
  positions.length < items.length && items.some(({ origin }) => origin.source.text !== items[0]?.origin.source.text);

/** An item with another `id` is another item, unless nothing else has changed. */
function mayBeCopy(value: unknown, seen: unknown): boolean {
  if (idOf(value) === undefined || idOf(seen) === undefined || idOf(value) === idOf(seen)) return true;
  const others = Object.keys(Object(seen)).filter((name) => name !== "id");
  return others.length > 0 && others.every((name) => contentOf(Object(value)[name]) === contentOf(Object(seen)[name]));
}

const isObject = (value: unknown): value is object => typeof value === "object" && value !== null;

const idOf = (value: unknown): unknown => {
  const id = isObject(value) ? Reflect.get(value, "id") : undefined;
  return typeof id === "string" || typeof id === "number" ? id : undefined;
};

const isIdentifying = (name: string, value: unknown): boolean =>
  typeof value === "string" || (typeof value === "number" && ID_NAME.test(name));

const withSortedFields = (value: unknown): unknown =>
  isRecord(value) ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value;

const contentOf = (value: unknown): string | undefined => JSON.stringify(value, (_, part) => withSortedFields(part));

function identityOf(value: unknown): string | undefined {
  if (!isObject(value)) return undefined;
  if (idOf(value) !== undefined) return JSON.stringify(idOf(value));
  let hasText = false;
  const identity = JSON.stringify(value, (name, part) => {
    if (!isIdentifying(name, part)) return isObject(part) ? withSortedFields(part) : undefined;
    hasText = true;
    return part;
  });
  return hasText ? identity : undefined;
}
