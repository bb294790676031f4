/** Checks the name of a time zone, and warns of names that the runtime accepts but people misread. */
import { invalidOption } from "../../../errors.ts";
import { checkedText } from "../../values/kv-arguments.ts";
import { succeeds } from "./ticks.ts";

/** The three-letter zone names that have only one meaning, and so need no warning. */
const CLEAR_NAMES = /^(?:UTC|UCT|GMT|PRC|ROC|ROK|CET|EET|MET|WET)$/i;

/** The beginning of a name such as Asia/Shanghai. The rest may be misspelt. */
const AREA = /^(?:Africa|America|Antarctica|Arctic|Asia|Atlantic|Australia|Etc|Europe|Indian|Pacific|US)\//i;

/** A cache of resolved zone names, because resolving is slow. It holds only valid names, so its size is bounded. */
const resolvedNames = new Map<string, string>([["UTC", "UTC"]]);

function resolved(timeZone: string): string {
  try {
    checkedText("timeZone", timeZone, 1);
    const key = timeZone.toUpperCase();
    const name = resolvedNames.get(key) ?? new Intl.DateTimeFormat("en", { timeZone }).resolvedOptions().timeZone;
    resolvedNames.set(key, name);
    return name;
  } catch {
    throw invalidOption("timeZone", timeZone, 'an IANA time zone such as "Asia/Shanghai"');
  }
}

/**
 * Whether a word seems to be meant as a time zone. A name without an area must begin with a capital, because the
 * runtime also accepts "cat".
 */
export function resemblesZone(word: string): boolean {
  if (AREA.test(word)) return true;
  return /^[A-Z]/.test(word) && succeeds(() => resolved(word));
}

/** @throws GraftError INVALID_OPTION if there is no such zone */
export function zoneWarnings(timeZone: string): string[] {
  const name = resolved(timeZone);
  const advice = 'Give an IANA name such as "Asia/Shanghai"';
  if (/^[A-Z]{3}$/i.test(timeZone) && !CLEAR_NAMES.test(timeZone))
    return [`the time zone "${timeZone}" is an ambiguous abbreviation, and is read as ${name}. ${advice}`];
  const [, sign, hours] = /^Etc\/GMT([+-])([1-9]\d?)$/i.exec(timeZone) ?? [];
  if (sign === undefined) return [];
  return [
    `the time zone "${timeZone}" means UTC${sign === "+" ? "-" : "+"}${hours}, with the opposite sign. ${advice}`,
  ];
}
