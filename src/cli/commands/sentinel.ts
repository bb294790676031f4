/**
 * `graft-cluster --sentinel`: listens to a cluster that runs elsewhere and checks Raft's safety properties, until it is
 * stopped.
 *
 * The sentinel starts no nodes and sends nothing to the cluster. The exit code is 0 only if it could listen, could
 * write all its output, and saw no violation.
 */

import { formatTime } from "../../i18n/format.ts";
import type { Translate } from "../../i18n/messages.ts";
import type { SentinelViolation } from "../../lab/checkers/sentinel/invariants.ts";
import {
  type SentinelWatch,
  type SentinelWatchOptions,
  type WatchStats,
  watchCluster,
} from "../../lab/checkers/sentinel/watch.ts";
import { withoutCredentials } from "../../lib/errors.ts";
import {
  clusterNameOf,
  fileName,
  type GivenValues,
  optionalFlag,
  parseCommandLine,
  parseOneOf,
  required,
} from "../args/arguments.ts";
import { parseDuration } from "../args/duration.ts";
import type { EnvVars } from "../args/env-vars.ts";
import { type Flag, PROGRAM, sharedFlags, valueFlag } from "../args/flags.ts";
import { type HelpPage, helpText } from "../args/help.ts";
import { NATS_FLAGS } from "../args/nats-flags.ts";
import { natsSecurityOf } from "../args/nats-security.ts";
import { parseNatsUrls } from "../args/nats-url.ts";
import { UsageError } from "../args/usage.ts";
import { type CliCommand, type CommandRequest, type ExitCode, reportFailure } from "../command.ts";
import type { StoppableEnvironment, WallClockSource } from "../environment.ts";
import type { GuardedOutput } from "../terminal/guarded-output.ts";
import { objectLine } from "../terminal/json-lines.ts";
import { StopSignals } from "../terminal/stop-signals.ts";
import { thisProcess } from "../this-process.ts";

const PROTOCOLS = ["raft", "graft"] as const;
const SENTINEL_FLAGS: readonly Flag[] = [
  ...sharedFlags("name", "nats"),
  ...NATS_FLAGS,
  ...sharedFlags("cluster-key-file", "sentinel", "duration", "json", "lang", "help", "version"),
  valueFlag("protocol", PROTOCOLS.join("|"), "raft"),
];

interface SentinelSettings {
  readonly watch: SentinelWatchOptions;
  readonly durationMs: number | null;
}

export type SentinelCommandEnvironment = StoppableEnvironment & WallClockSource;

const HELP: HelpPage = {
  intro: "sentinel.intro",
  usage: "sentinel.usage",
  flags: SENTINEL_FLAGS,
  flagHelp: { protocol: "sentinel.protocol" },
  exit: "sentinel.exit",
};

export const SENTINEL_COMMAND: CliCommand<SentinelSettings, SentinelCommandEnvironment> = {
  name: PROGRAM,
  parse: (args, env) => parseCommandLine(args, env, SENTINEL_FLAGS, settingsOf),
  flags: SENTINEL_FLAGS,
  help: (translate, program) => helpText(translate, HELP, program),
  run: listen,
  processEnvironment: () => thisProcess,
};

function settingsOf(given: GivenValues, env: EnvVars): SentinelSettings {
  const servers = optionalFlag(given, "nats", parseNatsUrls);
  if (servers === null) throw new UsageError({ type: "missingOption", option: "nats" });
  const clusterKeyFile = optionalFlag(given, "cluster-key-file", fileName);
  const protocol = required(given, "protocol", parseOneOf(PROTOCOLS));
  if (protocol === "graft" && clusterKeyFile !== null)
    throw new UsageError({ type: "needsRaft", option: "cluster-key-file" });
  return {
    watch: {
      ...natsSecurityOf(given, servers, env),
      servers,
      name: "graft-sentinel",
      cluster: required(given, "name", clusterNameOf(protocol)),
      protocol,
      ...(clusterKeyFile === null ? {} : { clusterKeyFile }),
    },
    durationMs: optionalFlag(given, "duration", parseDuration),
  };
}

async function listen(
  request: CommandRequest<SentinelSettings>,
  environment: SentinelCommandEnvironment,
): Promise<ExitCode> {
  const { json, translate, settings, stdout, stderr } = request;
  const stops = new StopSignals(environment, () => {});
  stdout.whenBroken(() => stops.readerLeft());
  let breaches = 0;
  const onBreach = (breach: SentinelViolation): void => {
    breaches += 1;
    const wallMs = environment.wallMs();
    stdout.write(
      json
        ? objectLine(environment.nowMs(), "lawBroken", { time: new Date(wallMs).toISOString(), ...breach })
        : `${formatTime(wallMs)}  ${translate("sentinel.breach", { ...breach })}\n`,
    );
  };
  try {
    const watch = await watchCluster(settings.watch, onBreach);
    printListening(settings.watch, json, translate, environment, stdout);
    await untilStopped(settings, stops, environment);
    const { sighted } = watch;
    await closed(watch);
    stdout.write(
      json
        ? objectLine(environment.nowMs(), "sentinelEnded", { breaches, ...sighted })
        : `${summary(translate, breaches, sighted)}\n`,
    );
    const problem = outputProblem(translate, stdout, stops);
    if (problem !== null) stderr.write(`${PROGRAM}: ${problem}\n`);
    return breaches === 0 && problem === null ? 0 : 1;
  } catch (error) {
    return reportFailure(request, error, environment.nowMs());
  } finally {
    stops.close();
  }
}

/** Returns the reason why some output could not be written, or null if all of it was. */
function outputProblem(
  translate: Translate,
  { failure }: GuardedOutput,
  { stoppedForLackOfReader: isUnheard }: StopSignals,
): string | null {
  if (failure !== null) return translate("error.output", { message: failure.message });
  return isUnheard ? translate("sentinel.noReader") : null;
}

function printListening(
  { cluster, servers }: SentinelWatchOptions,
  json: boolean,
  translate: Translate,
  { nowMs }: SentinelCommandEnvironment,
  stdout: GuardedOutput,
): void {
  const nats = [servers].flat().map(withoutCredentials).join(",");
  stdout.write(
    json
      ? objectLine(nowMs(), "listening", { name: cluster, nats })
      : `${translate("sentinel.listens", { name: cluster, nats })}\n`,
  );
}

async function untilStopped(
  { durationMs }: SentinelSettings,
  stops: StopSignals,
  environment: SentinelCommandEnvironment,
): Promise<void> {
  const cancel = durationMs === null ? () => {} : environment.timers.after(durationMs, () => stops.requestStop());
  await stops.stop;
  cancel();
}

/** Ignores errors, because an unreachable server has no more messages to deliver. */
const closed = (watch: SentinelWatch): Promise<void> => watch.close().catch(() => undefined);

function summary(translate: Translate, breaches: number, sighted: WatchStats): string {
  const { frames, leaders, term, committedIndex: index, comparisons, unreadable, gaps } = sighted;
  const line = translate("sentinel.summary", { breaches, frames, leaders, term, index, comparisons, unreadable, gaps });
  return frames === 0 ? `${line}\n${translate("sentinel.nothing")}` : line;
}
