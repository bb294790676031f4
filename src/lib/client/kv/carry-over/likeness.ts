/** What a JSON value is compared by to tell whether it is a copy of another: its `id`, its texts and its content. */
import { isRecord } from "../../../errors.ts";
import type { Origin } from "./origins.ts";

const ID_NAME = /^id$|_id$|[a-z]I[dD]$/;

export const isContainer = (value: unknown): value is object => typeof value === "object" && value !== null;

/** A schema may convert an id between a number and a string. */
export function idFieldOf(value: unknown): string | undefined {
  const id = isContainer(value) ? Reflect.get(value, "id") : undefined;
  return typeof id === "string" || typeof id === "number" ? String(id) : undefined;
}

/** Whether both have an `id`, and that of `value` is neither the stored one nor what the schema has made of it. */
export function hasOtherId(value: unknown, { stored, seen }: Origin): boolean {
  const id = idFieldOf(value);
  return id !== undefined && idFieldOf(stored) !== undefined && id !== idFieldOf(stored) && id !== idFieldOf(seen);
}

/** A number that refers to something, such as a `userId`, counts as a text. */
const isText = (name: string, value: unknown): boolean =>
  typeof value === "string" || (typeof value === "number" && ID_NAME.test(name));

const withSortedFields = (value: unknown): unknown =>
  isRecord(value) ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value;

export const withoutId = (value: unknown): unknown => (isRecord(value) ? { ...value, id: undefined } : value);

export const fieldNamesOf = (value: unknown): string[] =>
  Object.entries(Object(value)).flatMap(([name, field]) => (field === undefined ? [] : name));

export const contentOf = (value: unknown): string | undefined =>
  isContainer(value) ? JSON.stringify(value, (_, part) => withSortedFields(part)) : JSON.stringify(value);

/** Returns all the texts in a value as one, or undefined if it has none. */
export function allTextsOf(value: unknown): string | undefined {
  if (!isContainer(value)) return undefined;
  let hasText = false;
  const texts = JSON.stringify(value, (name, part) => {
    if (!isText(name, part)) return isContainer(part) ? withSortedFields(part) : undefined;
    hasText = true;
    return part;
  });
  return hasText ? texts : undefined;
}

/** What an object looks like apart from its `id`: its texts, or its content if it has none. */
export const lookOf = (value: unknown): string | undefined =>
  allTextsOf(withoutId(value)) ?? contentOf(withoutId(value));

/** Returns each text field of an object but its `id`, with the field's name. */
export const textFieldsOf = (value: unknown): string[] =>
  Object.entries(Object(value)).flatMap((field) =>
    field[0] !== "id" && isText(...field) ? JSON.stringify(field) : [],
  );
