/** The waits of `startNode` after the node has started, which let a resolved start serve as a readiness signal. */

import { hostNowMs, sleep } from "../platform/timers.ts";
import { sameMember } from "../raft/core/types.ts";
import type { NodeReport } from "../raft/driver/report.ts";
import type { FormationWait } from "../wire/formation-types.ts";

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
  /** Called whenever a replay or a catch-up has advanced. */
  onProgress(): void;
  readonly signal: AbortSignal | undefined;
}

/** Waits until a joining node is a voter. Its leader promotes it once it has caught up. */
export async function untilVoter(node: StartingNode): Promise<void> {
  node.onWait({ type: "catchUp" });
  for (let before: NodeReport | null = null; ; ) {
    const report = await node.report();
    const { id, incarnation, voters, outgoing } = report;
    if (outgoing.length === 0 && voters.some((voter) => sameMember(voter, { id, incarnation }))) return;
    if (before !== null && hasAdvanced(before, report)) node.onProgress();
    before = report;
    await pause(node, CATCH_UP_POLL_MS);
  }
}

/** A snapshot that is arriving shows only in `logBytes`. One that is being restored is ahead of the applied index. */
const hasAdvanced = (before: NodeReport, now: NodeReport): boolean =>
  now.lastIndex > before.lastIndex ||
  now.appliedIndex > before.appliedIndex ||
  now.logBytes > before.logBytes ||
  now.snapshotIndex > now.appliedIndex;

/**
 * Waits until a restarted node has applied the committed entries of its own log. Only a leader can say which those are.
 * Without one the start goes on, because the other nodes may be waiting to be started.
 */
export async function untilReplayed(node: StartingNode, heartbeatMs: number): Promise<void> {
  let before = await firstContact(node, Math.max(CONTACT_MS_MIN, CONTACT_HEARTBEATS * heartbeatMs));
  const { commitIndex } = before;
  for (let reportAtMs = hostNowMs() + PROGRESS_MS; ; await pause(node, POLL_MS)) {
    const report = await node.report();
    const { appliedIndex } = report;
    if (appliedIndex >= commitIndex) return;
    if (hasAdvanced(before, report)) node.onProgress();
    before = report;
    if (hostNowMs() < reportAtMs) continue;
    reportAtMs = hostNowMs() + PROGRESS_MS;
    node.onWait({ type: "replay", appliedIndex, commitIndex });
  }
}

/**
 * Returns the first report in which the node knows of committed entries, or the last one within `timeoutMs`. A new
 * leader knows of none until its no-op is committed.
 */
async function firstContact(node: StartingNode, timeoutMs: number): Promise<NodeReport> {
  for (const endMs = hostNowMs() + timeoutMs; ; await pause(node, POLL_MS)) {
    const report = await node.report();
    if (report.commitIndex > report.snapshotIndex || hostNowMs() >= endMs) return report;
  }
}

async function pause({ signal }: StartingNode, ms: number): Promise<void> {
  await sleep(ms);
  signal?.throwIfAborted();
}

/** Says why a start has not ended. `on` is the last wait that was reported, if any. */
export function describeWait(on: FormationWait | null): string {
  const senders = on !== null && "keyMismatch" in on ? on.keyMismatch : undefined;
  if (senders === undefined) return describeCause(on);
  return `${describeCause(on)}, and the messages of ${senders.join(", ")} do not match its cluster key (clusterKeyFile)`;
}

function describeCause(on: FormationWait | null): string {
  switch (on?.type) {
    case undefined:
      return "it was opening its data folder or connecting to NATS";
    case "members":
      return `it has seen only ${on.known.length} of ${on.size} nodes${on.joining ? " that were started without `join`" : ""}`;
    case "unlike":
      return `${on.node} was started with the size ${on.size} and leaseMs ${on.leaseMs}`;
    case "proposer":
      if (on.reason === "restarting") return `${on.proposer} belongs to a cluster of that name, and has not started`;
      if (on.reason === "otherFolder") return `${on.proposer} no longer has the data folder that holds its proposal`;
      return `${on.proposer} has not announced the outcome of its proposal`;
    case "answers":
      return `its proposal was not accepted by ${on.from.join(", ")}`;
    case "admission":
      return on.members.length === 0 ? "no cluster of that name has answered" : "the leader has not admitted it";
    case "catchUp":
      return "it has not caught up with the leader";
    case "replay":
      return `it has replayed its log up to ${on.appliedIndex} of ${on.commitIndex}`;
  }
}
