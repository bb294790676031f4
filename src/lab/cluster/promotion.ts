/**
 * Tells whether the promotion of a member is complete, which is when the final configuration is committed.
 *
 * A report shows the latest configuration in the log, which may be joint or uncommitted. Until the final one is
 * committed, a majority of the old voters may still be needed, so the loss of one old disk could end the cluster.
 */
import { setTimeout as pause } from "node:timers/promises";
import type { NodeHandle } from "../../lib/node/worker/node-handle.ts";
import { type Member, sameMember } from "../../lib/raft/core/types.ts";

const POLL_MS = 10;

/**
 * Returns whether `member` is a voter in the leader's final configuration, and that configuration is committed by
 * `deadlineMs`. The report lacks the configuration's index, so this waits for the commit of the log's last entry.
 * @throws GraftError NODE_STOPPED
 */
export async function isPromoted(
  leader: Pick<NodeHandle, "report">,
  member: Member,
  deadlineMs: number,
): Promise<boolean> {
  let report = await leader.report();
  const { voters, outgoing, lastIndex, term } = report;
  if (outgoing.length > 0 || !voters.some((voter) => sameMember(voter, member))) return false;
  // Another leader may replace the entries, so only a commit in this term counts.
  while (report.role === "leader" && report.term === term) {
    if (report.commitIndex >= lastIndex) return true;
    if (performance.now() >= deadlineMs) return false;
    await pause(POLL_MS);
    report = await leader.report();
  }
  return false;
}
