/** Refuses the name of a job that does not exist. */
import { suggest } from "../../../i18n/suggest.ts";
import type { ExitCode } from "../../framework/command.ts";
import type { CommandRun } from "../../framework/define-command.ts";
import { shownOperand } from "../../framework/operator.ts";
import { scheduleText } from "./text.ts";

const NAMES_MAX = 20;

/** Lists the first of the names that exist, beginning with one that is spelt alike. */
export function refuseJobName(run: CommandRun, name: string, namespace: string, existing: readonly string[]): ExitCode {
  const near = suggest(name, existing);
  const first = [...new Set(near === null ? existing : [near, ...existing])].slice(0, NAMES_MAX);
  const names = first.map(shownOperand).join(", ") + (existing.length > NAMES_MAX ? ", …" : "");
  const values = { name: shownOperand(name), namespace, names };
  const message = scheduleText(existing.length === 0 ? "noNames" : "unknownName", values);
  run.fail("INVALID_OPTION", message, { option: "name", value: name, allowed: names });
  return 2;
}
