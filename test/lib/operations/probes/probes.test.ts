/** Tests the health probes and the metrics, with a fake Raft thread and in virtual time. */
import { expect, test, vi } from "vitest";
import { GraftError } from "../../../../src/lib/errors.ts";
import type { Why } from "../../../../src/lib/operations/diagnostics/leader-change/explain.ts";
import { NodeMetrics } from "../../../../src/lib/operations/diagnostics/metrics/node-metrics.ts";
import type { NodeStatus } from "../../../../src/lib/operations/operator/node-status.ts";
import { NodeProbes, ProbedNode } from "../../../../src/lib/operations/probes/probes.ts";
import type { NodeSample } from "../../../../src/lib/operations/probes/sample.ts";
import { useFakeHostTime } from "../../../support/fake-timers.ts";
import { statusOf } from "../operator/statuses.ts";

const MEMORY = { heapBytes: 1, heapLimitBytes: 2, residentBytes: 3, residentLimitBytes: 4, budgetPercent: 93 };

const sampleOf = (status: Partial<NodeStatus> = {}, metrics = new NodeMetrics({ nowMs: () => 0 })): NodeSample => ({
  ...metrics.read(),
  status: statusOf("n2", {}, { memory: MEMORY, ...status }),
  applyLag: 4,
  watchers: 0,
  handlerBugs: {},
  limitUse: [],
  jobs: {
    atMs: 0,
    totals: { schedules: 0, failed: 0, overdue: 0, paused: 0, shards: 0, unserved: 0, failing: 0 },
    schedules: [],
    groups: [],
  },
  clientLoad: {
    queued: { commands: 5, reads: 6, claims: 0 },
    refused: 7,
    busiest: [{ client: '_INBOX.a"b', requestsPerSecond: 8, bytesPerSecond: 9, cpuRatio: 0.5 }],
  },
});

function probesOver(sample: () => Promise<NodeSample | null>): NodeProbes {
  const probes = new NodeProbes();
  probes.node = new ProbedNode(sample);
  return probes;
}

const statusCode = ({ handler }: NodeProbes, url: string, method = "GET"): Promise<number> =>
  new Promise((resolve) => handler({ method, url }, { writeHead: resolve, end: () => undefined }));

test("a node without a leader passes /livez but fails /readyz, and unknown paths and methods are refused", async () => {
  const probes = probesOver(async () => sampleOf({ notReady: "noLeader" }));
  const paths = ["/livez", "/readyz", "/readyz?verbose", "/metrics", "/", "//"];
  expect(await Promise.all(paths.map((path) => statusCode(probes, path)))).toEqual([200, 503, 503, 200, 404, 404]);
  expect(await statusCode(probes, "/livez", "POST")).toBe(405);
});

test("a node whose Raft thread hangs is reported as not live until the thread answers, and repeated probes send it only one request", async () => {
  useFakeHostTime();
  const answers: ((sample: NodeSample) => void)[] = [];
  const probes = probesOver(() => new Promise((resolve) => answers.push(resolve)));
  const waiting = Promise.all([probes.health(), probes.health()]);
  await vi.runAllTimersAsync();
  const hung = { live: false, ready: false, reason: "unresponsive" };
  expect([...(await waiting), await probes.health()]).toMatchObject([hung, hung, hung]);
  expect(answers).toHaveLength(1);
  answers[0]?.(sampleOf());
  await vi.runAllTimersAsync();
  const health = probes.health();
  answers[1]?.(sampleOf());
  expect(await health).toMatchObject({ live: true, ready: true });
});

test.each([
  ["STORAGE_FAILED", false, "stopped"],
  ["NATS_UNREACHABLE", true, "disconnected"],
] as const)("after the node has stopped with %s, the probe reports live: %s", async (error, live, reason) => {
  const probes = probesOver(async () => sampleOf());
  probes.node.ended(new GraftError(error, ""));
  probes.node.ended(null);
  expect(await probes.health()).toEqual({ live, ready: false, reason, error });
  expect(await probes.metrics()).toContain(`\ngraft_live ${Number(live)}\n`);
});

test("the metrics show proposals, cumulative buckets in seconds, alarms and memory", async () => {
  const metrics = new NodeMetrics({ nowMs: () => 0 });
  for (let count = 0; count < 5; count += 1) metrics.proposalReceived();
  for (const ms of [1, 3, 60_000]) metrics.proposalAnswered({ type: "ok", index: 1, result: new Uint8Array() }, ms);
  metrics.proposalAnswered({ type: "error", code: "OVERLOADED", message: "", mayHaveExecuted: false, leader: null }, 1);
  const alarms = [{ type: "diverged", node: "n3", message: "", values: { index: 77 } }] as const;
  const text = await probesOver(async () => sampleOf({ alarms }, metrics)).metrics();
  expect(text.split("\n")).toEqual(
    expect.arrayContaining([
      "graft_has_leader 1",
      "graft_is_leader 0",
      "graft_apply_lag_entries 4",
      "graft_proposals_committed_total 3",
      "graft_proposals_pending 1",
      'graft_proposals_failed_total{code="OVERLOADED"} 1',
      'graft_commit_duration_seconds_bucket{le="0.0005"} 0',
      'graft_commit_duration_seconds_bucket{le="0.001"} 1',
      'graft_commit_duration_seconds_bucket{le="10"} 2',
      'graft_commit_duration_seconds_bucket{le="+Inf"} 3',
      "graft_commit_duration_seconds_sum 60.004",
      'graft_alarm{type="diverged",member="n3"} 1',
      'graft_diverged_index{member="n3"} 77',
      'graft_alarm{type="quota",member=""} 0',
      'graft_requests_queued{kind="reads"} 6',
      "graft_requests_shed_total 7",
      'graft_client_bytes_per_second{client="_INBOX.a\\"b"} 9',
      "graft_memory_heap_bytes 1",
      "graft_memory_heap_limit_bytes 2",
      "graft_memory_resident_bytes 3",
      "graft_memory_resident_limit_bytes 4",
      "graft_memory_budget_ratio 0.93",
    ]),
  );
});

test("the metrics count a leader change once: when its cause is final, or after 15 seconds under its provisional cause", () => {
  let nowMs = 0;
  const metrics = new NodeMetrics({ nowMs: () => nowMs });
  const change = (term: number, cause: Why["cause"], final: boolean, refined: boolean) =>
    metrics.leaderChanged({ why: { term, cause, final } as Why, refined });
  change(2, "gone", false, false);
  change(3, "gone", false, false);
  change(2, "crash", true, true);
  expect(metrics.read()).toMatchObject({ leaderChangesSeen: 2, leaderChanges: { crash: 1, gone: 0 } });
  nowMs = 15_000;
  expect(metrics.read().leaderChanges).toMatchObject({ crash: 1, gone: 1 });
  change(3, "crash", true, true);
  expect(metrics.read()).toMatchObject({ leaderChangesSeen: 2, leaderChanges: { crash: 1, gone: 1 } });
});
