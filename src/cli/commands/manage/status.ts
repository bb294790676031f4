/**
 * `graft status`: shows the health of a cluster, once or until it is stopped. The exit code is 0 only
 * if the cluster is healthy.
 */
import { failureMessage } from "../../../i18n/error-message.ts";
import { formatTimeWithZone } from "../../../i18n/format.ts";
import { textsOf } from "../../../i18n/messages.ts";
import { statusTranslator } from "../../../i18n/status-messages.ts";
import { type ErrorCode, isGraftError } from "../../../lib/errors.ts";
import { openOperatorChannel } from "../../../lib/operations/operator/channel.ts";
import type { ClusterStatus } from "../../../lib/operations/operator/cluster-status.ts";
import {
  commandsHeldByDownMembers,
  cutOffMembers,
  unreachedFollowers,
} from "../../../lib/operations/operator/findings.ts";
import { requestStatusWithJobs } from "../../../lib/operations/operator/status.ts";
import { abortable, unlessAborted } from "../../../lib/platform/signals.ts";
import { type ClusterTarget, clientFlags, connectionOptions, targetOf } from "../../args/client-flags.ts";
import { switchFlag } from "../../args/flags.ts";
import type { JobEnvironment, WallClockSource } from "../../environment.ts";
import { type ExitCode, reportFailure } from "../../framework/command.ts";
import { type CommandRun, defineCommand } from "../../framework/define-command.ts";
import { suspendSelf, thisProcess } from "../../framework/this-process.ts";
import { isInBackground } from "../../inherited/background.ts";
import { fitLines } from "../../terminal/fit-lines.ts";
import { canMoveCursor } from "../../terminal/guarded-output.ts";
import { failureFields } from "../../terminal/json-lines.ts";
import { Screen, terminalSize } from "../../terminal/screen.ts";
import { statusLines } from "../../terminal/status-lines.ts";
import { badNewsOf } from "../../terminal/status-warnings.ts";
import { StopSignals } from "../../terminal/stop-signals.ts";

export interface StatusSettings extends ClusterTarget {
  readonly isWatching: boolean;
}

export interface StatusSource {
  status(): Promise<ClusterStatus>;
  close(): Promise<void>;
}

export interface StatusEnvironment extends JobEnvironment, WallClockSource {
  readonly connect: (target: ClusterTarget) => Promise<StatusSource>;
}

const WATCH_MS = 1000;

const text = textsOf(statusTranslator);

export const STATUS_COMMAND = defineCommand<StatusSettings, StatusEnvironment>({
  name: "graft status",
  intro: text("intro"),
  flags: clientFlags("2s", switchFlag("watch", { help: text("help.watch"), synonyms: ["follow"] })),
  flagHelp: { timeout: text("help.timeout") },
  examples: [["--name billing --watch", text("example")]],
  exit: text("exit"),
  settingsOf: (typed) => ({ ...targetOf(typed), isWatching: typed.given.has("watch") }),
  async perform(run, settings, environment) {
    const source = await environment.connect(settings);
    try {
      return await (settings.isWatching ? watch(run, source, environment) : showOnce(run, source));
    } catch (error) {
      if (!isGraftError(error) || error.code !== "NATS_REFUSED") throw error;
      const exitCode = reportFailure(run, error, environment.nowMs());
      run.printError(statusTranslator(run.language)("notPermitted", { cluster: settings.name }));
      return exitCode;
    } finally {
      await source.close();
    }
  },
  processEnvironment: () => ({
    ...thisProcess,
    isInBackground,
    suspend: suspendSelf,
    async connect(target) {
      const channel = await openOperatorChannel({ ...connectionOptions(target), name: "graft-status" });
      return { status: () => requestStatusWithJobs(channel, target.timeoutMs), close: () => channel.close() };
    },
  }),
});

const exitCodeOf = ({ state }: ClusterStatus): ExitCode => (state === "healthy" ? 0 : 3);

/** A pipe and a dumb terminal get whole numbers, however long they are. */
const linesOf = ({ language, stdout }: CommandRun, status: ClusterStatus): string[] =>
  statusLines(status, language, canMoveCursor(stdout) ? terminalSize(stdout).columns : Number.POSITIVE_INFINITY);

async function showOnce(run: CommandRun, source: StatusSource): Promise<ExitCode> {
  const status = await source.status();
  run.emitJson("status", status);
  run.print(linesOf(run, status).join("\n"));
  return exitCodeOf(status);
}

/** The outcome of one request during a watch. */
interface Round {
  readonly exitCode: ExitCode;
  readonly json: readonly [type: string, fields: object];
  readonly lines: readonly string[];
  /** Those of the lines that are warnings. */
  readonly warnings: readonly string[];
  /** Two rounds with the same essence differ only in indexes and sizes. */
  readonly essence: string;
}

/**
 * A terminal is redrawn, a pipe gets the status whenever more than its numbers change, and `--json` gets every round.
 * A dumb terminal and a background job print as into a pipe. After Ctrl-Z the last table is left alone, because the
 * shell writes below it.
 */
async function watch(run: CommandRun, source: StatusSource, environment: StatusEnvironment): Promise<ExitCode> {
  const stopped = new AbortController();
  const stops = new StopSignals(environment, () => stopped.abort());
  run.stdout.whenBroken(() => stopped.abort());
  // `Promise.race` with a promise that lives as long as the watch would keep the result of every round.
  const unlessStopped = <T>(promise: Promise<T>): Promise<T | null> =>
    unlessAborted(abortable(promise, stopped.signal), stopped.signal);
  const isLive = canMoveCursor(run.stdout) && !run.json;
  const mayDraw = (): boolean => isLive && !environment.isInBackground();
  const screen = new Screen(run.stdout, false);
  const suspend = (): void => {
    screen.forget();
    environment.suspend();
  };
  const releaseSuspend = isLive ? environment.onSignal("SIGTSTP", suspend) : null;
  const moreText = (count: number): string => statusTranslator(run.language)("moreLines", { count });
  let last: Round | null = null;
  let cancel = (): void => undefined;
  try {
    for (;;) {
      const due = new Promise<"due">((resolve) => {
        cancel = environment.timers.after(WATCH_MS, () => resolve("due"));
      });
      const round = await unlessStopped(nextRound(run, source));
      if (round === null) break;
      run.emitJson(...round.json);
      const lines = [formatTimeWithZone(environment.wallMs()), ...round.lines];
      if (mayDraw()) screen.draw(fitLines(lines, terminalSize(run.stdout), moreText, noteOrWarning(lines, round)));
      else {
        screen.forget();
        if (round.essence !== last?.essence) run.print(`${lines.join("\n")}\n`);
      }
      last = round;
      await run.stdout.waitForReader(stopped.signal);
      if ((await unlessStopped(due)) === null) break;
    }
  } finally {
    cancel();
    stops.close();
    releaseSuspend?.();
    if (mayDraw()) screen.erase();
    else screen.forget();
  }
  if (mayDraw() && last !== null) run.print(last.lines.join("\n"));
  return last?.exitCode ?? 130;
}

/**
 * Many warnings would push the missing voters and the table out of the window. So the notes, which are the last
 * paragraph, give way first, and then the warnings.
 */
function noteOrWarning(lines: readonly string[], { warnings }: Round): (line: string, at: number) => boolean {
  const notesAt = lines.includes("") ? lines.lastIndexOf("") : lines.length;
  return (line, at) => at >= notesAt || warnings.includes(line);
}

/** A watch outlasts these errors, because the connection returns by itself, and so may the expected cluster. */
const PASSING: readonly ErrorCode[] = ["NATS_UNREACHABLE", "WRONG_CLUSTER"];

async function nextRound(run: CommandRun, source: StatusSource): Promise<Round> {
  try {
    const status = await source.status();
    const { state, term, nodes, lastLeaderChange, jobs } = status;
    const { warnings, essence: findings } = badNewsOf(status, run.language);
    const roles = nodes.map(({ id, role, problem, version }) => [id, role, problem, version]);
    const essence = JSON.stringify([
      state,
      term,
      roles,
      status.clusterId,
      status.otherClusters,
      cutOffMembers(status),
      unreachedFollowers(status),
      commandsHeldByDownMembers(status),
      nodes.map(({ detail }) => detail?.waitingFor),
      nodes.map(({ detail }) => detail?.machine?.logs),
      lastLeaderChange?.cause,
      jobs && [jobs.schedules, jobs.shards],
      status.application?.areClientsUnknown,
      findings,
    ]);
    return { exitCode: exitCodeOf(status), json: ["status", status], lines: linesOf(run, status), warnings, essence };
  } catch (error) {
    if (!isGraftError(error) || !PASSING.includes(error.code)) throw error;
    return {
      exitCode: 1,
      json: ["error", failureFields(error)],
      lines: [failureMessage(run.language, error)],
      warnings: [],
      essence: error.code,
    };
  }
}
