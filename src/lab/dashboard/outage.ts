/** Defines the time without writes before a new leader. The timeline, the card and the story all show this time. */
import { formatSpan } from "../../i18n/format.ts";
import type { Language } from "../../i18n/language.ts";
import type { Leadership } from "./protocol.ts";

/**
 * The start of the outage is counted back from the report of the election, so it must not end before that report, which
 * a busy command may receive after the first commit.
 */
export const outageUntilMs = ({ fromMs, firstCommit }: Leadership): number => Math.max(fromMs, firstCommit?.atMs ?? 0);

export const formatOutage = (leadership: Leadership, language?: Language): string =>
  formatSpan(outageUntilMs(leadership) - leadership.outageFromMs, language);
