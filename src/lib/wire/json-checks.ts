/**
 * Checks of parsed JSON, which compose into the check of a whole message. The compiler requires a shape to list
 * every field of its type.
 *
 * Nodes of two versions talk during an upgrade. Unknown fields are therefore allowed, and a field that the previous
 * release does not send must be `optional`.
 */
import { isRecord } from "../errors.ts";
import { isName } from "./names.ts";

export type Check<T> = (value: unknown) => value is T;

export type JsonShape<T> = { readonly [Key in keyof T]-?: Check<T[Key]> };

export const isText = (value: unknown): value is string => typeof value === "string";
export const isNumber = (value: unknown): value is number => Number.isFinite(value);
export const isFlag = (value: unknown): value is boolean => typeof value === "boolean";

/** A member of a set of names that later versions may extend. Code that reads it must expect an unknown name. */
export const isKnownOrLater = <T extends string>(value: unknown): value is T => isName(value);

export const oneOf =
  <const T extends string | boolean>(...allowed: readonly T[]): Check<T> =>
  (value): value is T =>
    allowed.some((one) => one === value);

export const orNull =
  <T>(check: Check<T>): Check<T | null> =>
  (value): value is T | null =>
    value === null || check(value);

export const optional =
  <T>(check: Check<T>): Check<T | undefined> =>
  (value): value is T | undefined =>
    value === undefined || check(value);

export const listOf =
  <T>(check: Check<T>, lengthMax = Number.POSITIVE_INFINITY): Check<readonly T[]> =>
  (value): value is readonly T[] =>
    Array.isArray(value) && value.length <= lengthMax && value.every((item) => check(item));

export const recordOf =
  <T>(check: Check<T>): Check<Readonly<Record<string, T>>> =>
  (value): value is Readonly<Record<string, T>> =>
    isRecord(value) && Object.values(value).every((item) => check(item));

export function shaped<T>(shape: JsonShape<T>): Check<T> {
  const fields: [string, Check<unknown>][] = Object.entries(shape);
  return (value): value is T => isRecord(value) && fields.every(([key, check]) => check(value[key]));
}

/** A union whose members differ in `type`. `shapes` has the other fields of each member. */
export function tagged<T extends { readonly type: string }>(
  shapes: { readonly [Type in T["type"]]: JsonShape<Omit<Extract<T, { readonly type: Type }>, "type">> },
): Check<T> {
  const checks = new Map<unknown, Check<unknown>>(
    Object.entries<JsonShape<object>>(shapes).map(([type, shape]) => [type, shaped(shape)]),
  );
  return (value): value is T => isRecord(value) && checks.get(value.type)?.(value) === true;
}

/** The values of an error or an alarm. */
export const isValues = recordOf((value): value is string | number => isText(value) || isNumber(value));
