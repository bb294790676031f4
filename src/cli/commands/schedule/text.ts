/** The messages of the commands for schedules and shards. */
import { SCHEDULE_EN } from "../../../i18n/en/schedule.ts";
import { createTranslator, textsOf } from "../../../i18n/messages.ts";
import { SCHEDULE_ZH } from "../../../i18n/zh/schedule.ts";

export const scheduleTranslator = createTranslator({ en: SCHEDULE_EN, zh: SCHEDULE_ZH });
export const scheduleText = textsOf(scheduleTranslator);
