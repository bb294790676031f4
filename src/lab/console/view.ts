/** The interface of everything that displays a running cluster. A view never decides whether the run continues. */

import type { OutputReaders } from "../../lib/node/worker/start-worker.ts";
import type { ClusterEvent } from "../cluster/events.ts";
import type { Span } from "../cluster/text/span.ts";
import type { RunTally } from "../cluster/text/tally.ts";
import type { ChaosNote } from "./chaos-text.ts";
import type { RunningCluster } from "./running-cluster.ts";

export type WatchedEvent = Exclude<ClusterEvent, { type: "clusterStopped" }>;

export interface TypedLine {
  readonly text: string;
  /** The position of the caret, as an index into `text`. */
  readonly caret: number;
}

export const PROMPT_SIGN = "> ";

/** The indentation of answers. It is as wide as the timestamp that begins other lines. */
export const ANSWER_INDENT = " ".repeat(10);

/** The part of a terminal where the user types. */
export interface PromptArea {
  readonly columns: number;
  /** False while the process is suspended or a background job. It must not use the keyboard then. */
  readonly isInForeground: boolean;
  /** Calls `listener` when `isInForeground` changes. The returned function removes the listener. */
  onForegroundChange(listener: (isInForeground: boolean) => void): () => void;
  /** Shows the input line, or removes it if `line` is null. `hint` suggests what to type, and may be empty. */
  show(line: TypedLine | null, hint: string): void;
  /** Prints permanent lines. */
  print(lines: readonly (readonly Span[])[]): void;
  /** Suspends the process and returns the terminal to the shell. */
  suspend(): void;
}

export interface ConsoleView {
  /** Null if the view cannot show a prompt. */
  readonly promptArea: PromptArea | null;
  /** A view that redraws the terminal must print the output of the nodes' threads itself, or it would erase it. */
  readonly threadOutput?: OutputReaders | undefined;
  /** `isAlreadyShown` is true if the answer to a prompt command already reports the event. */
  event(event: WatchedEvent, atMs: number, isAlreadyShown?: boolean): void;
  chaos(note: ChaosNote, atMs: number): void;
  /** Called once the cluster is running and can be polled. */
  watch(cluster: RunningCluster): void;
  /** Shows one line of the nodes' logs, given without its newline. */
  log(line: string): void;
  /** Shows the address of the dashboard. */
  page(url: string, atMs: number): void;
  /** Called when the user has requested a stop, which may take a moment. */
  stopping(atMs: number): void;
  /** Shows the last line of a run that started. */
  summary(tally: RunTally, atMs: number, killed: boolean): void;
  failure(error: unknown, atMs: number): void;
  /** Restores the terminal. May be called more than once. */
  close(): void;
}
