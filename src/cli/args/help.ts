/** Builds the help of a command from its table of flags, so that the help lists every flag with its real default. */
import type { PlainKey, Translate } from "../../i18n/messages.ts";
import { columns } from "../../i18n/text-width.ts";
import type { Flag, FlagName } from "./flags.ts";
import type { CommandForm } from "./usage.ts";

export interface HelpPage {
  readonly program: string;
  readonly intro: PlainKey;
  readonly usage: "help.usage" | "command.help.usage" | "scenario.usage" | "sentinel.usage";
  readonly commands?: readonly (CommandForm & { readonly help: PlainKey })[];
  readonly flags: readonly Flag[];
  /** Replaces the standard description of flags that mean something else to this command. */
  readonly flagHelp?: Readonly<Partial<Record<FlagName, PlainKey>>>;
  readonly examples?: readonly (readonly [args: string, description: PlainKey])[];
  /** Explains the exit codes. */
  readonly exit: PlainKey;
}

const SHORT_FORMS: Readonly<Partial<Record<FlagName, string>>> = { help: "-h, ", version: "-v, " };

const signature = ({ name, value }: Flag): string =>
  `${SHORT_FORMS[name] ?? ""}--${name}${value === null ? "" : ` ${value}`}`;

function flagRow(translate: Translate, flag: Flag, { flagHelp }: HelpPage): [string, string] {
  const text = translate(flagHelp?.[flag.name] ?? `help.${flag.name}`);
  return [signature(flag), flag.default === null ? text : text + translate("help.default", { value: flag.default })];
}

export function helpText(translate: Translate, page: HelpPage): string {
  const { program, commands = [], flags, examples = [] } = page;
  const exampleLines = columns(examples.map(([args, key]) => [`${program} ${args}`, translate(key)]));
  const sections = [
    [translate(page.intro)],
    [translate(page.usage, { program })],
    columns(commands.map(({ synopsis, help }) => [synopsis, translate(help)])),
    [translate("help.options"), ...columns(flags.map((flag) => flagRow(translate, flag, page)))],
    examples.length === 0 ? [] : [translate("help.examples"), ...exampleLines],
    [translate(page.exit)],
  ];
  return sections.flatMap((lines) => (lines.length === 0 ? [] : [`${lines.join("\n")}\n`])).join("\n");
}
