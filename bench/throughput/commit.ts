/**
 * Measures the latency and throughput of commits and reads, by concurrency, value size and cluster size.
 *
 * A commit counts when its response has reached a NATS client. By then a majority has synced it and the leader has
 * applied it. The client shares the host with the cluster, so it does little: it sends pre-encoded requests, checks
 * each response and notes its time. Warm-up requests are not counted. With `--peers`, other systems are measured in
 * turns (`systems/peers/contest.ts`).
 */
import type { Consistency } from "../../src/lib/service/ports/client-listener.ts";
import type { Bench, BenchRun } from "../harness/bench.ts";
import { linesOf } from "../harness/picture.ts";
import {
  allMeasures,
  contest,
  operationCountOf,
  type Pressure,
  pressures,
  titleOf,
  warmUp,
} from "../systems/peers/contest.ts";
import { type BenchOperation, driveSteadily } from "../systems/peers/load.ts";
import { ours } from "../systems/peers/ours.ts";
import type { Peer } from "../systems/peers/peer.ts";
import { syncAlone } from "./sync-alone.ts";

/** The nodes refuse more outstanding bytes than this with OVERLOADED. */
const OUTSTANDING_BYTES_MAX = 16 * 1024 * 1024;
/** The most bytes that one measurement writes. */
const CELL_BYTES_MAX = 256 * 1024 * 1024;

interface Workload {
  readonly operation: BenchOperation;
  readonly consistency: Consistency;
  readonly title: string;
}

const WORKLOADS: Readonly<Record<string, Workload>> = {
  put: { operation: "put", consistency: "linearizable", title: "commit" },
  linearizable: { operation: "get", consistency: "linearizable", title: "linearizable read" },
  stale: { operation: "get", consistency: "stale", title: "stale read" },
};
const FLOOR = "floor";

export const commit: Bench = {
  trials: 4_000,
  nodes: [3],
  nodesMin: 1,
  cases: [...Object.keys(WORKLOADS), FLOOR],
  sync: "fdatasync of each batch on every node",
  run: benchCommit,
  picture: (recorded) => ({
    type: "lines",
    title: "Answers a second by requests under way",
    xName: "requests under way",
    yName: "answers/s",
    xLog: true,
    yLog: true,
    curves: linesOf(recorded, (one) => ("rate" in one && one.unit === "/s" ? one.rate : null)),
  }),
};

async function benchCommit(run: BenchRun): Promise<void> {
  const { options } = run;
  if (options.peers.length > 0) return contest(run, allMeasures(options));
  const clusters = options.nodes.flatMap((nodes) => options.valueBytes.map((valueBytes) => ({ nodes, valueBytes })));
  const consistencies = (["linearizable", "stale"] as const).filter((each) => workloadsOf(run, each).length > 0);
  const cells = clusters.flatMap((cluster) => consistencies.map((consistency) => ({ ...cluster, consistency })));
  const withFloor = options.cases.includes(FLOOR);
  for (const [done, cell] of cells.entries()) {
    if (run.signal.aborted) return;
    await measureCell(run, cell);
    run.progress(done + 1, cells.length + (withFloor ? 1 : 0));
  }
  if (withFloor && !run.signal.aborted) await compareWithFloor(run);
}

/** Returns the selected workloads with this consistency. A client uses one consistency for all its reads. */
const workloadsOf = ({ options }: BenchRun, consistency: Consistency): Workload[] =>
  options.cases.flatMap((name) => WORKLOADS[name] ?? []).filter((workload) => workload.consistency === consistency);

/**
 * Compares with the floor at the highest concurrency, where CPU limits the rate, and at the lowest, where latency does.
 */
async function compareWithFloor(run: BenchRun): Promise<void> {
  await syncAlone(run.record);
  const extremes = new Set([Math.min(...run.options.outstanding), Math.max(...run.options.outstanding)]);
  const chosen = pressures(run.options).filter(({ outstanding }) => extremes.has(outstanding));
  await contest(
    run,
    chosen.map((pressure) => ({ operation: "put", ...pressure })),
  );
}

interface Cell {
  readonly nodes: number;
  readonly valueBytes: number;
  readonly consistency: Consistency;
}

async function measureCell(run: BenchRun, cell: Cell): Promise<void> {
  const { options, signal } = run;
  const { nodes, valueBytes, consistency } = cell;
  const connections = Math.max(...options.connections);
  const peer = await ours({ broker: options.broker, consistency }).start({ nodes, valueBytes, connections });
  try {
    await warmUp(peer, connections, valueBytes, signal);
    for (const workload of workloadsOf(run, consistency))
      for (const pressure of pressures(options))
        if (!signal.aborted) await measure(run, peer, cell, workload, pressure);
  } finally {
    await peer.close();
  }
}

async function measure(run: BenchRun, peer: Peer, cell: Cell, workload: Workload, pressure: Pressure): Promise<void> {
  const { nodes, valueBytes } = cell;
  const { outstanding } = pressure;
  const which = `${nodes} nodes, ${valueBytes} B, ${titleOf(pressure)}`;
  if (outstanding * valueBytes > OUTSTANDING_BYTES_MAX)
    return run.note(
      `${workload.title}, ${which}: skipped, more than ${OUTSTANDING_BYTES_MAX / 1024 / 1024} MiB would be outstanding`,
    );
  const most = Math.max(outstanding, Math.floor(CELL_BYTES_MAX / valueBytes));
  const load = { ...pressure, operation: workload.operation, count: operationCountOf(pressure, run.options.trials) };
  const { tookMs, elapsedMs, cpuUs } = await driveSteadily(peer, load, run.signal, most);
  if (tookMs.length === 0) return;
  const place = {
    line: `${workload.title}, ${nodes} nodes, ${valueBytes} B, ${pressure.connections} conn.`,
    x: outstanding,
  };
  run.record.spread(`${workload.title}, ${which}`, "ms").addAll(tookMs);
  run.record.rate(`${workload.title} rate, ${which}`, "/s", (1000 * tookMs.length) / elapsedMs, {
    better: "more",
    place,
  });
  // This is the CPU of broker, nodes and client together, which limits the rate when they share few cores.
  run.record.rate(`CPU of a ${workload.title}, ${which}`, "us", cpuUs / tookMs.length, { better: "less" });
}
