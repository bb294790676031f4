/** The messages of `graft status` about the applications' trouble, a lack of CPU, and ended alarms. */
import { FINDINGS_EN } from "./en/findings.ts";
import { createTranslator } from "./translator.ts";
import { FINDINGS_ZH } from "./zh/findings.ts";

export const findingsTranslator = createTranslator({ en: FINDINGS_EN, zh: FINDINGS_ZH });
