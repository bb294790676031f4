/**
 * A workload starts, stops and checks itself. A run composes several, which share the cluster and
 * know nothing of each other.
 */
import type { ProgressChecker } from "../../checkers/progress.ts";
import type { Rng } from "../../rng.ts";
import { isExplainedByFaults } from "../../workload/activity.ts";
import type { SimulatedEnvironment } from "../environment/environment.ts";
import type { FaultTarget } from "../faults/tools.ts";
import type { Setup } from "./setup.ts";

export interface WorkloadDeps {
  readonly environment: SimulatedEnvironment;
  readonly setup: Setup;
  readonly progress: ProgressChecker;
  /** The workload's own generator. */
  readonly rng: Rng;
}

export interface Workload extends FaultTarget {
  readonly operations: number;
  /** The longest indivisible piece of its work, for which the call of another client may have to wait. */
  readonly delayMs?: number;
  /** True ends the first phase before its time. */
  readonly isOver?: boolean;
  /** The faults begin when this has resolved. */
  start(): void | Promise<void>;
  /** Makes a burst of load while progress is checked. The check lasts until this has resolved. */
  surge?(): Promise<void>;
  /** Called when the last fault has ended. */
  stop(): void;
  /** After `stop`: describes what it still waits for, or returns null. */
  unfinished(): string | null;
  /** Runs the checks that need the complete history. */
  check?(): void;
}

const RETRY_MS = 100;

/** The loops of a workload, with the parts of `Workload` that follow from them. */
export class Loops {
  operations = 0;
  protected isStopped = false;
  protected readonly deps: WorkloadDeps;
  readonly #running = new Set<{ readonly name: string }>();

  constructor(deps: WorkloadDeps) {
    this.deps = deps;
  }

  stop(): void {
    this.isStopped = true;
  }

  unfinished(): string | null {
    const [first] = this.#running;
    return first === undefined ? null : `${first.name} has not ended`;
  }

  /** Resolves to whether `work` has succeeded. It may fail only with an error that the run's faults explain. */
  protected async attempt(name: string, work: Promise<unknown>): Promise<boolean> {
    const running = { name };
    this.#running.add(running);
    try {
      await work;
      this.operations += 1;
      return true;
    } catch (error) {
      if (!isExplainedByFaults(error) || !(this.deps.setup.mayFail || this.isStopped))
        this.deps.environment.report("client", `${name} failed: ${String(error)}`);
      return false;
    } finally {
      this.#running.delete(running);
    }
  }

  /** Repeats `step` until the workload stops. */
  protected async repeat(name: string, step: () => Promise<unknown>, pauseMs: () => number = () => 0): Promise<void> {
    while (!this.isStopped)
      await this.deps.environment.sleep((await this.attempt(name, step())) ? pauseMs() : RETRY_MS);
  }
}
