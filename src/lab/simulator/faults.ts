/**
 * Injects random faults into a simulation. Each fault either ends by itself or is repaired by the operator. Its target,
 * time and duration come only from the faults' own generator. No fault destroys more data than the rest of the cluster
 * can restore.
 *
 * The faults that a run draws form its plan. When the plan is replayed with some faults omitted, each remaining fault
 * fires at the same time and draws the same numbers. `shrink.ts` uses this to minimize a failing run.
 *
 * The kinds of fault are in `faults/`, grouped by target. `faults/profiles.ts` chooses the kinds for a run.
 */
import type { Message } from "../../lib/raft/core/message.ts";
import type { RngState } from "../scenario/rng.ts";
import { clientFaults } from "./faults/clients.ts";
import { diskFaults } from "./faults/disks.ts";
import { machineFaults } from "./faults/hosts.ts";
import { memberFaults } from "./faults/members.ts";
import { networkFaults } from "./faults/network.ts";
import { drawWeights, pickWeighted } from "./faults/profiles.ts";
import { rollbackFaults } from "./faults/rollback.ts";
import { faultSequences } from "./faults/sequences.ts";
import { type FaultDeps, type FaultTable, FaultTools } from "./faults/tools.ts";
import type { SimulatedNode } from "./node.ts";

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
  readonly #options: FaultDeps;
  readonly #tools: FaultTools;
  readonly #faultTable: FaultTable;
  readonly #weights: ReadonlyMap<string, number>;
  readonly counts: Record<string, number> = {};
  /** The faults drawn so far. */
  readonly drawn: RecordedFault[] = [];
  /** The plan to replay, or null to draw faults during the run. */
  readonly #plan: readonly RecordedFault[] | null;

  /** `ownFaults` takes the place of the usual kinds. */
  constructor(
    options: FaultDeps,
    profile: string,
    plan: readonly RecordedFault[] | null = null,
    ownFaults?: (tools: FaultTools) => FaultTable,
  ) {
    this.#options = options;
    this.#plan = plan;
    const tools = new FaultTools(options);
    this.#tools = tools;
    const ofClients = clientFaults(tools);
    this.#faultTable = ownFaults?.(tools) ?? {
      ...machineFaults(tools),
      ...networkFaults(tools),
      ...diskFaults(tools),
      ...memberFaults(tools),
      ...faultSequences(tools),
      ...rollbackFaults(tools),
      ...ofClients,
    };
    this.#weights = drawWeights(options.rng, profile, Object.keys(this.#faultTable), Object.keys(ofClients));
  }

  start(): void {
    if (this.#plan === null) return this.#later();
    for (const planned of this.#plan) this.#options.loop.at(planned.atMs, () => this.#strikeAgain(planned));
  }

  #later(): void {
    const { loop, timing, rng } = this.#options;
    loop.after(rng.scaled(timing.electionTimeoutMaxMs / 8, timing.electionTimeoutMaxMs * 4), () => {
      this.#strike(() => this.#later());
    });
  }

  /** Ends the active faults and prevents new ones. */
  calm(): void {
    this.#tools.calm();
  }

  /** Must be called for every message that a node sends, because messages trigger some faults. */
  onSend(node: SimulatedNode, message: Message): void {
    this.#tools.onSend(node, message);
  }

  /** Fires a fault, and often schedules another shortly after. `then` makes the remaining draws of this instant. */
  #strike(then: () => void): void {
    if (this.#tools.isCalm) return;
    const { loop, timing, rng } = this.#options;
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
    const { rng } = this.#options;
    rng.restore(planned.from);
    this.#fire(planned.kind);
    rng.restore(planned.to);
    this.drawn.push(planned);
  }

  #fire(kind: string): void {
    if (this.#tools.isExclusiveFaultActive) return;
    const happened = this.#faultTable[kind]?.() ?? null;
    if (happened === null) return;
    this.counts[kind] = (this.counts[kind] ?? 0) + 1;
    this.#options.trace.write(`fault ${kind}: ${happened}`);
  }
}
