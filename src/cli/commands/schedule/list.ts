/** `graft schedules`: shows the last run and the next tick of each schedule. */
import { formatInZone, formatSpan } from "../../../i18n/format.ts";
import { columns, printable } from "../../../i18n/text-width.ts";
import { connect } from "../../../lib/client/connect.ts";
import {
  CONTROLS_PREFIX,
  outcomesOf,
  parseScheduleControl,
  parseScheduleState,
  SCHEDULES_PREFIX,
  type ScheduleStatus,
  scheduleStateOf,
  scheduleStatusOf,
  undamaged,
} from "../../../lib/client/jobs/schedules/state.ts";
import { textsUnder } from "../../../lib/client/kv/texts.ts";
import type { StoredEntry } from "../../../lib/client/values/kv-entry.ts";
import { clientFlags, NAMESPACE_FLAG, storeOptions, storeTargetOf } from "../../args/client-flags.ts";
import { switchFlag } from "../../args/flags.ts";
import { reportFailure } from "../../framework/command.ts";
import { type CommandRun, defineCommand } from "../../framework/define-command.ts";
import { thisProcess } from "../../framework/this-process.ts";
import { scheduleText, scheduleTranslator } from "./text.ts";

export const SCHEDULES_COMMAND = defineCommand({
  name: "graft schedules",
  intro: scheduleText("list.intro"),
  operands: "[PREFIX]",
  flags: clientFlags(
    "5s",
    NAMESPACE_FLAG,
    switchFlag("failed", { help: scheduleText("help.onlyFailed"), variable: null }),
  ),
  examples: [["report", scheduleText("list.example")]],
  exit: scheduleText("list.exit"),
  settingsOf(typed) {
    const [prefix = "", ...others] = typed.operands;
    if (others.length > 0) throw typed.badArguments();
    return { ...storeTargetOf(typed), prefix, onlyFailed: typed.given.has("failed") };
  },
  async perform(run, settings) {
    const { prefix, namespace, onlyFailed } = settings;
    const graft = await connect(storeOptions(settings));
    const shown: boolean[] = [];
    try {
      const controls = await textsUnder(graft.kv, CONTROLS_PREFIX + prefix);
      for (let after: string | null = ""; after !== null; ) {
        const page = await graft.kv.list({ prefix: SCHEDULES_PREFIX + prefix, after });
        for (const entry of page.items)
          if (!onlyFailed || hasFailed(entry, controls)) shown.push(show(run, entry, controls));
        after = page.next;
      }
    } finally {
      await graft.close();
    }
    run.emitJson("schedules", { prefix, count: shown.filter(Boolean).length });
    if (shown.length === 0 && !run.json)
      run.printError(scheduleTranslator(run.language)(onlyFailed ? "list.noneFailed" : "list.none", { namespace }));
    return shown.includes(false) ? 1 : 0;
  },
  processEnvironment: () => thisProcess,
});

/** As in the metrics, a damaged schedule counts as failed. */
function hasFailed(entry: StoredEntry, controls: ReadonlyMap<string, string>): boolean {
  const state = parseScheduleState(entry.string());
  const control = parseScheduleControl(controls.get(CONTROLS_PREFIX + entry.key.slice(SCHEDULES_PREFIX.length)));
  return state === null || control === null || outcomesOf(state).lastOutcome === "failed";
}

/** Returns false for a key that holds no schedule, which must not hide the others. */
function show(run: CommandRun, entry: StoredEntry, controls: ReadonlyMap<string, string>): boolean {
  try {
    const name = entry.key.slice(SCHEDULES_PREFIX.length);
    const control = undamaged(CONTROLS_PREFIX + name, parseScheduleControl(controls.get(CONTROLS_PREFIX + name)));
    const state = scheduleStateOf(entry);
    const status = scheduleStatusOf(name, { state, control }, thisProcess.wallMs());
    run.emitJson("schedule", status);
    run.print(described(scheduleTranslator(run.language), status, outcomesOf(state).lastError).join("\n"));
    return true;
  } catch (error) {
    reportFailure(run, error, thisProcess.nowMs());
    return false;
  }
}

function described(
  translate: ReturnType<typeof scheduleTranslator>,
  status: ScheduleStatus,
  lastError: string | null,
): string[] {
  const {
    name,
    cron,
    timeZone = "",
    everyMs = 0,
    lastRun,
    nextAt,
    skipped,
    paused,
    lastSuccessAt,
    failedTick,
    pendingTriggers,
  } = status;
  const shown = (time: Date): string => formatInZone(time, status.timeZone);
  const rows: [string, string][] = [];
  const add = (
    label: "last" | "error" | "earlier" | "failedTick" | "success" | "next" | "triggers" | "skipped" | "warning",
    cell: string,
  ): void => void rows.push([translate(`list.${label}`), printable(cell)]);
  if (lastRun === null) add("last", translate("list.never"));
  else {
    const { dueAt, runner, outcome, attempt, error, interrupted } = lastRun;
    add("last", translate(`list.${interrupted ? "interrupted" : outcome}`, { dueAt: shown(dueAt), runner, attempt }));
    if (error) add("error", error);
    else if (lastError) add("earlier", lastError);
  }
  if (failedTick !== null && failedTick.getTime() !== lastRun?.dueAt.getTime()) add("failedTick", shown(failedTick));
  if (lastSuccessAt !== null && lastRun?.outcome !== "succeeded") add("success", shown(lastSuccessAt));
  add("next", paused ? translate("list.paused") : shown(nextAt));
  if (pendingTriggers > 0) add("triggers", String(pendingTriggers));
  if (skipped > 0) add("skipped", String(skipped));
  if (lastRun?.isInFuture) add("warning", translate("list.future", { key: SCHEDULES_PREFIX + name }));
  const title =
    cron === undefined
      ? translate("list.every", { name, every: formatSpan(everyMs, translate.language) })
      : translate("list.cron", { name, cron, timeZone });
  return [printable(title), ...columns(rows)];
}
