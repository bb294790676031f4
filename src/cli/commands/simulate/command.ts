/**
 * `graft simulate`: runs a campaign of seeded simulations, or traces one seed.
 *
 * A failure prints its seed, the violations, and the command that replays it. The exit code is 0 if every seed passed,
 * 1 for a violation, 2 for wrong usage, and 130 if the campaign was stopped early.
 */

import { writeFile } from "node:fs/promises";
import { availableParallelism } from "node:os";
import type { Translate } from "../../../i18n/messages.ts";
import { SEEDS_MAX } from "../../../lab/simulator/application/options.ts";
import { PROFILE_NAMES } from "../../../lab/simulator/faults/profiles.ts";
import { runCampaign, type SeedsTask } from "../../../lab/simulator/search/campaign.ts";
import { simulate, type Verdict } from "../../../lab/simulator/search/run.ts";
import { parseRanges, type Recipe, replayCommand, runRecipe } from "../../../lab/simulator/search/shrink.ts";
import { fileName, optionalFlag, parseOneOf } from "../../args/arguments.ts";
import { durationWithin } from "../../args/duration.ts";
import { type Flag, switchFlag, valueFlag } from "../../args/flags.ts";
import { usageError } from "../../args/usage.ts";
import type { CommandEnvironment } from "../../environment.ts";
import type { ExitCode } from "../../framework/command.ts";
import { type CommandRun, defineCommand, type TypedCommand } from "../../framework/define-command.ts";
import { stopSignal, thisProcess } from "../../framework/this-process.ts";
import { canMoveCursor } from "../../terminal/guarded-output.ts";
import {
  numberFlag,
  optionalNumber,
  requiredNumber,
  SEED_FLAG,
  SEEDS_FLAG,
  simulateText,
  THREADS_FLAG,
} from "./flags.ts";
import { SIMULATE_PROGRAM } from "./program.ts";
import { shrinkAndReport, violationText } from "./shrink-report.ts";
import { summaryOf, summaryText } from "./summary.ts";

export interface CampaignCommandEnvironment extends CommandEnvironment {
  /** Returns the CPU time that this process has used, in all its threads. */
  readonly cpuMs: () => number;
  readonly cores: number;
  /** If it returns true, the campaign or the shrinking ends early and reports the results so far. */
  readonly isStopped?: () => boolean;
  readonly writeFile: (path: string, text: string) => Promise<void>;
}

interface CampaignSettings {
  readonly seeds: number;
  readonly seed: number;
  readonly nodes: number | null;
  /** The fault profile. With null, each seed chooses its own. */
  readonly profile: string | null;
  /** The time limit, or null for none. */
  readonly limitMs: number | null;
  /** Null selects one thread per core. */
  readonly threads: number | null;
  /** The file that receives the trace of the first seed. */
  readonly trace: string | null;
  /**
   * The faults of the first seed that are left out. Like `faultMs`, which ends all faults early, this needs `trace`.
   */
  readonly skip: readonly number[];
  readonly faultMs: number | null;
  /** Whether a failing run is shrunk. */
  readonly shrink: boolean;
}

const MINUTE_MS = 60_000;
const MINUTES_MAX = 100_000;
const FAULT_MS_MAX = 86_400_000;

const NODES_FLAG = { ...numberFlag("nodes", 3, 7, "simulate.help.nodes"), synonyms: ["size"] };
const profiles = PROFILE_NAMES.join(", ");

/** These options select the other commands of this folder (see subcommands.ts). They stand here for the help. */
const MODE_FLAGS: readonly Flag[] = [
  valueFlag("app", "FILE", null, { help: "simulate.help.app", allowed: "simulate.allowed.app" }),
  valueFlag("scenario", "FILE", null, { help: "simulate.help.scenario" }),
  valueFlag("replay", "FILE", null, { help: "simulate.help.replay", allowed: "simulate.allowed.replay" }),
  switchFlag("model", { help: "simulate.help.model" }),
  switchFlag("sum", { help: "simulate.help.sum" }),
  switchFlag("mutants", { help: "simulate.help.mutants" }),
];

export const CAMPAIGN_COMMAND = defineCommand<CampaignSettings, CampaignCommandEnvironment>({
  name: SIMULATE_PROGRAM,
  intro: "simulate.intro",
  flags: [
    SEEDS_FLAG,
    SEED_FLAG,
    NODES_FLAG,
    valueFlag("faults", "PROFILE", null, {
      help: simulateText("simulate.help.faults", { profiles }),
      allowed: simulateText("simulate.allowed.faults", { profiles }),
    }),
    valueFlag("minutes", "TIME", null, {
      help: "simulate.help.minutes",
      allowed: simulateText("simulate.allowed.minutes", { max: MINUTES_MAX }),
    }),
    THREADS_FLAG,
    valueFlag("trace", "FILE", null, { help: "simulate.help.trace" }),
    valueFlag("skip", "RANGES", null, { help: "simulate.help.skip", allowed: "simulate.allowed.skip" }),
    valueFlag("fault-ms", "TIME", null, { help: "simulate.help.fault-ms", allowed: "simulate.allowed.fault-ms" }),
    switchFlag("no-shrink", { help: "simulate.help.no-shrink" }),
    ...MODE_FLAGS,
  ],
  flagHelp: { json: "simulate.help.json" },
  examples: [
    ["--seeds 1000 --nodes 5", "simulate.example.seeds"],
    ["--seed 7 --trace trace.txt", "simulate.example.trace"],
  ],
  exit: "simulate.exit",
  namesStrayOperand: true,
  settingsOf,
  perform: (run, settings, environment) =>
    settings.trace === null ? runAll(run, settings, environment) : traceOne(run, settings, environment, settings.trace),
  processEnvironment() {
    const stop = stopSignal();
    return {
      ...thisProcess,
      cpuMs() {
        const { user, system } = process.cpuUsage();
        return (user + system) / 1000;
      },
      cores: availableParallelism(),
      isStopped: () => stop.aborted,
      writeFile: (path, text) => writeFile(path, text),
    };
  },
});

function settingsOf({ given }: TypedCommand): CampaignSettings {
  const trace = optionalFlag(given, "trace", fileName);
  if ((given.has("skip") || given.has("fault-ms")) && trace === null) throw usageError("simulate.needsTrace");
  return {
    seeds: given.has("minutes") && !given.has("seeds") ? SEEDS_MAX : requiredNumber(given, SEEDS_FLAG),
    seed: requiredNumber(given, SEED_FLAG),
    nodes: optionalNumber(given, NODES_FLAG),
    profile: optionalFlag(given, "faults", parseOneOf(PROFILE_NAMES)),
    limitMs: optionalFlag(given, "minutes", durationWithin(1, MINUTES_MAX * MINUTE_MS, MINUTE_MS)),
    threads: optionalNumber(given, THREADS_FLAG),
    trace,
    skip: optionalFlag(given, "skip", parseRanges) ?? [],
    faultMs: optionalFlag(given, "fault-ms", durationWithin(0, FAULT_MS_MAX, 1)),
    shrink: !given.has("no-shrink"),
  };
}

async function runAll(
  { program, json, translate, stdout, stderr }: CommandRun,
  settings: CampaignSettings,
  environment: CampaignCommandEnvironment,
): Promise<ExitCode> {
  const { seeds, seed, nodes, profile, limitMs, threads } = settings;
  const { nowMs, cpuMs, cores, writeFile, isStopped = () => false } = environment;
  const startedMs = nowMs();
  const usedBeforeMs = cpuMs();
  const untilMs = limitMs === null ? Number.POSITIVE_INFINITY : startedMs + limitMs;
  const campaign = await runCampaign({
    from: seed,
    count: seeds,
    nodes,
    profile,
    threads: threads ?? cores,
    isTimeOver: () => isStopped() || nowMs() >= untilMs,
    onProgress: (done, simulatedMs) => {
      if (!canMoveCursor(stderr)) return;
      const spentMs = nowMs() - startedMs;
      const fraction = Math.min(1, Math.max(done / seeds, limitMs === null ? 0 : spentMs / limitMs));
      const rates = { seeds: done, rate: perSecond(done, spentMs), hours: hours(simulatedMs) };
      stderr.write(`\r${bar(fraction)} ${translate("simulate.progress", rates)}`);
    },
  });
  if (canMoveCursor(stderr)) stderr.write("\n");
  const { failed } = campaign;
  if (failed !== null) {
    stderr.write(`${seedFailureText(failed, settings, translate, program)}\n`);
    if (settings.shrink)
      await shrinkAndReport(
        { stderr, writeFile, translate, program, isStopped },
        { seed: failed.seed, nodes, profile },
      );
  }
  const summary = summaryOf(campaign, nowMs() - startedMs, cpuMs() - usedBeforeMs);
  stdout.write(json ? `${JSON.stringify(summary)}\n` : summaryText(summary));
  if (failed !== null) return 1;
  if (!isStopped() || campaign.seeds === seeds) return 0;
  // A campaign that was limited only by time resumes without `--seeds`.
  const left = seeds === SEEDS_MAX ? "" : ` --seeds ${seeds - campaign.seeds}`;
  stderr.write(`${translate("simulate.stopped", { options: `--seed ${campaign.nextSeed}${left}` })}\n`);
  return 130;
}

async function traceOne(
  { program, json, translate, stdout, stderr }: CommandRun,
  settings: CampaignSettings,
  { writeFile }: CampaignCommandEnvironment,
  path: string,
): Promise<ExitCode> {
  const { seed } = settings;
  const lines: string[] = [];
  const verdict = await runRecipe(settings, simulate, (line) => lines.push(line));
  await writeFile(path, `${lines.join("\n")}\n`);
  const isGood = verdict.violations.length === 0;
  if (!isGood) stderr.write(`${seedFailureText(verdict, settings, translate, program)}\n`);
  const result = json ? JSON.stringify(verdict) : translate("simulate.traced", { seed, lines: lines.length, path });
  stdout.write(`${result}\n`);
  return isGood ? 0 : 1;
}

/** Describes a failed seed. `requested` holds the options of the run, which the replay command repeats. */
export function seedFailureText(
  { seed, violations, traceHash }: Verdict,
  requested: Pick<SeedsTask, "nodes" | "profile"> & Partial<Pick<Recipe, "skip" | "faultMs">>,
  translate: Translate,
  program: string,
): string {
  const found = violations.map((violation) => `  ${violationText(translate, violation)}`);
  const { skip = [], faultMs = null } = requested;
  const replay = replayCommand({ ...requested, seed, skip, faultMs }, program);
  return [translate("simulate.failed", { seed, traceHash }), ...found, `  ${replay}`].join("\n");
}

const BAR_CELLS = 20;

const bar = (fraction: number): string => {
  const cells = Math.floor(fraction * BAR_CELLS);
  return `[${"#".repeat(cells)}${".".repeat(BAR_CELLS - cells)}]`;
};

const perSecond = (count: number, spentMs: number): string => (count / (spentMs / 1000)).toFixed(1);

const hours = (ms: number): string => (ms / 3_600_000).toFixed(3);
