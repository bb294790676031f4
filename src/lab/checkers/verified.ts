/**
 * What a follower has verified in a term is what the leader of that term holds (DESIGN 3.4): up to verifiedIndex the two logs
 * are the same. By log matching, to compare the terms there is enough. It is what a follower's commitIndex rests on, so a
 * follower that is wrong about it is caught before it commits another's entry.
 */
import type { ServerState } from "../../lib/core/state.ts";
import type { Term } from "../../lib/core/types.ts";
import { findTerm, lastOf, type ReportViolation, type ServerView } from "./server-view.ts";

export class VerifiedIndex {
  readonly #report: ReportViolation;
  /** By term: its leader's life, and its log as long as it leads. */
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
    // Of one that leads no more, or lives no more, the log may have changed since.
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
