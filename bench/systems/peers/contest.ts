/**
 * Compares commits and reads with etcd, JetStream and the floor in one run. Every system, graft-ts too, runs as
 * processes and is called through its own Node client.
 *
 * Only figures from the same run are compared. The systems take turns (A B A B), each block runs alone on a fresh
 * cluster, and the samples of a system's blocks are pooled. A system that is not installed is skipped with a note.
 */
import { performance } from "node:perf_hooks";
import { type BenchOptions, sizeOf } from "../../harness/arguments.ts";
import type { BenchRun } from "../../harness/bench.ts";
import type { BenchRecorder } from "../../harness/record.ts";
import { summarise } from "../../harness/summary.ts";
import { etcdSystem } from "../deployed/etcd.ts";
import { floorSystem } from "../deployed/floor.ts";
import { graftSystem } from "../deployed/graft.ts";
import { jetStreamSystem } from "../deployed/jetstream.ts";
import { deployedPeer } from "./deployed-peer.ts";
import { type BenchOperation, drive, driveSteadily } from "./load.ts";
import { KEYS, type Peer, type PeerKind } from "./peer.ts";

const ROUNDS = 2;
/** This exceeds the number of keys, so the warm-up writes every key. */
const WARM_UP = 8192;
const WARM_UP_OUTSTANDING = 128;
const WARM_UP_ALONE = 300;
const WARM_UP_MS = 25_000;
/** Values above this size are warmed up with fewer concurrent writes. */
const LARGE_BYTES = 16 * 1024;
const PER_OUTSTANDING = 20;
/** Several connections are used only if each gets this many outstanding requests. */
const PER_CONNECTION_MIN = 16;

/** The number of concurrent operations, and of the connections that carry them. */
export interface Pressure {
  readonly outstanding: number;
  readonly connections: number;
}

export interface Measure extends Pressure {
  readonly operation: BenchOperation;
}

export const pressures = ({ outstanding, connections }: BenchOptions): Pressure[] =>
  outstanding.flatMap((each) =>
    connections
      .filter((count) => count === 1 || each >= count * PER_CONNECTION_MIN)
      .map((count) => ({ outstanding: each, connections: count })),
  );

/** Returns puts and reads under each pressure. */
export const allMeasures = (options: BenchOptions): Measure[] =>
  (["put", "get"] as const).flatMap((operation) => pressures(options).map((pressure) => ({ operation, ...pressure })));

export const titleOf = ({ outstanding, connections }: Pressure): string =>
  `${outstanding} outstanding on ${connections} connection${connections === 1 ? "" : "s"}`;

/**
 * Returns the minimum number of operations to measure: `trials`, or PER_OUTSTANDING for each concurrent operation if
 * that is more.
 */
export const operationCountOf = ({ outstanding }: Pressure, trials: number): number =>
  Math.max(trials, outstanding * PER_OUTSTANDING);

/**
 * Writes every key, so that it can be read, and continues with concurrent and single writes until V8 has optimized the
 * code. In its first seconds a cluster spends a third of its CPU on compiling, and its rate grows for about 25 s.
 */
export async function warmUp(peer: Peer, connections: number, valueBytes: number, signal: AbortSignal): Promise<void> {
  const isLarge = valueBytes > LARGE_BYTES;
  const outstanding = isLarge ? connections : WARM_UP_OUTSTANDING;
  const untilMs = performance.now() + WARM_UP_MS;
  do {
    await drive(peer, { operation: "put", outstanding, connections, count: isLarge ? KEYS : WARM_UP }, signal);
    await drive(peer, { operation: "put", outstanding: 1, connections: 1, count: WARM_UP_ALONE }, signal);
  } while (performance.now() < untilMs && !signal.aborted);
}

/** The results of one system for one measurement, pooled over all blocks. */
interface Pool {
  readonly tookMs: number[];
  elapsedMs: number;
  cpuUs: number;
  ownCpuUs: number;
}

interface Contender {
  readonly kind: PeerKind;
  readonly pools: ReadonlyMap<Measure, Pool>;
}

/** Measures graft-ts, then the floor, then the requested peers. */
export async function contest(run: BenchRun, measures: readonly Measure[]): Promise<void> {
  const { signal } = run;
  const contenders = await present(run, measures);
  const blocks = Array.from({ length: ROUNDS }, () => contenders).flat();
  try {
    for (const [done, contender] of blocks.entries()) {
      if (!signal.aborted) await block(contender, run);
      run.progress(done + 1, blocks.length);
    }
  } finally {
    const [own, ...others] = contenders;
    const { nodes, valueBytes } = clusterOf(run.options);
    const which = `${nodes} nodes, ${valueBytes} B`;
    if (own !== undefined) for (const measure of measures) recordResults(run.record, which, measure, own, others);
  }
}

/** All systems use the same cluster size and value size. */
const clusterOf = (options: BenchOptions) => ({ nodes: sizeOf(options), valueBytes: options.valueBytes[0] ?? 256 });

async function present({ options, note }: BenchRun, measures: readonly Measure[]): Promise<Contender[]> {
  const { peers, broker } = options;
  const kinds: PeerKind[] = [deployedPeer("graft-ts", graftSystem(broker)), deployedPeer("floor", floorSystem(broker))];
  if (peers.includes("etcd")) kinds.push(deployedPeer("etcd (synced)", etcdSystem));
  if (peers.includes("jetstream"))
    kinds.push(
      deployedPeer("JetStream (synced every 2 min)", jetStreamSystem(false)),
      deployedPeer("JetStream (synced)", jetStreamSystem(true)),
    );
  if (peers.includes("redlock")) note("redlock: skipped, it only locks");
  if (peers.includes("graft")) note("Go graft: skipped, it only elects leaders and has no log");
  const contenders: Contender[] = [];
  for (const kind of kinds) {
    const reason = await kind.absent();
    if (reason !== null) note(`${kind.name}: skipped, ${reason}`);
    else contenders.push({ kind, pools: new Map(measures.map((measure) => [measure, newPool()])) });
  }
  return contenders;
}

const newPool = (): Pool => ({ tookMs: [], elapsedMs: 0, cpuUs: 0, ownCpuUs: 0 });

async function block({ kind, pools }: Contender, { options, signal }: BenchRun): Promise<void> {
  const connections = Math.max(...options.connections);
  const { nodes, valueBytes } = clusterOf(options);
  const peer = await kind.start({ nodes, valueBytes, connections });
  try {
    await warmUp(peer, connections, valueBytes, signal);
    for (const [measure, pool] of pools) if (!signal.aborted && can(peer, measure)) await take(peer, measure, pool);
  } finally {
    await peer.close();
  }

  async function take(one: Peer, measure: Measure, pool: Pool): Promise<void> {
    const count = operationCountOf(measure, options.trials);
    const { tookMs, elapsedMs, cpuUs, ownCpuUs } = await driveSteadily(one, { ...measure, count }, signal);
    for (const took of tookMs) pool.tookMs.push(took);
    pool.elapsedMs += elapsedMs;
    pool.cpuUs += cpuUs;
    pool.ownCpuUs += ownCpuUs;
  }
}

const can = (peer: Peer, { operation }: Measure): boolean => operation === "put" || peer.canRead;

const perSecond = ({ tookMs, elapsedMs }: Pool): number => (1000 * tookMs.length) / elapsedMs;

function recordResults(
  record: BenchRecorder,
  which: string,
  measure: Measure,
  own: Contender,
  others: readonly Contender[],
): void {
  const title = `${measure.operation}, ${which}, ${titleOf(measure)}`;
  const ownPool = own.pools.get(measure) ?? newPool();
  if (ownPool.tookMs.length === 0) return;
  recordPool(record, own, title, measure, ownPool);
  for (const other of others) {
    const pool = other.pools.get(measure) ?? newPool();
    if (pool.tookMs.length === 0) continue;
    recordPool(record, other, title, measure, pool);
    recordRatios(record, [own.kind.name, ownPool], [other.kind.name, pool], title);
  }
}

function recordPool(record: BenchRecorder, { kind }: Contender, title: string, measure: Measure, pool: Pool): void {
  const { operation, outstanding, connections } = measure;
  const line = `${kind.name}, ${operation}, ${connections} connection${connections === 1 ? "" : "s"}`;
  const place = { line, x: outstanding };
  record.spread(`${kind.name}: ${title}`, "ms").addAll(pool.tookMs);
  record.rate(`${kind.name}: rate of ${title}`, "/s", perSecond(pool), { better: "more", place });
  const each = (us: number): number => us / pool.tookMs.length;
  record.rate(`${kind.name}: CPU of ${title}`, "us each", each(pool.cpuUs), { better: "less" });
  // This is the CPU of the client, and of the embedded broker if there is one.
  record.rate(`${kind.name}: CPU in this process of ${title}`, "us each", each(pool.ownCpuUs), { better: "less" });
}

type Named = readonly [name: string, pool: Pool];

/** A ratio above 1 means that graft-ts is faster. */
function recordRatios(record: BenchRecorder, [own, ownPool]: Named, [other, pool]: Named, title: string): void {
  const ownTook = summarise("", "ms", ownPool.tookMs);
  const took = summarise("", "ms", pool.tookMs);
  const ratio = (name: string, value: number): void => record.rate(name, "times", value, { better: "more" });
  ratio(`${own} to ${other}: rate of ${title}`, perSecond(ownPool) / perSecond(pool));
  ratio(`${other} to ${own}: p50 of ${title}`, took.p50 / ownTook.p50);
  ratio(`${other} to ${own}: p99 of ${title}`, took.p99 / ownTook.p99);
}
