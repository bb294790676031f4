/** Builds the help of a command from its table of flags, so that the help lists every flag with its real default. */
import { type PlainKey, type Text, type Translate, translateText } from "../../i18n/messages.ts";
import { columns } from "../../i18n/text-width.ts";
import type { Flag } from "./flags.ts";
import type { CommandForm } from "./usage.ts";

export interface HelpPage {
  readonly intro: Text;
  /**
   * If an option selects this command instead of its subcommand's usual one, the usage line begins with this,
   * such as `--replay FILE`.
   */
  readonly mode?: string;
  /** The operands in the usage line, such as `NAME -- COMMAND [ARG...]`. */
  readonly operands?: string;
  readonly subcommands?: readonly (CommandForm & { readonly help: Text })[];
  readonly flags: readonly Flag[];
  /** Replaces the standard description of shared flags that mean something else to this command. */
  readonly flagHelp?: Readonly<Record<string, Text>>;
  readonly examples?: readonly (readonly [args: string, description: Text])[];
  /** Explains the exit codes. */
  readonly exit: Text;
}

const SHORT_FORMS: Readonly<Record<string, string>> = { help: "-h, ", version: "-v, " };

const signature = ({ name, value }: Flag): string =>
  `${SHORT_FORMS[name] ?? ""}--${name}${value === null ? "" : ` ${value}`}`;

function flagRow(translate: Translate, flag: Flag, { flagHelp }: HelpPage): [string, string] {
  const text = translateText(translate, flagHelp?.[flag.name] ?? flag.help ?? (`help.${flag.name}` as PlainKey));
  return [signature(flag), flag.default === null ? text : text + translate("help.default", { value: flag.default })];
}

function usageLine(translate: Translate, { mode, operands, subcommands }: HelpPage, name: string): string {
  const program = mode === undefined ? name : `${name} ${mode}`;
  if (operands !== undefined) return translate("help.usageWithOperands", { program, operands });
  return translate(subcommands === undefined ? "help.usage" : "command.help.usage", { program });
}

/** `program` is the name by which the command was called, such as `graft kv` or `graft-kv`. */
export function helpText(translate: Translate, page: HelpPage, program: string): string {
  const { subcommands = [], flags, examples = [] } = page;
  const text = (message: Text): string => translateText(translate, message);
  const exampleLines = columns(examples.map(([args, description]) => [`${program} ${args}`, text(description)]));
  const sections = [
    [text(page.intro)],
    [usageLine(translate, page, program)],
    columns(subcommands.map(({ synopsis, help }) => [synopsis, text(help)])),
    [translate("help.options"), ...columns(flags.map((flag) => flagRow(translate, flag, page)))],
    examples.length === 0 ? [] : [translate("help.examples"), ...exampleLines],
    [text(page.exit)],
  ];
  return sections.flatMap((lines) => (lines.length === 0 ? [] : [`${lines.join("\n")}\n`])).join("\n");
}
