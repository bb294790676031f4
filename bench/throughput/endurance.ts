/**
 * Checks that memory and disk use stay bounded over many commits with periodic snapshots. Then wipes a follower's disk,
 * and measures how much its catch-up slows down the writers.
 */
import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Requester } from "../../src/lib/client/session/requester.ts";
import { connectNats } from "../../src/lib/nats/connection.ts";
import { proposals } from "../../src/lib/nats/subjects.ts";
import { TRAILING_ENTRIES } from "../../src/lib/raft/core/state.ts";
import { SNAPSHOT_NAME } from "../../src/lib/storage/snapshots.ts";
import { encodeCommand } from "../../src/lib/store/keys/format.ts";
import { createClientCodec } from "../../src/lib/wire/listener-codec.ts";
import { BENCH_PROGRAM } from "../clusters/program.ts";
import { residentMibOf } from "../clusters/scratch.ts";
import { sizeOf } from "../harness/arguments.ts";
import type { Bench, BenchRun } from "../harness/bench.ts";
import { distributions } from "../harness/picture.ts";
import { summarise } from "../harness/summary.ts";
import type { EnduranceCommand, EnduranceMessage, ServeOptions } from "./endurance-cluster.ts";

const MORE = { better: "more" } as const;
const LESS = { better: "less" } as const;
const VALUE = new Uint8Array(256).fill(7);
const KEYS = 20_000;
const OUTSTANDING = 1024;
/** The number of writers while the latency of a catch-up is measured. */
const QUIET_OUTSTANDING = 64;
const QUIET_MS = 3_000;
const SAMPLE_MS = 250;
const SAMPLES_MAX = 4_000_000;
/**
 * A follower is replaced this many times and the samples are pooled, because one catch-up is too short for a meaningful
 * p99.
 */
const REPLACEMENTS = 5;
/** The memory of a node may grow by 120 MB. */
const GROWTH_MIB_MAX = 120e6 / 2 ** 20;
/** The factor by which the writers' p99 may grow while a follower is caught up. */
const SLOWER_MAX = 2;
/** This covers an entry's key, its headers and its share of the batch header. */
const ENTRY_OVERHEAD_BYTES = 64;
/** The disk bound allows for two such segments: a partly filled one and a spare. */
const SEGMENT_MIB_MAX = 8;

/** A write is retried after these failures, which a leader change or overload can cause. */
const TRANSIENT_FAILURES = ["noResponders", "leaderChanged", "NOT_LEADER", "UNCERTAIN", "OVERLOADED"];

export const endurance: Bench = {
  trials: 1,
  nodes: [3],
  nodesMin: 3,
  acceptsManySizes: false,
  cases: [],
  sync: "fdatasync of each batch on every node",
  run: benchEndurance,
  picture: (recorded) => ({
    type: "distribution",
    title: "Commit latency over millions of commits",
    unit: "ms",
    curves: distributions(recorded, "ms"),
  }),
};

async function benchEndurance(bench: BenchRun): Promise<void> {
  const dataDir = mkdtempSync(join(tmpdir(), "graft-bench-"));
  const { snapshotEvery } = bench.options;
  const served: ServeOptions = { nodes: sizeOf(bench.options), snapshotEvery, dataDir };
  const child = fork(BENCH_PROGRAM, ["endurance-cluster", JSON.stringify(served)], { detached: true });
  // Listen for the exit from the start, because the child may be killed at any time.
  const exited = once(child, "exit");
  try {
    await run(bench, child, dataDir);
  } finally {
    if (child.connected) child.send("close" satisfies EnduranceCommand);
    await exited;
    rmSync(dataDir, { recursive: true, force: true });
  }
}

async function run(bench: BenchRun, child: ChildProcess, dataDir: string): Promise<void> {
  const { servers } = await nextMessage(child, "started", bench.signal);
  const link = await connectNats({ servers: [...servers], name: "bench" });
  const requester = new Requester({ link, clusterName: "bench" });
  try {
    const disk = new Disk(dataDir);
    await commitAll(requester, bench, new Memory(child.pid ?? 0, sizeOf(bench.options)), disk);
    diskCases(bench, dataDir, disk);
    await catchUp(requester, bench, child);
  } finally {
    requester.close();
    await link.close();
  }
}

const isOf = <T extends EnduranceMessage["type"]>(
  message: EnduranceMessage,
  type: T,
): message is Extract<EnduranceMessage, { type: T }> => message.type === type;

/**
 * Resolves to the next message of this type. The listener stays attached until then, so it misses no message.
 * @throws Error if the cluster fails or exits, or `signal` is aborted.
 */
function nextMessage<T extends EnduranceMessage["type"]>(
  child: ChildProcess,
  type: T,
  signal: AbortSignal,
): Promise<Extract<EnduranceMessage, { type: T }>> {
  return new Promise((resolve, reject) => {
    const settled = (settle: () => void): void => {
      child.off("message", onMessage);
      child.off("exit", end);
      signal.removeEventListener("abort", giveUp);
      settle();
    };
    const giveUp = (): void => settled(() => reject(new Error("the run was interrupted")));
    const end = (): void => settled(() => reject(new Error("the cluster exited unexpectedly")));
    const onMessage = (message: EnduranceMessage): void => {
      if (message.type === "failed") settled(() => reject(new Error(message.message)));
      if (isOf(message, type)) settled(() => resolve(message));
    };
    child.on("message", onMessage);
    child.on("exit", end);
    signal.addEventListener("abort", giveUp);
  });
}

/** Tracks the resident memory of the cluster's process, in MiB per node. */
class Memory {
  readonly #pid: number;
  readonly #nodes: number;
  max = 0;

  constructor(pid: number, nodes: number) {
    this.#pid = pid;
    this.#nodes = nodes;
  }

  now(): number {
    const mib = residentMibOf(this.#pid) / this.#nodes;
    this.max = Math.max(this.max, mib);
    return mib;
  }
}

const mibOf = (path: string): number => (statSync(path, { throwIfNoEntry: false })?.size ?? 0) / 2 ** 20;

/** Tracks the size of the largest data folder. */
class Disk {
  readonly #dataDir: string;
  /** The largest size seen, in MiB. */
  max = 0;
  filesMax = 0;

  constructor(dataDir: string) {
    this.#dataDir = dataDir;
  }

  now(): void {
    for (const node of readdirSync(this.#dataDir)) {
      const folder = join(this.#dataDir, node);
      const files = readdirSync(folder);
      this.filesMax = Math.max(this.filesMax, files.length);
      this.max = Math.max(
        this.max,
        files.reduce((sum, file) => sum + mibOf(join(folder, file)), 0),
      );
    }
  }
}

async function commitAll(requester: Requester, bench: BenchRun, memory: Memory, disk: Disk): Promise<void> {
  const { record, signal } = bench;
  const { commits } = bench.options;
  const begin = memory.now();
  const writers = new Writers(requester, OUTSTANDING, signal);
  const watch = setInterval(() => {
    memory.now();
    disk.now();
    bench.progress(Math.min(commits - 1, writers.count), commits);
  }, SAMPLE_MS);
  const startedMs = performance.now();
  await writers.write(commits).finally(() => clearInterval(watch));
  const rate = (1000 * writers.count) / (performance.now() - startedMs);
  bench.progress(commits, commits);
  const end = memory.now();
  record.rate(`commit rate, ${OUTSTANDING} outstanding, ${writers.count} commits`, "commits/s", rate, MORE);
  record.spread("commit latency meanwhile", "ms").addAll(writers.samples);
  record.rate("attempts beyond the first", "attempts", writers.again, LESS);
  record.rate("resident memory a node at begin", "MiB", begin, LESS);
  record.rate("resident memory a node at most", "MiB", memory.max, LESS);
  record.rate("resident memory a node at the end", "MiB", end, LESS);
  record.rate(`growth of a node at most (bound ${GROWTH_MIB_MAX.toFixed(1)})`, "MiB", memory.max - begin, LESS);
}

/** Records the size of a data folder, and the bound that follows from the sizes of the snapshot and the log. */
function diskCases({ record, options: { snapshotEvery } }: BenchRun, dataDir: string, disk: Disk): void {
  disk.now();
  const snapshotMiB = Math.max(...readdirSync(dataDir).map((node) => mibOf(join(dataDir, node, SNAPSHOT_NAME))));
  const logMiB = ((snapshotEvery + TRAILING_ENTRIES) * (VALUE.length + ENTRY_OVERHEAD_BYTES)) / 2 ** 20;
  const bound = 3 * snapshotMiB + logMiB + 2 * SEGMENT_MIB_MAX;
  record.rate("snapshot", "MiB", snapshotMiB, LESS);
  record.rate(`log of ${snapshotEvery} + ${TRAILING_ENTRIES} entries, by arithmetic`, "MiB", logMiB, LESS);
  record.rate("folder of a node at most", "MiB", disk.max, LESS);
  record.rate("its bound: 3 snapshots, that log, 2 segments", "MiB", bound, LESS);
  record.rate("files in a folder at most", "files", disk.filesMax, LESS);
}

/**
 * Measures latency with and without a follower being caught up. The phases alternate, so that both see the same host
 * load.
 */
export async function catchUp(requester: Requester, { record, signal }: BenchRun, child: ChildProcess): Promise<void> {
  const tookMs = record.spread("a follower wiped, until it votes again", "ms");
  const whole = record.spread(`commit latency, ${QUIET_OUTSTANDING} outstanding, all nodes up`, "ms");
  // A learner does not vote, so the quorum during a catch-up is the same as while the follower is down. That phase is
  // the baseline.
  const without = record.spread(`commit latency, ${QUIET_OUTSTANDING} outstanding, the follower down`, "ms");
  // This phase is recorded separately: starting the thread takes CPU from the writers only because all nodes share one
  // host.
  const starting = record.spread("commit latency while the wiped node's thread starts", "ms");
  const during = record.spread("commit latency while the follower is caught up", "ms");
  const measured = (begin: (writers: Writers) => void) => latencies(requester, signal, begin);
  const stopLater = (writers: Writers): void => void setTimeout(() => writers.stop(), QUIET_MS);
  for (let turn = 0; turn < REPLACEMENTS && !signal.aborted; turn += 1) {
    whole.addAll(await measured(stopLater));
    const lost = nextMessage(child, "lost", signal);
    child.send("lose a follower" satisfies EnduranceCommand);
    await lost;
    without.addAll(await measured(stopLater));
    const joined = nextMessage(child, "nodeStarted", signal);
    const replaced = nextMessage(child, "replaced", signal);
    child.send("replace it" satisfies EnduranceCommand);
    const busy = await measured((writers) => {
      joined.then(
        () => starting.addAll(writers.samples.splice(0)),
        () => {},
      );
      const stop = (): void => writers.stop();
      replaced.then(stop, stop); // A rejection is handled by the `await` below.
    });
    during.addAll(busy);
    tookMs.add((await replaced).tookMs);
  }
  if (during.count === 0) return;
  const times = summarise("", "", during).p99 / summarise("", "", without).p99;
  record.rate(`p99 while it is caught up (bound ${SLOWER_MAX})`, "times that while it is down", times, LESS);
}

async function latencies(
  requester: Requester,
  signal: AbortSignal,
  begin: (writers: Writers) => void,
): Promise<readonly number[]> {
  const writers = new Writers(requester, QUIET_OUTSTANDING, signal);
  begin(writers);
  await writers.write(Number.POSITIVE_INFINITY);
  return writers.samples;
}

/** A group of writers. Each waits for its response before it sends the next write. */
class Writers {
  readonly #codec = createClientCodec();
  readonly #requester: Requester;
  readonly #outstanding: number;
  readonly #signal: AbortSignal;
  #left = 0;
  #stopped = false;
  count = 0;
  /** The number of retries. */
  again = 0;
  /** The latencies in ms. */
  readonly samples: number[] = [];

  constructor(requester: Requester, outstanding: number, signal: AbortSignal) {
    this.#requester = requester;
    this.#signal = signal;
    this.#outstanding = outstanding;
  }

  async write(count: number): Promise<void> {
    this.#left = count;
    await Promise.all(Array.from({ length: this.#outstanding }, () => this.#one()));
  }

  stop(): void {
    this.#stopped = true;
  }

  /** Retries until the write succeeds. A leader change is counted as a retry, not as a failure. */
  async #write(bytes: Uint8Array): Promise<void> {
    for (;;) {
      const outcome = await this.#requester.request(proposals("bench"), bytes, 30_000);
      const decoded = outcome.kind === "reply" ? this.#codec.decodeResponse(outcome.bytes) : null;
      if (decoded?.ok === true && decoded.response.type === "ok") return;
      const failure = decoded?.ok === true && decoded.response.type === "error" ? decoded.response.code : outcome.kind;
      if (!TRANSIENT_FAILURES.includes(failure)) throw new Error(`write ${this.count} failed: ${failure}`);
      this.again += 1;
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
  }

  async #one(): Promise<void> {
    while (!this.#stopped && !this.#signal.aborted && this.#left-- > 0) {
      const key = `key-${this.count++ % KEYS}`;
      const command = encodeCommand({ type: "put", key, value: VALUE });
      const bytes = this.#codec.encodeRequest({ type: "propose", clientId: 0, sequence: 0, command });
      const startedMs = performance.now();
      await this.#write(bytes);
      if (this.samples.length < SAMPLES_MAX) this.samples.push(performance.now() - startedMs);
    }
  }
}
