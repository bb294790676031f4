/**
 * The entry `graft-ts/lab`: in-process clusters, fault injection, chaos runs and `simulate`. `graft-ts`
 * exports these names too.
 */
import type { CreateApplication, SimulateOptions, SimulateReport } from "./simulator/application/options.ts";

export type { ChaosReport, ChaosViolation, TimelineEntry } from "./chaos/report.ts";
export { type ChaosLevel, type ChaosOptions, runChaos } from "./chaos/run-chaos.ts";
export type { ClusterClient } from "./cluster/clients/cluster-client.ts";
export { type Cluster, startCluster } from "./cluster/cluster.ts";
export type { ClockFaultOptions, ClusterNode, DiskFaultKind, NodeLog } from "./cluster/cluster-node.ts";
export type { ClusterSite } from "./cluster/cluster-sites.ts";
export type { ClusterEvent } from "./cluster/events.ts";
export type { BrokerFaults, Duration, FaultOptions, LinkFaults } from "./cluster/faults/fault-api.ts";
export type { ClusterOptions, RestartOptions } from "./cluster/options.ts";
export type { ActiveFault, InjectOptions } from "./faults/active-fault.ts";
export type { DiskFault, Fault, FaultLink, Filter, LastingClientFault, LinkCondition } from "./faults/fault.ts";
export type {
  CreateApplication,
  ReplicaContext,
  ServiceOptions,
  SetupContext,
  SimulatedApplication,
  SimulatedCalls,
  SimulatedFault,
  SimulatedService,
  SimulatedWork,
  SimulateOptions,
  SimulateReport,
} from "./simulator/application/options.ts";

/**
 * Runs an application on virtual time, and searches for faults that break it. `create` is called for each run.
 * @throws GraftError SIMULATION_FAILED, with `values.seed` and the error of the application as `cause`; INVALID_OPTION
 * @example
 * await simulate(() => ({ replica: ({ graft }) => graft.once("report", sendReport) }), { seeds: 100 });
 */
export async function simulate(create: CreateApplication, options?: SimulateOptions): Promise<SimulateReport> {
  const { searchSeeds } = await import("./simulator/application/search.ts");
  return searchSeeds(create, options);
}
