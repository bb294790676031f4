/** A fake process, terminal and cluster. The test decides when time passes, signals arrive and nodes change. */
import { EventEmitter } from "node:events";
import { PassThrough } from "node:stream";
import type { EnvVars } from "../../src/cli/args/env-vars.ts";
import type { ClusterCommandEnvironment, OutputStream, ProcessSignal } from "../../src/cli/environment.ts";
import type { ChaosReport } from "../../src/lab/chaos/report.ts";
import type { ClusterOptions } from "../../src/lab/cluster/cluster.ts";
import type { ClusterEvent } from "../../src/lab/cluster/events.ts";
import type { RunningCluster, RunningClusterNode } from "../../src/lab/console/running-cluster.ts";
import type { OutputReaders } from "../../src/lib/node/worker/start-worker.ts";
import type { NodeReport } from "../../src/lib/raft/driver/report.ts";

export class FakeStream extends EventEmitter implements OutputStream {
  text = "";
  isTTY: boolean;
  columns: number | undefined;
  rows: number | undefined;

  constructor(terminal: { columns: number; rows: number } | null = null) {
    super();
    this.isTTY = terminal !== null;
    this.columns = terminal?.columns;
    this.rows = terminal?.rows;
  }

  write(text: string): boolean {
    this.text += text;
    return true;
  }

  resize(columns: number, rows: number): void {
    this.columns = columns;
    this.rows = rows;
    this.emit("resize");
  }

  /** Returns the text that was written since the last call. */
  take(): string {
    const { text } = this;
    this.text = "";
    return text;
  }
}

/** The standard input of a terminal, on which the test presses keys. */
export class FakeKeyboard extends PassThrough {
  readonly isTTY: boolean;
  raw = false;

  constructor(isTTY: boolean) {
    super();
    this.isTTY = isTTY;
  }

  setRawMode(raw: boolean): void {
    this.raw = raw;
  }
}

export const reportOf = (id: string, changes: Partial<NodeReport> = {}): NodeReport => ({
  id,
  incarnation: "00",
  clusterName: "graft",
  clusterId: "11",
  voters: [],
  outgoing: [],
  learners: [],
  featureLevel: 4,
  leaseMs: 300,
  role: "follower",
  term: 1,
  votedFor: null,
  leader: "n1",
  connected: true,
  heartbeats: 10,
  lastContactMs: 12,
  electionsWon: 0,
  lastCause: null,
  syncs: 0,
  diskFull: false,
  logBytes: 0,
  lastIndex: 0,
  commitIndex: 0,
  appliedIndex: 0,
  snapshotIndex: 0,
  traffic: {
    framesSent: 0,
    framesReceived: 0,
    bytesSent: 0,
    bytesReceived: 0,
    droppedDisconnected: 0,
    malformed: 0,
    unauthenticated: 0,
    misaddressed: 0,
    otherCluster: 0,
    reconnects: 0,
  },
  ignored: { notMember: 0, otherIncarnation: 0 },
  detector: null,
  uptimeMs: 0,
  ...changes,
});

/** The report of a chaos run that found nothing. */
export const CHAOS_REPORT: ChaosReport = {
  verdict: "ok",
  violations: [],
  warnings: [],
  level: "rough",
  seed: 7,
  durationMs: 60_000,
  longestOutageMs: 812,
  longestOutageFromMs: 100,
  operations: 1234,
  unknown: 5,
  faults: { crash: 3, link: 4 },
  refused: 1,
  leaderChanges: 4,
  coordination: { grants: 40, fencedWrites: 75, refusedWrites: 2, changes: 900, expiries: 30 },
  leases: { samples: 10, held: 9 },
  sighted: { frames: 9, term: 3, leaders: 2, committedIndex: 99, comparisons: 4, unreadable: 0, gaps: 0 },
  historyFailure: null,
  timeline: [],
};

export class FakeNode implements RunningClusterNode {
  running = true;
  transferLeadership = (): Promise<void> => Promise.resolve();
  heal = (): Promise<void> => Promise.resolve();
  report: () => Promise<NodeReport>;
  inspect = (): Promise<null> => Promise.resolve(null);

  constructor(id: string) {
    this.report = () => Promise.resolve(reportOf(id));
  }
}

export class FakeCluster implements RunningCluster {
  readonly nodes = new Map<string, FakeNode>();
  readonly calls: string[] = [];
  close = (): Promise<void> => {
    this.calls.push("close");
    return Promise.resolve();
  };

  node(id: string): FakeNode {
    const node = this.nodes.get(id) ?? new FakeNode(id);
    this.nodes.set(id, node);
    return node;
  }

  readonly nodeIds = ["n1", "n2", "n3"];
  leader: string | null = "n1";
  nextId = "n4";
  faults: RunningCluster["faults"] = [];
  whys: RunningCluster["whys"] = [];
  inject: RunningCluster["inject"] = () => Promise.resolve();
  heal = (): Promise<void> => Promise.resolve();
  endFault: RunningCluster["endFault"] = () => Promise.resolve();
  add = (): Promise<string> => Promise.resolve(this.nextId);
  remove = (): Promise<void> => Promise.resolve();
  replace = (): Promise<void> => Promise.resolve();
  keyValue: RunningCluster["keyValue"] = () => Promise.reject(new Error("no keys were expected"));

  /** A test that runs chaos replaces this function. */
  chaos: RunningCluster["chaos"] = () => Promise.reject(new Error("no chaos was expected"));

  kill(): void {
    this.calls.push("kill");
  }
}

interface Timer {
  readonly periodMs: number | null;
  readonly callback: () => void;
  atMs: number;
}

export interface FakeEnvironmentOptions {
  readonly args?: readonly string[];
  readonly env?: EnvVars;
  readonly terminal?: { columns: number; rows: number } | null;
  /** Whether the standard input is a terminal. The default is false. */
  readonly keyboard?: boolean;
  /** Whether the standard input is a pipe. The default is false. */
  readonly pipe?: boolean;
}

export class FakeEnvironment {
  nowMs = 0;
  suspended = 0;
  isInBackground = false;
  readonly stdin: FakeKeyboard;
  readonly stdout: FakeStream;
  readonly stderr: FakeStream;
  readonly cluster = new FakeCluster();
  readonly signals = new EventEmitter();
  readonly exits = new EventEmitter();
  readonly environment: ClusterCommandEnvironment;
  startOptions: ClusterOptions | null = null;
  threadOutput: OutputReaders | undefined;
  /**
   * Starts the cluster. By default it emits `clusterStarted`, and `nodeStarted` for three nodes. A test may replace it.
   */
  start: () => Promise<RunningCluster> = () => {
    this.emit({ type: "clusterStarted", size: 3, name: "graft", nats: "nats://127.0.0.1:4222" });
    for (const node of ["n1", "n2", "n3"]) this.emit({ type: "nodeStarted", node });
    return Promise.resolve(this.cluster);
  };
  openPage: ClusterCommandEnvironment["openPage"] = () => Promise.reject(new Error("no page was expected"));
  readonly #timers = new Set<Timer>();

  constructor({ args = [], env = {}, terminal = null, keyboard = false, pipe = false }: FakeEnvironmentOptions = {}) {
    this.stdin = new FakeKeyboard(keyboard);
    this.stdout = new FakeStream(terminal);
    this.stderr = new FakeStream(terminal);
    this.environment = {
      args,
      env,
      stdin: this.stdin,
      openScript: () => (pipe ? this.stdin : null),
      stdout: this.stdout,
      stderr: this.stderr,
      timers: {
        after: (afterMs, callback) => this.#arm({ atMs: this.nowMs + afterMs, periodMs: null, callback }),
        every: (periodMs, callback) => this.#arm({ atMs: this.nowMs + periodMs, periodMs, callback }),
      },
      nowMs: () => this.nowMs,
      onSignal: (signal, listener) => {
        this.signals.on(signal, listener);
        return () => this.signals.off(signal, listener);
      },
      isInBackground: () => this.isInBackground,
      suspend: () => {
        this.suspended += 1;
      },
      onExit: (callback) => this.exits.on("exit", callback),
      openPage: (options) => this.openPage(options),
      startCluster: (options, output) => {
        this.threadOutput = output;
        this.startOptions = options;
        return this.start();
      },
    };
  }

  emit(event: ClusterEvent): void {
    this.startOptions?.onEvent?.(event);
  }

  signal(signal: ProcessSignal): void {
    this.signals.emit(signal);
  }

  get timersArmed(): number {
    return this.#timers.size;
  }

  /** Advances the clock one timer at a time, and lets promises settle after each timer. */
  async advance(byMs: number): Promise<void> {
    const untilMs = this.nowMs + byMs;
    for (;;) {
      const next = [...this.#timers].sort((a, b) => a.atMs - b.atMs)[0];
      if (next === undefined || next.atMs > untilMs) break;
      this.nowMs = next.atMs;
      if (next.periodMs === null) this.#timers.delete(next);
      else next.atMs += next.periodMs;
      next.callback();
      await this.settle();
    }
    this.nowMs = untilMs;
    await this.settle();
  }

  /** Lets every promise that can settle do so. */
  settle(): Promise<void> {
    return new Promise((resolve) => setImmediate(resolve));
  }

  #arm(timer: Timer): () => void {
    this.#timers.add(timer);
    return () => this.#timers.delete(timer);
  }
}

export const jsonLines = (text: string): Record<string, unknown>[] =>
  text
    .split("\n")
    .filter((line) => line !== "")
    .map((line): Record<string, unknown> => JSON.parse(line));
