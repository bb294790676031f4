/** The flags of `graft schedule`, and the settings that they are parsed to. */

import { printable } from "../../../i18n/text-width.ts";
import type { CRON_PROBLEMS } from "../../../lib/client/jobs/cron/problems.ts";
import { JOB_NAME_BYTES_MAX } from "../../../lib/client/jobs/job.ts";
import {
  isCatchUp,
  REPEATS_MAX,
  type ScheduleOptions,
  TICK_DELAY_MS_MAX,
} from "../../../lib/client/jobs/schedules/schedule.ts";
import { EVERY_MS_MIN, type ScheduleTimes, timetableOf } from "../../../lib/client/jobs/timetable.ts";
import { isGraftError } from "../../../lib/errors.ts";
import { toHalfWidth } from "../../../lib/platform/full-width.ts";
import { KEY_TTL_MS_MAX } from "../../../lib/store/limits.ts";
import { optionalFlag, required, wholeNumber } from "../../args/arguments.ts";
import { clientFlags } from "../../args/client-flags.ts";
import { durationWithin } from "../../args/duration.ts";
import { type Flag, valueFlag } from "../../args/flags.ts";
import { usageError } from "../../args/usage.ts";
import type { TypedCommand } from "../../framework/define-command.ts";
import { HOLD_FLAGS, type HoldSettings, holdSettingsOf } from "../lock/arguments.ts";
import { scheduleText } from "./text.ts";

export interface ScheduledProgram extends HoldSettings {
  readonly schedule: ScheduleOptions;
}

type FlagName =
  | "cron"
  | "time-zone"
  | "every"
  | "catch-up"
  | "retries"
  | "retry-delay"
  | "time-limit"
  | "jitter"
  | "max-starts";

const flag = (name: FlagName, value: string, byDefault: string | null = null): Flag =>
  valueFlag(name, value, byDefault, { help: scheduleText(`help.${name}`), allowed: scheduleText(`allowed.${name}`) });

export const SCHEDULE_FLAGS = clientFlags(
  "5s",
  ...HOLD_FLAGS,
  flag("cron", "EXPR"),
  flag("time-zone", "ZONE"),
  flag("every", "TIME"),
  flag("catch-up", "latest|all|none", "latest"),
  flag("retries", "N", "0"),
  flag("retry-delay", "TIME", "1s"),
  flag("time-limit", "TIME"),
  flag("jitter", "TIME"),
  flag("max-starts", "N"),
);

function validTimes(times: ScheduleTimes): ScheduleTimes | null {
  try {
    timetableOf(times);
    return times;
  } catch {
    return null;
  }
}

/** @throws UsageError if the library can name the problem */
function cronTimes(cron: string): ScheduleTimes | null {
  try {
    timetableOf({ cron });
    return { cron };
  } catch (error) {
    if (!isGraftError(error)) throw error;
    const { option, problem, part = "", instead = "" } = error.values;
    if (problem === undefined && option === "cron") return null;
    const key = (problem as keyof typeof CRON_PROBLEMS | undefined) ?? "cron.zone";
    const reason = scheduleText(key, { part: printable(String(part)), instead });
    throw usageError((language) =>
      scheduleText("badCron", { cron: printable(cron), reason: reason(language) })(language),
    );
  }
}

function timesOf({ given: all }: TypedCommand): ScheduleTimes {
  const given = all.exclusive("cron", "every");
  if (given.has("cron") === given.has("every")) throw usageError(scheduleText("cronOrEvery"));
  if (given.has("cron")) {
    const alone = required(given, "cron", (cron) => cronTimes(toHalfWidth(cron)));
    return optionalFlag(given, "time-zone", (timeZone) => validTimes({ ...alone, timeZone })) ?? alone;
  }
  if (given.typed.has("time-zone")) throw usageError(scheduleText("zoneWithoutCron"));
  return { everyMs: required(given, "every", durationWithin(EVERY_MS_MIN, KEY_TTL_MS_MAX)) };
}

export function scheduledProgramOf(typed: TypedCommand): ScheduledProgram {
  const settings = holdSettingsOf(typed);
  const bytes = Buffer.byteLength(settings.claim);
  if (bytes > JOB_NAME_BYTES_MAX) throw usageError(scheduleText("longName", { bytes, max: JOB_NAME_BYTES_MAX }));
  const catchUp = required(typed.given, "catch-up", (value) => (isCatchUp(value) ? value : null));
  const retries = required(typed.given, "retries", wholeNumber(0, REPEATS_MAX));
  const timeoutMs = optionalFlag(typed.given, "time-limit", durationWithin(1, KEY_TTL_MS_MAX)) ?? undefined;
  const jitterMs = optionalFlag(typed.given, "jitter", durationWithin(0, TICK_DELAY_MS_MAX)) ?? undefined;
  const maxStarts = optionalFlag(typed.given, "max-starts", wholeNumber(1, REPEATS_MAX)) ?? undefined;
  const retryDelayMs = required(typed.given, "retry-delay", durationWithin(0, TICK_DELAY_MS_MAX));
  return {
    ...settings,
    schedule: { ...timesOf(typed), catchUp, retries, retryDelayMs, timeoutMs, jitterMs, maxStarts },
  };
}
