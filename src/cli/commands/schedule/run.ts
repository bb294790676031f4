/**
 * `graft schedule`: runs a program at each tick of a schedule, on one of all hosts, under the watchdog of `graft lock`.
 *
 * `--json` prints `waiting`, then `started` and `exited`, `stopped` or `lost` for each run, and at last `interrupted`
 * or `error`. A signal ends the command with 130. If the program cannot be started, the command leaves the tick to the
 * other hosts, and exits with 126 or 127.
 *
 * Invariant: a run whose program was asked to stop is never a success. A program that stops cleanly exits with 0 too.
 */

import { formatInZone } from "../../../i18n/format.ts";
import { printable } from "../../../i18n/text-width.ts";
import type { TickGrant } from "../../../lib/client/jobs/schedules/job.ts";
import { TickInterrupted } from "../../../lib/client/jobs/schedules/run.ts";
import { timetableOf } from "../../../lib/client/jobs/timetable.ts";
import { logText } from "../../../lib/client/monitor/log-text.ts";
import type { Logger } from "../../../lib/platform/log.ts";
import { WAIT_MS_MAX } from "../../../lib/raft/core/types.ts";
import { type ExitCode, reportFailure } from "../../framework/command.ts";
import { type CommandRun, defineCommand } from "../../framework/define-command.ts";
import { thisProcess } from "../../framework/this-process.ts";
import { runGuarded } from "../lock/guarded-program.ts";
import { connectForProgram, reportOutcome, statusOfSignal } from "../lock/hold.ts";
import { SCHEDULE_FLAGS, type ScheduledProgram, scheduledProgramOf } from "./arguments.ts";
import { whyNotExecutable } from "./find-program.ts";
import { scheduleText, scheduleTranslator } from "./text.ts";

export const SCHEDULE_COMMAND = defineCommand({
  name: "graft schedule",
  intro: scheduleText("run.intro"),
  operands: "NAME -- PROGRAM [ARG...]",
  flags: SCHEDULE_FLAGS,
  flagHelp: { timeout: scheduleText("help.timeout") },
  examples: [
    ["report --cron @daily -- ./report.sh", scheduleText("run.example")],
    ["sweep --every 5m --retries 2 -- ./sweep.sh", scheduleText("run.exampleEvery")],
  ],
  exit: scheduleText("run.exit"),
  settingsOf: scheduledProgramOf,
  perform: (run, settings) => new ProgramSchedule(run, settings).perform(),
  processEnvironment: () => thisProcess,
});

/** A program that is stopped keeps its claim for its grace period, and for this long to record its end. */
const DRAIN_MARGIN_MS = 10_000;
const TICKS_SHOWN = 3;

class ProgramSchedule {
  readonly #run: CommandRun;
  readonly #settings: ScheduledProgram;
  readonly #program: string;
  readonly #stop = new AbortController();
  /** Null until the command is to end. */
  #exitCode: ExitCode | null = null;
  #isRunning = false;

  constructor(run: CommandRun, settings: ScheduledProgram) {
    this.#run = run;
    this.#settings = settings;
    this.#program = settings.argv[0] ?? "";
  }

  async perform(): Promise<ExitCode> {
    const run = this.#run;
    const { claim: name, schedule, graceMs } = this.#settings;
    // The program may still be installed before its first tick, so this is only a warning.
    const reason = whyNotExecutable(this.#program);
    if (reason !== null)
      run.printError(scheduleTranslator(run.language)("noProgram", { program: printable(this.#program), reason }));
    const graft = await connectForProgram(run, this.#settings, this.#logger());
    const cancels = (["SIGINT", "SIGTERM", "SIGHUP"] as const).map((signal) =>
      thisProcess.onSignal(signal, () => {
        this.#exitCode ??= 130;
        // A running program gets the signal too, and keeps the claim for as long as it takes to end.
        if (!this.#isRunning) this.#stop.abort();
      }),
    );
    this.#announce();
    const work = (tick: TickGrant): Promise<void> => {
      this.#isRunning = true;
      return this.#runProgram(tick).finally(() => {
        this.#isRunning = false;
        if (this.#exitCode !== null) this.#stop.abort();
      });
    };
    const drainMs = Math.min(graceMs + DRAIN_MARGIN_MS, WAIT_MS_MAX);
    try {
      // `#runProgram` has already reported what it throws.
      await graft.schedule(name, schedule).run(work, { signal: this.#stop.signal, drainMs, onError: () => undefined });
    } finally {
      for (const cancel of cancels) cancel();
      await graft.close();
    }
    if (this.#exitCode === 130) run.emitJson("interrupted", { name });
    return this.#exitCode ?? 1;
  }

  /**
   * Shows the next ticks in the schedule's own zone and with their weekdays, which reveals an
   * expression that was misread.
   */
  #announce(): void {
    const run = this.#run;
    const { claim: name, schedule } = this.#settings;
    const { after, times } = timetableOf(schedule);
    const nextTicks: Date[] = [];
    while (nextTicks.length < TICKS_SHOWN)
      nextTicks.push(new Date(after(nextTicks.at(-1)?.getTime() ?? thisProcess.wallMs())));
    run.emitJson("waiting", { name, nextTicks });
    if (run.json) return;
    const { timeZone = "UTC" } = times;
    const { format } = new Intl.DateTimeFormat(run.language, {
      timeZone,
      dateStyle: "full",
      timeStyle: "medium",
      hourCycle: "h23",
    });
    const heading = scheduleTranslator(run.language)("waiting", { name: printable(name), timeZone });
    run.printError([heading, ...nextTicks.map(format)].join("\n  "));
  }

  async #runProgram(tick: TickGrant): Promise<void> {
    const run = this.#run;
    const translate = scheduleTranslator(run.language);
    const { name, fencingToken, attempt } = tick;
    const dueAt = tick.dueAt.toISOString();
    const shown = formatInZone(tick.dueAt, timetableOf(this.#settings.schedule).times.timeZone);
    const settings = {
      ...this.#settings,
      variables: { GRAFT_DUE_AT: dueAt, GRAFT_TRIGGERED: tick.triggered ? "1" : "0" },
      stop: tick.signal,
    };
    const running = runGuarded(run, tick, settings, (pid) =>
      run.emitJson("started", { name, dueAt, attempt, fencingToken, pid }),
    );
    // SIGQUIT does not end this command, but programs such as nginx and PHP's workers stop cleanly at it.
    let wasAskedToQuit = false;
    const cancel = thisProcess.onSignal("SIGQUIT", () => (wasAskedToQuit = true));
    const outcome = await running.catch(() => null).finally(cancel);
    const wasAskedToStop = wasAskedToQuit || this.#exitCode !== null;
    if (outcome?.wasLost) {
      const type = tick.signal.aborted && !tick.lost.aborted ? "stopped" : "lost";
      run.emitJson(type, { name, dueAt });
      run.printError(translate(type, { dueAt: shown }));
      throw new TickInterrupted();
    }
    const exitCode = await reportOutcome(run, settings, running).catch((error: unknown) =>
      reportFailure(run, error, thisProcess.nowMs()),
    );
    if (exitCode === 0 && wasAskedToStop) throw new TickInterrupted();
    if (exitCode === 0) return;
    // A host that cannot run the program leaves the schedule to the others.
    if (outcome === null || outcome.end?.type === "notStarted") this.#exitCode = exitCode;
    if (outcome === null) throw new TickInterrupted("the watchdog of the program has died");
    if (outcome.end?.type === "notStarted")
      throw new TickInterrupted(`the program ${this.#program} cannot be started (${outcome.end.reason})`);
    if (this.#exitCode !== null) throw new TickInterrupted();
    if (outcome.end?.type === "signalled") {
      const { signal } = statusOfSignal(outcome.end.signal);
      run.printError(translate("killed", { dueAt: shown, signal, exitCode }));
      throw new Error(`killed by ${signal} (exit code ${exitCode})`);
    }
    run.printError(translate("failed", { dueAt: shown, exitCode }));
    throw new Error(`exit code ${exitCode}`);
  }

  /** The command runs unattended, so the client's warnings, such as of an outage or of skipped ticks, go to stderr. */
  #logger(): Logger {
    const write = (values: object, message: string): void => this.#run.printError(printable(logText(values, message)));
    return { debug: () => undefined, info: write, warn: write, error: write };
  }
}
