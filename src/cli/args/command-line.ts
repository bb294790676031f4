/**
 * Prepares a command line that was typed on a Chinese keyboard for `parseArgs`.
 *
 * A shell does not split words at a full-width space, so `--size　3` arrives as one argument. Option names,
 * commands and the values that are syntax are split there and converted to ASCII. Keys, values, file names and
 * passwords are never converted.
 */
import { FULL_WIDTH_SPACE, toHalfWidth } from "../../lib/platform/full-width.ts";

/** "switch" takes no value, "syntax" takes a number, a duration or a keyword, and "text" takes the user's own text. */
export type OptionKind = "switch" | "syntax" | "text";

export interface CommandLineSyntax {
  /** The kind of each option, by its name without the dashes. */
  readonly options: ReadonlyMap<string, OptionKind>;
  /** The subcommands that the first positional argument may name. */
  readonly commands?: readonly string[];
}

/**
 * Returns the arguments with their syntax in ASCII. Everything after `--` stays as it is.
 *
 * @example
 * normalizeArguments(["--size＝３　--json"], syntax); // ["--size=3", "--json"]
 */
export function normalizeArguments(args: readonly string[], { options, commands = [] }: CommandLineSyntax): string[] {
  const pending = [...args];
  const result: string[] = [];
  /** Returns the first token of `text`, and queues the others as arguments of their own. */
  const takeFirstToken = (text: string): string => {
    const [first = "", ...others] = tokensOf(text);
    pending.unshift(...others);
    return first;
  };
  const plainValue = (kind: OptionKind, text: string): string =>
    kind === "syntax" ? toHalfWidth(takeFirstToken(text.replace(SPACE_AFTER_COMMA, "$1"))) : text;

  let expectsCommand = true;
  for (let arg = pending.shift(); arg !== undefined; arg = pending.shift()) {
    if (arg === "--") return [...result, arg, ...pending];
    const head = toHalfWidth(tokensOf(arg)[0] ?? "");
    const [, name = "", equals = ""] = /^--([a-z-]+)(=|$)/.exec(head) ?? [];
    // After the subcommand, an argument that begins with full-width dashes may be a key or a value.
    const kind = expectsCommand || arg.startsWith("--") ? options.get(name) : undefined;
    if (kind === undefined) {
      const isSyntax = expectsCommand && (commands.includes(head) || SHORT_OPTION.test(head));
      result.push(isSyntax ? toHalfWidth(takeFirstToken(arg)) : arg);
      expectsCommand &&= head.startsWith("-");
    } else if (equals !== "") {
      result.push(`--${name}=${plainValue(kind, arg.slice(toHalfWidth(arg).indexOf("=") + 1))}`);
    } else {
      result.push(toHalfWidth(takeFirstToken(arg)));
      const value = kind === "switch" ? undefined : pending.shift();
      if (value !== undefined) result.push(plainValue(kind, value));
    }
  }
  return result;
}

const SHORT_OPTION = /^-[a-z]$/i;
const SPACE_AFTER_COMMA = /([,，、])\u3000+/g;

const tokensOf = (text: string): string[] => text.split(FULL_WIDTH_SPACE).filter((token) => token !== "");

/** Reports whether the arguments have the option, as `--name` or as `--name=value`, also in full-width characters. */
export const hasOption = (args: readonly string[], name: string): boolean =>
  args.flatMap(tokensOf).some((token) => toHalfWidth(token).split("=", 1)[0] === `--${name}`);

/** Reports whether the argument is a short form of `--version`. */
export const isShortVersionOption = (arg: string | undefined): boolean => arg === "-v" || arg === "-V";
