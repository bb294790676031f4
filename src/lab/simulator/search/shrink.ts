/**
 * Minimizes a failing run: fewer nodes, fewer faults and a shorter fault phase.
 *
 * The result has really been run and fails in the same checker, but need not be the smallest possible. Faults are
 * removed by halves, then quarters and so on (ddmin, Zeller and Hildebrandt, 2002), until the budget of runs is spent.
 */

import type { RecordedFault } from "../faults/random-faults.ts";
import type { SeedsTask } from "./campaign.ts";
import { type SimulationOptions, simulate, type Verdict } from "./run.ts";

/** Everything that is needed to reproduce a run. */
export interface Recipe extends Pick<SeedsTask, "nodes" | "profile"> {
  readonly seed: number;
  /** The numbers of the faults to omit. */
  readonly skip: readonly number[];
  readonly faultMs: number | null;
}

export interface Shrunk {
  readonly recipe: Recipe;
  readonly verdict: Verdict;
  /** The remaining faults. */
  readonly faults: readonly RecordedFault[];
  readonly voters: number;
  /** The number of faults before shrinking, with the same number of nodes. */
  readonly faultsBefore: number;
  readonly runs: number;
}

export type Simulate = (options: SimulationOptions) => Promise<Verdict>;

export interface ShrinkLimits {
  readonly runsMax: number;
  /** Checked between runs. If it returns true, the result is the smallest failing run so far. */
  readonly isStopped?: () => boolean;
  readonly onRun?: (runs: number) => void;
}

/** Runs a recipe. If it omits faults or shortens the run, the seed is first run unchanged to obtain its plan. */
export async function runRecipe(
  { seed, nodes, profile = null, skip, faultMs }: Recipe,
  run: Simulate = simulate,
  onLine: ((line: string) => void) | null = null,
): Promise<Verdict> {
  const tracing = onLine === null ? {} : { onLine };
  if (skip.length === 0 && faultMs === null) return run({ seed, nodes, profile, ...tracing });
  let plan: readonly RecordedFault[] = [];
  const onPlan = (drawn: readonly RecordedFault[]): void => {
    plan = drawn;
  };
  await run({ seed, nodes, profile, onPlan });
  return run({ seed, nodes, profile, plan: plan.filter(({ number }) => !skip.includes(number)), faultMs, ...tracing });
}

/** Returns null if the seed does not fail. */
export async function shrink(
  failing: Pick<Recipe, "seed" | "nodes" | "profile">,
  limits: ShrinkLimits,
  run: Simulate = simulate,
): Promise<Shrunk | null> {
  return new Shrinker(limits, run).shrink(failing);
}

interface Drawn {
  readonly nodes: number | null;
  readonly verdict: Verdict;
  readonly plan: readonly RecordedFault[];
  readonly voters: number;
}

const NODES_MIN = 3;

class Shrinker {
  readonly #limits: ShrinkLimits;
  readonly #run: Simulate;
  #runs = 0;

  constructor(limits: ShrinkLimits, run: Simulate) {
    this.#limits = limits;
    this.#run = run;
  }

  async shrink({ seed, nodes, profile = null }: Pick<Recipe, "seed" | "nodes" | "profile">): Promise<Shrunk | null> {
    const first = await this.#draw(seed, nodes, profile);
    const checker = first.verdict.violations[0]?.checker;
    if (checker === undefined) return null;
    const drawn = await this.#fewerNodes(seed, profile, first, checker);
    const base = { seed, nodes: drawn.nodes, profile };
    const fails = async (plan: readonly RecordedFault[], faultMs: number | null): Promise<Verdict | null> => {
      const verdict = await this.#once({ ...base, plan, faultMs });
      return verdict.violations[0]?.checker === checker ? verdict : null;
    };
    let best = drawn.verdict;
    const faults = await fewerFaults(drawn.plan, async (plan) => {
      if (this.#isOver) return false;
      const verdict = await fails(plan, null);
      best = verdict ?? best;
      return verdict !== null;
    });
    const endMs = Math.ceil((faults.at(-1)?.atMs ?? 0) + 1);
    const shorter = this.#isOver ? null : await fails(faults, endMs);
    const kept = new Set(faults.map(({ number }) => number));
    const skip = drawn.plan.map(({ number }) => number).filter((number) => !kept.has(number));
    const recipe = { ...base, skip, faultMs: shorter === null ? null : endMs };
    const { voters } = drawn;
    return { recipe, verdict: shorter ?? best, faults, voters, faultsBefore: drawn.plan.length, runs: this.#runs };
  }

  get #isOver(): boolean {
    return this.#runs >= this.#limits.runsMax || this.#limits.isStopped?.() === true;
  }

  async #once(options: SimulationOptions): Promise<Verdict> {
    this.#runs += 1;
    this.#limits.onRun?.(this.#runs);
    return this.#run(options);
  }

  async #draw(seed: number, nodes: number | null, profile: string | null): Promise<Drawn> {
    let plan: readonly RecordedFault[] = [];
    let voters = nodes ?? 0;
    const onPlan = (drawn: readonly RecordedFault[], of: number): void => {
      plan = drawn;
      voters = of;
    };
    const verdict = await this.#once({ seed, nodes, profile, onPlan });
    return { nodes, verdict, plan, voters };
  }

  /**
   * The same seed with fewer nodes is a different run, but may fail in the same way. A run that fails without any fault
   * is kept as it is.
   */
  async #fewerNodes(seed: number, profile: string | null, first: Drawn, checker: string): Promise<Drawn> {
    if (first.plan.length === 0) return first;
    for (let nodes = NODES_MIN; nodes < first.voters && !this.#isOver; nodes++) {
      const drawn = await this.#draw(seed, nodes, profile);
      if (drawn.verdict.violations[0]?.checker === checker) return drawn;
    }
    return first;
  }
}

type Fails<Fault> = (plan: readonly Fault[]) => Promise<boolean>;

/** Tries to omit each chunk of the plan in turn, and halves the chunks when none can be omitted. */
export async function fewerFaults<Fault>(plan: readonly Fault[], fails: Fails<Fault>): Promise<readonly Fault[]> {
  let left = plan;
  let chunkCount = 2;
  while (left.length > 0) {
    const size = Math.ceil(left.length / chunkCount);
    const smaller = await withoutOneChunk(left, size, fails);
    if (smaller !== null) {
      left = smaller;
      chunkCount = Math.max(2, chunkCount - 1);
    } else if (size === 1) return left;
    else chunkCount = Math.min(left.length, chunkCount * 2);
  }
  return left;
}

async function withoutOneChunk<Fault>(
  plan: readonly Fault[],
  size: number,
  fails: Fails<Fault>,
): Promise<Fault[] | null> {
  for (let at = 0; at < plan.length; at += size) {
    const rest = plan.filter((_, index) => index < at || index >= at + size);
    if (await fails(rest)) return rest;
  }
  return null;
}

/** Formats numbers as ranges, such as `1-3,7`. An empty list gives "". */
export function rangesText(numbers: readonly number[]): string {
  const ranges: [first: number, last: number][] = [];
  for (const number of [...numbers].sort((a, b) => a - b)) {
    const last = ranges.at(-1);
    if (last !== undefined && last[1] === number - 1) last[1] = number;
    else ranges.push([number, number]);
  }
  return ranges.map(([first, last]) => (first === last ? `${first}` : `${first}-${last}`)).join(",");
}

const RANGE = /^(\d{1,6})(?:-(\d{1,6}))?$/;

/** Returns null if `text` is not a list of numbers and ranges. */
export function parseRanges(text: string): number[] | null {
  const ranges = text.split(",").map(parseRange);
  return ranges.every((numbers) => numbers !== null) ? ranges.flat() : null;
}

function parseRange(text: string): number[] | null {
  const [, first, last = first] = RANGE.exec(text) ?? [];
  const from = Number(first);
  const to = Number(last);
  return first === undefined || to < from ? null : Array.from({ length: to - from + 1 }, (_, at) => from + at);
}

/** Returns the options that select a seed's run, with all its faults. */
export const seedOptions = ({ seed, nodes, profile = null }: Pick<Recipe, "seed" | "nodes" | "profile">): string =>
  [
    `--seed ${seed}`,
    ...(nodes === null ? [] : [`--nodes ${nodes}`]),
    ...(profile === null ? [] : [`--faults ${profile}`]),
  ].join(" ");

/** `program` is how the user has called the simulator, which differs between a checkout and an installed package. */
export const replayCommand = ({ skip, faultMs, ...run }: Recipe, program: string): string =>
  [
    `${program} ${seedOptions(run)}`,
    ...(skip.length === 0 ? [] : [`--skip ${rangesText(skip)}`]),
    ...(faultMs === null ? [] : [`--fault-ms ${faultMs}`]),
    "--trace trace.txt",
  ].join(" ");
