/**
 * `npm run simulate`: runs a campaign of seeded simulations, or traces one seed.
 *
 * A failure prints its seed, the violations, and the command that replays it. The exit code is 0 if every seed passed,
 * 1 for a violation, 2 for wrong usage, and 130 if the campaign was stopped early.
 */

import { writeFile } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { type Translate, translatorFor } from "../../../i18n/messages.ts";
import { FIRST_SEED_MAX, SEEDS_MAX } from "../../../lab/simulator/application/options.ts";
import { PROFILE_NAMES } from "../../../lab/simulator/faults/profiles.ts";
import { runCampaign, type SeedsTask } from "../../../lab/simulator/search/campaign.ts";
import { simulate, type Verdict } from "../../../lab/simulator/search/run.ts";
import { parseRanges, type Recipe, replayCommand, runRecipe } from "../../../lab/simulator/search/shrink.ts";
import {
  describeSimulatorMisuse,
  durationOption,
  type OptionValues,
  optionError,
  SIMULATE_FLAGS,
  SIMULATE_PROGRAM,
  simulatorParser,
  wholeNumberOption,
} from "../../args/simulate-arguments.ts";
import type { CliCommand, CommandRequest, ExitCode } from "../../command.ts";
import type { CommandEnvironment } from "../../environment.ts";
import { stopSignal, thisProcess } from "../../this-process.ts";
import { shrinkAndReport, violationText } from "./shrink-report.ts";
import { summaryOf, summaryText } from "./summary.ts";

export interface CampaignCommandEnvironment extends CommandEnvironment {
  /** Returns the CPU time that this process has used, in all its threads. */
  readonly cpuMs: () => number;
  readonly cores: number;
  /** Checked before each task. If it returns true, the campaign ends and reports the results so far. */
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

const SEEDS = 100;

const OPTIONS = {
  seeds: { type: "string" },
  seed: { type: "string" },
  nodes: { type: "string" },
  faults: { type: "string" },
  minutes: { type: "string" },
  threads: { type: "string" },
  trace: { type: "string" },
  skip: { type: "string" },
  "fault-ms": { type: "string" },
  "no-shrink": { type: "boolean" },
} as const;

const PROFILE_LIST = PROFILE_NAMES.join(", ");

export const CAMPAIGN_COMMAND: CliCommand<CampaignSettings, CampaignCommandEnvironment> = {
  name: SIMULATE_PROGRAM,
  summary: "summary.simulate",
  parse: simulatorParser({ options: OPTIONS }, settingsOf),
  flags: SIMULATE_FLAGS,
  help: (translate, program) => translate("simulate.help", { program, profiles: PROFILE_LIST }),
  describeMisuse: describeSimulatorMisuse,
  run: (request, environment) =>
    request.settings.trace === null
      ? runAll(request, environment)
      : traceOne(request, environment, request.settings.trace),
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
};

function settingsOf(values: OptionValues<typeof OPTIONS>): CampaignSettings {
  const { seed = "1", nodes, faults, minutes, threads, trace = null, skip, "fault-ms": faultMs } = values;
  const { seeds = String(minutes === undefined ? SEEDS : SEEDS_MAX) } = values;
  if ((skip !== undefined || faultMs !== undefined) && trace === null)
    throw optionError((translate) => translate("simulate.needsTrace"));
  return {
    seeds: wholeNumberOption("seeds", seeds, 1, SEEDS_MAX),
    seed: wholeNumberOption("seed", seed, 0, FIRST_SEED_MAX),
    nodes: nodes === undefined ? null : wholeNumberOption("nodes", nodes, 3, 7),
    profile: faults === undefined ? null : profileOf(faults),
    limitMs: minutes === undefined ? null : durationOption("minutes", minutes, "m", 1, 100_000),
    threads: threads === undefined ? null : wholeNumberOption("threads", threads, 1, 256),
    trace,
    skip: skip === undefined ? [] : parseRanges(skip),
    faultMs: faultMs === undefined ? null : durationOption("fault-ms", faultMs, "ms", 0, 86_400_000),
    shrink: values["no-shrink"] !== true,
  };
}

function profileOf(name: string): string {
  if (PROFILE_NAMES.includes(name)) return name;
  throw optionError((translate) =>
    translate("simulate.notOneOf", { option: "faults", value: name, allowed: PROFILE_LIST }),
  );
}

async function runAll(
  request: CommandRequest<CampaignSettings>,
  environment: CampaignCommandEnvironment,
): Promise<ExitCode> {
  const { settings, json, translate, stdout, stderr } = request;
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
      if (!stderr.isTTY) return;
      const spentMs = nowMs() - startedMs;
      const fraction = Math.min(1, Math.max(done / seeds, limitMs === null ? 0 : spentMs / limitMs));
      const rates = { seeds: done, rate: perSecond(done, spentMs), hours: hours(simulatedMs) };
      stderr.write(`\r${bar(fraction)} ${translate("simulate.progress", rates)}`);
    },
  });
  if (stderr.isTTY) stderr.write("\n");
  const { failed } = campaign;
  if (failed !== null) {
    stderr.write(`${seedFailureText(failed, settings, translate, request.program)}\n`);
    if (settings.shrink)
      await shrinkAndReport(
        { stderr, writeFile, translate, program: request.program },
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
  { program, settings, json, translate, stdout, stderr }: CommandRequest<CampaignSettings>,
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
  translate: Translate = translatorFor("en"),
  program?: string,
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
