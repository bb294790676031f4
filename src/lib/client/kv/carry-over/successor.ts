/**
 * Writes what an update's function has returned, together with the stored fields and digits that it could not see. An
 * object gets the stripped fields of the object that it is, or else of the object that was in its place, unless that
 * has another `id`. `items.ts` decides which that is in an array, and `doubts.ts` looks for evidence to the contrary.
 */
import { isRecord } from "../../../errors.ts";
import { objectsInDoubt, type PresumedCopy, type Removed, type Unmatched } from "./doubts.ts";
import { matchItems } from "./items.ts";
import { knownObjects } from "./known-objects.ts";
import { hasOtherId, idFieldOf, lookOf, textFieldsOf } from "./likeness.ts";
import { StoredNumbers } from "./numbers.ts";
import type { Origin, Origins } from "./origins.ts";

/** Returns a JSON text that has the stripped fields of the given kinds. */
type Draft = (kinds: ReadonlySet<string>) => string;

export interface StoredField {
  readonly holder: unknown;
  readonly name: string;
}

type Fields = Readonly<Record<string, unknown>>;

/** What holds for an object at some place if it turns out to be unmatched. */
type Place = Omit<Unmatched, "value">;

const OUTERMOST: Place = { isOutermost: true, isDistinct: false };
const DISTINCT: Place = { isOutermost: true, isDistinct: true };

export class Successor {
  /** The kinds of stripped fields, with their names. Fields of one name in objects of one shape are of one kind. */
  readonly kinds = new Map<string, string>();
  readonly textWith: Draft;
  readonly #origins: Origins;
  readonly #root: Origin;
  readonly #numbers: StoredNumbers;
  readonly #known: ReadonlyMap<unknown, Origin>;
  /** The stored objects and arrays whose successor is certain. */
  readonly #certain: ReadonlySet<unknown>;
  readonly #copies: PresumedCopy[] = [];
  readonly #added: Unmatched[] = [];
  /** The stored items of the lists that have shifted. */
  readonly #shifted = new Set<unknown>();
  /** The stored objects that have left a dictionary while others have entered it. */
  readonly #displaced = new Set<unknown>();
  /** The objects that have moved, and may have left a changed copy behind. */
  readonly #movedAndChanged = new Set<Origin>();
  readonly #doubtful: (readonly Origin[])[] = [];

  /** `next` must be JSON. */
  constructor(origins: Origins, root: Origin, next: unknown) {
    this.#origins = origins;
    this.#root = root;
    this.#numbers = new StoredNumbers(root.source);
    this.#known = knownObjects(origins, next);
    this.#certain = new Set(Array.from(this.#known.values(), ({ stored }) => stored));
    this.textWith = this.#draft(next, root, OUTERMOST);
  }

  get mayLoseDigits(): boolean {
    return this.#numbers.mayLoseDigits;
  }

  /** Returns the stripped fields that might be lost, or go to the wrong object. */
  fieldsInDoubt(): StoredField[] {
    const doubted = objectsInDoubt({ ...this.#storedObjects(), copies: this.#copies, added: this.#added });
    const parts = new Set([...this.#doubtful.flat(), ...doubted, ...this.#movedAndChanged]);
    const fields: StoredField[] = [];
    for (const part of parts) {
      if (this.#certain.has(part.stored) && !this.#movedAndChanged.has(part)) continue;
      for (const name of part.stripped) fields.push({ holder: part.stored, name });
      for (const inner of [...part.fields.values(), ...part.items, ...part.untraced]) parts.add(inner);
    }
    return fields;
  }

  #storedObjects(): { stored: Origin[]; removed: Removed[] } {
    const copied = new Set(this.#copies.map(({ origin }) => origin.stored));
    const stored: Origin[] = [];
    const removed: Removed[] = [];
    const visit = (part: Origin, place: Place): void => {
      const origin = this.#origins.byStored.get(part.stored);
      if (origin === undefined) return;
      let inner = place;
      if (isRecord(origin.stored)) {
        stored.push(origin);
        inner = OUTERMOST;
        if (!this.#certain.has(origin.stored) && !copied.has(origin.stored)) {
          const isShiftedOut = this.#shifted.has(origin.stored);
          const hasLeft = isShiftedOut || this.#displaced.has(origin.stored);
          const object = unmatched(origin.seen, hasLeft ? DISTINCT : place);
          removed.push({ ...object, origin, isShiftedOut });
          inner = inside(object);
        }
      } else if (this.#shifted.has(origin.stored)) inner = inside(DISTINCT);
      for (const each of [...origin.fields.values(), ...origin.items]) visit(each, inner);
    };
    visit(this.#root, OUTERMOST);
    return { stored, removed };
  }

  #draft(next: unknown, inPlace: Origin | undefined, place: Place): Draft {
    if (!Array.isArray(next) && !isRecord(next)) {
      const isNumber = typeof inPlace?.stored === "number";
      const text = isNumber ? this.#numbers.inPlaceOf(inPlace.source, next) : this.#numbers.elsewhere(next);
      return () => text;
    }
    let origin = this.#known.get(next) ?? inPlace;
    if (origin !== undefined && hasOtherShape(origin, next)) origin = this.#origins.traceByNames(origin, next);
    if (Array.isArray(next)) return this.#draftArray(next, origin, place);
    if (this.#known.has(next)) return this.#draftObject(next, origin, OUTERMOST);
    if (origin !== undefined && this.#isCopy(next, origin)) {
      this.#copies.push({ value: next, origin });
      return this.#draftObject(next, origin, OUTERMOST);
    }
    // A copy that was given another id cannot be told from a new object.
    if (origin !== undefined && hasOtherId(next, origin)) this.#doubtful.push([origin]);
    const object = unmatched(next, place);
    this.#added.push(object);
    return this.#draftObject(next, undefined, inside(object));
  }

  /** Whether `next` continues the object whose place it has. */
  #isCopy(next: Fields, origin: Origin): boolean {
    if (!isRecord(origin.stored) || hasOtherId(next, origin)) return false;
    if (!this.#certain.has(origin.stored) || idFieldOf(next) !== undefined) return true;
    // The object itself has moved, and has left either a copy or a new object behind.
    if (lookOf(next) === lookOf(origin.seen)) return true;
    const texts = new Set(textFieldsOf(origin.seen));
    if (texts.size === 0 || textFieldsOf(next).some((field) => texts.has(field))) this.#movedAndChanged.add(origin);
    return false;
  }

  #draftArray(next: readonly unknown[], origin: Origin | undefined, place: Place): Draft {
    const known = next.map((item) => this.#known.get(item));
    const { origins, doubtful, isShifted } = matchItems(origin?.items ?? [], next, known);
    this.#doubtful.push(doubtful);
    if (isShifted) for (const { stored } of origin?.items ?? []) this.#shifted.add(stored);
    if (origin !== undefined && origins.includes(undefined)) this.#doubtful.push(origin.untraced);
    const items = next.map((item, at) => this.#draft(item, origins[at], isShifted ? DISTINCT : place));
    return (kinds) => `[${items.map((item) => item(kinds)).join(",")}]`;
  }

  #draftObject(next: Fields, origin: Origin | undefined, place: Place): Draft {
    const entries = Object.entries(next).filter(([, value]) => value !== undefined);
    const isNewEntry = ([name, value]: [string, unknown]): boolean => isRecord(value) && !origin?.fields.has(name);
    const left = [...(origin?.fields ?? [])].filter(
      ([name, { stored, isHidden }]) => isRecord(stored) && !isHidden && !Object.hasOwn(next, name),
    );
    const hasTurnover = left.length > 0 && entries.some(isNewEntry);
    if (hasTurnover) for (const [, { stored }] of left) this.#displaced.add(stored);
    const own = entries.map(([name, value]) => ({
      name,
      draft: this.#draft(value, origin?.fields.get(name), hasTurnover && isNewEntry([name, value]) ? DISTINCT : place),
    }));
    const missing = origin?.stripped.filter((name) => !Object.hasOwn(next, name)) ?? [];
    const shape = missing.length === 0 ? "" : Object.keys(next).slice(0, SHAPE_NAMES_MAX).join();
    const kept = missing.map((name) => ({ name, kind: `${name}/${shape}`, source: origin?.fields.get(name)?.source }));
    for (const { kind, name } of kept) this.kinds.set(kind, name);
    return (kinds) => {
      const fields = [
        ...own.map(({ name, draft }) => [name, draft(kinds)]),
        ...kept.filter(({ kind }) => kinds.has(kind)).map(({ name, source }) => [name, source?.text]),
      ];
      return `{${fields.map(([name, text]) => `${JSON.stringify(name)}:${text}`).join(",")}}`;
    };
  }
}

/** The first names of an object stand for its shape, because a dictionary may have thousands. */
const SHAPE_NAMES_MAX = 8;

/** Whether the schema's output differs in shape from its input here, as when it renames the fields of items. */
function hasOtherShape({ isHidden, items }: Origin, next: unknown): boolean {
  if (isHidden || !Array.isArray(next)) return isHidden;
  const stripped = new Set(items.flatMap((item) => item.stripped));
  return (
    items.some((item) => item.isHidden) ||
    next.some((item) => isRecord(item) && Object.keys(item).some((name) => stripped.has(name)))
  );
}

const unmatched = (value: unknown, { isOutermost, isDistinct }: Place): Unmatched => ({
  value,
  isOutermost,
  isDistinct: isDistinct || idFieldOf(value) !== undefined,
});

const inside = ({ isDistinct }: Place): Place => ({ isOutermost: false, isDistinct });
