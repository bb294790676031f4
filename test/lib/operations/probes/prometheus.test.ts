/** Checks the type and the value of every metric. All numbers of the sample differ, so a wrong field shows. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { HistogramCounts } from "../../../../src/lib/operations/diagnostics/metrics/histogram.ts";
import { ALARM_TYPES } from "../../../../src/lib/operations/operator/node-status.ts";
import { formatMetrics } from "../../../../src/lib/operations/probes/prometheus.ts";
import type { Health, NodeSample } from "../../../../src/lib/operations/probes/sample.ts";
import type { NodeReport } from "../../../../src/lib/raft/driver/report.ts";
import { reportOf } from "../../../cli/fake-environment.ts";
import { membersOf, statusOf } from "../operator/statuses.ts";

const HEALTH: Health = { live: true, ready: true, reason: null, error: null };

const REPORT: Partial<NodeReport> = {
  term: 11,
  voters: membersOf("n1", "n2", "n3"),
  learners: membersOf("n4"),
  lastIndex: 14,
  commitIndex: 13,
  appliedIndex: 12,
  logBytes: 15,
  traffic: { ...reportOf("n1").traffic, reconnects: 16, otherCluster: 17 },
};

const BOUNDS = "0.00025 0.0005 0.001 0.0025 0.005 0.01 0.025 0.05 0.1 0.25 0.5 1 2.5 5 10 +Inf".split(" ");

const histogramOf = (countPerBucket: number, sumMs: number): HistogramCounts => ({
  counts: BOUNDS.map(() => countPerBucket),
  sumMs,
});

const sampleWith = (report: Partial<NodeReport> = {}): NodeSample => ({
  status: statusOf(
    "n1",
    { ...REPORT, ...report },
    {
      version: "1.2.3",
      expectedClusters: ["c2", "c3"].map((clusterId) => ({ clusterId, durationMs: 60_000 })),
      store: { keys: 21, bytes: 22, quotaBytes: 23, leases: 24, holders: 25, waiters: 26 },
      namespaces: {
        count: 30,
        fullest: [{ name: "shop", keys: 31, bytes: 32, quotaBytes: 33, leases: 34, holders: 35, waiters: 36 }],
        refusedSubject: null,
      },
      memory: { heapBytes: 41, heapLimitBytes: 42, residentBytes: 43, residentLimitBytes: 44, budgetPercent: 45 },
      alarms: [
        { type: "diverged", node: "n3", message: "", values: { index: 46 } },
        { type: "diverged", node: "n3", message: "", values: { index: 47 } },
        { type: "quota", node: null, message: "", values: {} },
      ],
    },
  ),
  leaderChangesSeen: 51,
  leaderChanges: { crash: 52 },
  proposalsPending: 53,
  proposalsFailed: { OVERLOADED: 54 } as NodeSample["proposalsFailed"],
  commitTime: histogramOf(4, 5500),
  syncTime: histogramOf(5, 5600),
  eventLoopDelay: histogramOf(6, 5700),
  applyLag: 58,
  watchers: 59,
  handlerBugs: { TypeError: 60 },
  limitUse: [
    {
      namespace: "bank",
      used: { leases: 101, holders: 102, waiters: 103, watchers: 104 },
      allowed: { leases: 111, holders: 112, waiters: 113, watchers: 114 },
    },
  ],
  clientLoad: {
    queued: { commands: 61, reads: 62, claims: 63 },
    refused: 65,
    busiest: [{ client: "inbox", requestsPerSecond: 66, bytesPerSecond: 67, cpuRatio: 0.68 }],
  },
  jobs: {
    atMs: 70,
    totals: { schedules: 71, failed: 72, overdue: 73, paused: 74, shards: 75, unserved: 76, failing: 77 },
    schedules: [
      {
        namespace: "shop",
        name: "bill",
        hasFailed: true,
        isPaused: false,
        overdueMs: 81_500,
        lastSuccessMs: 82_500,
        failures: 83,
        failedMs: 84_500,
      },
      { namespace: "shop", name: "new", hasFailed: false, isPaused: true, overdueMs: 0, lastSuccessMs: null },
    ],
    groups: [
      {
        namespace: "shop",
        name: "mail",
        shards: 90,
        unserved: 91,
        failing: 92,
        replicas: 93,
        failuresSeen: 94,
        replicasLost: 95,
        shares: [],
        failures: [],
      },
    ],
  },
});

/** The values of one metric, by what follows its name: a suffix, labels, or nothing. */
type Series = Record<string, number>;

const ofShop = (value: number): Series => ({ '{ns="shop"}': value });
const ofLimits = (leases: number, holders: number, waiters: number, watchers: number): Series => ({
  '{ns="bank",limit="leases"}': leases,
  '{ns="bank",limit="holders"}': holders,
  '{ns="bank",limit="waiters"}': waiters,
  '{ns="bank",limit="watchers"}': watchers,
});
const ofClient = (value: number): Series => ({ '{client="inbox"}': value });
const ofGroup = (value: number): Series => ({ '{ns="shop",shard_group="mail"}': value });
const ofSchedules = (value: number): Series => ({
  '{ns="shop",schedule="bill"}': value,
  '{ns="shop",schedule="new"}': 0,
});
const buckets = (countPerBucket: number, seconds: number): Series => ({
  ...Object.fromEntries(BOUNDS.map((bound, at) => [`_bucket{le="${bound}"}`, (at + 1) * countPerBucket])),
  _sum: seconds,
  _count: BOUNDS.length * countPerBucket,
});
const ALARMS: Series = {
  ...Object.fromEntries(
    ALARM_TYPES.filter((type) => type !== "diverged").map((type) => [`{type="${type}",member=""}`, 0]),
  ),
  '{type="quota",member=""}': 1,
  '{type="diverged",member="n3"}': 1,
};

const METRICS: readonly (readonly [name: string, type: string, value: number | Series])[] = [
  ["live", "gauge", 1],
  ["ready", "gauge", 1],
  ["has_leader", "gauge", 1],
  ["is_leader", "gauge", 1],
  ["node_info", "gauge", { '{id="n1",version="1.2.3"}': 1 }],
  ["alarm", "gauge", ALARMS],
  ["diverged_index", "gauge", { '{member="n3"}': 46 }],
  ["other_clusters_expected", "gauge", 2],
  ["leader_changes_seen_total", "counter", 51],
  ["leader_changes_total", "counter", { '{cause="crash"}': 52 }],
  ["proposals_committed_total", "counter", 64],
  ["proposals_pending", "gauge", 53],
  ["handler_bugs_total", "counter", { '{error="TypeError"}': 60 }],
  ["proposals_failed_total", "counter", { '{code="OVERLOADED"}': 54 }],
  ["commit_duration_seconds", "histogram", buckets(4, 5.5)],
  ["wal_fsync_duration_seconds", "histogram", buckets(5, 5.6)],
  ["event_loop_delay_seconds", "histogram", buckets(6, 5.7)],
  ["term", "gauge", 11],
  ["voters", "gauge", 3],
  ["commit_index", "gauge", 13],
  ["applied_index", "gauge", 12],
  ["apply_lag_entries", "gauge", 58],
  ["disk_bytes", "gauge", 15],
  ["nats_connected", "gauge", 1],
  ["nats_reconnects_total", "counter", 16],
  ["foreign_frames_total", "counter", 17],
  ["keys", "gauge", 21],
  ["store_bytes", "gauge", 22],
  ["store_quota_bytes", "gauge", 23],
  ["leases", "gauge", 24],
  ["locks_held", "gauge", 25],
  ["lock_waiters", "gauge", 26],
  ["watchers", "gauge", 59],
  ["namespaces", "gauge", 30],
  ["namespace_keys", "gauge", ofShop(31)],
  ["namespace_bytes", "gauge", ofShop(32)],
  ["namespace_quota_bytes", "gauge", ofShop(33)],
  ["namespace_leases", "gauge", ofShop(34)],
  ["namespace_locks_held", "gauge", ofShop(35)],
  ["namespace_lock_waiters", "gauge", ofShop(36)],
  ["namespace_limit", "gauge", ofLimits(111, 112, 113, 114)],
  ["namespace_limit_used", "gauge", ofLimits(101, 102, 103, 104)],
  ["schedules", "gauge", 71],
  ["schedules_failed", "gauge", 72],
  ["schedules_overdue", "gauge", 73],
  ["schedules_paused", "gauge", 74],
  ["schedule_failed", "gauge", ofSchedules(1)],
  ["schedule_failures_total", "counter", ofSchedules(83)],
  ["schedule_overdue_seconds", "gauge", ofSchedules(81.5)],
  ["schedule_last_success_timestamp_seconds", "gauge", ofSchedules(82.5)],
  ["shards", "gauge", 75],
  ["shards_unserved", "gauge", 76],
  ["shards_failing", "gauge", 77],
  ["shard_group_unserved", "gauge", ofGroup(91)],
  ["shard_group_failing", "gauge", ofGroup(92)],
  ["shard_group_replicas", "gauge", ofGroup(93)],
  ["shard_group_failures_total", "counter", ofGroup(94)],
  ["shard_group_replicas_lost_total", "counter", ofGroup(95)],
  ["requests_queued", "gauge", { '{kind="commands"}': 61, '{kind="reads"}': 62, '{kind="claims"}': 63 }],
  ["requests_shed_total", "counter", 65],
  ["client_requests_per_second", "gauge", ofClient(66)],
  ["client_bytes_per_second", "gauge", ofClient(67)],
  ["client_cpu_ratio", "gauge", ofClient(0.68)],
  ["memory_heap_bytes", "gauge", 41],
  ["memory_heap_limit_bytes", "gauge", 42],
  ["memory_resident_bytes", "gauge", 43],
  ["memory_resident_limit_bytes", "gauge", 44],
  ["memory_budget_ratio", "gauge", 0.45],
];

const NAMES = METRICS.map(([name]) => name).sort();

/** Returns the type and the series of each metric, by its name without the prefix `graft_`. */
async function scrape(health: Health, sample: NodeSample | null) {
  const metrics = new Map<string, { type: string; series: Series }>();
  for (const block of (await formatMetrics(health, sample)).split("# TYPE graft_").slice(1)) {
    const [name, type] = block.split(/\s/);
    const lines = [...block.matchAll(new RegExp(`^graft_${name}(\\S*) (\\S+)$`, "gm"))];
    metrics.set(name, { type, series: Object.fromEntries(lines.map(([, key, value]) => [key, Number(value)])) });
  }
  return metrics;
}

test.each(METRICS)("graft_%s is a %s with the sample's value, in the unit of its name", async (name, type, value) => {
  const series = typeof value === "number" ? { "": value } : value;
  expect((await scrape(HEALTH, sampleWith())).get(name)).toEqual({ type, series });
});

test("every metric that a node exports has a row in the table", async () => {
  expect([...(await scrape(HEALTH, sampleWith())).keys()].sort()).toEqual(NAMES);
});

test.each(["docs", "docs/zh"])("%s/reference/monitoring.md lists exactly the metrics of the table", (folder) => {
  const docs = readFileSync(new URL(`../../../../${folder}/reference/monitoring.md`, import.meta.url), "utf8");
  const listed = new Set([...docs.matchAll(/`graft_(\w+)`/g)].map(([, name]) => name));
  expect([...listed].sort()).toEqual(NAMES);
});

test.each<[string, Partial<Health>, Partial<NodeReport>]>([
  ["live", { live: false }, {}],
  ["ready", { ready: false }, {}],
  ["has_leader", {}, { leader: null }],
  ["is_leader", {}, { role: "follower" }],
  ["nats_connected", {}, { connected: false }],
])("graft_%s is the only metric that falls to 0 when its condition ends", async (name, health, report) => {
  const metrics = await scrape({ ...HEALTH, ...health }, sampleWith(report));
  expect(NAMES.filter((one) => metrics.get(one)?.series[""] === 0)).toEqual([name]);
});

test("a node that gives no sample exports only the four metrics of its health", async () => {
  expect([...(await scrape(HEALTH, null)).keys()]).toEqual(["live", "ready", "has_leader", "is_leader"]);
});
