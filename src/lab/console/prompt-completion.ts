/**
 * What Tab offers. Law: nothing but what the grammar takes at that place (`expectedAfter`), so that each offer leads to a line
 * that is understood.
 */
import { toHalfWidth } from "../../lib/input/full-width.ts";
import type { ExpectedToken } from "../scenario/language/cursor.ts";
import { MESSAGE_KINDS } from "../scenario/language/kinds.ts";
import { expectedAfter } from "./prompt-grammar.ts";
import { PROMPT_KEYWORDS } from "./prompt-tokens.ts";

export interface Completion {
  /** The end of the line, which an offer takes the place of; may be empty. */
  readonly partial: string;
  /** Each begins with `partial`. */
  readonly offers: readonly string[];
}

export interface CompletionContext {
  readonly nodeIds: readonly string[];
  /** That have been written or read. */
  readonly keys: readonly string[];
}

/** Understood, but not worth an offer: `force` says more, and commas can be left out. */
const NOT_OFFERED = ["!", ","];

export function completionOf(line: string, known: CompletionContext): Completion {
  const start = toHalfWidth(line).search(/[^\s|<>,]*$/);
  const [before, partial] = [line.slice(0, start), line.slice(start)];
  const candidates = before.trim() === "" ? PROMPT_KEYWORDS : candidatesAfter(before, known);
  return {
    partial,
    offers: [...new Set(candidates)].filter(
      (candidate) => candidate.startsWith(partial) && !NOT_OFFERED.includes(candidate),
    ),
  };
}

const candidatesAfter = (before: string, known: CompletionContext): string[] =>
  expectedAfter(before, known.nodeIds).flatMap((one) => candidatesOf(one, known));

function candidatesOf(one: ExpectedToken, { nodeIds, keys }: CompletionContext): readonly string[] {
  if (one.type === "literal") return [one.text];
  switch (one.kind) {
    case "node":
      return [...nodeIds, "leader", "follower"];
    case "messageKind":
      return Object.keys(MESSAGE_KINDS);
    case "time":
      return ["3s"];
    case "percent":
      return ["30%"];
    case "drift":
      return ["+1%"];
    case "key":
      return keys.filter((key) => /^[^\s"|<>,]+$/u.test(key));
    default:
      return [];
  }
}
