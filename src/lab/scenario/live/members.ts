/**
 * Follows the committed configuration of a live cluster through the reports of its nodes.
 *
 * A report shows the latest configuration in the node's log, committed or not, and lacks its index. That index lies
 * beyond the log of the last report with other members, so a change is not committed until the commit index does too.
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
