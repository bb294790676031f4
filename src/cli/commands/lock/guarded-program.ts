/**
 * Runs a program under a claim: starts the watchdog, and keeps telling it for how long the claim surely holds.
 *
 * The program gets the standard streams, the environment, and on Linux the other open file descriptors. It does not
 * inherit ignored signals, and its soft limit of open files is raised to the hard limit. Node.js cannot pass on
 * arguments or variables that are not UTF-8, so those belong in a script.
 */
import { type StdioOptions, spawn } from "node:child_process";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { printable } from "../../../i18n/text-width.ts";
import { type Grant, remainingMsOf } from "../../../lib/client/claims/work.ts";
import { onAbort } from "../../../lib/platform/signals.ts";
import type { CommandRun } from "../../framework/define-command.ts";
import { thisProcess } from "../../framework/this-process.ts";
import { INHERITED_DESCRIPTORS, stdioWith } from "../../inherited/descriptors.ts";
import { relaySignals } from "./signal-relay.ts";
import { lockTranslator } from "./text.ts";
import {
  type ClockReading,
  later,
  readClocks,
  signalGroup,
  type WatchdogReport,
  type WatchdogRequest,
} from "./watchdog.ts";

export interface GuardSettings {
  readonly argv: readonly string[];
  readonly ttlMs: number;
  readonly graceMs: number;
  /** Further environment variables of the program. */
  readonly variables?: NodeJS.ProcessEnv;
  /** Ends the program as the loss of its claim would. */
  readonly stop?: AbortSignal;
}

export type ProgramOutcome = Omit<Extract<WatchdogReport, { type: "ended" }>, "type">;

/** SIGKILL is due this fraction of the TTL before the claim may end, because the watchdog's timer may fire late. */
const KILL_MARGIN = 1 / 20;
const DEADLINES_PER_TTL = 40;

/** Returns the time by which the program must be dead. */
export function deadlineOf(
  remainingMs: () => number,
  ttlMs: number,
  now: () => ClockReading = readClocks,
): ClockReading {
  // The clock is read first, so that a pause between the two readings makes the deadline earlier instead of later.
  return later(now(), remainingMs() - KILL_MARGIN * ttlMs);
}

/** Resolves when the program's process group is gone. If the watchdog dies first, kills the group and rejects. */
export function runGuarded(
  run: CommandRun,
  grant: Grant,
  settings: GuardSettings,
  onStart: (pid: number) => void,
): Promise<ProgramOutcome> {
  const { argv, ttlMs, graceMs } = settings;
  // This code runs from a bundle directly in dist/. The watchdog has its own session, so that signals to this process's
  // group miss it, and an empty environment, so that NODE_OPTIONS applies to the program only.
  const file = fileURLToPath(new URL("./watchdog.js", import.meta.url));
  const watchdog = spawn(process.execPath, [file], { env: {}, detached: true, stdio: watchdogStdio() });
  const send = (request: WatchdogRequest): void => void watchdog.send?.(request, () => undefined);
  const sendDeadline = (): void => {
    // After a loss the last deadline stands, so that the program keeps what is left of its grace period.
    if (!grant.lost.aborted) send({ type: "deadline", deadline: deadlineOf(() => remainingMsOf(grant), ttlMs) });
  };
  // On a busy host the program may be running before this process gets to its next line. A Ctrl-Z without a listener
  // would then suspend this process while the program runs on, so the relay begins first.
  const stopRelaying = relaySignals(thisProcess, {
    forward: (signal) => send({ type: "signal", signal }),
    onIgnoredSuspend: () =>
      run.printError(lockTranslator(run.language)("notSuspended", { program: printable(argv[0] ?? "") })),
  });
  const env = { ...programEnvironment(grant), ...settings.variables };
  send({ type: "run", program: { argv, graceMs, env, descriptors: INHERITED_DESCRIPTORS } });
  sendDeadline();
  const timer = setInterval(sendDeadline, ttlMs / DEADLINES_PER_TTL);
  const stopWatching = onAbort(grant.lost, () => send({ type: "lost" }));
  const releases = [stopRelaying];
  if (settings.stop) releases.push(onAbort(settings.stop, () => send({ type: "lost" })));

  return new Promise<ProgramOutcome>((resolve, reject) => {
    let pid: number | null = null;
    watchdog.on("message", (report: WatchdogReport) => {
      pid = report.type === "started" ? report.pid : null;
      if (report.type === "started") onStart(report.pid);
      else resolve(report);
    });
    watchdog.on("error", reject);
    watchdog.on("close", (code, signal) => {
      if (pid !== null) signalGroup(pid, "SIGKILL");
      reject(new WatchdogDied(String(code ?? signal)));
    });
  }).finally(() => {
    clearInterval(timer);
    stopWatching();
    for (const release of releases) release();
  });
}

/** The channel to the watchdog takes the lowest number that the program does not inherit. */
function watchdogStdio(): StdioOptions {
  const stdio: StdioOptions = [...stdioWith(INHERITED_DESCRIPTORS), "ignore"];
  return stdio.with(stdio.indexOf("ignore"), "ipc");
}

/** The message is the watchdog's exit code or signal. */
export class WatchdogDied extends Error {}

function programEnvironment({ fencingToken }: Grant): NodeJS.ProcessEnv {
  const env: NodeJS.ProcessEnv = { ...process.env, GRAFT_FENCING_TOKEN: String(fencingToken) };
  // The launcher of `graft` sets this variable for its own threads.
  if (env.NODE_COMPILE_CACHE?.startsWith(join(tmpdir(), "node-compile-cache"))) delete env.NODE_COMPILE_CACHE;
  return env;
}
