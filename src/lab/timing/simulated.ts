/** Measures a timing in virtual time. The same task always gives the same result. */
import { byteStringOf } from "../../lib/store/keys/bytes.ts";
import { encodeCommand } from "../../lib/store/keys/format.ts";
import { measureTiming, type TimingResult } from "./measure.ts";
import type { MeasuredCluster, TimingTask } from "./measured-cluster.ts";
import { SimulatedTrialCluster } from "./simulated-cluster.ts";

const SEED = 1;
const PUT = encodeCommand({ type: "put", key: byteStringOf("timing"), value: new Uint8Array() });

export const simulateTiming = async (task: TimingTask): Promise<TimingResult> =>
  measureTiming(measured(await SimulatedTrialCluster.open(task, SEED)), task);

function measured(trials: SimulatedTrialCluster): MeasuredCluster {
  const { environment, time } = trials;
  return {
    trials,
    get term() {
      return environment.cluster.term;
    },
    get unleasedMs() {
      for (const node of environment.nodes) node.reportLease();
      return time.nowMs - environment.checkers.leases.totalMs;
    },
    get messages() {
      return environment.deliveries;
    },
    watch(forMs) {
      environment.cluster.leader?.request({ type: "propose", clientId: 0, sequence: 0, command: PUT });
      return time.pass(forMs);
    },
    connect: () => trials.connect(),
    faultOf: (failure) => trials.faultOf(failure),
  };
}
