/**
 * Measures what a user gets: three processes on one host, called through the public client with its default options.
 * With `--peers`, the floor, etcd, JetStream and redlock take turns with graft-ts, each on a fresh cluster
 * (`deployed/turn.ts`). So does the release that `--released` names.
 *
 * A ratio compares figures of the same run. With several runs, each figure and each ratio is the median of the runs.
 */

import { runJob } from "../clusters/job-process.ts";
import type { Bench, BenchRun } from "../harness/bench.ts";
import type { BenchRecorder } from "../harness/record.ts";
import { summarise } from "../harness/summary.ts";
import { FIGURES, type Measurement } from "./deployed/figures.ts";
import { DEPLOYED_TURN, ROWS, SYSTEMS, type SystemName, type TurnJob } from "./deployed/turn.ts";

const OURS = "graft-ts";
const RATIO = ": ratio to ";
/** The chart shows the systems that a user could choose instead. */
const CHARTED = ["etcd", "jetstream", "redlock"];

type Participant = SystemName | "released";

export interface RunMeasurement extends Measurement {
  readonly run: number;
  readonly system: Participant;
}

export const deployed: Bench = {
  trials: 3,
  nodes: [3],
  nodesMin: 3,
  cases: Object.keys(ROWS),
  sync: "graft-ts, the floor and etcd: fdatasync on a majority before the answer; JetStream: sync_interval always; Redis: nothing",
  run: benchDeployed,
  picture(recorded) {
    const bars = recorded.flatMap((one) =>
      "rate" in one && CHARTED.some((peer) => one.name.endsWith(RATIO + peer))
        ? [{ name: one.name.replace(RATIO, ": "), value: one.better === "more" ? one.rate : 1 / one.rate }]
        : [],
    );
    const unit = "times as good as the peer (below 1, the peer is better)";
    return bars.length === 0 ? null : { type: "bars", title: "graft-ts beside its peers", unit, isRatio: true, bars };
  },
};

async function benchDeployed(run: BenchRun): Promise<void> {
  const { cases: rows, seconds, trials, runs, released } = run.options;
  const systems = await presentSystems(run);
  const all: RunMeasurement[] = [];
  let turns = 0;
  try {
    for (let round = 0; round < runs; round += 1)
      for (const system of systems) {
        if (run.signal.aborted) return;
        run.progress(turns++, runs * systems.length);
        const which = system === "released" ? ({ system: OURS, released } as const) : { system, released: null };
        const job: TurnJob = { ...which, rows, seconds, trials };
        await runJob<Measurement>(DEPLOYED_TURN, job, run.signal, (one) => all.push({ ...one, run: round, system }));
      }
  } finally {
    recordMedians(run.record, all);
  }
}

async function presentSystems({ options, note }: BenchRun): Promise<Participant[]> {
  const missing = await SYSTEMS[OURS].absent();
  if (missing !== null) throw new Error(missing);
  const systems: Participant[] = options.released === null ? [OURS] : [OURS, "released"];
  for (const peer of options.peers) {
    const reason = peer === "graft" ? "it only elects leaders and has no log" : await SYSTEMS[peer].absent();
    if (reason !== null) note(`${peer}: skipped, ${reason}`);
    else if (peer !== "graft") systems.push(peer);
  }
  return systems;
}

const median = (values: readonly number[]): number => summarise("", "", values).p50;

/** Records the figures of each system, their ratios, and the times of all runs together. */
export function recordMedians(record: BenchRecorder, all: readonly RunMeasurement[]): void {
  for (const [figure, { title, unit, better }] of Object.entries(FIGURES)) {
    const of = (system: string) => all.filter((one) => one.figure === figure && one.system === system);
    for (const system of [...Object.keys(SYSTEMS), "released"]) {
      const runs = of(system);
      if (runs[0] === undefined) continue;
      record.rate(`${title}: ${runs[0].title}`, unit, median(runs.map(({ value }) => value)), { better });
      const times = record.spread(`${title}: times of ${system}`, "ms");
      for (const { samplesMs = [] } of runs) times.addAll(samplesMs);
      const cpu = runs.flatMap(({ cpuUs }) => cpuUs ?? []);
      if (cpu.length > 0) record.rate(`${title}: CPU of ${system}`, "us each", median(cpu), { better: "less" });
      const messages = runs.flatMap((one) => one.messages ?? []);
      if (messages.length > 0)
        record.rate(`${title}: NATS messages of ${system}`, "each", median(messages), { better: "less" });
      const ratios = runs.flatMap(({ run, value }) =>
        of(OURS).flatMap((own) => (own.run === run ? own.value / value : [])),
      );
      if (system !== OURS && ratios.length > 0)
        record.rate(title + RATIO + system, "times", median(ratios), { better });
    }
  }
}
