/** The help text. Law: made from the table of options, so that it lists all of them and their true defaults. */

import type { PlainKey, Translate } from "../../i18n/messages.ts";
import { padEndTo, textWidth } from "../../i18n/text-width.ts";
import { FLAGS, type Flag, type FlagName, PROGRAM } from "./flags.ts";

const SHORT_FORMS: Readonly<Partial<Record<FlagName, string>>> = { help: "-h, ", version: "-v, " };

const signature = ({ name, value }: Flag): string =>
  `${SHORT_FORMS[name] ?? ""}--${name}${value === null ? "" : ` ${value}`}`;

/** `own`: of options that mean something else to this program. */
export const optionLines = (
  translate: Translate,
  flags: readonly Flag[],
  own: Readonly<Partial<Record<FlagName, PlainKey>>> = {},
): string[] =>
  columns(
    flags.map((flag) => {
      const text = translate(own[flag.name] ?? `help.${flag.name}`);
      return [
        signature(flag),
        flag.default === null ? text : text + translate("help.default", { value: flag.default }),
      ];
    }),
  );

const EXAMPLES = [
  ["--size 5", "help.exampleLive"],
  ["--size 3 --json --duration 10s", "help.exampleJson"],
  ["--nats nats://127.0.0.1:4222 --data ./data", "help.exampleNats"],
] as const;

/** Two columns; the second begins where the widest first one ends. */
export function columns(rows: readonly (readonly [string, string])[]): string[] {
  const firstWidth = Math.max(...rows.map(([first]) => textWidth(first)));
  return rows.map(([first, second]) => `  ${padEndTo(first, firstWidth)}  ${second}`);
}

export const helpText = (translate: Translate): string =>
  [
    translate("help.intro"),
    "",
    translate("help.usage", { program: PROGRAM }),
    "",
    translate("help.options"),
    ...optionLines(translate, FLAGS),
    "",
    translate("help.examples"),
    ...columns(EXAMPLES.map(([example, key]) => [`${PROGRAM} ${example}`, translate(key)])),
    "",
    translate("help.exit"),
    "",
  ].join("\n");
