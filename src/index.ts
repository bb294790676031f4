/**
 * The entry `graft-ts`: every public name of the package. The lab is loaded on the first call of one of its
 * functions, so a process that only runs a node never loads it. The functions that read or write data folders and
 * backups are loaded in the same way.
 */
import type {
  ChaosOptions,
  ChaosReport,
  Cluster,
  ClusterOptions,
  CreateApplication,
  SimulateOptions,
  SimulateReport,
} from "./lab/index.ts";
import type { RescueOptions, RescueOutcome } from "./lib/node/restore/rescue.ts";
import type { RestoreOptions } from "./lib/node/restore/restore.ts";
import type { RestoredCluster } from "./lib/node/restore/successor-folder.ts";
import type { ProgressOptions } from "./lib/operations/backup/arguments.ts";
import type { BackupOptions } from "./lib/operations/backup/backup.ts";
import type { BackupInfo } from "./lib/operations/backup/backup-info.ts";
import type { FolderInfo } from "./lib/operations/backup/verify.ts";

export * from "./client.ts";
// The functions below take the place of the lab's own, which would load the lab at once.
export type * from "./lab/index.ts";
export type { PositionHooks } from "./lib/node/compat/election-driver.ts";
export type { GraftReport, Guard } from "./lib/node/compat/election-report.ts";
export type {
  GraftNode,
  GraftNodeEvents,
  GraftNodeOptions,
  LeaderChange,
  NatsSource,
  StateChange,
} from "./lib/node/compat/graft-node.ts";
export type { Nats2Connection as NatsConnection } from "./lib/node/environment.ts";
export type { Lead, LeadOptions, RunOptions } from "./lib/node/lease-guard.ts";
export type { RaftNats } from "./lib/node/node-client.ts";
export type { RaftNodeOptions, RecordOptions } from "./lib/node/options.ts";
export type { CloseOptions, RaftNode, RaftNodeEvents } from "./lib/node/raft-node.ts";
export type { RescueOptions, RescueOutcome, RescuePlan } from "./lib/node/restore/rescue.ts";
export type { RestoreOptions } from "./lib/node/restore/restore.ts";
export type { RestoredCluster } from "./lib/node/restore/successor-folder.ts";
export { type ElectedNode, type InThread, startNode } from "./lib/node/start-node.ts";
export type { NodeHandle } from "./lib/node/worker/node-handle.ts";
export type { LogLevel } from "./lib/node/worker/protocol.ts";
export type {
  ApplicationFindings,
  ClientFindings,
  ExpiredLease,
  FindingList,
  FutureRun,
  LongWait,
  PausedSchedule,
  ReachedLimit,
  ScheduleFindings,
  ScheduleOverrun,
} from "./lib/operations/application/findings.ts";
export type { BackupProgress, ProgressOptions } from "./lib/operations/backup/arguments.ts";
export type { BackupOptions } from "./lib/operations/backup/backup.ts";
export type { BackupInfo } from "./lib/operations/backup/backup-info.ts";
export type { FolderInfo } from "./lib/operations/backup/verify.ts";
export type { ClientUse, RecentClient, RecentClients } from "./lib/operations/client-load.ts";
export type { Why, WhyCause, WhyEvidence } from "./lib/operations/diagnostics/leader-change/explain.ts";
export type { ThreadLoad } from "./lib/operations/diagnostics/leader-change/observation.ts";
export type { JobTotals } from "./lib/operations/jobs/report.ts";
export type { StoreCapacity } from "./lib/operations/manage/capacity.ts";
export type { ClientStatus } from "./lib/operations/manage/messages.ts";
export {
  type AgedClaim,
  connectOperator,
  type DeleteNamespaceOptions,
  type LockStatus,
  type Operator,
} from "./lib/operations/manage/operator.ts";
export {
  type NamespaceAccess,
  type NatsConfig,
  type NatsConfigOptions,
  type NatsUser,
  natsConfig,
} from "./lib/operations/nats-config/nats-config.ts";
export type { NatsPermissions } from "./lib/operations/nats-config/permissions.ts";
export type { OperatorOptions } from "./lib/operations/operator/channel.ts";
export type {
  ClusterState,
  ClusterStatus,
  MemberSilence,
  MemberStatus,
} from "./lib/operations/operator/cluster-status.ts";
export type { MissingQuorum } from "./lib/operations/operator/missing-quorum.ts";
export type {
  Alarm,
  CpuShortage,
  EndedAlarm,
  ExpectedCluster,
  HeldCommands,
  MachineStatus,
  NamespacesStatus,
  NodeStatus,
  NotReadyReason,
  SlowHandler,
  StoreUsage,
} from "./lib/operations/operator/node-status.ts";
export { clusterStatus } from "./lib/operations/operator/status.ts";
export type { OtherCluster } from "./lib/operations/operator/strangers.ts";
export { createProbes, type ProbeRequest, type ProbeResponse, type Probes } from "./lib/operations/probes/probes.ts";
export type { Health } from "./lib/operations/probes/sample.ts";
export type { MemoryReading } from "./lib/platform/memory-reading.ts";
export type { Cause, RoleName } from "./lib/raft/core/effect.ts";
export type { MemberChange } from "./lib/raft/core/event.ts";
export { DEFAULT_TIMING, type Member, type NodeId, type Term, type Timing } from "./lib/raft/core/types.ts";
export type { NodeReport } from "./lib/raft/driver/report.ts";
export type { StateHash } from "./lib/service/apply/state-hash.ts";
export type { MemoryUsage } from "./lib/service/ports/memory.ts";
export type { StateMachine, StateMachineFactory } from "./lib/service/ports/state-machine.ts";
export { defineMachine, type MachineDefinition } from "./lib/service/typed-machine/definition.ts";
export type { EntryAge } from "./lib/store/entry-age.ts";
export type { NamespaceLimits, OperatorLimits } from "./lib/store/limits.ts";
export type { ListedClient, ListedNamespace } from "./lib/store/listings.ts";
export type { FormationWait } from "./lib/wire/formation-types.ts";

/**
 * Starts a cluster of `size` nodes in this process, and resolves once all nodes are connected. `waitForLeader`
 * waits for the first election.
 * @throws GraftError INVALID_OPTION, NATS_*, DATA_FOLDER_*, LOG_DAMAGED; CLUSTER_EXISTS if the cluster would be
 * new and another cluster of that name answers on the given servers. A failed start leaves no worker and no
 * temporary folder behind.
 * @example
 * const cluster = await startCluster({ size: 3 });
 * console.log(await cluster.waitForLeader());
 * await cluster.close();
 */
export async function startCluster(options?: ClusterOptions): Promise<Cluster> {
  const lab = await import("./lab/index.ts");
  return lab.startCluster(options);
}

/**
 * Injects random faults into a cluster while clients use its key-value store, and checks that the cluster stays
 * correct. A cluster with a custom state machine is refused.
 * @throws GraftError NATS_* or INVALID_OPTION before any fault is injected; CLUSTER_STOPPED if the cluster is closed
 * during the run, which then has no verdict
 * @example
 * const report = await runChaos(cluster, { level: "gentle", durationMs: 10_000 });
 * console.log(report.verdict);
 */
export async function runChaos(cluster: Cluster, options: ChaosOptions): Promise<ChaosReport> {
  const lab = await import("./lab/index.ts");
  return lab.runChaos(cluster, options);
}

/**
 * Writes a backup of a running cluster to `file`. The backup is the whole state at one log index, the application's
 * state machine included, and holds every write that was acknowledged before the call. An older backup of that name is
 * replaced only on success.
 * @throws GraftError BACKUP_FAILED, BACKUP_NOT_WRITTEN, INVALID_OPTION, NATS_UNREACHABLE, NATS_REFUSED
 * @example
 * const { index, keys } = await backup("orders.backup", { cluster: "orders", servers: "nats://localhost:4222" });
 */
export async function backup(file: string, options: BackupOptions): Promise<BackupInfo> {
  const loaded = await import("./lib/operations/backup/backup.ts");
  return loaded.backup(file, options);
}

/**
 * Checks a backup file, or the data folder of a stopped node, and says what it holds. Nothing is changed.
 * @throws GraftError BACKUP_UNREADABLE; for a folder LOG_DAMAGED, DATA_FOLDER_IN_USE or DATA_FOLDER_UNREADABLE
 * @example
 * const found = await verify("orders.backup");
 * if (found.type === "backup") console.log(found.cluster, found.index, found.keys);
 */
export async function verify(path: string, options?: ProgressOptions): Promise<BackupInfo | FolderInfo> {
  const loaded = await import("./lib/operations/backup/verify.ts");
  return loaded.verify(path, options);
}

/**
 * Makes a one-node cluster of a backup file, under a new cluster id, in an empty folder. Start a node on that folder,
 * and let the others `join`. The members of the old cluster must be stopped or locked out. All client leases end, and
 * no lock is granted for `lockWaitMs`. If the call is interrupted, make it again.
 * @throws GraftError BACKUP_UNREADABLE, DATA_FOLDER_IN_USE or DATA_FOLDER_NOT_EMPTY, and then nothing was changed;
 * DISK_FULL, STORAGE_FAILED
 * @example
 * const restored = await restore("orders.backup", { dataDir: "data/n1", maxTtlMs: 30_000 });
 * const node = await startNode({ cluster: { name: restored.cluster }, dataDir: restored.folder, nats: { servers } });
 */
export async function restore(file: string, options: RestoreOptions): Promise<RestoredCluster> {
  const { restoreBackup } = await import("./lib/node/restore/restore.ts");
  return restoreBackup(file, options);
}

/**
 * Like `restore`, but from the data folder of a stopped member, after a majority is lost for good. Writes that
 * did not reach this member are lost. Without `confirm` it only reports what the folder holds. The old files
 * are kept in a subfolder.
 * @throws GraftError DATA_FOLDER_IN_USE, NOTHING_TO_RESCUE, LOG_DAMAGED or APPLY_FAILED, and then nothing was changed;
 * DISK_FULL, STORAGE_FAILED
 * @example
 * const { plan } = await rescue("data/n1");
 * console.log(plan.lastTerm, plan.lastIndex); // Choose the survivor with the latest log.
 * await rescue("data/n1", { confirm: true });
 */
export async function rescue(dataDir: string, options?: RescueOptions): Promise<RescueOutcome> {
  const { runRescue } = await import("./lib/node/restore/rescue-thread.ts");
  return runRescue(dataDir, options);
}

/**
 * Runs an application on virtual time, and searches for faults that break it. `create` is called for each run.
 * @throws GraftError SIMULATION_FAILED, with `values.seed` and the error of the application as `cause`; INVALID_OPTION
 * @example
 * await simulate(() => ({ replica: ({ graft }) => graft.once("report", sendReport) }), { seeds: 100 });
 */
export async function simulate(create: CreateApplication, options?: SimulateOptions): Promise<SimulateReport> {
  const lab = await import("./lab/index.ts");
  return lab.simulate(create, options);
}
