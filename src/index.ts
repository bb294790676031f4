/** The public door: every name that may be imported, one by one. */

export type { ChaosReport, ChaosViolation, TimelineEntry } from "./lab/chaos/report.ts";
export { type ChaosLevel, type ChaosOptions, runChaos } from "./lab/chaos/run-chaos.ts";
export { type Cluster, type ClusterOptions, startCluster } from "./lab/cluster/cluster.ts";
export type {
  ClockFaultOptions as ClockTrouble,
  ClusterNode,
  DiskFaultKind as DiskTrouble,
} from "./lab/cluster/cluster-node.ts";
export type { ClusterEvent } from "./lab/cluster/events.ts";
export type { ActiveFault, InjectOptions } from "./lab/cluster/faults/active-fault.ts";
export type { BrokerFaults, Duration, FaultOptions, LinkFaults } from "./lab/cluster/faults/fault-api.ts";
export type {
  DiskFault,
  Fault,
  FaultLink as Link,
  Filter,
  LinkCondition as LinkWeather,
} from "./lab/scenario/language/syntax.ts";
export {
  type ClientConnection,
  type ClientConnectionOptions,
  connectClient,
  connectKv,
  connectMembers,
} from "./lib/client/connect.ts";
export type { MembersClient } from "./lib/client/members-client.ts";
export type { CommandClient, Outcome } from "./lib/client/session-client.ts";
export type { PositionHooks } from "./lib/compat/election-driver.ts";
export type { GraftReport, Guard } from "./lib/compat/election-report.ts";
export type {
  GraftNode,
  GraftNodeEvents,
  GraftNodeOptions,
  LeaderChange,
  NatsSource,
  StateChange,
} from "./lib/compat/graft-node.ts";
export type { Cause, RoleName } from "./lib/core/effect.ts";
export type { MemberChange } from "./lib/core/event.ts";
export { DEFAULT_TIMING, type Member, type NodeId, type Term, type Timing } from "./lib/core/types.ts";
export type { Why, WhyCause, WhyEvidence } from "./lib/diagnostics/leader-change/explain.ts";
export type { StateHash } from "./lib/driver/apply/state-hash.ts";
export type { NodeReport } from "./lib/driver/report.ts";
export { type ErrorCode, type ErrorValues, GraftError, isGraftError } from "./lib/errors.ts";
export { type CasOutcome, KvClient, type KvEntry, type KvKey, type ListOptions, type Page } from "./lib/kv/client.ts";
export type { Expectation } from "./lib/kv/format.ts";
export type { Nats2Connection as NatsConnection } from "./lib/node/environment.ts";
export type { Lead, LeadOptions, RunOptions } from "./lib/node/lease-guard.ts";
export type { RecordOptions, RestartOptions } from "./lib/node/options.ts";
export type { CloseOptions, RaftNats, RaftNode, RaftNodeEvents } from "./lib/node/raft-node.ts";
export { type ElectedNode, type InThread, startNode } from "./lib/node/start-node.ts";
export type { RaftNodeOptions } from "./lib/node/start-raft-node.ts";
export type { NodeHandle } from "./lib/node/worker/node-handle.ts";
export type { LogLevel } from "./lib/node/worker/protocol.ts";
export type { Consistency } from "./lib/ports/client-listener.ts";
export type { FormationWait } from "./lib/ports/formation.ts";
export type { MemberReport, MembersReport } from "./lib/ports/members.ts";
export type { NatsAccess, NatsSecurity, NatsTls } from "./lib/ports/nats.ts";
export type { NatsClientConnection } from "./lib/ports/nats-connection.ts";
export type { StateMachine, StateMachineFactory } from "./lib/ports/state-machine.ts";
