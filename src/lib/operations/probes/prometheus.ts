/**
 * The table of a node's metrics, and their text format for Prometheus. docs/monitoring.md lists them too.
 *
 * This file is loaded on the first request for metrics. Each request fills a new registry, so the application's own
 * metrics in prom-client's global registry are never touched.
 */
import Registry from "prom-client/lib/registry.js";
import type { NodeReport } from "../../raft/driver/report.ts";
import type { MemoryUsage } from "../../service/ports/memory.ts";
import type { ClientLoad, ClientUse } from "../client-load.ts";
import { BUCKET_BOUNDS_MS, type HistogramCounts } from "../diagnostics/metrics/histogram.ts";
import type { JobsReport, ScheduleReport } from "../jobs/report.ts";
import {
  ALARM_TYPES,
  type Alarm,
  distinctAlarms,
  type NamespacesStatus,
  type StoreUsage,
} from "../operator/node-status.ts";
import { COUNTED_LIMITS, type LimitUse } from "./limit-use.ts";
import type { Health, NodeSample } from "./sample.ts";

interface Series {
  readonly metricName?: string;
  readonly labels: Readonly<Record<string, string | number>>;
  readonly value: number;
}

interface Metric {
  readonly name: string;
  readonly help: string;
  readonly type: "gauge" | "counter" | "histogram";
  readonly values: readonly Series[];
}

export function formatMetrics(health: Health, sample: NodeSample | null): Promise<string> {
  const report = sample?.status.report ?? null;
  const metrics = [
    ...healthMetrics(health, report),
    ...(sample === null ? [] : nodeMetrics(sample)),
    ...(sample === null || report === null
      ? []
      : [
          ...raftMetrics(report, sample),
          ...storeMetrics(sample.status.store, sample),
          ...limitMetrics(sample.limitUse),
        ]),
    ...(report !== null && sample?.status.namespaces ? namespaceMetrics(sample.status.namespaces) : []),
    ...(report !== null && sample?.jobs ? jobMetrics(sample.jobs) : []),
    ...(sample?.clientLoad ? clientMetrics(sample.clientLoad) : []),
    ...(sample?.status.memory === undefined ? [] : memoryMetrics(sample.status.memory)),
  ];
  const registry = new Registry();
  for (const metric of metrics) registry.registerMetric({ name: metric.name, get: () => metric });
  return registry.metrics();
}

/** These metrics are present even if the Raft thread does not answer. */
function healthMetrics({ live, ready }: Health, report: NodeReport | null): Metric[] {
  return [
    gauge("live", "Whether the Raft thread answers and has not stopped, as /livez reports.", live),
    gauge("ready", "Whether the node is ready, as /readyz reports.", ready),
    gauge("has_leader", "Whether the node knows of a leader.", report !== null && report.leader !== null),
    gauge("is_leader", "Whether the node is the leader.", report?.role === "leader"),
  ];
}

function nodeMetrics({ status, ...sample }: NodeSample): Metric[] {
  const info = { labels: { id: status.id, version: status.version }, value: 1 };
  const committed = sample.commitTime.counts.reduce((sum, count) => sum + count, 0);
  return [
    gauge("node_info", "The id of the node and the version of graft-ts.", [info]),
    gauge(
      "alarm",
      "Whether an alarm is raised, by its type and the member that it is about.",
      alarmSeries(status.alarms),
    ),
    gauge(
      "diverged_index",
      "The first index at which a member was seen to differ from others.",
      divergedSeries(status.alarms),
    ),
    gauge(
      "other_clusters_expected",
      "Other clusters of this name that clients have kept asking this node for, for a minute or more.",
      status.expectedClusters?.length ?? 0,
    ),
    counter("leader_changes_seen_total", "Leader changes that the node has seen.", sample.leaderChangesSeen),
    counter(
      "leader_changes_total",
      "Leader changes by cause, once the cause is known.",
      by("cause", sample.leaderChanges),
    ),
    counter(
      "proposals_committed_total",
      "Proposals that the node has committed and answered as the leader.",
      committed,
    ),
    gauge(
      "proposals_pending",
      "Proposals that have left the leader's queue and have no answer yet. See also graft_requests_queued.",
      sample.proposalsPending,
    ),
    counter(
      "proposals_failed_total",
      "Proposals that failed after they had left the leader's queue. See also graft_requests_shed_total.",
      by("code", sample.proposalsFailed),
    ),
    counter(
      "handler_bugs_total",
      "Calls of typed handlers that threw a TypeError, ReferenceError or RangeError on this node.",
      by("error", sample.handlerBugs),
    ),
    histogram(
      "commit_duration_seconds",
      "Time from when a proposal leaves the leader's queue to its result. See also graft_requests_queued.",
      sample.commitTime,
    ),
    histogram("wal_fsync_duration_seconds", "Time of one write to the log, with its sync.", sample.syncTime),
    histogram(
      "event_loop_delay_seconds",
      "Lateness of a timer in the Raft thread. It misses up to the first 125 ms of each stall.",
      sample.eventLoopDelay,
    ),
  ];
}

function raftMetrics(report: NodeReport, { applyLag }: NodeSample): Metric[] {
  return [
    gauge("term", "The current term.", report.term),
    gauge("voters", "The number of voters in the cluster.", report.voters.length),
    gauge("commit_index", "The index of the last entry that the node knows to be committed.", report.commitIndex),
    gauge("applied_index", "The index of the last entry that the node has applied.", report.appliedIndex),
    gauge("apply_lag_entries", "Entries that the leader has committed and the node has not applied.", applyLag),
    gauge("disk_bytes", "The size of the log and the snapshots on disk.", report.logBytes),
    gauge("nats_connected", "Whether the node is connected to NATS.", report.connected),
    counter("nats_reconnects_total", "Times that the node has reconnected to NATS.", report.traffic.reconnects),
    counter(
      "foreign_frames_total",
      "Frames that the node has dropped because they came from another cluster of the same name.",
      report.traffic.otherCluster,
    ),
  ];
}

function storeMetrics(store: StoreUsage, { watchers }: NodeSample): Metric[] {
  return [
    gauge("keys", "Keys in the namespace default.", store.keys),
    gauge("store_bytes", "The size of the namespace default that counts towards its quota.", store.bytes),
    gauge("store_quota_bytes", "The limit storeBytes, or 0 if there is none.", store.quotaBytes),
    gauge("leases", "Clients that have a lease.", store.leases),
    gauge("locks_held", "Claims that hold a lock, an election or a once.", store.holders),
    gauge("lock_waiters", "Claims that wait for a lock, an election or a once.", store.waiters),
    gauge("watchers", "Watches and election observers that wait on this node.", watchers),
  ];
}

/** The label is not called `namespace`, because Prometheus gives that label to every target in Kubernetes. */
function namespaceMetrics({ count, fullest }: NamespacesStatus): Metric[] {
  const ofFullest = (field: keyof StoreUsage): Series[] =>
    fullest.map((usage) => ({ labels: { ns: usage.name }, value: usage[field] }));
  return [
    gauge("namespaces", "Namespaces, default included.", count),
    gauge("namespace_keys", "Keys in each of the fullest namespaces.", ofFullest("keys")),
    gauge("namespace_bytes", "The size of the namespace that counts towards its quota.", ofFullest("bytes")),
    gauge("namespace_quota_bytes", "The namespace's limit storeBytes, or 0 if there is none.", ofFullest("quotaBytes")),
    gauge("namespace_leases", "Clients of the namespace that have a lease.", ofFullest("leases")),
    gauge("namespace_locks_held", "Claims of the namespace that hold.", ofFullest("holders")),
    gauge("namespace_lock_waiters", "Claims of the namespace that wait.", ofFullest("waiters")),
  ];
}

function limitMetrics(namespaces: readonly LimitUse[]): Metric[] {
  const ofLimits = (field: "used" | "allowed"): Series[] =>
    namespaces.flatMap((use) =>
      COUNTED_LIMITS.map((limit) => ({ labels: { ns: use.namespace, limit }, value: use[field][limit] })),
    );
  return [
    gauge("namespace_limit", "The namespace's limit on leases, holders, waiters or watchers.", ofLimits("allowed")),
    gauge("namespace_limit_used", "How much of that limit is in use. Only the leader has watchers.", ofLimits("used")),
  ];
}

function jobMetrics({ totals, schedules, groups }: JobsReport): Metric[] {
  const ofSchedules = (read: (schedule: ScheduleReport) => number | boolean): Series[] =>
    schedules.map((one) => ({ labels: { ns: one.namespace, schedule: one.name }, value: Number(read(one)) }));
  // The label is not named `group`, because many scrape targets have a label of that name.
  const ofGroups = (field: "unserved" | "failing" | "replicas" | "failuresSeen" | "replicasLost"): Series[] =>
    groups.map((one) => ({
      labels: { ns: one.namespace, shard_group: one.name },
      value: one[field],
    }));
  const failures = ofSchedules((one) => one.failures ?? 0);
  const failed = ofSchedules(({ hasFailed }) => hasFailed);
  const overdue = ofSchedules(({ overdueMs }) => overdueMs / 1000);
  const succeeded = ofSchedules(({ lastSuccessMs }) => (lastSuccessMs ?? 0) / 1000);
  return [
    gauge("schedules", "Schedules in all namespaces.", totals.schedules),
    gauge("schedules_failed", "Schedules that have failed with no retry left, or are damaged.", totals.failed),
    gauge("schedules_overdue", "Schedules that are overdue by more than a minute.", totals.overdue),
    gauge("schedules_paused", "Schedules that are paused.", totals.paused),
    gauge("schedule_failed", "Whether the schedule has failed with no retry left, or is damaged.", failed),
    counter("schedule_failures_total", "Ticks and triggers that have failed with no retry left.", failures),
    gauge("schedule_overdue_seconds", "For how long a tick or a trigger has waited.", overdue),
    gauge("schedule_last_success_timestamp_seconds", "When the latest successful run ended, or 0.", succeeded),
    gauge("shards", "Shards in all namespaces.", totals.shards),
    gauge("shards_unserved", "Shards that have no owner.", totals.unserved),
    gauge("shards_failing", "Shards whose work fails.", totals.failing),
    gauge("shard_group_unserved", "Shards of the group that have no owner.", ofGroups("unserved")),
    gauge("shard_group_failing", "Shards of the group whose work fails.", ofGroups("failing")),
    gauge("shard_group_replicas", "Replicas that offer to own shards of the group.", ofGroups("replicas")),
    counter("shard_group_failures_total", "Failures of the group's work.", ofGroups("failuresSeen")),
    counter("shard_group_replicas_lost_total", "Replicas of the group whose lease expired.", ofGroups("replicasLost")),
  ];
}

function clientMetrics({ queued, refused, busiest }: ClientLoad): Metric[] {
  const ofBusiest = (field: Exclude<keyof ClientUse, "client" | "name">): Series[] =>
    busiest.map((use) => ({ labels: { client: use.client, ...(use.name && { name: use.name }) }, value: use[field] }));
  return [
    gauge("requests_queued", "Requests that wait for their client's turn.", by("kind", queued)),
    counter("requests_shed_total", "Requests that were refused because too many waited, or waited too long.", refused),
    gauge("client_requests_per_second", "Requests of the busiest clients.", ofBusiest("requestsPerSecond")),
    gauge("client_bytes_per_second", "Bytes to and from the busiest clients.", ofBusiest("bytesPerSecond")),
    gauge(
      "client_cpu_ratio",
      "The share of elapsed time spent on the reads and typed commands of the busiest clients.",
      ofBusiest("cpuRatio"),
    ),
  ];
}

function memoryMetrics(memory: MemoryUsage): Metric[] {
  return [
    gauge("memory_heap_bytes", "The JavaScript heap of the Raft thread, with uncollected garbage.", memory.heapBytes),
    gauge("memory_heap_limit_bytes", "The size of the heap at which V8 ends the Raft thread.", memory.heapLimitBytes),
    gauge("memory_resident_bytes", "The resident size of the process.", memory.residentBytes),
    gauge(
      "memory_resident_limit_bytes",
      "The memory limit of the container, or else the memory of the host.",
      memory.residentLimitBytes,
    ),
    gauge(
      "memory_budget_ratio",
      "The share of its memory budget that the node uses. The memory alarm is raised at 1.",
      memory.budgetPercent / 100,
    ),
  ];
}

/** A type without an alarm has one series with the value 0, so that a dashboard can tell "no alarm" from "no data". */
const alarmSeries = (alarms: readonly Alarm[]): Series[] =>
  ALARM_TYPES.flatMap((type): Series[] => {
    const members = new Set(alarms.filter((alarm) => alarm.type === type).map(({ node }) => node ?? ""));
    if (members.size === 0) return [{ labels: { type, member: "" }, value: 0 }];
    return [...members].map((member) => ({ labels: { type, member }, value: 1 }));
  });

/** A member may have several alarms, but Prometheus accepts only one series for it. */
const divergedSeries = (alarms: readonly Alarm[]): Series[] =>
  distinctAlarms(alarms)
    .filter(({ type }) => type === "diverged")
    .map(({ node, values }) => ({ labels: { member: node ?? "" }, value: Number(values.index) }));

const by = (label: string, counts: Readonly<Record<string, number>>): Series[] =>
  Object.entries(counts).map(([key, value]) => ({ labels: { [label]: key }, value }));

const metricOf =
  (type: Metric["type"]) =>
  (name: string, help: string, value: number | boolean | readonly Series[]): Metric => ({
    name: `graft_${name}`,
    help,
    type,
    values: typeof value === "object" ? value : [{ labels: {}, value: Number(value) }],
  });

const gauge = metricOf("gauge");
const counter = metricOf("counter");

function histogram(name: string, help: string, { counts, sumMs }: HistogramCounts): Metric {
  let total = 0;
  const buckets = counts.map((count, at): Series => {
    total += count;
    const boundMs = BUCKET_BOUNDS_MS[at];
    return {
      metricName: `graft_${name}_bucket`,
      labels: { le: boundMs === undefined ? "+Inf" : boundMs / 1000 },
      value: total,
    };
  });
  return metricOf("histogram")(name, help, [
    ...buckets,
    { metricName: `graft_${name}_sum`, labels: {}, value: sumMs / 1000 },
    { metricName: `graft_${name}_count`, labels: {}, value: total },
  ]);
}
