/**
 * The interfaces through which a command reaches its process. Commands use these instead of `process`, clocks and
 * timers, so that tests can replace all of them.
 */

import type { EnvVars } from "../i18n/language.ts";
import type { ChaosReport } from "../lab/chaos/report.ts";
import type { ChaosOptions } from "../lab/chaos/run-chaos.ts";
import type { ClusterOptions } from "../lab/cluster/cluster.ts";
import type { ActiveFault, InjectOptions } from "../lab/cluster/faults/active-fault.ts";
import type { Fault } from "../lab/scenario/language/syntax.ts";
import type { Why } from "../lib/diagnostics/leader-change/explain.ts";
import type { NodeReport } from "../lib/driver/report.ts";
import type { KvStore } from "./commands/kv-environment.ts";

/** A destination for text. */
export interface Output {
  readonly isTTY?: boolean | undefined;
  /** The width of a terminal. It is 0 or undefined if the terminal does not report its size. */
  readonly columns?: number | undefined;
  readonly rows?: number | undefined;
  write(text: string): unknown;
}

/** Implemented by `process.stdout` and `process.stderr`. */
export interface OutputStream extends Output {
  on(event: "error", listener: (error: NodeJS.ErrnoException) => void): unknown;
  on(event: "resize", listener: () => void): unknown;
}

/** Implemented by `process.stdin`. In raw mode each key arrives as it is pressed, including Ctrl-C. */
export type InputStream = NodeJS.ReadableStream & {
  readonly isTTY?: boolean;
  setRawMode?(raw: boolean): unknown;
};

/** Ctrl-Z sends `SIGTSTP`, and resuming the process sends `SIGCONT`. */
export type ProcessSignal = "SIGINT" | "SIGTERM" | "SIGHUP" | "SIGTSTP" | "SIGCONT";

export interface CancellableTimers {
  /** Calls `callback` once after `afterMs`. The returned function cancels the timer. */
  after(afterMs: number, callback: () => void): () => void;
  every(periodMs: number, callback: () => void): () => void;
}

/** Long-running commands print wall-clock times, so that their output can be compared with that of other hosts. */
export interface WallClockSource {
  readonly wallMs: () => number;
}

export interface RunningClusterNode {
  readonly running: boolean;
  report(): Promise<NodeReport>;
  /** With null, the leader chooses its successor. */
  transferLeadership(to: string | null): Promise<void>;
}

/** The subset of a cluster that the views and the prompt need. */
export interface RunningCluster {
  readonly nodeIds: readonly string[];
  /** Null if there is no leader. */
  readonly leader: string | null;
  /** The id that the next added node will get. */
  readonly nextId: string;
  /** The faults that are still active. */
  readonly faults: readonly ActiveFault[];
  /** The explanations of leader changes, latest first. */
  readonly whys: readonly Why[];
  node(id: string): RunningClusterNode;
  inject(fault: Fault<string>, options: InjectOptions): Promise<void>;
  heal(): Promise<void>;
  add(): Promise<string>;
  remove(id: string): Promise<void>;
  replace(id: string): Promise<void>;
  /** Connects an ordinary client to the cluster's key-value store. Each call times out after `callTimeoutMs`. */
  keyValue(callTimeoutMs: number): Promise<{ readonly client: KvStore; close(): Promise<void> }>;
  /** Injects random faults under load and checks the results. */
  chaos(options: ChaosOptions): Promise<ChaosReport>;
  /** Stops the cluster gracefully. Resolves when everything has been released. */
  close(): Promise<void>;
  /** Stops the cluster immediately. */
  kill(): void;
}

/** What a page of the cluster is given, and gives back. Messages are plain values; one of type "line" stays. */
export interface DashboardPageOptions {
  readonly port: number;
  readonly language: string;
  readonly words: Readonly<Record<string, string>>;
  readonly onWatched: (isWatched: boolean) => void;
  readonly onCommand: (line: string) => void;
}

export interface DashboardPage {
  readonly url: string;
  broadcast(message: { readonly type: string }): void;
  close(): Promise<void>;
}

export interface ClusterCommandEnvironment {
  /** The arguments without the program name. */
  readonly args: readonly string[];
  readonly env: EnvVars;
  readonly stdin: InputStream;
  readonly stdout: OutputStream;
  readonly stderr: OutputStream;
  readonly timers: CancellableTimers;
  /** Returns the time since the process started. */
  readonly nowMs: () => number;
  /** Replaces the signal's default action with `listener`. The returned function removes the listener. */
  readonly onSignal: (signal: ProcessSignal, listener: () => void) => () => void;
  /** Suspends this process, as Ctrl-Z does by default. */
  readonly suspend: () => void;
  /** Calls `callback` when the process exits for any reason except SIGKILL. The callback must be synchronous. */
  readonly onExit: (callback: () => void) => void;
  /** @throws GraftError INVALID_OPTION if the port is not available */
  readonly openPage: (options: DashboardPageOptions) => Promise<DashboardPage>;
  readonly startCluster: (options: ClusterOptions) => Promise<RunningCluster>;
}
