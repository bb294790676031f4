/**
 * What a command may touch of the process that runs it. Law: nothing in `cli/` reaches for `process`, a clock or a timer by
 * itself, so that a test can be all of them.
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

/** Where text goes. */
export interface Output {
  readonly isTTY?: boolean | undefined;
  /** Of a terminal only; a terminal that does not know says 0 or undefined. */
  readonly columns?: number | undefined;
  readonly rows?: number | undefined;
  write(text: string): unknown;
}

/** `process.stdout` and `process.stderr` are such. */
export interface OutputStream extends Output {
  on(event: "error", listener: (error: NodeJS.ErrnoException) => void): unknown;
  on(event: "resize", listener: () => void): unknown;
}

/** Where a person types; `process.stdin` is such. Raw: each key comes as it is pressed, Ctrl-C too. */
export type InputStream = NodeJS.ReadableStream & {
  readonly isTTY?: boolean;
  setRawMode?(raw: boolean): unknown;
};

/** `SIGTSTP` and `SIGCONT`: Ctrl-Z and back again. */
export type ProcessSignal = "SIGINT" | "SIGTERM" | "SIGHUP" | "SIGTSTP" | "SIGCONT";

export interface CancellableTimers {
  /** Calls back after `afterMs`, once, unless cancelled by the function that it returns. */
  after(afterMs: number, callback: () => void): () => void;
  every(periodMs: number, callback: () => void): () => void;
}

/** Of a command that runs for as long as a service does: its lines are laid beside those of other machines. */
export interface WallClockSource {
  readonly wallMs: () => number;
}

export interface RunningClusterNode {
  readonly running: boolean;
  report(): Promise<NodeReport>;
  /** null: to whom it likes. */
  transferLeadership(to: string | null): Promise<void>;
}

/** As much of a cluster as the command line uses. */
export interface RunningCluster {
  readonly nodeIds: readonly string[];
  /** null: nobody. */
  readonly leader: string | null;
  /** Of the node that would be added next. */
  readonly nextId: string;
  /** Those that have not ended. */
  readonly faults: readonly ActiveFault[];
  /** Why the lead has passed on; latest first. */
  readonly whys: readonly Why[];
  node(id: string): RunningClusterNode;
  inject(fault: Fault<string>, options: InjectOptions): Promise<void>;
  heal(): Promise<void>;
  add(): Promise<string>;
  remove(id: string): Promise<void>;
  replace(id: string): Promise<void>;
  /** A client of its key-value store, as any other; each call is given up after so long. */
  keyValue(callTimeoutMs: number): Promise<{ readonly client: KvStore; close(): Promise<void> }>;
  /** Breaks it at random under load, and judges it. */
  chaos(options: ChaosOptions): Promise<ChaosReport>;
  /** In good order; resolves when nothing is left. */
  close(): Promise<void>;
  /** At once. */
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
  /** Without the program's own name. */
  readonly args: readonly string[];
  readonly env: EnvVars;
  readonly stdin: InputStream;
  readonly stdout: OutputStream;
  readonly stderr: OutputStream;
  readonly timers: CancellableTimers;
  /** Since the process started. */
  readonly nowMs: () => number;
  /** From now on `listener` decides what the signal does; the function returned gives it back. */
  readonly onSignal: (signal: ProcessSignal, listener: () => void) => () => void;
  /** Stops this process as Ctrl-Z does by default. */
  readonly suspend: () => void;
  /** Calls `callback` at the very end of the process, however it ends short of SIGKILL; synchronous work only. */
  readonly onExit: (callback: () => void) => void;
  /** @throws GraftError INVALID_OPTION where the port cannot be had */
  readonly openPage: (options: DashboardPageOptions) => Promise<DashboardPage>;
  readonly startCluster: (options: ClusterOptions) => Promise<RunningCluster>;
}
