/** The messages of `graft nats-config`. */
import { NATS_CONFIG_EN } from "../../../i18n/en/nats-config.ts";
import type { Language } from "../../../i18n/language.ts";
import { createTranslator, textsOf, translatorFor } from "../../../i18n/messages.ts";
import { unreadableClause } from "../../../i18n/unreadable-clause.ts";
import { NATS_CONFIG_ZH } from "../../../i18n/zh/nats-config.ts";

export type NatsConfigMessage = (language: Language) => string;

export const natsConfigText = textsOf(createTranslator({ en: NATS_CONFIG_EN, zh: NATS_CONFIG_ZH }));

export const unreadableText =
  (file: string, error: unknown): NatsConfigMessage =>
  (language) =>
    natsConfigText("keys.unreadable", { file, reason: unreadableClause(translatorFor(language), error) })(language);
