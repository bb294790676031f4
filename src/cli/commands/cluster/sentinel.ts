/**
 * `graft-cluster --sentinel`: listens to a cluster that runs elsewhere and checks Raft's safety properties, until it is
 * stopped.
 *
 * The sentinel starts no nodes and sends nothing to the cluster. The exit code is 0 only if it could read a message,
 * could write all its output, and saw no violation.
 */

import { formatTime } from "../../../i18n/format.ts";
import type { PlainKey, Translate } from "../../../i18n/messages.ts";
import type { SentinelViolation } from "../../../lab/checkers/sentinel/invariants.ts";
import {
  type SentinelWatch,
  type SentinelWatchOptions,
  type WatchStats,
  watchCluster,
} from "../../../lab/checkers/sentinel/watch.ts";
import { withoutCredentials } from "../../../lib/given-value.ts";
import { clusterNameOf, fileName, optionalFlag, parseOneOf, required } from "../../args/arguments.ts";
import { parseDuration } from "../../args/duration.ts";
import { PROGRAM, sharedFlags, valueFlag } from "../../args/flags.ts";
import { NATS_FLAGS } from "../../args/nats-flags.ts";
import { natsSecurityOf } from "../../args/nats-security.ts";
import { parseNatsUrls } from "../../args/nats-url.ts";
import { UsageError } from "../../args/usage.ts";
import type { StoppableEnvironment, WallClockSource } from "../../environment.ts";
import type { ExitCode } from "../../framework/command.ts";
import { type CommandRun, defineCommand, type TypedCommand } from "../../framework/define-command.ts";
import { thisProcess } from "../../framework/this-process.ts";
import { StopSignals } from "../../terminal/stop-signals.ts";

const PROTOCOLS = ["raft", "graft"] as const;

interface SentinelSettings {
  readonly watch: SentinelWatchOptions;
  readonly durationMs: number | null;
}

export type SentinelCommandEnvironment = StoppableEnvironment & WallClockSource;

export const SENTINEL_COMMAND = defineCommand<SentinelSettings, SentinelCommandEnvironment>({
  name: PROGRAM,
  mode: "--sentinel --nats URL",
  intro: "sentinel.intro",
  flags: [
    ...sharedFlags("name", "nats"),
    ...NATS_FLAGS,
    ...sharedFlags("cluster-key-file", "sentinel", "duration"),
    valueFlag("protocol", PROTOCOLS.join("|"), "raft", { help: "sentinel.protocol" }),
  ],
  examples: [["--sentinel --nats nats://127.0.0.1:4222 --duration 1h", "sentinel.example"]],
  exit: "sentinel.exit",
  namesStrayOperand: true,
  settingsOf,
  perform: listen,
  processEnvironment: () => thisProcess,
});

function settingsOf({ given, env }: TypedCommand): SentinelSettings {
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
  run: CommandRun,
  settings: SentinelSettings,
  environment: SentinelCommandEnvironment,
): Promise<ExitCode> {
  const { translate } = run;
  const stops = new StopSignals(environment, () => {});
  run.stdout.whenBroken(() => stops.readerLeft());
  let breaches = 0;
  const onBreach = (breach: SentinelViolation): void => {
    breaches += 1;
    const wallMs = environment.wallMs();
    run.emitJson("lawBroken", { time: new Date(wallMs).toISOString(), ...breach });
    run.print(`${formatTime(wallMs)}  ${translate("sentinel.breach", { ...breach })}`);
  };
  try {
    const watch = await watchCluster(settings.watch, onBreach);
    printListening(run, settings.watch);
    await untilStopped(settings, stops, environment);
    const { sighted } = watch;
    await closed(watch);
    run.emitJson("sentinelEnded", { breaches, ...sighted });
    run.print(summary(translate, breaches, sighted));
    if (stops.stoppedForLackOfReader) {
      // `runCommand` reports an output that has failed, such as a full disk.
      if (run.stdout.failure === null) run.printError(translate("sentinel.noReader"));
      return 1;
    }
    const advice = adviceFor(sighted, settings.watch);
    if (advice !== null) (run.json ? run.printError : run.print)(translate(advice));
    return breaches === 0 && sighted.frames > 0 ? 0 : 1;
  } finally {
    stops.close();
  }
}

function printListening(run: CommandRun, { cluster, servers }: SentinelWatchOptions): void {
  const nats = [servers].flat().map(withoutCredentials).join(",");
  run.emitJson("listening", { name: cluster, nats });
  run.print(run.translate("sentinel.listens", { name: cluster, nats }));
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
  return translate("sentinel.summary", { breaches, frames, leaders, term, index, comparisons, unreadable, gaps });
}

/** Says what to change if messages went unchecked. Protocol `graft` has no keys. */
function adviceFor(
  { frames, unreadable }: WatchStats,
  { protocol, clusterKeyFile }: SentinelWatchOptions,
): PlainKey | null {
  if (unreadable > 0 && protocol === "raft")
    return clusterKeyFile === undefined ? "sentinel.needsKey" : "sentinel.otherKey";
  return frames === 0 ? "sentinel.nothing" : null;
}
