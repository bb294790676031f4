/**
 * The totals for the last line of a run, computed only from the cluster's events. A node counts as failed from the
 * error that stopped it until its next start.
 */
import type { ClusterEvent } from "../events.ts";

export interface RunTally {
  readonly size: number;
  /** Null until the cluster has started. */
  readonly startedAtMs: number | null;
  readonly leaderChanges: number;
  readonly stateChanges: number;
  /** The highest term seen. */
  readonly term: number;
  readonly failedNodes: readonly string[];
  readonly runningNodes: readonly string[];
}

export const EMPTY_TALLY: RunTally = {
  size: 0,
  startedAtMs: null,
  leaderChanges: 0,
  stateChanges: 0,
  term: 0,
  failedNodes: [],
  runningNodes: [],
};

export function tallied(tally: RunTally, event: ClusterEvent, atMs: number): RunTally {
  switch (event.type) {
    case "clusterStarted":
      return { ...tally, size: event.size, startedAtMs: atMs };
    case "stateChange":
      return {
        ...tally,
        stateChanges: tally.stateChanges + 1,
        term: Math.max(tally.term, event.term),
      };
    case "leaderChange":
      return {
        ...tally,
        leaderChanges: tally.leaderChanges + 1,
        term: Math.max(tally.term, event.term),
      };
    case "nodeStarted":
      return {
        ...tally,
        failedNodes: without(tally.failedNodes, event.node),
        runningNodes: [...without(tally.runningNodes, event.node), event.node],
      };
    case "nodeStopped":
      return {
        ...tally,
        failedNodes: [...without(tally.failedNodes, event.node), ...(event.error === null ? [] : [event.node])],
        runningNodes: without(tally.runningNodes, event.node),
      };
    case "nodeGivenUp":
      return { ...tally, failedNodes: [...without(tally.failedNodes, event.node), event.node] };
    case "why":
    case "nodeHung":
    case "nodeAnswers":
    case "nodeRemoved":
    case "nodeReadmitted":
    case "brokerDied":
    case "lineBroke":
    case "faultBegan":
    case "faultEnded":
    case "clusterStopped":
      return tally;
  }
}

const without = (nodes: readonly string[], node: string): string[] => nodes.filter((other) => other !== node);

export const runDurationMs = (tally: RunTally, nowMs: number): number => nowMs - (tally.startedAtMs ?? nowMs);
