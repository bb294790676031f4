/** The waits of `startNode` after the node has started, which let a resolved start serve as a readiness signal. */
import { setTimeout as sleep } from "node:timers/promises";
import { sameMember } from "../core/types.ts";
import type { NodeReport } from "../driver/report.ts";
import type { FormationWait } from "../ports/formation.ts";

const POLL_MS = 10;
const CATCH_UP_POLL_MS = 50;

/**
 * A restarted node waits at least this long for a leader. The members also have this long to report that the node was
 * removed.
 */
const CONTACT_MS_MIN = 250;
const CONTACT_HEARTBEATS = 2.5;

/** The time between two reports of a replay's progress. A shorter replay is not reported. */
const PROGRESS_MS = 1_000;

export interface StartingNode {
  /** Rejects once the node has stopped, which ends the wait. */
  report(): Promise<NodeReport>;
  onWait(on: FormationWait): void;
  readonly signal: AbortSignal | undefined;
}

/** Waits until a joining node is a voter. Its leader promotes it once it has caught up. */
export async function untilVoter(node: StartingNode): Promise<void> {
  node.onWait({ type: "catchUp" });
  for (;;) {
    const { id, incarnation, voters, outgoing } = await node.report();
    if (outgoing.length === 0 && voters.some((voter) => sameMember(voter, { id, incarnation }))) return;
    await pause(node, CATCH_UP_POLL_MS);
  }
}

/**
 * Waits until a restarted node has applied the committed entries of its own log. Only a leader can say which those are. Without
 * one the start goes on, because the other nodes may be waiting to be started.
 */
export async function untilReplayed(node: StartingNode, heartbeatMs: number): Promise<void> {
  const { commitIndex } = await firstContact(node, Math.max(CONTACT_MS_MIN, CONTACT_HEARTBEATS * heartbeatMs));
  for (let reportAtMs = performance.now() + PROGRESS_MS; ; await pause(node, POLL_MS)) {
    const { appliedIndex } = await node.report();
    if (appliedIndex >= commitIndex) return;
    if (performance.now() < reportAtMs) continue;
    reportAtMs = performance.now() + PROGRESS_MS;
    node.onWait({ type: "replay", appliedIndex, commitIndex });
  }
}

/** Returns the first report in which the node leads or knows of committed entries, or the last one within `timeoutMs`. */
async function firstContact(node: StartingNode, timeoutMs: number): Promise<NodeReport> {
  for (const endMs = performance.now() + timeoutMs; ; await pause(node, POLL_MS)) {
    const report = await node.report();
    if (report.role === "leader" || report.commitIndex > report.snapshotIndex || performance.now() >= endMs)
      return report;
  }
}

async function pause({ signal }: StartingNode, ms: number): Promise<void> {
  await sleep(ms);
  signal?.throwIfAborted();
}
