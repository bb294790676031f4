/**
 * Tests the benchmark `degraded`, which measures puts on a slow network or disk: how it computes its results, and that
 * its faults really slow down each installed system.
 */
import { describe, expect, test } from "vitest";
import { runJob } from "../../../bench/clusters/job-process.ts";
import { BenchRecorder } from "../../../bench/harness/record.ts";
import { SlowSyncs } from "../../../bench/systems/degraded/slow-syncs.ts";
import {
  DEGRADED_TURN,
  type Degradation,
  type DegradedJob,
  type DegradedResult,
} from "../../../bench/systems/degraded/turn.ts";
import { recordDegraded } from "../../../bench/systems/degraded.ts";
import { SYSTEMS } from "../../../bench/systems/deployed/turn.ts";

test("the benchmark `degraded` leaves a failed put out of the throughput, and counts its latency as 10 s", () => {
  const record = new BenchRecorder();
  const own = { title: "", isClaimLost: false, putsMs: [100, 100, 100, 100] };
  const etcd = { title: "", isClaimLost: true, putsMs: [50, 50, null, null] };
  recordDegraded(
    record,
    "slow",
    2,
    new Map<DegradedJob["system"], DegradedResult[]>([
      ["graft-ts", [own, own]],
      ["etcd", [etcd]],
    ]),
  );
  expect(Object.fromEntries(record.recorded.map((one) => [one.name, "rate" in one ? one.rate : one.p99]))).toEqual({
    "slow, graft-ts: lost claims": 0,
    "slow, graft-ts: carried rate": 2,
    "slow, graft-ts: put": 100,
    "slow, etcd: lost claims": 1,
    "slow, etcd: carried rate": 1,
    "slow, etcd: put": 10_000,
    "slow: rate ratio to etcd": 2,
    "slow: p99 ratio to etcd": 0.01,
  });
});

describe.each(["graft-ts", "etcd"] as const)("the benchmark `degraded` on %s", { timeout: 120_000 }, (system) => {
  test.for<Degradation>([
    { type: "distance", roundTripMs: 40 },
    { type: "syncs", of: "all", ms: 40 },
  ])(
    "measures a put latency of at least about 40 ms when 40 ms of delay is injected (fault: $type)",
    async (fault, { skip, signal }) => {
      const reason = (await SYSTEMS[system].absent()) ?? SlowSyncs.absent();
      skip(reason !== null, `${system}: ${reason}`);
      const job: DegradedJob = { system, fault, settleSeconds: 1, seconds: 1 };
      const times: (number | null)[] = [];
      await runJob<DegradedResult>(DEGRADED_TURN, job, signal, ({ putsMs }) => times.push(...putsMs));
      expect(times).toHaveLength(60);
      // A timer may fire a millisecond early.
      expect(times.findLast((ms) => ms !== null)).toBeGreaterThan(37);
    },
  );
});
