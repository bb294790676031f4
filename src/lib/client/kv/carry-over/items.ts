/**
 * Recognises the items of an array in what an update's function has made of it. A position says nothing, because items
 * move. So a copy is recognised by its `id`, or else by its texts, or else by being unchanged.
 */
import { allTextsOf, contentOf, hasOtherId, idFieldOf, isContainer } from "./likeness.ts";
import type { Origin } from "./origins.ts";

type Matches = readonly (Origin | undefined)[];

export interface ItemMatching {
  /** The origin of each item of the successor, if it has one. */
  readonly origins: Matches;
  /** The stored items whose stripped fields may be lost, or may go to the wrong item. */
  readonly doubtful: readonly Origin[];
  /** True if items have left at one end and others have come at the other, as in a list of limited length. */
  readonly isShifted: boolean;
}

interface Group {
  readonly items: Origin[];
  /** Positions in the successor. */
  readonly positions: number[];
}

/** `known` has the origins of the items that need no recognition. */
export function matchItems(items: readonly Origin[], next: readonly unknown[], known: Matches): ItemMatching {
  const isUnchanged = (item: Origin, at: number): boolean =>
    isContainer(next[at]) ? known[at] === item : next[at] === item.seen;
  // Most lists of a large value are as they were, and the search below is costly.
  if (items.length === next.length && items.every(isUnchanged))
    return { origins: items, doubtful: [], isShifted: false };
  const origins = [...known];
  const unmatched = (): Origin[] => {
    const taken = new Set(origins.map((origin) => origin?.source));
    return items.filter(({ source }) => !taken.has(source));
  };
  const groupsBy = (keyOf: (value: unknown) => string | undefined): Group[] => {
    const groups = new Map<string | undefined, Group>();
    const groupOf = (value: unknown): Group => {
      const key = keyOf(value);
      const group = groups.get(key) ?? { items: [], positions: [] };
      if (key !== undefined) groups.set(key, group);
      return group;
    };
    for (const item of unmatched()) groupOf(item.seen).items.push(item);
    for (const [at, value] of next.entries()) if (origins[at] === undefined) groupOf(value).positions.push(at);
    return [...groups.values()];
  };
  const pair = (group: Group): Origin[] =>
    group.positions.slice(0, group.items.length).flatMap((at, nth) => {
      origins[at] = group.items[nth];
      return origins[at] ?? [];
    });

  for (const group of groupsBy(idFieldOf).filter(isOneToOne)) pair(group);
  const certain = [...origins];
  const textsWithoutId = (value: unknown): string | undefined =>
    idFieldOf(value) === undefined ? allTextsOf(value) : undefined;
  for (const group of groupsBy(textsWithoutId).filter(isOneToOne)) pair(group);
  // The new item of a shifted list may have the texts of the one that has left, so only the others are matched.
  const stayed = certain.some(isContainer)
    ? certain
    : origins.map((origin, at) => (contentOf(origin?.seen) === contentOf(next[at]) ? origin : undefined));
  if (isShift(items, stayed)) return { origins: stayed, doubtful: [], isShifted: true };

  const equalGroups = groupsBy(contentOf);
  const unchanged = equalGroups.filter((group) => !isAmbiguous(group)).flatMap(pair);
  const added = next.filter((value, at) => origins[at] === undefined && isContainer(value));
  const addedById = new Map(added.map((value) => [idFieldOf(value), value]));
  const mayHaveCopy = (item: Origin): boolean =>
    addedById.has(undefined) || addedById.has(idFieldOf(item.seen)) || !hasOtherId(added[0], item);
  const changed = added.length === 0 ? [] : unmatched().filter(mayHaveCopy);
  // Where items have changed, one of them may have come to look like another.
  return { origins, doubtful: changed.length === 0 ? [] : [...changed, ...unchanged], isShifted: false };
}

const isOneToOne = ({ items, positions }: Group): boolean => items.length === 1 && positions.length === 1;

/** Some of several items that look alike are gone, and they differ in what the function could not see. */
const isAmbiguous = ({ items, positions }: Group): boolean =>
  positions.length < items.length && items.some(({ source }) => source.text !== items[0]?.source.text);

/** Whether the items that have stayed were at one end of the list and are at the other, with a new item beside them. */
function isShift(items: readonly Origin[], stayed: Matches): boolean {
  const count = stayed.filter(isContainer).length;
  if (count === 0 || count >= items.length || count === stayed.length) return false;
  const areSame = (before: Matches, after: Matches): boolean =>
    before.every((item, at) => item?.source === after[at]?.source);
  return areSame(items.slice(-count), stayed) || areSame(items.slice(0, count), stayed.slice(-count));
}
