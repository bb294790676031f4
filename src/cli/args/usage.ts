/**
 * Everything that can be wrong with a command line. Law: a problem names the option, the value and what is allowed, as
 * values; it becomes a sentence only when the language is known.
 */

import type { Translate } from "../../i18n/messages.ts";
import { clipText, printable } from "../../i18n/text-width.ts";
import { type FlagName, PROGRAM, type ValueFlag } from "./flags.ts";
import type { NatsFlagName } from "./nats-flags.ts";

export type UsageProblem =
  /** `option` as typed; `suggestion` null: nothing is near. */
  | {
      readonly type: "unknownOption";
      readonly option: string;
      readonly suggestion: string | null;
    }
  | { readonly type: "unexpectedArgument"; readonly value: string }
  | { readonly type: "missingValue"; readonly option: ValueFlag }
  | {
      readonly type: "unexpectedValue";
      readonly option: FlagName;
      readonly value: string;
    }
  | {
      readonly type: "badValue";
      readonly option: ValueFlag;
      /** The environment variable that gave the value in place of the option. */
      readonly variable?: string;
      readonly value: string;
    }
  | { readonly type: "timeoutsReversed"; readonly value: string }
  /** The slowest heartbeat that fits is `limitMs`. */
  | {
      readonly type: "heartbeatTooSlow";
      readonly heartbeatMs: number;
      readonly minMs: number;
      readonly limitMs: number;
    }
  | { readonly type: "natsAndBroker" }
  | { readonly type: "needsNats"; readonly option: NatsFlagName }
  | { readonly type: "needsChaos"; readonly option: "seed" | "history" }
  /** `--trace` of several scenarios. */
  | { readonly type: "traceOfMany" }
  /** The one option that a command cannot do without. */
  | { readonly type: "missingOption"; readonly option: FlagName }
  /** Protocol `graft` has nothing that it could be about. */
  | { readonly type: "needsRaft"; readonly option: FlagName }
  | { readonly type: "noCommand" }
  | { readonly type: "unknownCommand"; readonly value: string; readonly suggestion: string | null }
  | { readonly type: "notOfCommand"; readonly option: string; readonly command: string }
  /** Too many or too few arguments, or options that do not go together. */
  | { readonly type: "badArguments"; readonly command: string };

/** Of a program that is told what to do by its first word. */
export interface CommandForm {
  readonly name: string;
  /** With its arguments. */
  readonly synopsis: string;
}

/** Thrown inside the parser only; `parseWords` catches it. */
export class UsageError extends Error {
  readonly problem: UsageProblem;

  constructor(problem: UsageProblem) {
    super(problem.type);
    this.name = "UsageError";
    this.problem = problem;
  }
}

/** A whole file pasted by mistake should not fill the screen. */
const typed = (text: string): string => clipText(printable(text), 200);

/** What a value of this option may be. */
export const allowedText = (translate: Translate, option: ValueFlag): string =>
  translate(`allowed.${option === "timeout" ? "duration" : option}`);

function problemSentence(translate: Translate, problem: UsageProblem, forms: readonly CommandForm[]): string {
  const commands = forms.map(({ name }) => name).join(", ");
  switch (problem.type) {
    case "noCommand":
      return translate("command.noCommand", { commands });
    case "unknownCommand":
      return problem.suggestion === null
        ? translate("command.unknownCommand", { value: typed(problem.value), commands })
        : translate("command.unknownCommandSuggest", { value: typed(problem.value), suggestion: problem.suggestion });
    case "notOfCommand":
      return translate("command.notOfCommand", { option: `--${problem.option}`, command: problem.command });
    case "badArguments": {
      const form = forms.find(({ name }) => name === problem.command);
      return translate("command.badArguments", { synopsis: form?.synopsis ?? problem.command });
    }
    case "unknownOption":
      // It may be meant for an argument.
      if (forms.length > 0 && /^-[.\d]/.test(problem.option))
        return translate("command.dashedValue", { option: typed(problem.option) });
      return unknownOptionSentence(translate, problem.option, problem.suggestion);
    case "unexpectedArgument":
      return translate("usage.unexpectedArgument", {
        value: typed(problem.value),
      });
    case "missingValue":
      return translate("usage.missingValue", {
        option: `--${problem.option}`,
        allowed: allowedText(translate, problem.option),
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
        allowed: allowedText(translate, problem.option),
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
      return translate("usage.natsAndBroker");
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

/** One line: what is wrong, and where to read more. `commands`: that the program knows. */
export const usageMessage = (
  translate: Translate,
  problem: UsageProblem,
  program = PROGRAM,
  commands: readonly CommandForm[] = [],
): string => problemSentence(translate, problem, commands) + translate("usage.hint", { program });
