/**
 * `graft lock` and `graft elect`: run a program while holding a lock or leading an election.
 *
 * The program shares the standard streams, so these commands print nothing of their own unless something fails,
 * `--json` is given, or a person waits at a terminal or presses Ctrl-Z.
 */

import { constants } from "node:os";
import { printable } from "../../../i18n/text-width.ts";
import { hasCode } from "../../../lib/client/calls/store-access.ts";
import type { Grant } from "../../../lib/client/claims/work.ts";
import { connectWith } from "../../../lib/client/connect.ts";
import { type Graft, graftOver } from "../../../lib/client/graft.ts";
import { lockLost } from "../../../lib/client/values/lock-lost.ts";
import type { Logger } from "../../../lib/platform/log.ts";
import { abortable, linkSignals } from "../../../lib/platform/signals.ts";
import { storeOptions } from "../../args/client-flags.ts";
import type { ExitCode } from "../../framework/command.ts";
import { type CommandRun, defineCommand } from "../../framework/define-command.ts";
import { onSignal, passOnInterrupt, thisProcess } from "../../framework/this-process.ts";
import {
  ELECT_FLAGS,
  electSettingsOf,
  HOLD_TTL_MS,
  type HoldSettings,
  LOCK_FLAGS,
  lockSettingsOf,
} from "./arguments.ts";
import { type ProgramOutcome, runGuarded, WatchdogDied } from "./guarded-program.ts";
import { lockTranslator, text } from "./text.ts";

/** Waits for the claim until `signal` aborts, and calls `work` at most once while holding the claim. */
type Hold = (graft: Graft, signal: AbortSignal, work: (grant: Grant) => Promise<void>) => Promise<unknown>;

const SHARED = {
  operands: "NAME -- PROGRAM [ARG...]",
  output: "program",
  processEnvironment: () => thisProcess,
} as const;

export const LOCK_COMMAND = defineCommand({
  ...SHARED,
  name: "graft lock",
  intro: text("lock.intro"),
  flags: LOCK_FLAGS,
  examples: [
    ["migrate -- npm run migrate", text("lock.example")],
    ["report --wait 0 -- ./report.sh", text("lock.exampleNoWait")],
    ["migrate --shared -- ./backup.sh", text("lock.exampleShared")],
  ],
  exit: text("lock.exit"),
  settingsOf: lockSettingsOf,
  perform(run, settings) {
    const { claim, mode, limit, waitMs } = settings;
    return holdAndRun(run, settings, (graft, signal, work) =>
      graft.locks.request(claim, { signal, mode, limit, ifAvailable: waitMs === 0 }, (grant) => grant && work(grant)),
    );
  },
});

export const ELECT_COMMAND = defineCommand({
  ...SHARED,
  name: "graft elect",
  intro: text("elect.intro"),
  flags: ELECT_FLAGS,
  examples: [["mailer --value 10.0.0.7:8080 -- node mailer.js", text("elect.example")]],
  exit: text("elect.exit"),
  settingsOf: electSettingsOf,
  perform: (run, settings) =>
    holdAndRun(run, settings, (graft, signal, work) => {
      const done = new AbortController();
      const options = { value: settings.value, signal: linkSignals(signal, done.signal).signal };
      return graft.election(settings.claim).run((grant) => work(grant).finally(() => done.abort()), options);
    }),
});

/** A person at a terminal is told of the wait after this time. */
const NOTICE_AFTER_MS = 1000;

/** The time before the grant. A stop signal or `--wait` can end it. */
class Wait {
  readonly #controller = new AbortController();
  readonly #cancels: (() => void)[];
  wasInterrupted = false;

  constructor(run: CommandRun, { claim, namespace, waitMs }: HoldSettings) {
    const interrupt = (): void => {
      this.wasInterrupted = true;
      this.#controller.abort();
    };
    const notice = (): void =>
      run.printError(lockTranslator(run.language)("waiting", { name: printable(claim), namespace }));
    this.#cancels = (["SIGINT", "SIGTERM", "SIGHUP"] as const).map((signal) => thisProcess.onSignal(signal, interrupt));
    if (run.stderr.isTTY) this.#cancels.push(thisProcess.timers.after(NOTICE_AFTER_MS, notice));
    if (waitMs) this.#cancels.push(thisProcess.timers.after(waitMs, () => this.#controller.abort()));
  }

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /** `signal` never aborts after this. An election would otherwise resign while the program runs. */
  end(): void {
    for (const cancel of this.#cancels.splice(0)) cancel();
  }
}

/** Prepares this process for running a program, and connects. */
export function connectForProgram(run: CommandRun, settings: HoldSettings, logger?: Logger): Promise<Graft> {
  for (const [variable, value] of Object.entries(process.env))
    if (`${variable}=${value}`.includes("\uFFFD"))
      run.printError(lockTranslator(run.language)("garbledVariable", { variable: printable(variable) }));
  passOnInterrupt();
  // This signal is meant for the program, for example to reopen its logs. A standby has none
  // yet, and must keep waiting.
  onSignal("SIGUSR2", () => undefined);
  const ttl = { baseTtlMs: HOLD_TTL_MS, ttlMs: settings.hasDefaultTtl ? undefined : settings.ttlMs };
  return connectWith({ ...storeOptions(settings), logger }, (deps) => graftOver({ ...deps, ...ttl }));
}

async function holdAndRun(run: CommandRun, settings: HoldSettings, hold: Hold): Promise<ExitCode> {
  const { claim: name } = settings;
  const graft = await connectForProgram(run, settings);
  const wait = new Wait(run, settings);
  const lost = new AbortController();
  let running = null as Promise<ProgramOutcome> | null;
  const work = async (grant: Grant): Promise<void> => {
    if (wait.signal.aborted) return;
    const { fencingToken } = grant;
    running = runGuarded(run, grant, settings, (pid) => run.emitJson("started", { name, fencingToken, pid }));
    wait.end();
    if ((await running.catch(() => null))?.wasLost) lost.abort(grant.lost.reason ?? lockLost(name, "notRenewed"));
  };
  const holdAndClose = async (): Promise<void> => {
    try {
      await hold(graft, wait.signal, work);
    } catch (error) {
      // The watchdog knows whether a loss came before or after the end of the program.
      if (!wait.signal.aborted && !(running !== null && hasCode(error, "LOCK_LOST"))) throw error;
    } finally {
      wait.end();
      await graft.close();
    }
  };
  run.emitJson("waiting", { name });
  // A loss is reported without waiting for the release, because the cluster is probably out of reach.
  await abortable(holdAndClose(), lost.signal);
  if (running !== null) return reportOutcome(run, settings, running);
  run.emitJson(wait.wasInterrupted ? "interrupted" : "busy", { name });
  if (wait.wasInterrupted) return 130;
  run.printError(lockTranslator(run.language)("busy", { name: printable(name) }));
  return 3;
}

/** Returns the exit code that a shell would give for the program. */
export async function reportOutcome(
  run: CommandRun,
  { claim: name, argv: [program = ""] }: HoldSettings,
  running: Promise<ProgramOutcome>,
): Promise<ExitCode> {
  const outcome = await running.catch((error: unknown) =>
    error instanceof WatchdogDied ? error : Promise.reject(error),
  );
  if (outcome instanceof WatchdogDied) {
    run.fail("WATCHDOG_DIED", text("watchdogDied", { reason: outcome.message }), { name, reason: outcome.message });
    return 1;
  }
  const { end } = outcome;
  if (end === null) throw lockLost(name, "notRenewed");
  if (end.type === "notStarted") {
    const { reason } = end;
    run.fail("PROGRAM_NOT_STARTED", text("notStarted", { program: printable(program), reason }), { program, reason });
    return reason === "ENOENT" ? 127 : 126;
  }
  if (outcome.leftProcesses) run.printError(text("leftProcesses", { program: printable(program) })(run.language));
  const status = end.type === "exited" ? { exitCode: end.code, signal: null } : statusOfSignal(end.signal);
  run.emitJson("exited", { name, ...status });
  return status.exitCode;
}

export const statusOfSignal = (signal: NodeJS.Signals | number): { exitCode: ExitCode; signal: string } =>
  typeof signal === "number"
    ? { exitCode: 128 + signal, signal: `SIG${signal}` }
    : { exitCode: 128 + constants.signals[signal], signal };
