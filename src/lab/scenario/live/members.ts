/**
 * Follows the committed configuration of a live cluster through the reports of its nodes.
 *
 * When the members change, a report shows the new configuration as soon as it is in the node's log. The report does not
 * say whether that entry is committed, or at which index it is. But the entry must come after the last index of the
 * previous report, which still had the old members. So the old members count until the commit index passes that index.
 */
import type { Index, Member, NodeId } from "../../../lib/raft/core/types.ts";
import type { NodeReport } from "../../../lib/raft/driver/report.ts";
import type { ScenarioNode } from "../backend.ts";

const membersText = ({ voters, outgoing, learners }: NodeReport): string =>
  JSON.stringify([voters, outgoing, learners]);

export class CommittedMembers {
  #known: NodeReport | null = null;

  /** `report` is that of the best informed node. The logs of different terms cannot be compared. */
  learn(report: NodeReport, committedIndex: Index): void {
    const known = this.#known ?? report;
    const isUncommitted = report.term === known.term && committedIndex <= known.lastIndex;
    if (!isUncommitted || membersText(report) === membersText(known)) this.#known = report;
  }

  /** Without an `incarnation`, any incarnation of the id counts. */
  membershipOf(id: NodeId, incarnation: string | undefined): ScenarioNode["membership"] {
    const { voters = [], outgoing = [], learners = [] } = this.#known ?? {};
    const isSuch = (one: Member): boolean => one.id === id && (incarnation ?? one.incarnation) === one.incarnation;
    if (voters.some(isSuch) || outgoing.some(isSuch)) return "voter";
    return learners.some(isSuch) ? "learner" : "none";
  }
}
