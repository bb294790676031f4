/**
 * Turns the results of the neighbours benchmark into figures. Several runs are pooled: counts add up,
 * and so do times and bytes.
 */
import type { Harm } from "../../../src/lab/workload/greedy/bystander.ts";
import type { GreedyKind } from "../../../src/lab/workload/greedy/greedy-client.ts";
import type { NeighbourSystem } from "../../harness/arguments.ts";
import type { BenchRecorder } from "../../harness/record.ts";
import { summarise } from "../../harness/summary.ts";
import { FAN_OUT_TITLE } from "../deployed/fan-out.ts";
import { MEMBERS } from "../deployed/system.ts";
import type { FanOutResult } from "./fan-out.ts";
import type { NeighboursJob, NeighboursResult } from "./turn.ts";

export const RATIO = " ratio to ";

/** The results of all runs of each system that took part. */
export type BySystem<Result> = ReadonlyMap<NeighbourSystem, readonly Result[]>;

/**
 * How often each byte of a value has to cross the leader's link. The other kinds are limited by
 * CPU time, not by the link.
 */
const CROSSINGS: Readonly<Partial<Record<GreedyKind, number>>> = { reads: 1, watches: 1, writes: MEMBERS - 1 };

const LESS = { better: "less" } as const;
const MORE = { better: "more" } as const;

export function recordNeighbours(
  record: BenchRecorder,
  row: string,
  { kind, bytesPerSecond }: Pick<NeighboursJob, "kind" | "bytesPerSecond">,
  results: BySystem<NeighboursResult>,
): void {
  for (const [system, runs] of results) {
    const name = (figure: string): string => `${row}, ${system}: ${figure}`;
    const sum = (of: (run: NeighboursResult) => number | undefined): number =>
      runs.reduce((total, run) => total + (of(run) ?? 0), 0);
    const harms = (type: Harm["type"]): number => sum((run) => run.harms.filter((harm) => harm.type === type).length);
    const seconds = sum(({ measuredMs }) => measuredMs) / 1000;
    record.rate(
      name("new terms"),
      "terms",
      sum(({ newTerms }) => newTerms),
      LESS,
    );
    record.rate(name("bystander's lost claims"), "claims", harms("lostClaim"), LESS);
    record.rate(name("bystander's failed calls"), "calls", harms("failedCall"), LESS);
    record.spread(name("bystander's put"), "ms").addAll(runs.flatMap(({ putsMs }) => putsMs));
    if (kind === null) continue;
    record.rate(name("greedy client's operations"), "/s", sum(({ greedy }) => greedy?.done) / seconds, MORE);
    record.rate(
      name("greedy client's failed calls"),
      "calls",
      sum(({ greedy }) => greedy?.failed),
      LESS,
    );
    if (bytesPerSecond === null) continue;
    const percentOf = (bytes: number): number => (100 * bytes) / (bytesPerSecond * seconds);
    const crossings = CROSSINGS[kind];
    if (crossings !== undefined)
      record.rate(
        name("greedy client's share of the line"),
        "%",
        percentOf(crossings * sum(({ greedy }) => greedy?.bytes)),
        MORE,
      );
    record.rate(name("line in use"), "%", percentOf(sum(({ linkBytes }) => linkBytes)), MORE);
  }
  recordRatios(record, row, "p99", results, ({ putsMs }) => putsMs);
}

export function recordFanOut(record: BenchRecorder, results: BySystem<FanOutResult>): void {
  for (const [system, runs] of results)
    record
      .spread(`${FAN_OUT_TITLE}, ${system}: until the last`, "ms")
      .addAll(runs.flatMap(({ changesMs }) => changesMs));
  recordRatios(record, FAN_OUT_TITLE, "p50", results, ({ changesMs }) => changesMs);
}

function recordRatios<Result>(
  record: BenchRecorder,
  row: string,
  percentile: "p50" | "p99",
  results: BySystem<Result>,
  timesOf: (result: Result) => readonly number[],
): void {
  const figureOf = (system: NeighbourSystem): number =>
    summarise("", "ms", (results.get(system) ?? []).flatMap(timesOf))[percentile];
  for (const own of ["graft-ts", "released"] as const)
    for (const peer of ["etcd", "jetstream"] as const) {
      const ratio = figureOf(own) / figureOf(peer);
      if (!Number.isNaN(ratio)) record.rate(`${row}, ${own}: ${percentile}${RATIO}${peer}`, "times", ratio, LESS);
    }
}
