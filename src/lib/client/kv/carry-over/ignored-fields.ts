/**
 * Tells the hidden fields that the schema ignores from those that it reads, by replacing their values with nonsense. A
 * schema that reads a field either refuses the nonsense or changes its output.
 *
 * The fields of one name at one depth are replaced together, so that a long list takes few questions. But a field
 * counts as read only on evidence of its own, because each of those objects may have another schema.
 */
import { issuePathsOf } from "../../values/json-value.ts";
import type { HiddenField } from "./origins.ts";
import { reachableFrom } from "./outputs.ts";

/** What the schema has made of a variant of the stored text. */
export interface SchemaAnswer {
  readonly hasSameOutput: boolean;
  readonly result: PromiseSettledResult<unknown>;
}

type Ask = (variant: string) => Promise<SchemaAnswer>;

/** Each field has nonsense of its own, by which it can be found in the output. */
const nonsenseFor = ({ source }: HiddenField): string => `[["graft-ts probe ${source.start}?"]]`;
const NONSENSE = /graft-ts probe (\d+)\?/g;

const groupOf = ({ name, objectPath }: HiddenField): string => `${objectPath.length}/${name}`;

export class IgnoredFields {
  readonly #text: string;
  readonly #ask: Ask;
  readonly #unaskedGroups = new Map<string, HiddenField[]>();
  readonly #isIgnored = new Map<HiddenField, boolean>();

  /** `fields` are those in the stored `text` that may be asked about. */
  constructor(text: string, fields: Iterable<HiddenField>, ask: Ask) {
    this.#text = text;
    this.#ask = ask;
    for (const field of [...new Set(fields)].sort((a, b) => a.source.start - b.source.start)) {
      const group = this.#unaskedGroups.get(groupOf(field)) ?? [];
      group.push(field);
      this.#unaskedGroups.set(groupOf(field), group);
    }
  }

  async has(field: HiddenField): Promise<boolean> {
    const group = this.#unaskedGroups.get(groupOf(field)) ?? [];
    this.#unaskedGroups.delete(groupOf(field));
    await this.#askAbout(group);
    if (!this.#isIgnored.has(field)) await this.#askAbout([field]);
    return this.#isIgnored.get(field) === true;
  }

  /** Leaves undecided the fields for which the answers have no evidence. */
  async #askAbout(fields: readonly HiddenField[]): Promise<void> {
    if (fields.length === 0) return;
    const { hasSameOutput, result } = await this.#ask(this.#withNonsense(fields));
    if (hasSameOutput || fields.length === 1) return this.#decide(fields, hasSameOutput);
    const found = result.status === "fulfilled" ? shownIn(result.value, fields) : refusedBy(result.reason, fields);
    if (found.size === fields.length) return this.#decide(fields, false);
    if (found.size === 0) return;
    // A schema may move objects before it checks them, so a path alone is no evidence.
    await this.#askAbout([...found]);
    await this.#askAbout(fields.filter((field) => !found.has(field)));
  }

  #decide(fields: readonly HiddenField[], isIgnored: boolean): void {
    for (const field of fields) this.#isIgnored.set(field, isIgnored);
  }

  /** `fields` are in the order of the text. */
  #withNonsense(fields: readonly HiddenField[]): string {
    let variant = "";
    let from = 0;
    for (const field of fields) {
      variant += this.#text.slice(from, field.source.start) + nonsenseFor(field);
      from = field.source.start + field.source.text.length;
    }
    return variant + this.#text.slice(from);
  }
}

function shownIn(output: unknown, fields: readonly HiddenField[]): ReadonlySet<HiddenField> {
  const texts = reachableFrom([output]).filter((part) => typeof part === "string");
  const starts = new Set(Array.from(texts.join().matchAll(NONSENSE), ([, start]) => Number(start)));
  return new Set(fields.filter(({ source }) => starts.has(source.start)));
}

/**
 * Returns all fields if as many objects have an issue, because the schema may have moved them. Otherwise it returns
 * those whose own paths have one. All fields have the same depth.
 */
function refusedBy(error: unknown, fields: readonly HiddenField[]): ReadonlySet<HiddenField> {
  const paths = issuePathsOf(error);
  const objectsAt = (depth = 0): ReadonlySet<string> =>
    new Set(paths.map((path) => JSON.stringify(path.slice(0, depth))));
  const inPlace = objectsAt(fields[0]?.objectPath.length);
  const shortest = paths.reduce((least, { length }) => Math.min(least, length), Number.POSITIVE_INFINITY);
  if (inPlace.size === fields.length || objectsAt(shortest - 1).size === fields.length) return new Set(fields);
  return new Set(fields.filter(({ objectPath }) => inPlace.has(JSON.stringify(objectPath))));
}
