/** Rough durations of the steps that live benchmarks share, from which a sweep says how long it will take. */
import { type BenchOptions, sizeOf } from "../harness/arguments.ts";
import { settingValuesOf, withDefaults } from "../harness/setting.ts";

export interface StepDurations {
  /** From starting a cluster to its first leader, and closing it again. */
  readonly clusterMs: number;
  /** The wait for the first election timeout of the followers. */
  readonly timeoutMs: number;
  readonly leaseMs: number;
  /** The votes, the first writes, the catching up of the old leader, and the wait for a random moment. */
  readonly recoveryMs: number;
}

export function stepDurationsOf(options: BenchOptions): StepDurations {
  const values = withDefaults(settingValuesOf(sizeOf(options), options.setting));
  const { nodes, electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs, heartbeatMs, leaseMs } = values;
  return {
    clusterMs: 400 + 120 * nodes + leaseMs,
    timeoutMs: minMs + (maxMs - minMs) / nodes,
    leaseMs,
    recoveryMs: 100 + heartbeatMs + 8 * (values.rttMs + values.jitterMs + values.syncMs),
  };
}
