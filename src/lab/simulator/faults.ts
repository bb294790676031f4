/**
 * What goes wrong. Laws: each fault has an end of its own, or the operator's; what it touches, when and for how long is drawn
 * from the dice of the faults alone; and nothing is broken that the rest could not make good (DESIGN 10).
 *
 * What a run has drawn is its plan: played again with some of it left out, each of the others strikes when it did, and draws
 * what it drew. So a run that fails can be thinned (`shrink.ts`).
 *
 * The kinds are in `faults/`, by what they touch; which of them a run knows is drawn there as well (`profiles.ts`).
 */
import type { Message } from "../../lib/core/message.ts";
import type { RngState } from "../scenario/rng.ts";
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
  /** From 1, in the order of the run that drew it. */
  readonly number: number;
  readonly atMs: number;
  readonly kind: string;
  /** Where the dice stood as it struck, and when all that is drawn in that moment had been. */
  readonly from: RngState;
  readonly to: RngState;
}

export class Faults {
  readonly #options: FaultDeps;
  readonly #tools: FaultTools;
  readonly #faultTable: FaultTable;
  readonly #weights: ReadonlyMap<string, number>;
  readonly counts: Record<string, number> = {};
  /** What has been drawn so far. */
  readonly drawn: RecordedFault[] = [];
  /** null: drawn as the run goes. */
  readonly #plan: readonly RecordedFault[] | null;

  constructor(options: FaultDeps, profile: string, plan: readonly RecordedFault[] | null = null) {
    this.#options = options;
    this.#plan = plan;
    const tools = new FaultTools(options);
    this.#tools = tools;
    this.#faultTable = {
      ...machineFaults(tools),
      ...networkFaults(tools),
      ...diskFaults(tools),
      ...memberFaults(tools),
      ...faultSequences(tools),
      ...rollbackFaults(tools),
    };
    this.#weights = drawWeights(options.rng, profile, Object.keys(this.#faultTable));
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

  /** No new ones; those that are there end. */
  calm(): void {
    this.#tools.calm();
  }

  /** To be told of all that nodes say: some die of it. */
  said(node: SimulatedNode, message: Message): void {
    this.#tools.said(node, message);
  }

  /** Misfortunes seldom come singly. `then`: what else is drawn in this moment. */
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
