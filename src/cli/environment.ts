/**
 * The interfaces through which a command reaches its process. Commands use these instead of `process`, clocks and
 * timers, so that tests can replace all of them.
 */

import type { ClusterOptions } from "../lab/cluster/cluster.ts";
import type { RunningCluster } from "../lab/console/running-cluster.ts";
import type { CancellableTimers } from "../lab/dashboard/cancellable-timers.ts";
import type { Dashboard, DashboardOptions } from "../lab/dashboard/server.ts";
import type { OutputReaders } from "../lib/node/worker/start-worker.ts";
import type { EnvVars } from "./args/env-vars.ts";

/** A destination for text. */
export interface Output {
  readonly isTTY?: boolean | undefined;
  /** Whether the terminal understands no escape sequences, as `TERM=dumb` says. */
  readonly isDumb?: boolean;
  /** The width of a terminal. It is 0 or undefined if the terminal does not report its size. */
  readonly columns?: number | undefined;
  readonly rows?: number | undefined;
  write(text: string): unknown;
}

/** Implemented by `process.stdout`, `process.stderr` and `FileOutput`. */
export interface OutputStream extends Output {
  /** A file has no reader that could leave, so each of its errors is a failure. */
  readonly isFile?: boolean;
  /** The length of the text that the reader has not taken yet. */
  readonly writableLength?: number;
  on(event: "error", listener: (error: NodeJS.ErrnoException) => void): unknown;
  on(event: "resize" | "drain", listener: () => void): unknown;
}

/** Implemented by `process.stdin` and `Keyboard`. In raw mode each key arrives as it is pressed, including Ctrl-C. */
export type InputStream = NodeJS.ReadableStream & {
  readonly isTTY?: boolean;
  setRawMode?(raw: boolean): unknown;
};

/** Ctrl-Z sends `SIGTSTP`, and resuming the process sends `SIGCONT`. */
export type ProcessSignal = "SIGINT" | "SIGTERM" | "SIGHUP" | "SIGTSTP" | "SIGCONT";

/** Long-running commands print wall-clock times, so that their output can be compared with that of other hosts. */
export interface WallClockSource {
  readonly wallMs: () => number;
}

/** What every command needs of its process. */
export interface CommandEnvironment {
  /** The arguments without the program name. */
  readonly args: readonly string[];
  readonly env: EnvVars;
  readonly stdout: OutputStream;
  readonly stderr: OutputStream;
  /** Returns the time since the process started. */
  readonly nowMs: () => number;
  /**
   * Waits for the readers of both streams, once the command has ended with `exitCode`. Resolves to false if it gave up
   * before all of stdout was read. An environment whose streams never buffer does not need it.
   */
  readonly flush?: (exitCode: number) => Promise<boolean>;
}

/** What a command needs if it runs until a signal or a timer stops it. */
export interface StoppableEnvironment extends CommandEnvironment {
  readonly timers: CancellableTimers;
  /** Replaces the signal's default action with `listener`. The returned function removes the listener. */
  readonly onSignal: (signal: ProcessSignal, listener: () => void) => () => void;
}

/** What a command needs if it redraws the terminal, which it may do only in the foreground. */
export interface JobEnvironment extends StoppableEnvironment {
  /** Whether the process is a background job of a shell at this moment. */
  readonly isInBackground: () => boolean;
  /** Suspends this process, as Ctrl-Z does by default. */
  readonly suspend: () => void;
}

export interface ClusterCommandEnvironment extends JobEnvironment {
  readonly stdin: InputStream;
  /** Opens the standard input if it is a pipe or a file. Returns null for a terminal or another device. */
  readonly openScript: () => AsyncIterable<Buffer> | null;
  /** Calls `callback` when the process exits for any reason except SIGKILL. The callback must be synchronous. */
  readonly onExit: (callback: () => void) => void;
  /** @throws GraftError INVALID_OPTION if the port is not available */
  readonly openPage: (options: DashboardOptions) => Promise<Dashboard>;
  readonly startCluster: (options: ClusterOptions, output?: OutputReaders) => Promise<RunningCluster>;
}
