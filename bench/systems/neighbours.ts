/**
 * Measures what one greedy client does to a bystander, on real processes, with graft-ts and etcd in turns
 * (`neighbours/turn.ts`). A further case measures how fast one change reaches many watches, also with JetStream
 * (`neighbours/fan-out.ts`).
 */
import { GREEDY_KINDS } from "../../src/lab/workload/greedy/greedy-client.ts";
import type { LineName, NeighbourSystem } from "../harness/arguments.ts";
import type { Bench, BenchRun } from "../harness/bench.ts";
import { SYSTEMS, type SystemName } from "./deployed/turn.ts";
import { FAN_OUT_TURN, type FanOutJob, type FanOutResult } from "./neighbours/fan-out.ts";
import { RATIO, recordFanOut, recordNeighbours } from "./neighbours/figures.ts";
import { NEIGHBOURS_TURN, type NeighboursJob, type NeighboursResult } from "./neighbours/turn.ts";
import { Turns } from "./turns.ts";

const ALONE = "alone";
const FAN_OUT = "fan-out";
const BYTES_PER_SECOND: Readonly<Record<LineName, number | null>> = { loopback: null, "100mbit": 100e6 / 8 };

export const neighbours: Bench = {
  trials: 1,
  nodes: [3],
  nodesMin: 3,
  cases: [ALONE, ...GREEDY_KINDS, FAN_OUT],
  seconds: 5,
  sync: "graft-ts and etcd: fdatasync on a majority before the answer; JetStream: sync_interval always",
  run: benchNeighbours,
  picture(recorded) {
    const bars = recorded.flatMap((one) =>
      "rate" in one && one.name.includes(RATIO) ? [{ name: one.name, value: 1 / one.rate }] : [],
    );
    const unit = "times as fast as the peer (below 1, the peer is faster)";
    return bars.length === 0 ? null : { type: "bars", title: "Beside a greedy client", unit, isRatio: true, bars };
  },
};

const serversOf = (system: NeighbourSystem): SystemName => (system === "released" ? "graft-ts" : system);

async function benchNeighbours(run: BenchRun): Promise<void> {
  const { cases, lines, seconds, released, runs } = run.options;
  const present = await presentSystems(run);
  const rows = cases
    .filter((name) => name !== FAN_OUT)
    .flatMap((name) => {
      const kind = GREEDY_KINDS.find((one) => one === name) ?? null;
      // JetStream has no locks, and the released client differs only where it is the greedy one.
      const systems = present.filter((system) => system !== "jetstream" && (system !== "released" || kind !== null));
      return lines.map((line) => ({ row: `${name}, ${line}`, kind, bytesPerSecond: BYTES_PER_SECOND[line], systems }));
    });
  const fanOutSystems = cases.includes(FAN_OUT) ? present.filter((system) => system !== "released") : [];
  const turns = new Turns(run, runs * (rows.flatMap(({ systems }) => systems).length + fanOutSystems.length));
  for (const { row, systems, ...load } of rows) {
    const jobOf = (system: NeighbourSystem): NeighboursJob => ({
      ...load,
      seconds,
      system: serversOf(system),
      released: system === "released" ? released : null,
    });
    const results = await turns.take<NeighboursResult>(NEIGHBOURS_TURN, systems, jobOf);
    recordNeighbours(run.record, row, load, results);
    for (const [system, all] of results)
      for (const { harms, greedy } of all) {
        if (harms[0] !== undefined) run.note(`${row}, ${system}, bystander: ${harms[0].what}`);
        if (greedy?.firstFailure != null) run.note(`${row}, ${system}, greedy client: ${greedy.firstFailure}`);
      }
  }
  const fanOutJobOf = (system: NeighbourSystem): FanOutJob => ({ system: serversOf(system), seconds });
  recordFanOut(run.record, await turns.take<FanOutResult>(FAN_OUT_TURN, fanOutSystems, fanOutJobOf));
}

async function presentSystems({ options, note }: BenchRun): Promise<NeighbourSystem[]> {
  const present: NeighbourSystem[] = [];
  for (const system of options.systems) {
    const reason = await SYSTEMS[serversOf(system)].absent();
    if (reason === null) present.push(system);
    else note(`${system}: skipped, ${reason}`);
  }
  return present;
}
