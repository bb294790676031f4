/**
 * `graft job`: reruns, pauses and removes one schedule, and shows its history. These are not subcommands of
 * `graft schedules`, where every word is a prefix.
 */
import { formatInZone, formatSpan } from "../../../i18n/format.ts";
import { printable, tableLines } from "../../../i18n/text-width.ts";
import { connect } from "../../../lib/client/connect.ts";
import type { Schedule } from "../../../lib/client/jobs/schedules/schedule.ts";
import { SCHEDULES_PREFIX, type ScheduleRun } from "../../../lib/client/jobs/schedules/state.ts";
import { type ScheduleTimes, timetableOf } from "../../../lib/client/jobs/timetable.ts";
import { textsUnder } from "../../../lib/client/kv/texts.ts";
import { optionalFlag } from "../../args/arguments.ts";
import { clientFlags, NAMESPACE_FLAG, storeOptions, storeTargetOf } from "../../args/client-flags.ts";
import { switchFlag, valueFlag } from "../../args/flags.ts";
import { usageError } from "../../args/usage.ts";
import type { ExitCode } from "../../framework/command.ts";
import { type CommandRun, defineCommand } from "../../framework/define-command.ts";
import { thisProcess } from "../../framework/this-process.ts";
import { refuseJobName } from "./names.ts";
import { scheduleText, scheduleTranslator } from "./text.ts";

const VERBS = ["history", "trigger", "pause", "resume", "cancel", "remove"] as const;
const COLUMNS = ["tick", "started", "took", "runner", "attempt", "outcome", "error"] as const;

/** A time without a zone is refused, and so is a day such as 30 February, which `Date` would move. */
function parseInstant(text: string): Date | null {
  const [, day] = /^(\d{4}-\d\d-\d\d)T\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d)$/.exec(text) ?? [];
  if (day === undefined || Number.isNaN(Date.parse(text))) return null;
  return new Date(day).toISOString().startsWith(day) ? new Date(text) : null;
}

/**
 * Returns the ticks on both sides of a time that is no tick. Returns null for a tick, and for times
 * that this host cannot read.
 */
function ticksAround(time: Date, times: ScheduleTimes): number[] | null {
  try {
    const { latest, after } = timetableOf(times);
    const ms = time.getTime();
    return after(ms - 1) === ms ? null : [latest(ms), after(ms)].filter(Number.isFinite);
  } catch {
    return null;
  }
}

interface TriggerRequest {
  readonly dueAt: Date | undefined;
  readonly failed: boolean;
  readonly wait: boolean;
}

export const JOB_COMMAND = defineCommand({
  name: "graft job",
  intro: scheduleText("job.intro"),
  subcommands: VERBS.map((name) => ({ name, synopsis: `${name} NAME`, help: scheduleText(`job.${name}`) })),
  synonyms: {
    unpause: "resume",
    enable: "resume",
    suspend: "pause",
    disable: "pause",
    run: "trigger",
    retry: "trigger",
    kill: "cancel",
    rm: "remove",
    delete: "remove",
    logs: "history",
  },
  flags: clientFlags(
    "5s",
    NAMESPACE_FLAG,
    // GRAFT_DUE_AT and GRAFT_WAIT have other meanings.
    valueFlag("due-at", "DATE", null, {
      help: scheduleText("help.due-at"),
      allowed: scheduleText("allowed.due-at"),
      variable: null,
    }),
    switchFlag("failed", { help: scheduleText("help.failed"), variable: null }),
    switchFlag("wait", { help: scheduleText("help.wait"), variable: null }),
  ),
  flagHelp: { timeout: scheduleText("help.timeout") },
  takenBy: { "due-at": ["trigger"], failed: ["trigger"], wait: ["trigger"] },
  examples: [
    ["trigger report --wait", scheduleText("job.example")],
    ["trigger report --failed", scheduleText("job.exampleFailed")],
  ],
  exit: scheduleText("job.exit"),
  settingsOf(typed) {
    const [job, ...others] = typed.operands;
    const verb = VERBS.find((each) => each === typed.command);
    if (verb === undefined || !job || others.length > 0) throw typed.badArguments();
    const dueAt = optionalFlag(typed.given, "due-at", parseInstant) ?? undefined;
    const failed = typed.given.has("failed");
    if (failed && dueAt !== undefined) throw usageError(scheduleText("failedOrDueAt"));
    return { ...storeTargetOf(typed), verb, job, dueAt, failed, wait: typed.given.has("wait") };
  },
  async perform(run, settings) {
    const { verb, job, namespace } = settings;
    // The command reports in the user's language what the client would log.
    const quiet = (): void => undefined;
    const graft = await connect({
      ...storeOptions(settings),
      logger: { debug: quiet, info: quiet, warn: quiet, error: quiet },
    });
    try {
      const controls = new JobControls(run, graft.schedule(job));
      if ((await graft.kv.get(SCHEDULES_PREFIX + job)) !== null) return await controls[verb](settings);
      const keys = [...(await textsUnder(graft.kv, SCHEDULES_PREFIX)).keys()];
      const names = keys.map((key) => key.slice(SCHEDULES_PREFIX.length));
      return refuseJobName(run, job, namespace, names);
    } finally {
      await graft.close();
    }
  },
  processEnvironment: () => thisProcess,
});

class JobControls {
  readonly #run: CommandRun;
  readonly #schedule: Schedule;
  readonly #translate: ReturnType<typeof scheduleTranslator>;

  constructor(run: CommandRun, schedule: Schedule) {
    this.#run = run;
    this.#schedule = schedule;
    this.#translate = scheduleTranslator(run.language);
  }

  async history(): Promise<ExitCode> {
    const runs = await this.#schedule.history();
    if (runs.length > 0) this.#show(runs, await this.#schedule.status());
    else if (!this.#run.json) this.#run.printError(this.#translate("job.noRuns"));
    this.#run.emitJson("history", { name: this.#schedule.name, count: runs.length });
    return 0;
  }

  async trigger({ dueAt: given, failed, wait }: TriggerRequest): Promise<ExitCode> {
    const status = await this.#schedule.status();
    const dueAt = failed ? status.failedTick : given;
    if (dueAt === null) return this.#report("notFailed", 3);
    const shown = (time: Date | number): string => formatInZone(time, status.timeZone);
    const nearest = given && given.getTime() !== status.failedTick?.getTime() && ticksAround(given, status);
    if (nearest)
      this.#run.printError(this.#translate("job.noTick", { time: shown(given), ticks: nearest.map(shown).join(", ") }));
    if (!wait) {
      await this.#schedule.trigger({ dueAt });
      if (dueAt === undefined) return this.#report("triggered", 0);
      this.#run.emitJson("triggered", { name: status.name, dueAt });
      this.#run.print(this.#translate("done.rerun", { name: printable(status.name), time: shown(dueAt) }));
      return 0;
    }
    if (!this.#run.json) this.#run.printError(this.#translate("job.waiting"));
    const ended = await this.#schedule.trigger({ dueAt, wait });
    this.#show([ended], status);
    return ended.outcome === "succeeded" ? 0 : 3;
  }

  async pause(): Promise<ExitCode> {
    await this.#schedule.pause();
    return this.#report("paused", 0);
  }

  async resume(): Promise<ExitCode> {
    await this.#schedule.resume();
    return this.#report("resumed", 0);
  }

  async cancel(): Promise<ExitCode> {
    return (await this.#schedule.cancel()) ? this.#report("cancelled", 0) : this.#report("idle", 3);
  }

  async remove(): Promise<ExitCode> {
    await this.#schedule.remove();
    return this.#report("removed", 0);
  }

  #report(
    type: "triggered" | "paused" | "resumed" | "cancelled" | "idle" | "notFailed" | "removed",
    exitCode: ExitCode,
  ): ExitCode {
    const { name } = this.#schedule;
    this.#run.emitJson(type, { name });
    this.#run.print(this.#translate(`done.${type}`, { name: printable(name) }));
    return exitCode;
  }

  #show(runs: readonly ScheduleRun[], { timeZone }: ScheduleTimes): void {
    const translate = this.#translate;
    for (const each of runs) this.#run.emitJson("run", { name: this.#schedule.name, ...each });
    const rows = runs.map(({ dueAt, startedAt, endedAt, runner, attempt, outcome, error, triggered, interrupted }) => [
      formatInZone(dueAt, timeZone),
      formatInZone(startedAt, timeZone),
      endedAt === null ? "-" : formatSpan(endedAt.getTime() - startedAt.getTime(), translate.language),
      printable(runner),
      triggered ? translate("job.byTrigger", { attempt }) : String(attempt),
      translate(`outcome.${interrupted ? "interrupted" : outcome}`),
      printable(error ?? ""),
    ]);
    this.#run.print(tableLines([COLUMNS.map((column) => translate(`column.${column}`)), ...rows]).join("\n"));
  }
}
