/** The options and the result of one simulated seed. */

import type { RngState } from "../scenario/rng.ts";
import type { Violation } from "./checkers.ts";

export interface RecordedFault {
  /** Faults are numbered from 1, in the order of the original run. */
  readonly number: number;
  readonly atMs: number;
  readonly kind: string;
  /** The generator's state before the fault fired (`from`) and after all draws of that instant (`to`). */
  readonly from: RngState;
  readonly to: RngState;
}

export interface SimulationOptions {
  readonly seed: number;
  /** The initial number of voters, or null to let the seed decide. */
  readonly nodes: number | null;
  /** The fault profile (see `faults/profiles.ts`). Default: null, which lets the seed decide. */
  readonly profile?: string | null;
  /** The faults to replay. Default: null, which draws them from the seed. */
  readonly plan?: readonly RecordedFault[] | null;
  /** The duration of the fault phase. Default: null, which lets the seed decide. */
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
  /** The time from the end of the faults until the cluster had recovered. */
  readonly recoveryMs: number;
  readonly faults: Readonly<Record<string, number>>;
  readonly traceHash: string;
}
