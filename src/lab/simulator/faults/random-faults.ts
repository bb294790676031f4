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
import { machineFaults } from "./hosts.ts";
import { memberFaults } from "./members.ts";
import { networkFaults } from "./network.ts";
import { oldHostFaults } from "./old-hosts.ts";
import { drawWeights, pickWeighted } from "./profiles.ts";
import { rollbackFaults } from "./rollback.ts";
import { faultSequences } from "./sequences.ts";
import { type FaultTable, type FaultTarget, FaultTools } from "./tools.ts";

export interface RecordedFault {
  /** Faults are numbered from 1, in the order of the original run. */
  readonly number: number;
  readonly atMs: number;
  readonly kind: string;
  /** The generator's state before the fault fired (`from`) and after all draws of that instant (`to`). */
  readonly from: RngState;
  readonly to: RngState;
}

export class Faults {
  readonly #trace: Trace;
  readonly #tools: FaultTools;
  readonly #faultTable: FaultTable;
  readonly #weights: ReadonlyMap<string, number>;
  readonly counts: Record<string, number> = {};
  /** The faults drawn so far. */
  readonly drawn: RecordedFault[] = [];
  /** The plan to replay, or null to draw faults during the run. */
  readonly #plan: readonly RecordedFault[] | null;

  constructor(
    environment: SimulatedEnvironment,
    setup: { readonly timing: Timing; readonly profile: string },
    workloads: readonly FaultTarget[],
    plan?: readonly RecordedFault[] | null,
  ) {
    const tools = new FaultTools(environment, setup.timing);
    this.#trace = environment.trace;
    this.#plan = plan ?? null;
    this.#tools = tools;
    environment.onSend = (node, message) => tools.onSend(node, message);
    // A kind that several workloads have strikes one of them.
    const tables = workloads.map((workload) => workload.faults?.(tools) ?? {});
    const strike = (kind: string) => (): string | null =>
      tools.rng.pick(tables.flatMap((table) => table[kind] ?? []))();
    const ofClients = Object.fromEntries(tables.flatMap(Object.keys).map((kind) => [kind, strike(kind)]));
    this.#faultTable = {
      ...machineFaults(tools),
      ...networkFaults(tools),
      ...diskFaults(tools),
      ...memberFaults(tools),
      ...oldHostFaults(tools),
      ...faultSequences(tools),
      ...rollbackFaults(tools, workloads),
      ...ofClients,
    };
    this.#weights = drawWeights(tools.rng, setup.profile, Object.keys(this.#faultTable), Object.keys(ofClients));
  }

  start(): void {
    if (this.#plan === null) return this.#later();
    for (const planned of this.#plan) this.#tools.loop.at(planned.atMs, () => this.#strikeAgain(planned));
  }

  #later(): void {
    const { loop, timing, rng } = this.#tools;
    loop.after(rng.scaled(timing.electionTimeoutMaxMs / 8, timing.electionTimeoutMaxMs * 4), () => {
      this.#strike(() => this.#later());
    });
  }

  /** Ends the active faults and prevents new ones. */
  calm(): void {
    this.#tools.calm();
  }

  get isCalm(): boolean {
    return this.#tools.isCalm;
  }

  count(kind: string): void {
    this.counts[kind] = (this.counts[kind] ?? 0) + 1;
  }

  /** Fires a fault, and often schedules another shortly after. `then` makes the remaining draws of this instant. */
  #strike(then: () => void): void {
    if (this.#tools.isCalm) return;
    const { loop, timing, rng } = this.#tools;
    const kind = pickWeighted(rng, this.#weights);
    const from = rng.state;
    this.#fire(kind);
    if (rng.chance(0.4))
      loop.after(timing.electionTimeoutMinMs * rng.scaled(0.001, 0.7), () => this.#strike(() => undefined));
    then();
    this.drawn.push({ number: this.drawn.length + 1, atMs: loop.nowMs, kind, from, to: rng.state });
  }

  #strikeAgain(planned: RecordedFault): void {
    if (this.#tools.isCalm) return;
    const { rng } = this.#tools;
    rng.restore(planned.from);
    this.#fire(planned.kind);
    rng.restore(planned.to);
    this.drawn.push(planned);
  }

  #fire(kind: string): void {
    if (this.#tools.isExclusiveFaultActive) return;
    const happened = this.#faultTable[kind]?.() ?? null;
    if (happened === null) return;
    this.count(kind);
    this.#trace.write(`fault ${kind}: ${happened}`);
  }
}
