/** The messages of `graft timing`. */
import { TIMING_EN } from "../../../i18n/en/timing.ts";
import { createTranslator, textsOf } from "../../../i18n/messages.ts";
import { TIMING_ZH } from "../../../i18n/zh/timing.ts";

export const timingTranslator = createTranslator({ en: TIMING_EN, zh: TIMING_ZH });
export const timingText = textsOf(timingTranslator);
export type TimingTranslate = ReturnType<typeof timingTranslator>;
