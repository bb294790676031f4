/**
 * `graft-cluster --sentinel`: listens to a cluster that runs elsewhere, until it is told to stop. Law: it starts nothing and
 * says nothing to the cluster; it exits with 0 only where it could listen and tell, and no law was broken.
 */

import { failureExitCode, failureMessage } from "../../i18n/error-message.ts";
import { formatTime } from "../../i18n/format.ts";
import type { Environment } from "../../i18n/language.ts";
import { type Say, sayIn } from "../../i18n/messages.ts";
import type { Breach } from "../../lab/checkers/sentinel/invariants.ts";
import { type Watch, type Watched, type WatchOptions, watchCluster } from "../../lab/checkers/sentinel/watch.ts";
import { withoutCredentials } from "../../lib/errors.ts";
import {
  clusterNameOf,
  fileName,
  type GivenValues,
  type Invocation,
  oneOf,
  optional,
  parseWords,
  required,
} from "../args/arguments.ts";
import { parseDuration } from "../args/duration.ts";
import { type Flag, PROGRAM, sharedFlags, valueFlag } from "../args/flags.ts";
import { optionLines } from "../args/help.ts";
import { NATS_FLAGS, natsSecurityOf } from "../args/nats-flags.ts";
import { parseNatsUrls } from "../args/nats-url.ts";
import { UsageError, usageMessage } from "../args/usage.ts";
import type { WallClock, World } from "../environment.ts";
import { failureJson, misuseJson, objectLine } from "../terminal/event-json.ts";
import { GuardedOutput } from "../terminal/guarded-output.ts";
import { StopSignals } from "../terminal/stop-signals.ts";
import { VERSION } from "../version.ts";

const PROTOCOLS = ["raft", "graft"] as const;
const SENTINEL_FLAGS: readonly Flag[] = [
  ...sharedFlags("name", "nats"),
  ...NATS_FLAGS,
  ...sharedFlags("cluster-key-file", "sentinel", "duration", "json", "lang", "help", "version"),
  valueFlag("protocol", PROTOCOLS.join("|"), "raft"),
];

interface SentinelSettings {
  readonly watch: WatchOptions;
  readonly durationMs: number | null;
}

export type SentinelWorld = Pick<World, "args" | "env" | "stdout" | "stderr" | "timers" | "nowMs" | "onSignal"> &
  WallClock;

export async function runSentinelCommand(world: SentinelWorld): Promise<0 | 1 | 2> {
  const [stdout, stderr] = [new GuardedOutput(world.stdout), new GuardedOutput(world.stderr)];
  const invocation = parseWords(world.args, world.env, SENTINEL_FLAGS, settingsOf);
  switch (invocation.type) {
    case "help":
      stdout.write(helpText(sayIn(invocation.language)));
      return 0;
    case "version":
      stdout.write(`${VERSION}\n`);
      return 0;
    case "misused":
      if (invocation.json) stdout.write(misuseJson(invocation.problem, world.nowMs()));
      stderr.write(`${PROGRAM}: ${usageMessage(sayIn(invocation.language), invocation.problem)}\n`);
      return 2;
    case "run":
      return listen(invocation, world, stdout, stderr);
  }
}

function settingsOf(given: GivenValues, env: Environment): SentinelSettings {
  const servers = optional(given, "nats", parseNatsUrls);
  if (servers === null) throw new UsageError({ type: "missingOption", option: "nats" });
  const clusterKeyFile = optional(given, "cluster-key-file", fileName);
  const protocol = required(given, "protocol", oneOf(PROTOCOLS), SENTINEL_FLAGS);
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
    durationMs: optional(given, "duration", parseDuration),
  };
}

const helpText = (say: Say): string =>
  [
    say("sentinel.intro"),
    "",
    say("sentinel.usage", { program: PROGRAM }),
    "",
    say("help.options"),
    ...optionLines(say, SENTINEL_FLAGS, { protocol: "sentinel.protocol" }),
    "",
    say("sentinel.exit"),
    "",
  ].join("\n");

type Run = Extract<Invocation<SentinelSettings>, { type: "run" }>;

async function listen(
  { json, language, settings }: Run,
  world: SentinelWorld,
  stdout: GuardedOutput,
  stderr: GuardedOutput,
): Promise<0 | 1 | 2> {
  const say = sayIn(language);
  const stops = new StopSignals(world, () => {});
  stdout.whenBroken(() => stops.readerLeft());
  let breaches = 0;
  const onBreach = (breach: Breach): void => {
    breaches += 1;
    const wallMs = world.wallMs();
    stdout.write(
      json
        ? objectLine(world.nowMs(), "lawBroken", { time: new Date(wallMs).toISOString(), ...breach })
        : `${formatTime(wallMs)}  ${say("sentinel.breach", { ...breach })}\n`,
    );
  };
  try {
    const watch = await watchCluster(settings.watch, onBreach);
    tellListening(settings.watch, json, say, world, stdout);
    await untilStopped(settings, stops, world);
    const { sighted } = watch;
    await closed(watch);
    stdout.write(
      json
        ? objectLine(world.nowMs(), "sentinelEnded", { breaches, ...sighted })
        : `${summary(say, breaches, sighted)}\n`,
    );
    const problem = untold(say, stdout, stops);
    if (problem !== null) stderr.write(`${PROGRAM}: ${problem}\n`);
    return breaches === 0 && problem === null ? 0 : 1;
  } catch (error) {
    if (json) stdout.write(failureJson(error, world.nowMs()));
    stderr.write(`${PROGRAM}: ${failureMessage(language, error)}\n`);
    return failureExitCode(error);
  } finally {
    stops.close();
  }
}

/** Why it could not tell all that it has heard; null: it could. */
function untold(say: Say, { failure }: GuardedOutput, { isUnheard }: StopSignals): string | null {
  if (failure !== null) return say("error.output", { message: failure.message });
  return isUnheard ? say("sentinel.unheard") : null;
}

function tellListening(
  { cluster, servers }: WatchOptions,
  json: boolean,
  say: Say,
  { nowMs }: SentinelWorld,
  stdout: GuardedOutput,
): void {
  const nats = [servers].flat().map(withoutCredentials).join(",");
  stdout.write(
    json
      ? objectLine(nowMs(), "listening", { name: cluster, nats })
      : `${say("sentinel.listens", { name: cluster, nats })}\n`,
  );
}

async function untilStopped({ durationMs }: SentinelSettings, stops: StopSignals, world: SentinelWorld): Promise<void> {
  const cancel = durationMs === null ? () => {} : world.timers.after(durationMs, () => stops.requestStop());
  await stops.stop;
  cancel();
}

/** A server that does not answer any more has nothing more to say either. */
const closed = (watch: Watch): Promise<void> => watch.close().catch(() => undefined);

function summary(say: Say, breaches: number, sighted: Watched): string {
  const { frames, leaders, term, committedIndex: index, comparisons, unreadable, gaps } = sighted;
  const line = say("sentinel.summary", { breaches, frames, leaders, term, index, comparisons, unreadable, gaps });
  return frames === 0 ? `${line}\n${say("sentinel.nothing")}` : line;
}
