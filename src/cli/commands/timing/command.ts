/**
 * `graft timing`: simulates election timeouts and heartbeats on a measured or described network, recommends one for
 * each use, and checks one on live nodes.
 */

import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { formatSpan } from "../../../i18n/format.ts";
import { printable } from "../../../i18n/text-width.ts";
import { wrapReport } from "../../../lab/console/wrap.ts";
import {
  DEFAULT_SETTING,
  isSameSetting,
  recommendForClients,
  recommendTiming,
  searchSettings,
} from "../../../lab/timing/choice.ts";
import type { ClusterDelays, DelayName } from "../../../lab/timing/cluster-delays.ts";
import type { TimingSetting } from "../../../lab/timing/conditions.ts";
import { comparisonMs, finishedMs, likelySetting, liveCheckMs, searchMs } from "../../../lab/timing/estimate.ts";
import type { TimingResult } from "../../../lab/timing/measure.ts";
import type { TimingTask } from "../../../lab/timing/measured-cluster.ts";
import { criticalSitesOf } from "../../../lab/timing/site-plan.ts";
import { reasonOf } from "../../../lib/errors.ts";
import { fileName, type GivenValues, optionalFlag, required, wholeNumber } from "../../args/arguments.ts";
import type { ClusterTarget } from "../../args/client-flags.ts";
import { durationWithin } from "../../args/duration.ts";
import { switchFlag } from "../../args/flags.ts";
import { UsageError, usageMessage } from "../../args/usage.ts";
import { type CommandRun, defineCommand } from "../../framework/define-command.ts";
import { stopSignal, thisProcess } from "../../framework/this-process.ts";
import { misuseJson } from "../../terminal/json-lines.ts";
import { ProgressBar } from "../../terminal/progress-bar.ts";
import {
  CONDITION_MS_MAX,
  conditionFlags,
  settingsToTry,
  sizeOfSites,
  TIMING_NODES,
  timingConditionsOf,
  timingFlag,
} from "./arguments.ts";
import { timingChart } from "./chart.ts";
import {
  assumedDelays,
  MEASURE_FLAGS,
  measureCluster,
  measuredConditions,
  measuredTargetOf,
  withMeasured,
} from "./measured.ts";
import { prepareOutFolder } from "./out-folder.ts";
import {
  adviceLines,
  clientDefaultsOf,
  crashCommandOf,
  type Highlights,
  liveVerdictOf,
  lossPercentOf,
  timingFlagsOf,
  timingTable,
} from "./report.ts";
import { sitePlanLines } from "./sites.ts";
import { timingText, timingTranslator } from "./text.ts";

interface Sweep {
  readonly settings: readonly TimingSetting[];
  readonly simulated: Omit<TimingTask, "setting">;
  readonly live: Pick<TimingTask, "durationMs" | "trials">;
  readonly threads: number;
  readonly out: string | null;
  /** The cluster of `--measure`. Its delays replace the conditions that are not `given`, and with them the settings. */
  readonly target: ClusterTarget | null;
  readonly given: GivenValues;
  readonly measured: ClusterDelays | null;
  /** The delays that the cluster could not give, and that have their defaults. */
  readonly assumed: readonly DelayName[];
}

interface SweepRun extends CommandRun {
  readonly signal: AbortSignal;
  readonly progress: ProgressBar;
  /** Prints without wrapping, so that paths and commands can be copied. */
  readonly printVerbatim: (text: string) => void;
}

/** Before this share of the simulations is done, the start of the threads would distort the time that is left. */
const ESTIMATE_FROM_SHARE = 0.1;

const OUT_FILES = { json: "timing.json", svg: "timing.svg" };

const parseWatchTime = durationWithin(1000, 24 * 3_600_000);

export const TIMING_COMMAND = defineCommand({
  name: "graft timing",
  intro: timingText("intro"),
  flags: [
    ...conditionFlags({ rtt: "1ms", pause: "100ms" }),
    { ...timingFlag("nodes", "N", String(TIMING_NODES.byDefault), "nodes"), synonyms: ["size"] },
    timingFlag("election-timeout", "MIN-MAX,...", null, "timeouts"),
    timingFlag("heartbeat", "TIME,...", null, "heartbeats"),
    timingFlag("lease", "TIME,...", null, "leases"),
    switchFlag("clients-only", { help: timingText("help.clients-only"), variable: null }),
    timingFlag("duration", "TIME", "1h", "duration"),
    timingFlag("trials", "N", "100", "trials"),
    timingFlag("live-duration", "TIME", "15s", "duration"),
    timingFlag("live-trials", "N", "9", "liveTrials"),
    timingFlag("threads", "N", null, "threads"),
    timingFlag("out", "DIR", null, "folder"),
    ...MEASURE_FLAGS,
  ],
  examples: [
    ["--measure --name billing", timingText("exampleMeasure")],
    ["--rtt 80ms --sync 20ms", timingText("example")],
    ["--sites eu=2,us=2,asia=1 --rtt 80ms", timingText("exampleSites")],
  ],
  exit: timingText("exit"),
  settingsOf(typed): Sweep {
    const { given } = typed;
    const target = measuredTargetOf(typed);
    const conditions = timingConditionsOf(given);
    return {
      target,
      given,
      measured: null,
      assumed: [],
      // Before the measurement, only values that suit no network are refused.
      settings: settingsToTry(given, target === null ? conditions : { ...conditions, rttMs: CONDITION_MS_MAX }),
      simulated: {
        nodes: conditions.layout
          ? sizeOfSites(conditions.layout, TIMING_NODES)
          : required(given, "nodes", wholeNumber(TIMING_NODES.min, TIMING_NODES.max)),
        conditions,
        durationMs: required(given, "duration", parseWatchTime),
        trials: required(given, "trials", wholeNumber(1, 10_000)),
      },
      live: {
        durationMs: required(given, "live-duration", parseWatchTime),
        trials: required(given, "live-trials", wholeNumber(given.has("live-duration") ? 1 : 0, 1000)),
      },
      threads: optionalFlag(given, "threads", wholeNumber(1, 256)) ?? availableParallelism(),
      out: optionalFlag(given, "out", fileName),
    };
  },
  async perform(unwrapped, described, environment) {
    const run = { ...unwrapped, print: (text: string) => unwrapped.print(wrapReport(text)) };
    if (described.out !== null && !checkOutFolder(run, described.out)) return 2;
    const sweep = described.target === null ? described : await measuredSweep(run, described, described.target);
    if (typeof sweep === "number") return sweep;
    const signal = stopSignal();
    const progress = new ProgressBar(run.stderr, environment.nowMs);
    try {
      return await runSweep({ ...run, signal, progress, printVerbatim: unwrapped.print }, sweep);
    } catch (error) {
      progress.clear();
      if (signal.aborted) return 130;
      throw error;
    }
  },
  processEnvironment: () => thisProcess,
});

/** Returns false after reporting why the folder cannot be used. */
function checkOutFolder(run: CommandRun, folder: string): boolean {
  try {
    prepareOutFolder(folder, Object.values(OUT_FILES));
    return true;
  } catch (error) {
    const reason = printable(reasonOf(error));
    const values = { option: "--out", value: folder, allowed: `a folder that can be created and written (${reason})` };
    run.fail("INVALID_OPTION", timingText("badOutFolder", { folder: printable(folder), reason }), values);
    return false;
  }
}

/** Returns the exit code if the sweep cannot begin. */
async function measuredSweep(run: CommandRun, sweep: Sweep, target: ClusterTarget): Promise<Sweep | number> {
  const { given, simulated } = sweep;
  const measured = await measureCluster(run, target);
  if (measured === null) return 1;
  const found = measuredConditions(run, measured, given);
  if (found === null) return 2;
  const conditions = withMeasured(simulated.conditions, found);
  const nodes =
    given.has("nodes") || given.has("sites")
      ? simulated.nodes
      : Math.min(TIMING_NODES.max, Math.max(TIMING_NODES.min, measured.voters));
  try {
    const settings = including(settingsToTry(given, conditions), measured.setting);
    return {
      ...sweep,
      measured,
      assumed: assumedDelays(run, measured, given, conditions),
      settings,
      simulated: { ...simulated, nodes, conditions },
    };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    if (run.json) run.stdout.write(misuseJson(error.problem, thisProcess.nowMs(), run.program, given));
    run.printError(usageMessage(run.translate, error.problem, run.program, given));
    return 2;
  }
}

const including = (settings: readonly TimingSetting[], one: TimingSetting | null): readonly TimingSetting[] =>
  one === null || settings.some((setting) => isSameSetting(setting, one)) ? settings : [...settings, one];

/** Values that the user has listed are there to be compared, so none of them is skipped or cut short. */
const hasLists = ({ given }: Sweep): boolean =>
  ["election-timeout", "heartbeat", "lease"].some((name) => given.has(name));

const simulationsMs = (sweep: Sweep, threads: number): number =>
  hasLists(sweep)
    ? comparisonMs(including(sweep.settings, DEFAULT_SETTING), sweep.simulated, threads)
    : searchMs(sweep.settings, sweep.simulated);

/** The estimate is rough, so it is rounded up to ten seconds. */
function estimateMs(sweep: Sweep): number {
  const { settings, simulated, live, threads, given } = sweep;
  const checked = likelySetting(settings, simulated, given.has("clients-only")) ?? DEFAULT_SETTING;
  const ms = simulationsMs(sweep, threads) + liveCheckMs(checked, { ...simulated, ...live });
  return 10_000 * Math.ceil(ms / 10_000);
}

async function runSweep(run: SweepRun, sweep: Sweep): Promise<number> {
  const translate = timingTranslator(run.language);
  const { nodes, conditions, durationMs } = sweep.simulated;
  const loss = lossPercentOf(conditions);
  const every = formatSpan(conditions.pauseEveryMs, run.language);
  run.print(translate("conditions", { ...conditions, nodes, loss, every }));
  const { layout } = conditions;
  if (layout !== undefined) run.print(sitePlanLines(translate, layout).join("\n"));
  run.print(translate("estimate", { span: formatSpan(estimateMs(sweep), run.language) }));
  // The default setting is always shown, but competes only if it is among those to try.
  const all = await simulateAll(run, sweep);
  const results = all.filter(({ setting }) => sweep.settings.some((one) => isSameSetting(one, setting)));
  const resultOf = (one: TimingSetting | null): TimingResult | null =>
    all.find(({ setting }) => one !== null && isSameSetting(one, setting)) ?? null;
  const recommend = sweep.given.has("clients-only") ? recommendForClients : recommendTiming;
  const best = run.signal.aborted ? null : recommend(results);
  const forClients = run.signal.aborted ? null : recommendForClients(results);
  const { measured, assumed } = sweep;
  const highlights: Highlights = {
    recommended: best,
    recommendedForClients: forClients,
    default: resultOf(DEFAULT_SETTING),
    current: resultOf(measured?.setting ?? null),
  };
  const rows = all.toSorted((a, b) => a.setting.electionTimeoutMinMs - b.setting.electionTimeoutMinMs);
  run.print(
    `\n${translate("simulated", { duration: formatSpan(durationMs, run.language) })}\n${timingTable(translate, rows, highlights)}\n`,
  );
  run.print(translate(layout === undefined ? "failoverColumns" : "failoverColumns.sites"));
  run.printVerbatim(`  ${crashCommandOf(sweep.simulated, highlights)}\n`);
  run.signal.throwIfAborted();
  const skipped = sweep.settings.filter((setting) => resultOf(setting) === null);
  if (skipped.length > 0) run.print(`${translate("skipped", { count: skipped.length })}\n`);
  const live = await checkLive(run, sweep, best);
  const flags = best && timingFlagsOf(best.setting);
  const flagsForClients = forClients && timingFlagsOf(forClients.setting);
  const clients = best && clientDefaultsOf(best.setting);
  const report = {
    ...sweep.simulated,
    ...(layout && { criticalSites: criticalSitesOf(layout) }),
    measured,
    assumed,
    results,
    skipped,
    ...highlights,
    live,
    flags,
    flagsForClients,
    clients,
  };
  if (sweep.out !== null) {
    const json = join(sweep.out, OUT_FILES.json);
    const svg = join(sweep.out, OUT_FILES.svg);
    await writeFile(json, `${JSON.stringify({ format: 1, ...report })}\n`);
    await writeFile(svg, timingChart(translate, rows, highlights));
    run.printVerbatim(`${translate("written", { json: printable(json), svg: printable(svg) })}\n`);
  }
  run.emitJson("timing", report);
  run.print(`${translate("rule")}\n`);
  run.printVerbatim(adviceLines(translate, highlights, sweep.simulated).join("\n\n"));
  return best === null || live?.verdict === "unstable" ? 3 : 0;
}

/** After an interruption, it returns the results so far. */
async function simulateAll({ language, signal, progress }: SweepRun, sweep: Sweep): Promise<TimingResult[]> {
  const { settings, simulated, threads, measured } = sweep;
  const isListed = hasLists(sweep);
  const always = including(isListed ? settings : [], measured?.setting ?? null);
  const all = including(settings, DEFAULT_SETTING);
  const { simulationPool } = await import("../../../lab/simulator/search/pool.ts");
  const pool = simulationPool<TimingTask, TimingResult>(Math.min(threads, always.length + 2));
  let results: TimingResult[] = [];
  const beganMs = performance.now();
  // Hosts differ widely, so the time that is left follows from the speed so far.
  let expectedMs = 0;
  const show = (): void => {
    const label = timingText("simulating", { done: results.length, count: all.length })(language);
    const passedMs = performance.now() - beganMs;
    const span = formatSpan(passedMs, language);
    const left = formatSpan(Math.max(0, expectedMs - passedMs), language);
    progress.showText(label, expectedMs > passedMs ? timingText("timeLeft", { span, left })(language) : span);
  };
  const timer = setInterval(show, 200);
  const simulate = async (setting: TimingSetting, isForClients: boolean): Promise<TimingResult> => {
    const result = await pool.run(
      { ...simulated, setting, isForClients, isInFull: isListed },
      { name: "simulateTiming" },
    );
    results = [...results.filter((earlier) => !isSameSetting(earlier.setting, setting)), result];
    const share = finishedMs(results, simulated) / simulationsMs(sweep, 1);
    if (share >= ESTIMATE_FROM_SHARE) expectedMs = (performance.now() - beganMs) / share;
    return result;
  };
  try {
    const search = searchSettings(settings, { always, compared: [DEFAULT_SETTING] }, simulate);
    await Promise.race([search, signal.aborted || once(signal, "abort")]);
    return all.flatMap((setting) => results.find((one) => isSameSetting(one.setting, setting)) ?? []);
  } finally {
    clearInterval(timer);
    progress.clear();
    await pool.destroy();
  }
}

async function checkLive(
  run: SweepRun,
  sweep: Sweep,
  best: TimingResult | null,
): Promise<(TimingResult & { readonly verdict: string }) | null> {
  if (best === null || sweep.live.trials === 0) return null;
  const translate = timingTranslator(run.language);
  const { measureLive } = await import("../../../lab/timing/live.ts");
  const show = (share: number): void => run.progress.showText(translate("checking"), `${Math.floor(share * 100)}%`);
  show(0);
  const isForClients = sweep.given.has("clients-only");
  const task = { ...sweep.simulated, ...sweep.live, setting: best.setting, isForClients };
  const live = await measureLive(task, run.signal, show);
  run.progress.clear();
  const verdict = liveVerdictOf(best, live, isForClients);
  run.print(translate("live", { duration: formatSpan(live.watchedMs, run.language) }));
  run.print(`${timingTable(translate, [live])}\n${translate(`live.${verdict}`)}\n`);
  return { ...live, verdict };
}
