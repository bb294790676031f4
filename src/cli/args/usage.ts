/**
 * Describes what can be wrong with a command line. A problem is plain data, such as the option and its value. It is
 * turned into a sentence only when the language is known.
 */

import { type PlainKey, type Text, type Translate, translateText } from "../../i18n/messages.ts";
import type { Synonyms } from "../../i18n/suggest.ts";
import { printable, shortenText } from "../../i18n/text-width.ts";
import { shownValue } from "../../lib/given-value.ts";
import { type Flag, PROGRAM } from "./flags.ts";
import type { NatsFlagName } from "./nats-flags.ts";

export type UsageProblem =
  /** `option` is spelled as the user typed it. `suggestion` is null if no known option is similar. */
  | {
      readonly type: "unknownOption";
      readonly option: string;
      readonly suggestion: string | null;
    }
  | { readonly type: "unexpectedArgument"; readonly value: string }
  /** The argument may be a password, so only its position is given. The first is 1. */
  | { readonly type: "notUtf8"; readonly position: number }
  | { readonly type: "missingValue"; readonly option: string }
  | {
      readonly type: "unexpectedValue";
      readonly option: string;
      readonly value: string;
    }
  | {
      readonly type: "badValue";
      readonly option: string;
      /** The environment variable that gave the value in place of the option. */
      readonly variable?: string;
      readonly value: string;
    }
  /** The environment variable of a switch is neither on nor off. */
  | { readonly type: "badSwitch"; readonly option: string; readonly variable: string; readonly value: string }
  | { readonly type: "timeoutsReversed"; readonly value: string }
  /** `limitMs` is the longest heartbeat interval that is allowed. */
  | {
      readonly type: "heartbeatTooSlow";
      readonly heartbeatMs: number;
      readonly minMs: number;
      readonly limitMs: number;
    }
  | { readonly type: "natsAndBroker" | "natsAndPort" }
  | { readonly type: "needsNats"; readonly option: NatsFlagName }
  | { readonly type: "needsChaos"; readonly option: "seed" | "history" }
  /** `--trace` was given together with several scenarios. */
  | { readonly type: "traceOfMany" }
  /** A required option is missing. */
  | { readonly type: "missingOption"; readonly option: string }
  /** The option has no meaning with protocol `graft`. */
  | { readonly type: "needsRaft"; readonly option: string }
  | { readonly type: "noCommand" }
  | { readonly type: "unknownCommand"; readonly value: string; readonly suggestion: string | null }
  | { readonly type: "notOfCommand"; readonly option: string; readonly command: string }
  /** There are too many or too few operands, or options that exclude each other. */
  | { readonly type: "badArguments"; readonly command: string }
  /** A problem that only one command has. */
  | { readonly type: "other"; readonly describe: (translate: Translate) => string };

/** A subcommand, such as `put` in `graft-kv put`. */
export interface CommandForm {
  readonly name: string;
  /** The name together with its operands. */
  readonly synopsis: string;
}

/** The parts of a command that its messages about wrong usage refer to. */
export interface CommandSyntax {
  readonly flags?: readonly Flag[];
  readonly subcommands?: readonly CommandForm[];
  /** The subcommand to suggest, for each other word that people guess for it. */
  readonly synonyms?: Synonyms;
  /** What to do instead, for each subcommand that people guess and that has no counterpart. */
  readonly guesses?: ReadonlyMap<string, Text>;
}

/** Thrown only inside the parser. `parseCommandLine` catches it. */
export class UsageError extends Error {
  readonly problem: UsageProblem;

  constructor(problem: UsageProblem) {
    super(problem.type);
    this.name = "UsageError";
    this.problem = problem;
  }
}

/** Returns the error for a problem that `text` states as a full sentence. */
export const usageError = (text: Text): UsageError =>
  new UsageError({ type: "other", describe: (translate) => translateText(translate, text) });

/** Shortens the user's text, so that a file pasted by mistake does not fill the screen, and hides the secrets in it. */
export const typed = (text: string): string => shortenText(printable(String(shownValue("argument", text))), 200);

/** Describes the values that the option accepts. */
export const allowedText = (translate: Translate, option: string, flags: readonly Flag[] = []): string =>
  translateText(translate, flags.find(({ name }) => name === option)?.allowed ?? (`allowed.${option}` as PlainKey));

export function problemSentence(translate: Translate, problem: UsageProblem, syntax: CommandSyntax = {}): string {
  const { flags, subcommands: forms = [] } = syntax;
  const commands = forms.map(({ name }) => name).join(", ");
  switch (problem.type) {
    case "other":
      return problem.describe(translate);
    case "noCommand":
      return translate("command.noCommand", { commands });
    case "unknownCommand": {
      const advice = syntax.guesses?.get(problem.value);
      if (advice !== undefined) return translateText(translate, advice);
      return problem.suggestion === null
        ? translate("command.unknownCommand", { value: typed(problem.value), commands })
        : translate("command.unknownCommandSuggest", { value: typed(problem.value), suggestion: problem.suggestion });
    }
    case "notOfCommand":
      return translate("command.notOfCommand", { option: `--${problem.option}`, command: problem.command });
    case "badArguments": {
      const form = forms.find(({ name }) => name === problem.command);
      return translate("command.badArguments", { synopsis: form?.synopsis ?? problem.command });
    }
    case "unknownOption":
      // The user may have meant a negative number as an operand.
      if (forms.length > 0 && /^-[.\d]/.test(problem.option))
        return translate("command.dashedValue", { option: typed(problem.option) });
      return unknownOptionSentence(translate, problem.option, problem.suggestion);
    case "unexpectedArgument":
      return translate("usage.unexpectedArgument", {
        value: typed(problem.value),
      });
    case "notUtf8":
      return translate("usage.notUtf8", { position: problem.position });
    case "missingValue":
      return translate("usage.missingValue", {
        option: `--${problem.option}`,
        allowed: allowedText(translate, problem.option, flags),
      });
    case "unexpectedValue":
      return translate("usage.unexpectedValue", {
        option: `--${problem.option}`,
        value: typed(problem.value),
      });
    case "badValue":
      return translate("usage.badValue", {
        option: problem.variable ?? `--${problem.option}`,
        value: typed(problem.value),
        allowed: allowedText(translate, problem.option, flags),
      });
    case "badSwitch":
      return translate("usage.badValue", {
        option: problem.variable,
        value: typed(problem.value),
        allowed: translate("allowed.switch"),
      });
    case "timeoutsReversed":
      return translate("usage.timeoutsReversed", { value: problem.value });
    case "heartbeatTooSlow":
      return translate("usage.heartbeatTooSlow", {
        value: problem.heartbeatMs,
        minMs: problem.minMs,
        limitMs: problem.limitMs,
      });
    case "natsAndBroker":
    case "natsAndPort":
      return translate(`usage.${problem.type}`);
    case "needsNats":
      return translate("usage.needsNats", { option: `--${problem.option}` });
    case "needsChaos":
      return translate("usage.needsChaos", { option: `--${problem.option}` });
    case "traceOfMany":
      return translate("usage.traceOfMany");
    case "missingOption":
      return translate("usage.missingOption", { option: `--${problem.option}` });
    case "needsRaft":
      return translate("usage.needsRaft", { option: `--${problem.option}` });
  }
}

const unknownOptionSentence = (translate: Translate, option: string, suggestion: string | null): string =>
  suggestion === null
    ? translate("usage.unknownOption", { option: typed(option) })
    : translate("usage.unknownOptionSuggest", {
        option: typed(option),
        suggestion,
      });

/** Returns one line that states the problem and points to the help. */
export const usageMessage = (
  translate: Translate,
  problem: UsageProblem,
  program = PROGRAM,
  syntax: CommandSyntax = {},
): string => problemSentence(translate, problem, syntax) + translate("usage.hint", { program });
