/** Compares the durations that a node's metrics and its NATS service report with times that the tests set. */
import { expect, test } from "vitest";
import {
  BUCKET_BOUNDS_MS,
  type HistogramCounts,
} from "../../../../../src/lib/operations/diagnostics/metrics/histogram.ts";
import { MeteredListener } from "../../../../../src/lib/operations/diagnostics/metrics/metered-listener.ts";
import { startNatsService } from "../../../../../src/lib/operations/diagnostics/metrics/micro-service.ts";
import { NodeMetrics } from "../../../../../src/lib/operations/diagnostics/metrics/node-metrics.ts";
import { ScriptedLink } from "../../../../support/scripted-link.ts";
import { VirtualClock } from "../../../../support/virtual-clock.ts";

const OK = { type: "ok", index: 1, result: new Uint8Array() } as const;
const FAILED = { type: "error", code: "NOT_LEADER", message: "", mayHaveExecuted: false, leader: null } as const;

/** Returns the buckets that are not empty, by their upper bound in ms. */
const bucketsOf = ({ counts }: HistogramCounts) =>
  Object.fromEntries(counts.flatMap((count, at) => (count > 0 ? [[BUCKET_BOUNDS_MS[at] ?? "more", count]] : [])));

test("the histogram of syncs times each successful write from its start to its end", () => {
  const clock = new VirtualClock();
  const metrics = new NodeMetrics(clock);
  for (const [tookMs, error] of [[0.25], [3], [4], [700], [12_000], [40, new Error("EIO")]] as const) {
    const append = (_, done) => void clock.at(clock.now + tookMs, () => done(error ?? null));
    const outcomes: unknown[] = [];
    metrics.timed({ append }).append({} as never, (outcome) => outcomes.push(outcome));
    clock.pass(20_000);
    expect(outcomes).toEqual([error ?? null]);
  }
  const { syncTime } = metrics.read();
  expect([bucketsOf(syncTime), syncTime.sumMs]).toEqual([{ 0.25: 1, 5: 2, 1000: 1, more: 1 }, 12_707.25]);
});

/** Two proposals succeed after 20 and 70 ms, one fails after 300 ms, one stays pending, and a read takes 8 ms. */
function afterRequests() {
  const clock = new VirtualClock();
  const metrics = new NodeMetrics(clock);
  const requests = [
    { type: "propose", afterMs: 20, response: OK },
    { type: "propose", afterMs: 70, response: OK },
    { type: "propose", afterMs: 300, response: FAILED },
    { type: "propose", afterMs: 60_000, response: OK },
    { type: "read", afterMs: 8, response: OK },
  ];
  const open = (onRequest) => {
    for (const request of requests) onRequest(request, () => {});
  };
  const listener = new MeteredListener({ open, close() {} }, clock, metrics);
  listener.open((request, respond) => {
    const { afterMs, response } = requests[requests.indexOf(request as never)];
    clock.at(clock.now + afterMs, () => respond(response));
  });
  clock.pass(1000);
  return { clock, metrics, listener };
}

test("the histogram of commits times only the proposals that succeeded", () => {
  const { commitTime, proposalsPending, proposalsFailed } = afterRequests().metrics.read();
  expect([bucketsOf(commitTime), commitTime.sumMs]).toEqual([{ 25: 1, 100: 1 }, 90]);
  expect([proposalsPending, proposalsFailed.NOT_LEADER]).toEqual([1, 1]);
});

test("the NATS service reports nanoseconds, and averages them over the requests that were answered", () => {
  const { clock, listener } = afterRequests();
  const link = new ScriptedLink();
  startNatsService({ link, clusterName: "zy", nodeId: "n1", version: "1.0.0", listener, clock, log: () => {} });
  const request = { subject: "$SRV.STATS", bytes: new Uint8Array(), reply: "_INBOX.a", isNoResponders: false };
  link.listeners.get(request.subject)?.(request);
  expect(JSON.parse(Buffer.from(link.bytes).toString()).endpoints).toMatchObject([
    { name: "propose", num_requests: 4, num_errors: 1, processing_time: 390e6, average_processing_time: 130e6 },
    { name: "read", num_requests: 1, num_errors: 0, processing_time: 8e6, average_processing_time: 8e6 },
  ]);
});
