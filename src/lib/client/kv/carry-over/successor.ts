/**
 * Writes what an update's function has returned, together with the stored fields and digits that it could not see. An
 * object gets the stripped fields of the object that it is, or else of the object that was in its place. `items.ts`
 * decides which that is in an array.
 */
import { isRecord } from "../../../errors.ts";
import { matchItems, resembles } from "./items.ts";
import { StoredNumbers } from "./numbers.ts";
import type { Origin, Origins } from "./origins.ts";

/** Returns a JSON text that has the stripped fields of the given kinds. */
type Draft = (kinds: ReadonlySet<string>) => string;

export interface StoredField {
  readonly holder: unknown;
  readonly name: string;
}

export class Successor {
  /** The kinds of stripped fields. Fields of one name in objects of one shape are of one kind. */
  readonly kinds = new Set<string>();
  readonly textWith: Draft;
  readonly #origins: Origins;
  readonly #numbers: StoredNumbers;
  /** The stored objects that have a successor. */
  readonly #continued = new Set<unknown>();
  /** The objects that have no origin. */
  readonly #added: Readonly<Record<string, unknown>>[] = [];
  readonly #doubtful: (readonly Origin[])[] = [];

  /** `next` must be JSON. */
  constructor(origins: Origins, root: Origin, next: unknown) {
    this.#origins = origins;
    this.#numbers = new StoredNumbers(root.source);
    this.textWith = this.#draft(next, root);
  }

  get mayLoseDigits(): boolean {
    return this.#numbers.mayLoseDigits;
  }

  /** Returns the stripped fields of the objects that the function may have copied, and whose copy is not known. */
  fieldsInDoubt(): StoredField[] {
    const moved = [...this.#origins.incomplete.values()].filter(
      (origin) => !this.#continued.has(origin.stored) && this.#added.some((value) => resembles(value, origin)),
    );
    return [...this.#doubtful.flat(), ...moved].flatMap(strippedFieldsIn);
  }

  #draft(next: unknown, inPlace: Origin | undefined): Draft {
    if (!Array.isArray(next) && !isRecord(next)) {
      const isNumber = typeof inPlace?.stored === "number";
      const text = isNumber ? this.#numbers.inPlaceOf(inPlace.source, next) : this.#numbers.elsewhere(next);
      return () => text;
    }
    let origin = this.#origins.byOutput.get(next) ?? inPlace;
    if (origin !== undefined && hasOtherShape(origin, next)) origin = this.#origins.traceByNames(origin, next);
    return Array.isArray(next) ? this.#draftArray(next, origin) : this.#draftObject(next, origin);
  }

  #draftArray(next: readonly unknown[], origin: Origin | undefined): Draft {
    const sameObjects = next.map((item) => this.#origins.byOutput.get(item));
    const { origins, doubtful } = origin?.needsCare
      ? matchItems(origin.items, next, sameObjects)
      : { origins: sameObjects, doubtful: [] };
    this.#doubtful.push(doubtful);
    if (origin !== undefined && next.some((_, at) => origins[at] === undefined)) this.#doubtful.push(origin.untraced);
    const items = next.map((item, at) => this.#draft(item, origins[at]));
    return (kinds) => `[${items.map((item) => item(kinds)).join(",")}]`;
  }

  #draftObject(next: Readonly<Record<string, unknown>>, origin: Origin | undefined): Draft {
    if (origin === undefined) this.#added.push(next);
    else this.#continued.add(origin.stored);
    const own = Object.entries(next)
      .filter(([, value]) => value !== undefined)
      .map(([name, value]) => ({ name, draft: this.#draft(value, origin?.fields.get(name)) }));
    const missing = origin?.stripped.filter((name) => !Object.hasOwn(next, name)) ?? [];
    const shape = missing.length === 0 ? "" : Object.keys(next).slice(0, SHAPE_NAMES_MAX).join();
    const kept = missing.map((name) => ({ name, kind: `${name}/${shape}`, source: origin?.fields.get(name)?.source }));
    for (const { kind } of kept) this.kinds.add(kind);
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
  const stripped = new Set(items.flatMap(({ origin }) => origin.stripped));
  return (
    items.some(({ origin }) => origin.isHidden) ||
    next.some((item) => isRecord(item) && Object.keys(item).some((name) => stripped.has(name)))
  );
}

const strippedFieldsIn = ({ stored, stripped, fields, items, untraced }: Origin): StoredField[] => [
  ...stripped.map((name) => ({ holder: stored, name })),
  ...[...fields.values(), ...items.map(({ origin }) => origin), ...untraced].flatMap(strippedFieldsIn),
];
