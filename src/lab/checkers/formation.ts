/**
 * Checks the promises of the formation protocol: no data folder is ever in two clusters, a cluster id has one set of
 * founders, and no member stops as removed. An incarnation stands for its folder.
 */
import { allMembers } from "../../lib/raft/core/quorum.ts";
import { type Member, sameMember } from "../../lib/raft/core/types.ts";
import type { Formation } from "../../lib/raft/ports/storage.ts";
import { ByMember } from "./by-member.ts";
import type { Ledger } from "./ledger.ts";
import type { ReportViolation } from "./server-view.ts";

const nameOf = ({ id, incarnation }: Member): string => `${id}~${incarnation}`;
const namesOf = (members: readonly Member[]): string => members.map(nameOf).sort().join(", ");

export class FormationSafety {
  readonly #report: ReportViolation;
  readonly #ledger: Ledger;
  readonly #clusterIds = new ByMember<string>();
  /** The founders of each cluster id. */
  readonly #founders = new Map<string, readonly Member[]>();

  constructor(report: ReportViolation, ledger: Ledger) {
    this.#report = report;
    this.#ledger = ledger;
  }

  /**
   * Checks the formation that `member` has stored. A founder's formation puts all founders into the cluster, whether or
   * not they know it, because the cluster counts on their votes.
   */
  stored(member: Member, { clusterId, configuration, admittedIndex }: Formation): void {
    this.#belongs(member, clusterId);
    if (admittedIndex !== undefined) return;
    const { voters } = configuration;
    const known = this.#founders.get(clusterId) ?? voters;
    this.#founders.set(clusterId, known);
    if (namesOf(known) !== namesOf(voters))
      this.#report(`cluster ${clusterId} was founded by ${namesOf(known)}, and also by ${namesOf(voters)}`);
    for (const founder of voters) this.#belongs(founder, clusterId);
  }

  /** Checks a node that stops with NODE_REMOVED. */
  stopsAsRemoved(member: Member): void {
    const committed = this.#ledger.configurationAt(this.#ledger.lastIndex);
    if (committed === null) this.#report(`${nameOf(member)} stops as removed, but the members have never changed`);
    else if (allMembers(committed).some((one) => sameMember(one, member)))
      this.#report(`${nameOf(member)} stops as removed, but is a member`);
  }

  /** Checks a node that stops with CLUSTER_FULL. A founder has consented, so it must know its cluster. */
  findsClusterFull(member: Member): void {
    const clusterId = this.#clusterIds.get(member);
    if (clusterId !== undefined) this.#report(`${nameOf(member)} is turned away from its own cluster ${clusterId}`);
  }

  #belongs(member: Member, clusterId: string): void {
    const known = this.#clusterIds.get(member) ?? clusterId;
    this.#clusterIds.set(member, known);
    if (known !== clusterId) this.#report(`${nameOf(member)} is in the clusters ${known} and ${clusterId}`);
  }
}
