/**
 * Injects random faults into a simulation. Each fault either ends by itself or is repaired by the operator. Its target,
 * time and duration come only from the faults' own generator. No fault destroys more data than the rest of the cluster
 * can restore.
 *
 * The faults that a run draws form its plan. When the plan is replayed with some faults omitted, each remaining fault
 * fires at the same time and draws the same numbers. `shrink.ts` uses this to minimize a failing run.
 *
 * The other files of this folder hold the kinds of fault, grouped by target. `profiles.ts` chooses the kinds for a run.
 */

import type { Timing } from "../../../lib/raft/core/types.ts";
import type { RngState } from "../../rng.ts";
import type { SimulatedEnvironment } from "../environment/environment.ts";
import type { Trace } from "../environment/trace.ts";
import { diskFaults } from "./disks.ts";
import { AIMED_FOUNDING_FAULTS, foundingFaults } from "./founding.ts";
import { machineFaults } from "./hosts.ts";
import { memberFaults } from "./members.ts";
import { networkFaults } from "./network.ts";
import { oldHostFaults } from "./old-hosts.ts";
import { drawWeights, pickWeighted } from "./profiles.ts";
import { rollbackFaults } from "./rollback.ts";
import { faultSequences } from "./sequences.ts";
import { slewFaults } from "./slewed-clocks.ts";
import { type FaultTable, type FaultTarget, FaultTools } from "./tools.ts";

/** The faults of the main phase hit beside the workloads. */
type PhaseName = "founding" | "main";

export interface RecordedFault {
  /** Faults are numbered from 1, in the order of the original run. */
  readonly number: number;
  readonly phase: PhaseName;
  readonly atMs: number;
  readonly kind: string;
  /** The generator's state before the fault fired (`from`) and after all draws of that instant (`to`). */
  readonly from: RngState;
  readonly to: RngState;
}

/** The range of the time between two faults of the founding. Its timers do not depend on the election timeout. */
const FOUNDING_GAP_MS = [5, 3_000] as const;

/** The faults of one run. */
export class Faults {
  readonly founding: FaultPhase;
  readonly main: FaultPhase;
  readonly counts: Record<string, number> = {};
  /** The faults drawn so far. */
  readonly drawn: RecordedFault[] = [];
  /** The plan to replay, or null to draw faults during the run. */
  readonly plan: readonly RecordedFault[] | null;

  constructor(
    environment: SimulatedEnvironment,
    setup: FaultSetup,
    workloads: readonly FaultTarget[],
    plan?: readonly RecordedFault[] | null,
  ) {
    this.plan = plan ?? null;
    this.founding = new FaultPhase(this, environment.trace, foundingPhase(environment, setup));
    this.main = new FaultPhase(this, environment.trace, mainPhase(environment, setup, workloads));
  }

  count(kind: string): void {
    this.counts[kind] = (this.counts[kind] ?? 0) + 1;
  }
}

interface FaultSetup {
  readonly timing: Timing;
  readonly profile: string;
}

interface PhaseSettings {
  readonly name: PhaseName;
  readonly tools: FaultTools;
  readonly table: FaultTable;
  readonly weights: ReadonlyMap<string, number>;
  /** The range of the time between two faults. */
  readonly gapMs: readonly [min: number, max: number];
}

function foundingPhase(environment: SimulatedEnvironment, { timing, profile }: FaultSetup): PhaseSettings {
  const tools = new FaultTools(environment, timing, "founding faults");
  const table = foundingFaults(tools);
  const weights = drawWeights(tools.rng, profile, Object.keys(table), AIMED_FOUNDING_FAULTS);
  return { name: "founding", tools, table, weights, gapMs: FOUNDING_GAP_MS };
}

function mainPhase(
  environment: SimulatedEnvironment,
  { timing, profile }: FaultSetup,
  workloads: readonly FaultTarget[],
): PhaseSettings {
  const tools = new FaultTools(environment, timing);
  environment.onSend = (node, message) => tools.onSend(node, message);
  // A kind that several workloads have hits one of them.
  const tables = workloads.map((workload) => workload.faults?.(tools) ?? {});
  const hit = (kind: string) => (): string | null => tools.rng.pick(tables.flatMap((table) => table[kind] ?? []))();
  const ofClients = Object.fromEntries(tables.flatMap(Object.keys).map((kind) => [kind, hit(kind)]));
  const table = {
    ...machineFaults(tools),
    ...slewFaults(tools),
    ...networkFaults(tools),
    ...diskFaults(tools),
    ...memberFaults(tools),
    ...oldHostFaults(tools),
    ...faultSequences(tools),
    ...rollbackFaults(tools, workloads),
    ...ofClients,
  };
  const weights = drawWeights(tools.rng, profile, Object.keys(table), Object.keys(ofClients));
  const { electionTimeoutMaxMs } = timing;
  return { name: "main", tools, table, weights, gapMs: [electionTimeoutMaxMs / 8, electionTimeoutMaxMs * 4] };
}

/** Fires the faults of one phase, from `start` until `calm`. */
class FaultPhase {
  readonly #run: Faults;
  readonly #trace: Trace;
  readonly #settings: PhaseSettings;
  readonly #tools: FaultTools;

  constructor(run: Faults, trace: Trace, settings: PhaseSettings) {
    this.#run = run;
    this.#trace = trace;
    this.#settings = settings;
    this.#tools = settings.tools;
  }

  start(): void {
    const { plan } = this.#run;
    if (plan === null) return this.#later();
    for (const planned of plan)
      if (planned.phase === this.#settings.name) this.#tools.loop.at(planned.atMs, () => this.#hitAgain(planned));
  }

  #later(): void {
    const { loop, rng } = this.#tools;
    loop.after(rng.scaled(...this.#settings.gapMs), () => this.#hit(() => this.#later()));
  }

  /** Ends the active faults and prevents new ones. */
  calm(): void {
    this.#tools.calm();
  }

  get isCalm(): boolean {
    return this.#tools.isCalm;
  }

  /** Fires a fault, and often schedules another shortly after. `then` makes the remaining draws of this instant. */
  #hit(then: () => void): void {
    if (this.#tools.isCalm) return;
    const { loop, timing, rng } = this.#tools;
    const { name: phase, weights } = this.#settings;
    const { drawn } = this.#run;
    const kind = pickWeighted(rng, weights);
    const from = rng.state;
    this.#fire(kind);
    if (rng.chance(0.4))
      loop.after(timing.electionTimeoutMinMs * rng.scaled(0.001, 0.7), () => this.#hit(() => undefined));
    then();
    drawn.push({ number: drawn.length + 1, phase, atMs: loop.nowMs, kind, from, to: rng.state });
  }

  #hitAgain(planned: RecordedFault): void {
    if (this.#tools.isCalm) return;
    const { rng } = this.#tools;
    rng.restore(planned.from);
    this.#fire(planned.kind);
    rng.restore(planned.to);
    this.#run.drawn.push(planned);
  }

  #fire(kind: string): void {
    if (this.#tools.isExclusiveFaultActive) return;
    const happened = this.#settings.table[kind]?.() ?? null;
    if (happened === null) return;
    this.#run.count(kind);
    this.#trace.write(`fault ${kind}: ${happened}`);
  }
}
