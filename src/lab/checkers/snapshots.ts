/**
 * Checks that a snapshot matches the committed log (§7): its last entry is the committed one, and its configuration is
 * the one in force there. Also checks that a member never replaces a snapshot with an older one, because the log
 * between the two may be gone.
 */
import type { Configuration, Index, Member } from "../../lib/raft/core/types.ts";
import { ByMember } from "./by-member.ts";
import type { Ledger } from "./ledger.ts";
import { entryText, type ReportViolation, type ServerView } from "./server-view.ts";

const namesOf = (members: readonly Member[]): string =>
  members
    .map(({ id, incarnation }) => `${id}~${incarnation}`)
    .sort()
    .join();

const textOf = ({ voters, outgoing, learners }: Configuration): string =>
  [voters, outgoing, learners].map(namesOf).join("/");

export class Snapshots {
  readonly #report: ReportViolation;
  readonly #ledger: Ledger;
  /** The last index of each member's latest snapshot. */
  readonly #ends = new ByMember<Index>();

  constructor(report: ReportViolation, ledger: Ledger) {
    this.#report = report;
    this.#ledger = ledger;
  }

  check({ instance, id, incarnation, state }: ServerView): void {
    const member = { id, incarnation };
    const known = this.#ends.get(member) ?? 0;
    const index = state.snapshot?.last.index ?? 0;
    if (index === known) return;
    this.#ends.set(member, index);
    if (index < known) this.#report(`${instance} has a snapshot up to ${index}, and had one up to ${known}`);
    else if (state.snapshot !== null)
      this.#compare(instance, index, state.snapshot.last.term, state.snapshot.configuration);
  }

  #compare(instance: string, index: Index, term: number, configuration: Configuration): void {
    const committed = this.#ledger.at(index);
    if (committed !== undefined && committed.entry.term !== term)
      this.#report(
        `${instance} has a snapshot up to ${index}:t${term}, and ${committed.by} committed ${entryText(committed.entry)}`,
      );
    const inForce = this.#ledger.configurationAt(index);
    if (inForce !== null && textOf(inForce) !== textOf(configuration))
      this.#report(`${instance} has a snapshot up to ${index} with other members than were in force there`);
  }
}
