/**
 * Shrinks a failing simulation and reports the result as a short text, a trace file and a JSON file. The report
 * includes the command that replays the shrunk run, and that exact run has been executed.
 */

import type { Translate } from "../../../i18n/messages.ts";
import {
  rangesText,
  replayCommand,
  runRecipe,
  type Shrunk,
  seedOptions,
  shrink,
} from "../../../lab/simulator/search/shrink.ts";
import type { Output } from "../../environment.ts";
import { canMoveCursor } from "../../terminal/guarded-output.ts";

export interface ShrinkReportEnvironment {
  readonly stderr: Output;
  readonly translate: Translate;
  /** How the replay command calls the simulator. */
  readonly program: string;
  readonly writeFile: (path: string, text: string) => Promise<void>;
  readonly isStopped: () => boolean;
}

/** Each run takes about a tenth of a second. */
const RUNS_MAX = 300;

/** Shrinks the run, prints the result, and writes `seed-S.trace.txt` and `seed-S.json` to the working directory. */
export async function shrinkAndReport(
  { stderr, writeFile, translate, program, isStopped }: ShrinkReportEnvironment,
  failing: { readonly seed: number; readonly nodes: number | null; readonly profile?: string | null },
): Promise<void> {
  const onRun = (runs: number): void => {
    if (canMoveCursor(stderr)) stderr.write(`\r  ${translate("shrink.progress", { runs })}`);
  };
  const run = { ...failing, profile: failing.profile ?? null };
  const shrunk = await shrink(run, { runsMax: RUNS_MAX, isStopped, onRun });
  if (canMoveCursor(stderr)) stderr.write("\n");
  if (shrunk === null) return void stderr.write(`  ${translate("shrink.notReproduced")}\n`);
  if (isStopped()) stderr.write(`  ${translate("shrink.stopped", { options: `${seedOptions(run)} --seeds 1` })}\n`);
  const lines: string[] = [];
  await runRecipe(shrunk.recipe, undefined, (line) => lines.push(line));
  const name = `seed-${failing.seed}`;
  await writeFile(`${name}.trace.txt`, `${lines.join("\n")}\n`);
  await writeFile(`${name}.json`, `${JSON.stringify(shrunkJson(shrunk, lines, program))}\n`);
  stderr.write(`${shrunkText(shrunk, translate, program)}\n  ${translate("shrink.files", { name })}\n`);
}

export const violationText = (
  translate: Translate,
  { checker, atMs, what }: Shrunk["verdict"]["violations"][number],
): string => translate("simulate.violation", { checker, at: atMs.toFixed(3), what });

export function shrunkText(
  { recipe, verdict, faults, voters, faultsBefore, runs }: Shrunk,
  translate: Translate,
  program: string,
): string {
  const left = faults.map(({ number, atMs, kind }) => `    ${atMs.toFixed(3)} ms: ${kind} (${number})`);
  const found = verdict.violations.map((violation) => `    ${violationText(translate, violation)}`);
  return [
    `  ${translate("shrink.done", { runs, nodes: voters, faults: faults.length, faultsBefore, ms: verdict.simulatedMs.toFixed(0) })}`,
    ...left,
    `  ${translate("shrink.violations")}`,
    ...found,
    `  ${replayCommand(recipe, program)}`,
  ].join("\n");
}

const TIMED = /^(\S+) (.*)$/;

/** Returns the shrunk run for the JSON file, with each line of the trace as an object. */
export const shrunkJson = (
  { recipe, verdict, faults, voters }: Shrunk,
  lines: readonly string[],
  program: string,
): object => ({
  seed: recipe.seed,
  nodes: voters,
  faults: faults.map(({ number, atMs, kind }) => ({ number, atMs, kind })),
  violations: verdict.violations,
  skip: rangesText(recipe.skip),
  faultMs: recipe.faultMs,
  replay: replayCommand(recipe, program),
  traceHash: verdict.traceHash,
  trace: lines.map((line) => {
    const [, atMs = "", what = line] = TIMED.exec(line) ?? [];
    return { atMs: Number(atMs), what };
  }),
});
