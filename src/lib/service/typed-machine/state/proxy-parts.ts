/** What the two kinds of proxy have in common: the views that queries read, and the drafts that commands change. */
import { inspect } from "node:util";

/**
 * Returns the target for a proxy of an array or an object. It holds no items. `console.log` bypasses a proxy's traps
 * and prints its target, so the target says how to print the proxy.
 */
export function emptyTarget(isArray: boolean): object {
  const target = isArray ? [] : Object.setPrototypeOf({}, null);
  // The format %o prints the target itself. A copy that had this property too would be printed without end.
  return Object.defineProperty(target, inspect.custom, { value: printed, configurable: true });
}

function printed(this: object): object {
  return Array.isArray(this) ? [...this] : Object.assign(Object.create(null), this);
}

/** A proxy may call a property fixed only if its target has it, so an item is always configurable. */
export const itemDescriptor = (value: unknown, writable: boolean): PropertyDescriptor => ({
  value,
  writable,
  enumerable: true,
  configurable: true,
});

/** The target has a `length` too, whose attributes the proxy must repeat. */
export const lengthDescriptor = (value: number): PropertyDescriptor => ({
  value,
  writable: true,
  enumerable: false,
  configurable: false,
});

export const arrayKeys = (length: number): string[] => [...Array.from({ length }, (_, at) => String(at)), "length"];

/** Converts an argument of an array method to a whole number, as the engine does. */
export const toInteger = (given: unknown): number => Math.trunc(given as number) || 0;

/** Converts the start or the end of `slice` or `splice` to a position. A negative one counts from the end. */
export function positionIn(length: number, given: unknown): number {
  const offset = toInteger(given);
  return offset < 0 ? Math.max(length + offset, 0) : Math.min(offset, length);
}
