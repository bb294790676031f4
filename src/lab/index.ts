/** The entry `graft-ts/lab`: in-process clusters, fault injection and chaos runs. `graft-ts` exports these names too. */

export type { ChaosReport, ChaosViolation, TimelineEntry } from "./chaos/report.ts";
export { type ChaosLevel, type ChaosOptions, runChaos } from "./chaos/run-chaos.ts";
export type { ClusterClient } from "./cluster/clients/cluster-client.ts";
export { type Cluster, startCluster } from "./cluster/cluster.ts";
export type { ClockFaultOptions, ClusterNode, DiskFaultKind } from "./cluster/cluster-node.ts";
export type { ClusterEvent } from "./cluster/events.ts";
export type { ActiveFault, InjectOptions } from "./cluster/faults/active-fault.ts";
export type { BrokerFaults, Duration, FaultOptions, LinkFaults } from "./cluster/faults/fault-api.ts";
export type { ClusterOptions, RestartOptions } from "./cluster/options.ts";
export type {
  DiskFault,
  Fault,
  FaultLink,
  Filter,
  LastingClientFault,
  LinkCondition,
} from "./scenario/language/syntax.ts";
