/**
 * A first result in about half a minute: a few failovers after a crash and after a freeze, and a
 * few seconds of heartbeats.
 */
import type { Bench } from "../harness/bench.ts";
import { estimateFailoverMs, FAILOVER_CHART, failover, failoverCaveats } from "./failover.ts";
import { estimateHeartbeatMs, heartbeat } from "./heartbeat.ts";

const FAILOVER_CASES = ["crash", "pause"];
const HEARTBEAT_CASES = ["idle"];

export const quickBench: Bench = {
  ...failover,
  trials: 5,
  cases: [],
  casesWithSetting: [],
  waitsFor: () => "successor",
  caveats: (options) => failoverCaveats({ ...options, cases: FAILOVER_CASES }),
  sweep: {
    chart: FAILOVER_CHART,
    estimateMs: (options) =>
      estimateFailoverMs({ ...options, cases: FAILOVER_CASES }) +
      estimateHeartbeatMs({ ...options, cases: HEARTBEAT_CASES }),
  },
  async run(run) {
    const { trials } = run.options;
    const runCases = (bench: Bench, cases: readonly string[], doneBefore: number): Promise<void> =>
      bench.run({
        ...run,
        options: { ...run.options, cases },
        progress: (done) => run.progress(doneBefore + done, 3 * trials),
      });
    await runCases(failover, FAILOVER_CASES, 0);
    await runCases(heartbeat, HEARTBEAT_CASES, 2 * trials);
  },
};
