/** The options and the result of one simulated seed. */

import type { Violation } from "../environment/checkers.ts";
import type { RecordedFault } from "../faults/random-faults.ts";
import type { SetupChoices } from "../workloads/setup.ts";

export interface SimulationOptions extends SetupChoices {
  /** The faults to replay. Default: null, which draws them from the seed. */
  readonly plan?: readonly RecordedFault[] | null;
  /**
   * The duration of the fault phase, which also limits the faults of a founding. Default: null, which lets the seed
   * decide.
   */
  readonly faultMs?: number | null;
  /** Called at the end with the faults that occurred and the initial number of voters. */
  readonly onPlan?: (plan: readonly RecordedFault[], voters: number) => void;
  /** Receives every line of the trace. */
  readonly onLine?: (line: string) => void;
}

export interface Verdict {
  readonly seed: number;
  readonly violations: readonly Violation[];
  readonly simulatedMs: number;
  readonly events: number;
  readonly operations: number;
  /** The longest wait, after the faults had ended, until the cluster served the bystander again. */
  readonly recoveryMs: number;
  readonly faults: Readonly<Record<string, number>>;
  readonly traceHash: string;
}
