/**
 * Checks that a follower's log matches the log of its term's leader up to `verifiedIndex`
 * (docs/internals/architecture.md, rule 4). By Log Matching, comparing the terms at that index is enough. A follower's
 * commitIndex depends on `verifiedIndex`, so this check catches an error before the follower commits a wrong entry.
 */
import type { ServerState } from "../../lib/raft/core/state.ts";
import type { Term } from "../../lib/raft/core/types.ts";
import { findTerm, lastOf, type ReportViolation, type ServerView } from "./server-view.ts";

export class VerifiedIndex {
  readonly #report: ReportViolation;
  /** The leader of each term. Its state is meaningful only while it still leads that term. */
  readonly #leaders = new Map<Term, { readonly instance: string; readonly state: ServerState }>();

  constructor(report: ReportViolation) {
    this.#report = report;
  }

  check({ instance, state }: ServerView): void {
    if (state.role.name === "leader") {
      this.#leaders.set(state.term, { instance, state });
      return;
    }
    const { term, verifiedIndex } = state;
    if (verifiedIndex === 0) return;
    if (verifiedIndex > lastOf(state.log).index)
      this.#report(
        `${instance} has verified ${verifiedIndex} in term ${term}, and its log ends at ${lastOf(state.log).index}`,
      );
    const leader = this.#leaders.get(term);
    // The log of a former or crashed leader may have changed since.
    if (leader === undefined || leader.state.term !== term || leader.state.role.name !== "leader") return;
    const own = findTerm(state.log, verifiedIndex);
    if (own === null || verifiedIndex < leader.state.log.base.index) return;
    const theirs = verifiedIndex > lastOf(leader.state.log).index ? null : findTerm(leader.state.log, verifiedIndex);
    if (own !== theirs)
      this.#report(
        `${instance} has verified ${verifiedIndex}:t${own} in term ${term}, and ${leader.instance}, its leader, ${theirs === null ? "has none there" : `holds t${theirs}`}`,
      );
  }
}
