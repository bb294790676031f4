/** The supported languages, and the choice of a default from the locale. `--lang` overrides that default. */

import type { NatsEnvVars } from "../cli/args/nats-flags.ts";
import { parseLanguageTag } from "./language-tag.ts";

export type Language = "en" | "zh";

export const LANGUAGES: readonly Language[] = ["en", "zh"];

/** The variables that are asked for; `process.env` is one. */
export interface EnvVars extends NatsEnvVars {
  readonly NATS_URL?: string | undefined;
  readonly LC_ALL?: string | undefined;
  readonly LC_MESSAGES?: string | undefined;
  readonly LANG?: string | undefined;
  readonly NO_COLOR?: string | undefined;
  readonly TERM?: string | undefined;
}

/** The first non-empty variable of LC_ALL, LC_MESSAGES and LANG decides (POSIX 8.2). */
export function environmentLanguage(env: EnvVars): Language {
  const locale = [env.LC_ALL, env.LC_MESSAGES, env.LANG].find((value) => value !== undefined && value !== "");
  return parseLanguageTag(locale ?? "") ?? "en";
}
