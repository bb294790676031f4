/** Runs the trials of the benchmark `failover` in virtual time. */
import { canHoldLease, type TimedCluster } from "./conditions.ts";
import { SimulatedTrialCluster } from "./simulated-cluster.ts";
import { type LeaderFailure, runTrial, type Trial, type TrialPlan } from "./trial.ts";
import { WritingClient } from "./writing-client.ts";

export interface FailoversTask extends TimedCluster {
  readonly failure: LeaderFailure;
  /** True if nobody writes, so that the leader's last message before the fault is a heartbeat. */
  readonly isIdle?: boolean;
  readonly trials: number;
  readonly seed: number;
}

/** A trial fails if one of its steps takes longer than both of these. */
const PATIENCE = { ms: 60_000, timeouts: 20 };

export async function simulateFailovers(task: FailoversTask): Promise<Trial[]> {
  const { setting, conditions } = task;
  const cluster = await SimulatedTrialCluster.open(task, task.seed);
  const client = await cluster.connect();
  const plan: TrialPlan = {
    fault: cluster.faultOf(task.failure),
    // The writer pauses between the faults, where its writes would only cost CPU time.
    writer: task.isIdle ? undefined : new WritingClient(() => client.kv.put("key", ""), cluster.time),
    needsLease: canHoldLease(setting.leaseMs, conditions),
    patienceMs: Math.max(PATIENCE.ms, PATIENCE.timeouts * setting.electionTimeoutMaxMs),
  };
  const results: Trial[] = [];
  while (results.length < task.trials) results.push(await runTrial(cluster, plan));
  return results;
}
