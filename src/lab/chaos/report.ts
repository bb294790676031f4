/**
 * The result of a chaos run, as plain data. The verdict "ok" means that all checkers ran to the end and found nothing.
 */
import type { NodeId } from "../../lib/raft/core/types.ts";
import type { WatchStats } from "../checkers/sentinel/watch.ts";
import type { CoordinationCounts } from "../workload/clients/recorder.ts";
import { HaltedNodes } from "./halted-nodes.ts";
import type { ChaosLevel } from "./plan.ts";

/** A broken promise that a checker has found. */
export interface ChaosViolation {
  /**
   * The checker's name: a sentinel invariant, "linearizability", "acknowledged", "lease", "recovery", "machines",
   * "node" or "client"; or a checker of coordination: "one holder", "grant order", "tokens grow", "fencing", "watch",
   * "call order" or "early expiry".
   */
  readonly checker: string;
  readonly what: string;
  /** The time since the start of the run. */
  readonly atMs: number;
}

export type TimelineEvent =
  | { readonly type: "faultBegan" | "faultEnded"; readonly statement: string }
  /** The fault could not be injected, or would have broken the quorum. */
  | { readonly type: "faultRefused"; readonly statement: string; readonly code: string }
  | { readonly type: "leaderChange"; readonly node: NodeId; readonly term: number }
  | { readonly type: "nodeStopped"; readonly node: NodeId; readonly code: string | null }
  | { readonly type: "nodeStarted"; readonly node: NodeId }
  | { readonly type: "calm" }
  | { readonly type: "violation"; readonly checker: string; readonly what: string };

/** One event of a chaos run, with its time. */
export type TimelineEntry = TimelineEvent & { readonly atMs: number };

/** The verdict and the statistics of a chaos run. */
export interface ChaosReport {
  readonly verdict: "ok" | "violated";
  readonly violations: readonly ChaosViolation[];
  /**
   * Says what a run with the verdict "ok" has not checked, and what to change: no fault was injected, or no operation
   * ran although there are clients. The warnings are in English, and there are none if the verdict is "violated".
   */
  readonly warnings: readonly string[];
  readonly level: ChaosLevel;
  readonly seed: number;
  /** The duration of the fault phase, without the recovery phase that follows. */
  readonly durationMs: number;
  /** The longest interval in which no write was acknowledged. */
  readonly longestOutageMs: number;
  /** The start of that interval, in ms since the start of the run. */
  readonly longestOutageFromMs: number;
  readonly operations: number;
  /** The number of operations that may or may not have been executed. */
  readonly unknown: number;
  /** The number of injected faults of each kind. */
  readonly faults: Readonly<Record<string, number>>;
  readonly refused: number;
  readonly leaderChanges: number;
  /** How often the leases of all nodes were sampled, and in how many samples a lease was held. */
  readonly leases: { readonly samples: number; readonly held: number };
  readonly sighted: WatchStats;
  /** What the clients that use locks and watches did. */
  readonly coordination: Readonly<CoordinationCounts>;
  /** The error that cut the history file short. null if the file is complete or none was requested. */
  readonly historyFailure: string | null;
  readonly timeline: readonly TimelineEntry[];
}

/** A long run keeps only this many of its latest timeline entries. */
const TIMELINE_MAX = 10_000;
const VIOLATIONS_MAX = 100;

export class Findings {
  readonly #nowMs: () => number;
  readonly #onEntry: (entry: TimelineEntry) => void;
  readonly violations: ChaosViolation[] = [];
  readonly timeline: TimelineEntry[] = [];
  readonly halted = new HaltedNodes();

  constructor(nowMs: () => number, onEntry: (entry: TimelineEntry) => void) {
    this.#nowMs = nowMs;
    this.#onEntry = onEntry;
  }

  violated(checker: string, description: string): void {
    if (this.violations.length >= VIOLATIONS_MAX) return;
    const what = this.halted.explain(checker, description);
    this.violations.push({ checker, what, atMs: this.#nowMs() });
    this.note({ type: "violation", checker, what });
  }

  note(event: TimelineEvent): void {
    const entry = { ...event, atMs: this.#nowMs() };
    this.timeline.push(entry);
    if (this.timeline.length > TIMELINE_MAX) this.timeline.shift();
    this.#onEntry(entry);
  }
}
