/** Recognises a link condition that was typed as if it were a command, such as `drop 2%` or `latency 50ms`. */

import { toHalfWidth } from "../../lib/platform/full-width.ts";
import { tokensOf } from "../scenario/language/tokens.ts";

/** The conditions of `link`, each with an amount for examples and the words that people try for it. */
const CONDITIONS = [
  { type: "drop", amount: "2%", words: ["drop", "loss", "lose", "packet", "丢包"] },
  { type: "delay", amount: "50ms", words: ["delay", "latency", "lag", "jitter", "延迟"] },
  { type: "duplicate", amount: "2%", words: ["duplicate"] },
  { type: "reorder", amount: "50ms", words: ["reorder"] },
];

/**
 * Returns the condition as `link` takes it, such as `delay 80ms` for `latency n2 80ms`, or null if the line is not such
 * a guess. The amount is the first token of the line that `isValid` accepts, or else an example.
 */
export function guessedCondition(line: string, isValid: (condition: string) => boolean): string | null {
  const [, word = "", rest = ""] = /^\s*(\p{L}+)(.*)/u.exec(toHalfWidth(line)) ?? [];
  const guess = CONDITIONS.find(({ words }) => words.includes(word.toLowerCase()));
  if (guess === undefined) return null;
  const tokens = tokensOf(rest);
  // `drop held` and `duplicate held` are statements of the simulator.
  if (tokens[0]?.text === "held") return null;
  return tokens.map(({ text }) => `${guess.type} ${text}`).find(isValid) ?? `${guess.type} ${guess.amount}`;
}
