/**
 * `npm run simulate`: runs a campaign of seeded simulations, or traces one seed.
 *
 * A failure prints its seed, the violations, and the command that replays it. The exit code is 0 if every seed passed,
 * 1 for a violation, 2 for wrong usage, and 130 if the campaign was stopped early.
 */
import { parseArgs } from "node:util";
import { runCampaign, type SeedsTask } from "../../../lab/simulator/campaign.ts";
import type { Language } from "../../../lab/simulator/core-text.ts";
import { PROFILES } from "../../../lab/simulator/faults/profiles.ts";
import { simulate, type Verdict } from "../../../lab/simulator/run.ts";
import { parseRanges, type Recipe, replayCommand, runRecipe } from "../../../lab/simulator/shrink.ts";
import { reasonOf } from "../../../lib/errors.ts";
import { shrinkAndReport } from "./shrink-report.ts";
import { summaryOf, summaryText } from "./summary.ts";
import { usage } from "./usage.ts";
import { durationOption, languageOf, wholeNumberOption } from "./values.ts";

export interface CampaignCommandEnvironment {
  readonly args: readonly string[];
  readonly stdout: { write(text: string): unknown };
  readonly stderr: { write(text: string): unknown; readonly isTTY?: boolean };
  /** Of who reads, where `--lang` says nothing. */
  readonly language: Language;
  readonly nowMs: () => number;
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
  readonly threads: number;
  /** The file that receives the trace of the first seed. */
  readonly trace: string | null;
  /**
   * The faults of the first seed that are left out. Like `faultMs`, which ends all faults early, this needs `trace`.
   */
  readonly skip: readonly number[];
  readonly faultMs: number | null;
  /** Whether a failing run is shrunk. */
  readonly shrink: boolean;
  readonly json: boolean;
}

const SEEDS = 100;
const SEEDS_MAX = 10_000_000;

/** The shell's convention for an interrupted command: 128 + SIGINT. */
const EXIT_STOPPED = 130;

export async function runSimulateCommand(environment: CampaignCommandEnvironment): Promise<number> {
  let settings: CampaignSettings | Language;
  try {
    settings = parse(environment);
  } catch (error) {
    environment.stderr.write(`${reasonOf(error)}\n`);
    return 2;
  }
  if (typeof settings === "string") {
    environment.stdout.write(usage(settings));
    return 0;
  }
  return settings.trace === null ? runAll(environment, settings) : traceOne(environment, settings, settings.trace);
}

/** A language: help is wanted, in that one. */
function parse({ args, cores, language }: CampaignCommandEnvironment): CampaignSettings | Language {
  const { values } = parseArgs({
    args: [...args],
    options: {
      seeds: { type: "string" },
      seed: { type: "string", default: "1" },
      nodes: { type: "string" },
      faults: { type: "string" },
      minutes: { type: "string" },
      threads: { type: "string", default: String(cores) },
      trace: { type: "string" },
      skip: { type: "string" },
      "fault-ms": { type: "string" },
      "no-shrink": { type: "boolean", default: false },
      json: { type: "boolean", default: false },
      lang: { type: "string", default: language },
      help: { type: "boolean", short: "h", default: false },
    },
  });
  const requested = languageOf(values.lang);
  if (values.help) return requested;
  const faultMs = values["fault-ms"];
  const isPart = values.skip !== undefined || faultMs !== undefined;
  if (isPart && values.trace === undefined) throw new RangeError("--skip and --fault-ms go with --trace FILE");
  return {
    seeds: wholeNumberOption(
      "seeds",
      values.seeds ?? String(values.minutes === undefined ? SEEDS : SEEDS_MAX),
      1,
      SEEDS_MAX,
    ),
    seed: wholeNumberOption("seed", values.seed, 0, Number.MAX_SAFE_INTEGER - SEEDS_MAX),
    nodes: values.nodes === undefined ? null : wholeNumberOption("nodes", values.nodes, 3, 7),
    profile: values.faults === undefined ? null : profileOf(values.faults),
    limitMs: values.minutes === undefined ? null : durationOption("minutes", values.minutes, "m", 1, 100_000),
    threads: wholeNumberOption("threads", values.threads, 1, 256),
    trace: values.trace ?? null,
    skip: values.skip === undefined ? [] : parseRanges(values.skip),
    faultMs: faultMs === undefined ? null : durationOption("fault-ms", faultMs, "ms", 0, 86_400_000),
    shrink: !values["no-shrink"],
    json: values.json,
  };
}

function profileOf(name: string): string {
  if (Object.hasOwn(PROFILES, name)) return name;
  throw new RangeError(`--faults ${name}: allowed are ${Object.keys(PROFILES).join(", ")}`);
}

async function runAll(environment: CampaignCommandEnvironment, settings: CampaignSettings): Promise<number> {
  const { seeds, seed, nodes, profile, limitMs, threads, json } = settings;
  const { stdout, stderr, nowMs, cpuMs, isStopped = () => false } = environment;
  const startedMs = nowMs();
  const usedBeforeMs = cpuMs();
  const untilMs = limitMs === null ? Number.POSITIVE_INFINITY : startedMs + limitMs;
  const campaign = await runCampaign({
    from: seed,
    count: seeds,
    nodes,
    profile,
    threads,
    isTimeOver: () => isStopped() || nowMs() >= untilMs,
    onProgress: (done, simulatedMs) => {
      if (stderr.isTTY !== true) return;
      const spentMs = nowMs() - startedMs;
      const fraction = Math.min(1, Math.max(done / seeds, limitMs === null ? 0 : spentMs / limitMs));
      const rates = `${perSecond(done, spentMs)} a second, ${hours(simulatedMs)} h simulated`;
      stderr.write(`\r${bar(fraction)} ${done} seeds, ${rates}`);
    },
  });
  if (stderr.isTTY === true) stderr.write("\n");
  const { failed } = campaign;
  if (failed !== null) {
    stderr.write(`${seedFailureText(failed, settings)}\n`);
    if (settings.shrink) await shrinkAndReport(environment, { seed: failed.seed, nodes, profile });
  }
  const summary = summaryOf(campaign, nowMs() - startedMs, cpuMs() - usedBeforeMs);
  stdout.write(json ? `${JSON.stringify(summary)}\n` : summaryText(summary));
  if (failed !== null) return 1;
  if (!isStopped() || campaign.seeds === seeds) return 0;
  // A campaign that was limited only by time resumes without `--seeds`.
  const left = seeds === SEEDS_MAX ? "" : ` --seeds ${seeds - campaign.seeds}`;
  stderr.write(`stopped: --seed ${campaign.nextSeed}${left} goes on\n`);
  return EXIT_STOPPED;
}

async function traceOne(
  { stdout, stderr, writeFile }: CampaignCommandEnvironment,
  settings: CampaignSettings,
  path: string,
): Promise<number> {
  const { seed, json } = settings;
  const lines: string[] = [];
  const verdict = await runRecipe(settings, simulate, (line) => lines.push(line));
  await writeFile(path, `${lines.join("\n")}\n`);
  const isGood = verdict.violations.length === 0;
  if (!isGood) stderr.write(`${seedFailureText(verdict, settings)}\n`);
  stdout.write(json ? `${JSON.stringify(verdict)}\n` : `seed ${seed}: ${lines.length} lines in ${path}\n`);
  return isGood ? 0 : 1;
}

/** Describes a failed seed. `requested` holds the options of the run, which the replay command repeats. */
export function seedFailureText(
  { seed, violations, traceHash }: Verdict,
  requested: Pick<SeedsTask, "nodes" | "profile"> & Partial<Pick<Recipe, "skip" | "faultMs">>,
): string {
  const found = violations.map(({ checker, atMs, what }) => `  ${checker}, at ${atMs.toFixed(3)} ms: ${what}`);
  const { skip = [], faultMs = null } = requested;
  const replay = replayCommand({ ...requested, seed, skip, faultMs });
  return [`seed ${seed} fails (trace ${traceHash})`, ...found, `  ${replay}`].join("\n");
}

const BAR_CELLS = 20;

const bar = (fraction: number): string => {
  const cells = Math.floor(fraction * BAR_CELLS);
  return `[${"#".repeat(cells)}${".".repeat(BAR_CELLS - cells)}]`;
};

const perSecond = (count: number, spentMs: number): string => (count / (spentMs / 1000)).toFixed(1);

const hours = (ms: number): string => (ms / 3_600_000).toFixed(3);
