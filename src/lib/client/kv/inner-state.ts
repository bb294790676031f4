/**
 * Records what an object holds besides the parts that `partsOfField` lists, such as the time of a Date. The function of
 * an update may change such an object in place, and that change must not be taken for none.
 */
import { DEPTH_MAX, isPlain } from "../../service/typed-machine/state/json.ts";
import type { Part } from "./hidden-data.ts";

/** One text for each part, or null if some part may hold something that cannot be read, such as a private field. */
export type InnerState = readonly string[] | null;

export function innerStateOf(parts: readonly Part[]): InnerState {
  const texts = parts.map(innerTextOf);
  return texts.every((text) => text !== null) ? texts : null;
}

export const isSameState = (before: InnerState, after: InnerState): boolean =>
  before !== null && before.length === after?.length && before.every((text, at) => text === after[at]);

function innerTextOf({ value, depth }: Part): string | null {
  if (typeof value === "function") return null;
  if (typeof value !== "object" || value === null) return "";
  if (depth > DEPTH_MAX) return null;
  if (Array.isArray(value) || isPlain(value)) return "";
  // Any other class may have private fields, even a subclass of these, and its `toJSON` need not show them.
  switch (Object.getPrototypeOf(value)) {
    case Set.prototype:
      return "";
    case Map.prototype:
      // The parts of a Map are only its values.
      return keysText([...(value as Map<unknown, unknown>).keys()]);
    case Date.prototype:
    case URL.prototype:
      return JSON.stringify(value);
    default:
      return null;
  }
}

const keysText = (keys: readonly unknown[]): string | null =>
  keys.every((key) => typeof key === "string" || Number.isFinite(key)) ? JSON.stringify(keys) : null;
