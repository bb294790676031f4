/** The supported languages, and the choice of a default from the locale. `--lang` overrides that default. */

import { parseLanguageTag } from "./language-tag.ts";

export type Language = "en" | "zh";

export const LANGUAGES: readonly Language[] = ["en", "zh"];

/** The environment variables that select the locale. */
export interface LocaleVars {
  readonly LC_ALL?: string | undefined;
  readonly LC_MESSAGES?: string | undefined;
  readonly LANG?: string | undefined;
}

/** The first non-empty variable of LC_ALL, LC_MESSAGES and LANG decides (POSIX 8.2). */
export function environmentLanguage(env: LocaleVars): Language {
  const locale = [env.LC_ALL, env.LC_MESSAGES, env.LANG].find((value) => value !== undefined && value !== "");
  return parseLanguageTag(locale ?? "") ?? "en";
}
