/**
 * Finds the stored objects whose stripped fields an update might lose, or give to another object. It compares the whole
 * value, because a function can copy an object to any place. Each comparison is a lookup, so the cost is linear.
 */
import { allTextsOf, contentOf, fieldNamesOf, idFieldOf, lookOf, textFieldsOf, withoutId } from "./likeness.ts";
import type { Origin } from "./origins.ts";

/** An object of the successor that counts as a copy of `origin` because of its place, its `id` or its texts. */
export interface PresumedCopy {
  readonly value: object;
  readonly origin: Origin;
}

/** A stored object without a successor, or a new object without an origin. */
export interface Unmatched {
  readonly value: unknown;
  /** False inside another unmatched object. */
  readonly isOutermost: boolean;
  /**
   * Whether something shows that one object has gone and another has come: an `id`, a key of a dictionary, or the end
   * of a shifted list. It holds for the objects inside too.
   */
  readonly isDistinct: boolean;
}

export interface Removed extends Unmatched {
  readonly origin: Origin;
  readonly isShiftedOut: boolean;
}

export interface Changes {
  /** All stored objects that the function has received. */
  readonly stored: readonly Origin[];
  readonly copies: readonly PresumedCopy[];
  readonly removed: readonly Removed[];
  readonly added: readonly Unmatched[];
}

/** The stored object that has a text field, or null if several have it. */
type Owners = ReadonlyMap<string, Origin | null>;

export function objectsInDoubt(changes: Changes): Origin[] {
  // A single copy has no other object to be mistaken for.
  if (changes.removed.length === 0 && changes.copies.length < 2) return [];
  const owners = new Map<string, Origin | null>();
  for (const origin of changes.stored)
    for (const field of textFieldsOf(origin.seen)) owners.set(field, owners.has(field) ? null : origin);
  return [...mistakable(changes, owners), ...possiblyCopied(changes, owners)];
}

const shapeOf = (value: unknown): string => JSON.stringify(fieldNamesOf(value).sort());

/** Finds each copy that looks like another stored object which has changed or gone, as after a swap or renumbering. */
function mistakable({ copies, removed, added }: Changes, owners: Owners): Origin[] {
  const changed = copies.filter(({ value, origin }) => lookOf(value) !== lookOf(origin.seen));
  const rivals = new Set([...changed, ...removed].map(({ origin }) => origin));
  const byLook = new Map([...rivals].map((origin) => [lookOf(origin.seen), origin]));
  const rivalOf = ({ value, origin }: PresumedCopy): Origin | undefined => {
    const suggested = textFieldsOf(value).flatMap((field) => owners.get(field) ?? []);
    const byText = suggested.includes(origin) ? undefined : suggested.find((owner) => rivals.has(owner));
    return byLook.get(lookOf(value)) ?? byText;
  };
  const judged = changed.map((copy) => ({ ...copy, rival: rivalOf(copy) }));
  // Numbers often agree by chance, as when all counts rise by one. Swapping or renumbering gives no object new numbers.
  const recounted = new Set(judged.filter(({ rival }) => rival === undefined).map(({ value }) => shapeOf(value)));
  for (const { value } of added) recounted.delete(shapeOf(value));
  return judged.flatMap(({ value, origin, rival }) => {
    const isChance = allTextsOf(withoutId(value)) === undefined && recounted.has(shapeOf(value));
    return rival === undefined || isChance ? [] : [origin, rival];
  });
}

/** Finds each removed object of which a new object may be a changed copy. */
function possiblyCopied({ removed, added }: Changes, owners: Owners): Origin[] {
  if (removed.length === 0 || added.length === 0) return [];
  const setOf = <Key>(objects: readonly Unmatched[], keysOf: (value: unknown) => Key | Key[]): Set<Key> =>
    new Set(objects.flatMap(({ value }) => keysOf(value)));
  const names = setOf(added, fieldNamesOf);
  const indistinctNames = setOf(
    added.filter(({ isDistinct }) => !isDistinct),
    fieldNamesOf,
  );
  const ids = setOf(added, idFieldOf);
  const outermostIds = setOf(
    added.filter(({ isOutermost }) => isOutermost),
    idFieldOf,
  );
  const contents = setOf(added, (value) => contentOf(withoutId(value)));
  const looks = setOf(added, lookOf);
  // An object with other fields, such as a log entry about the removal, is no copy.
  const removedNames = setOf(removed, fieldNamesOf);
  const parts = added.filter(({ value }) => fieldNamesOf(value).every((name) => removedNames.has(name)));
  const textsOfParts = setOf(parts, textFieldsOf);
  const texts = setOf(added, textFieldsOf);

  const mayHaveCopy = ({ value, origin, isOutermost, isDistinct, isShiftedOut }: Removed): boolean => {
    const own = fieldNamesOf(value);
    const fits = (among: ReadonlySet<string>): boolean => own.length > 0 && own.every((name) => among.has(name));
    if (fits(isDistinct ? indistinctNames : names)) return true;
    const ownIds = [idFieldOf(value), idFieldOf(origin.stored)].filter((id) => id !== undefined);
    const hasId = ownIds.some((id) => (isOutermost ? ids : outermostIds).has(id));
    if (hasId) return fits(names) || textFieldsOf(value).some((field) => texts.has(field));
    if (!isOutermost) return false;
    if (ownIds.length > 0) return !isShiftedOut && own.length > 1 && contents.has(contentOf(withoutId(value)));
    if (!isShiftedOut && own.length > 0 && looks.has(lookOf(value))) return true;
    const newTexts = fits(names) ? texts : textsOfParts;
    return textFieldsOf(value).some((field) => owners.get(field) === origin && newTexts.has(field));
  };
  return removed.filter(mayHaveCopy).map(({ origin }) => origin);
}
