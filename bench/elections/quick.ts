/** A first result in about half a minute: a few failovers after a crash and after a freeze, and a few seconds of heartbeats. */
import type { Bench } from "../harness/bench.ts";
import { failover } from "./failover.ts";
import { heartbeat } from "./heartbeat.ts";

export const quickBench: Bench = {
  ...failover,
  trials: 5,
  cases: [],
  casesWithSetting: [],
  async run(run) {
    const { trials } = run.options;
    const runCases = (bench: Bench, cases: readonly string[], doneBefore: number): Promise<void> =>
      bench.run({
        ...run,
        options: { ...run.options, cases },
        progress: (done) => run.progress(doneBefore + done, 3 * trials),
      });
    await runCases(failover, ["crash", "pause"], 0);
    await runCases(heartbeat, ["idle"], 2 * trials);
  },
};
