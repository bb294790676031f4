/** The building blocks with which the options of a node and of a cluster are checked. */

import { resolve } from "node:path";
import { invalidOption, isRecord } from "../errors.ts";

/** Throws INVALID_OPTION unless the condition holds. The error's `values.value` is a string, even for a number. */
export function must(condition: boolean, option: string, value: unknown, allowed: string): asserts condition {
  if (!condition)
    throw invalidOption(option, value, allowed, typeof value === "number" ? { value: String(value) } : {});
}

export const isWhole = (value: number, min: number, max = Number.MAX_SAFE_INTEGER): boolean =>
  Number.isInteger(value) && value >= min && value <= max;

export const isFolder = (value: unknown): boolean => typeof value === "string" && value !== "" && !value.includes("\0");

export function checkWhole(option: string, value: number, min: number): void {
  must(isWhole(value, min), option, value, `whole numbers from ${min}`);
}

export function checkObjectOption(option: string, value: unknown): void {
  must(isRecord(value), option, value, "an object");
}

/**
 * Returns a copy in which the named paths are absolute, so that a later change of the working
 * directory does not affect them.
 */
export function absolutePaths<T extends object>(options: T, names: readonly (keyof T)[]): T {
  const paths = names.map((name) => [name, options[name]] as const).filter(([, path]) => typeof path === "string");
  return { ...options, ...Object.fromEntries(paths.map(([name, path]) => [name, resolve(String(path))])) };
}
