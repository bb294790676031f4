/** Formats the events of `graft-cluster` as JSON lines. json-lines.ts describes the format. */

import type { ClusterEvent } from "../../lab/cluster/events.ts";
import { type RunTally, runDurationMs } from "../../lab/cluster/text/tally.ts";
import type { ChaosNote } from "../../lab/console/chaos-text.ts";
import { objectLine, roundMs } from "./json-lines.ts";

export function eventJson(event: Exclude<ClusterEvent, { type: "clusterStopped" }>, atMs: number): string {
  const { type, ...fields } = event;
  return objectLine(atMs, type, fields);
}

/** Returns the last line of a run that started. `killed` is true if the run did not end gracefully. */
export const summaryJson = (tally: RunTally, atMs: number, killed: boolean): string =>
  objectLine(atMs, "clusterStopped", {
    size: tally.size,
    durationMs: roundMs(runDurationMs(tally, atMs)),
    leaderChanges: tally.leaderChanges,
    stateChanges: tally.stateChanges,
    term: tally.term,
    failedNodes: tally.failedNodes,
    killed,
  });

export function chaosJson(note: ChaosNote, atMs: number): string {
  if (note.type !== "chaosEnded") {
    const { type, ...fields } = note;
    return objectLine(atMs, type, fields);
  }
  const { timeline, ...summary } = note.report;
  return objectLine(atMs, "chaosEnded", { ...summary, timeline });
}
