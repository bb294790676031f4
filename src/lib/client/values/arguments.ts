/** Checks the arguments of the coordination client at run time, for JavaScript callers. */
import { invalidOption } from "../../errors.ts";
import { optionalOptions } from "../../platform/optional-options.ts";
import { unknownField, withoutTimeouts } from "../../platform/unknown-options.ts";
import { checkedKey } from "./kv-arguments.ts";

export function checkedClaimName(name: string): string {
  checkedKey(name, "name");
  return name;
}

export function checkedWhole(option: string, value: number, min: number, max: number): number {
  if (Number.isSafeInteger(value) && value >= min && value <= max) return value;
  throw invalidOption(option, value, `a whole number from ${min} to ${max}`);
}

export function checkedFlag(option: string, value: boolean | undefined): boolean {
  if (value === undefined || typeof value === "boolean") return value === true;
  throw invalidOption(option, value, "true, false");
}

export function checkedSignal(signal: AbortSignal | undefined): AbortSignal | undefined {
  if (signal === undefined || (typeof signal?.aborted === "boolean" && typeof signal.addEventListener === "function"))
    return signal;
  throw invalidOption("signal", signal, "an AbortSignal");
}

export function checkFunction(option: string, value: unknown): void {
  if (typeof value !== "function") throw invalidOption(option, value, "a function");
}

/** Refuses unknown options, because a misspelt one would silently change what a call guarantees. */
export function checkedOptions<Options extends object>(
  option: string,
  given: Options | undefined,
  known: readonly (keyof Options & string)[],
): Partial<Options> {
  if (given === undefined) return {};
  const options = optionalOptions(option, given, `an object with ${known.join(", ")}`);
  const unknown = Object.keys(options).find((name) => !known.some((each) => each === name));
  if (unknown !== undefined) throw unknownField(option, unknown, known);
  return options;
}

/** Works like `checkedOptions` for a call of the store, where a timeout only causes a warning. */
export function checkedKvOptions<Options extends object>(
  call: string,
  given: Options | undefined,
  known: readonly (keyof Options & string)[],
): Partial<Options> {
  return checkedOptions("options", withoutTimeouts(call, given, known), known);
}
