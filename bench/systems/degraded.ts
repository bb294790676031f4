/**
 * Measures a cluster whose disks or links become slow under a steady load, on real processes, with graft-ts and etcd in
 * turns (`degraded/turn.ts`). Several runs are pooled.
 */
import type { Bench, BenchRun } from "../harness/bench.ts";
import type { BenchRecorder } from "../harness/record.ts";
import { summarise } from "../harness/summary.ts";
import { SlowSyncs } from "./degraded/slow-syncs.ts";
import { PUT_MS_MAX } from "./degraded/steady-load.ts";
import { DEGRADED_TURN, type DegradedJob, type DegradedResult } from "./degraded/turn.ts";
import { SYSTEMS } from "./deployed/turn.ts";
import type { BySystem } from "./neighbours/figures.ts";
import { Turns } from "./turns.ts";

const RATIO = " ratio to etcd";

const CASES: Readonly<Record<string, Pick<DegradedJob, "fault" | "settleSeconds">>> = {
  "far-follower": { fault: { type: "distance", roundTripMs: 100 }, settleSeconds: 5 },
  "syncs-60ms": { fault: { type: "syncs", of: "all", ms: 60 }, settleSeconds: 5 },
  "syncs-1200ms": { fault: { type: "syncs", of: "all", ms: 1200 }, settleSeconds: 24 },
  "slow-leader": { fault: { type: "syncs", of: "leader", ms: 800 }, settleSeconds: 15 },
};

export const degraded: Bench = {
  trials: 1,
  nodes: [3],
  nodesMin: 3,
  cases: Object.keys(CASES),
  seconds: 8,
  sync: "graft-ts and etcd: fdatasync on a majority before the answer",
  run: benchDegraded,
  picture(recorded) {
    const bars = recorded.flatMap((one) =>
      "rate" in one && one.name.endsWith(`p99${RATIO}`) ? [{ name: one.name, value: 1 / one.rate }] : [],
    );
    const unit = "times as fast as etcd (below 1, etcd is faster)";
    return bars.length === 0
      ? null
      : { type: "bars", title: "On slow disks and long links", unit, isRatio: true, bars };
  },
};

async function benchDegraded(run: BenchRun): Promise<void> {
  const { cases, seconds, runs } = run.options;
  const rows = Object.entries(CASES).filter(([name]) => cases.includes(name));
  const slowsSyncs = rows.some(([, { fault }]) => fault.type === "syncs");
  const missing = (await SYSTEMS["graft-ts"].absent()) ?? (slowsSyncs ? SlowSyncs.absent() : null);
  if (missing !== null) throw new Error(missing);
  const etcdMissing = await SYSTEMS.etcd.absent();
  if (etcdMissing !== null) run.note(`etcd: skipped, ${etcdMissing}`);
  const systems: DegradedJob["system"][] = etcdMissing === null ? ["graft-ts", "etcd"] : ["graft-ts"];
  const turns = new Turns(run, runs * rows.length * systems.length);
  for (const [row, situation] of rows) {
    const results = await turns.take<DegradedResult>(DEGRADED_TURN, systems, (system) => ({
      ...situation,
      system,
      seconds,
    }));
    recordDegraded(run.record, row, seconds, results);
  }
}

/** A failed put counts with the longest time, so that a quick refusal does not improve the percentiles. */
export function recordDegraded(
  record: BenchRecorder,
  row: string,
  seconds: number,
  results: BySystem<DegradedResult>,
): void {
  const figures = new Map<string, { readonly rate: number; readonly p99: number }>();
  for (const [system, runs] of results) {
    const puts = runs.flatMap(({ putsMs }) => putsMs);
    const timesMs = puts.map((ms) => ms ?? PUT_MS_MAX);
    const rate = puts.filter((ms) => ms !== null).length / (seconds * runs.length);
    const lostClaims = runs.filter(({ isClaimLost }) => isClaimLost).length;
    record.rate(`${row}, ${system}: lost claims`, "claims", lostClaims, { better: "less" });
    record.rate(`${row}, ${system}: carried rate`, "/s", rate, { better: "more" });
    record.spread(`${row}, ${system}: put`, "ms").addAll(timesMs);
    figures.set(system, { rate, p99: summarise("", "ms", timesMs).p99 });
  }
  const own = figures.get("graft-ts");
  const etcd = figures.get("etcd");
  if (own === undefined || etcd === undefined) return;
  if (etcd.rate > 0) record.rate(`${row}: rate${RATIO}`, "times", own.rate / etcd.rate, { better: "more" });
  record.rate(`${row}: p99${RATIO}`, "times", own.p99 / etcd.p99, { better: "less" });
}
