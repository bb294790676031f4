/** What the runs for one feature of the client share: a cluster with the default options, faults of their own, and a time to recover. */
import { DEFAULT_TIMING } from "../../lib/raft/core/types.ts";
import { parseScenario } from "../scenario/language/parse.ts";
import type { Checkers } from "./checkers.ts";
import type { FaultTable, FaultTools } from "./faults/tools.ts";
import { Faults, type RecordedFault } from "./faults.ts";
import { ScriptEnvironment } from "./script-environment.ts";
import type { SimulationOptions, Verdict } from "./verdict.ts";

const FAULT_MS = 12_000;
const CALM_MS_MAX = 60_000;
/** How often dead processes are replaced, and the recovery is checked. */
export const TEND_MS = 250;

export type RecoveryProblem = readonly [checker: string, what: string];

export abstract class ClientRun {
  readonly checkers: Checkers;
  readonly voters: number;
  protected readonly environment: ScriptEnvironment;
  protected abstract readonly faults: Faults;
  protected abstract readonly operations: number;
  readonly #options: SimulationOptions;
  #recoveryMs = 0;

  constructor(options: SimulationOptions, defaultVoters: number) {
    this.#options = options;
    this.voters = options.nodes ?? defaultVoters;
    const { cluster } = parseScenario(`cluster of ${this.voters}`);
    this.environment = new ScriptEnvironment(cluster, this.voters, options.seed, options.onLine ?? null);
    this.checkers = this.environment.checkers;
  }

  get drawn(): readonly RecordedFault[] {
    return this.faults.drawn;
  }

  abstract run(): Promise<void>;

  verdict(): Verdict {
    const { violations, loop, trace } = this.environment;
    return {
      seed: this.#options.seed,
      operations: this.operations,
      faults: this.faults.counts,
      recoveryMs: this.#recoveryMs,
      violations,
      simulatedMs: loop.nowMs,
      events: loop.events,
      traceHash: trace.digest(),
    };
  }

  protected newFaults(profile: string, kinds: (tools: FaultTools) => FaultTable): Faults {
    const rng = this.environment.rng.fork("faults");
    const deps = { ...this.environment, rng, timing: DEFAULT_TIMING, clients: [], coordination: [] };
    return new Faults(deps, profile, this.#options.plan, kinds);
  }

  /** Injects faults for a while, and then ends them. */
  protected async passFaults(): Promise<void> {
    this.faults.start();
    await this.environment.pass(this.#options.faultMs ?? FAULT_MS, () => false);
    this.environment.trace.write("calm");
    this.faults.calm();
  }

  /** Lets time pass until `problemNow` returns null. Returns the problem that has not gone away in time. */
  protected async recover(problemNow: () => RecoveryProblem | null): Promise<RecoveryProblem | null> {
    for (; ; this.#recoveryMs += TEND_MS) {
      const problem = problemNow();
      if (problem === null || this.#recoveryMs >= CALM_MS_MAX) return problem;
      await this.environment.pass(TEND_MS, () => false);
    }
  }
}
