/**
 * The entry `graft-ts/client`: the client and nothing else. It starts no thread and loads no file of its own, so a
 * program can bundle it. `graft-ts` exports these names too.
 */

export type { Election, ElectionLeader, ElectionOptions } from "./lib/client/claims/election.ts";
export type { LockMode, LockOptions } from "./lib/client/claims/lock-arguments.ts";
export type { HeldLock, LockGrant, LockState, Locks } from "./lib/client/claims/locks.ts";
export type { OnceOptions } from "./lib/client/claims/once.ts";
export type { Grant } from "./lib/client/claims/work.ts";
export { type ConnectOptions, connect } from "./lib/client/connect.ts";
export type { ClientCloseOptions, Graft } from "./lib/client/graft.ts";
export type { JobOptions } from "./lib/client/jobs/job.ts";
export type { TickGrant } from "./lib/client/jobs/schedules/job.ts";
export type { Schedule, ScheduleOptions, TriggerOptions } from "./lib/client/jobs/schedules/schedule.ts";
export type { ScheduleRun, ScheduleStatus } from "./lib/client/jobs/schedules/state.ts";
export type { CatchUp } from "./lib/client/jobs/schedules/ticks.ts";
export type { Shards } from "./lib/client/jobs/shards/shards.ts";
export type {
  ShardFailure,
  ShardOwner,
  ShardStatus,
  ShardsStatus,
  WaitingReplica,
} from "./lib/client/jobs/shards/state.ts";
export type { ShardGrant } from "./lib/client/jobs/shards/worker.ts";
export type { ScheduleTimes } from "./lib/client/jobs/timetable.ts";
export type { DeletePrefixOptions } from "./lib/client/kv/delete-prefix.ts";
export type { JsonBatch, JsonChange, JsonKv } from "./lib/client/kv/json-kv.ts";
export type { CountOptions, IncrementOptions, Kv } from "./lib/client/kv/kv.ts";
export type {
  KvCondition,
  KvTransaction,
  KvWrite,
  PutOptions,
  TransactOutcome,
} from "./lib/client/kv/transactions.ts";
export type { UpdateOptions } from "./lib/client/kv/update-options.ts";
export type { Limits } from "./lib/client/limits.ts";
export type { CommandMethod, MachineClient } from "./lib/client/machine.ts";
export type { TracedCall } from "./lib/client/monitor/call-tracer.ts";
export type { ClientState, ClientStats, GraftEvents } from "./lib/client/monitor/monitor.ts";
export type { PingOptions } from "./lib/client/ping.ts";
export type { CallOptions, QueryOptions } from "./lib/client/session/arguments.ts";
export {
  type ClientConnection,
  type ClientConnectionOptions,
  connectClient,
  connectKv,
  connectMembers,
} from "./lib/client/session/connect.ts";
export {
  type CasOutcome,
  type DeleteOptions,
  KvClient,
  type KvKey,
  type ListOptions,
  type ListPage,
  type Page,
} from "./lib/client/session/kv-client.ts";
export type { MembersClient } from "./lib/client/session/members-client.ts";
export type { CommandClient, Outcome } from "./lib/client/session/session-client.ts";
export type { InvalidEntry, JsonEntry } from "./lib/client/values/json-value.ts";
export type { KvEntry, StoredEntry } from "./lib/client/values/kv-entry.ts";
export type { Mirror, MirrorChange, MirrorEvents, MirrorOptions } from "./lib/client/watch/mirror.ts";
export type { KvChange, WatchBatch, WatchOptions } from "./lib/client/watch/watch.ts";
export { type ErrorCode, type ErrorValues, GraftError, isGraftError } from "./lib/errors.ts";
export type { NatsClientConnection } from "./lib/nats/client-connection.ts";
export type { NatsAccess, NatsSecurity, NatsTls } from "./lib/nats/security.ts";
export type { Logger } from "./lib/platform/log.ts";
export type { MemberReport, MembersReport } from "./lib/raft/ports/members.ts";
export type { Consistency } from "./lib/service/ports/client-listener.ts";
export type { InputSchema } from "./lib/service/typed-machine/definition.ts";
export type { Expectation } from "./lib/store/keys/format.ts";
export type { StoreLimits } from "./lib/store/limits.ts";
