/**
 * Finds the arguments and variables that were not UTF-8. Node replaces their invalid bytes with U+FFFD, so a name in
 * GBK or Latin-1 would silently become another name. Only Linux's /proc shows the original bytes.
 */
import { isUtf8 } from "node:buffer";
import { readFileSync } from "node:fs";

/** Returns the index of the first affected argument, or -1. */
export function firstGarbledArgument(args: readonly string[]): number {
  const [first] = garbled(args, "cmdline");
  return first === undefined ? -1 : args.indexOf(first);
}

/** Returns the names of the affected variables. */
export const garbledVariables = (env: NodeJS.ProcessEnv): string[] =>
  garbled(
    Object.entries(env).map(([name, value]) => `${name}=${value}`),
    "environ",
  ).map((variable) => variable.slice(0, variable.indexOf("=")));

function garbled(decoded: readonly string[], file: "cmdline" | "environ"): string[] {
  const suspects = decoded.filter((text) => text.includes("\uFFFD"));
  if (suspects.length === 0) return [];
  const invalid = originalBytes(file).flatMap((bytes) => (isUtf8(bytes) ? [] : [bytes.toString()]));
  return suspects.filter((text) => invalid.includes(text));
}

function originalBytes(file: string): Buffer[] {
  try {
    return readFileSync(`/proc/self/${file}`, "latin1")
      .split("\0")
      .map((text) => Buffer.from(text, "latin1"));
  } catch {
    return [];
  }
}
