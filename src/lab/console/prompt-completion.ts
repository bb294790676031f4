/**
 * Tab completion for the prompt. The candidates come from the grammar (`expectedAfter`), so each is valid at its
 * position.
 */
import { toHalfWidth } from "../../lib/platform/full-width.ts";
import { MESSAGE_KINDS } from "../faults/message-kinds.ts";
import { NO_PLACES, type Places } from "../faults/sites.ts";
import type { ExpectedToken } from "../scenario/language/cursor.ts";
import { expectedAfter } from "./prompt-grammar.ts";
import { PROMPT_KEYWORDS } from "./prompt-tokens.ts";

export interface Completion {
  /** The end of the line that a completion replaces. It may be empty. */
  readonly partial: string;
  /** The completions, each of which begins with `partial`. */
  readonly offers: readonly string[];
}

export interface CompletionContext {
  readonly nodeIds: readonly string[];
  readonly places?: Places;
  /** The keys that have been written or read at the prompt. */
  readonly keys: readonly string[];
}

/** These tokens are valid but not offered: `force` is clearer than `!`, and commas are optional. */
const NOT_OFFERED = ["!", ","];

export function completionOf(line: string, known: CompletionContext): Completion {
  const start = toHalfWidth(line).search(/[^\s|<>,]*$/);
  const before = line.slice(0, start);
  const partial = line.slice(start);
  const candidates = before.trim() === "" ? PROMPT_KEYWORDS : candidatesAfter(before, known);
  return {
    partial,
    offers: [...new Set(candidates)].filter(
      (candidate) => candidate.startsWith(partial) && !NOT_OFFERED.includes(candidate),
    ),
  };
}

const candidatesAfter = (before: string, known: CompletionContext): string[] =>
  expectedAfter(before, known.nodeIds, known.places).flatMap((one) => candidatesOf(one, known));

function candidatesOf(one: ExpectedToken, { nodeIds, keys, places = NO_PLACES }: CompletionContext): readonly string[] {
  if (one.type === "literal") return [one.text];
  switch (one.kind) {
    case "node":
      return [...nodeIds, "leader", "follower"];
    case "site":
      return places.sites;
    case "client":
      return places.clients.filter((name) => /^[A-Za-z_][\w-]*$/.test(name));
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
