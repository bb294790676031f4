/**
 * Tracks what each member's disk certainly holds: the writes that its storage has confirmed. Nothing here comes from a
 * server's own beliefs about its disk, so the checkers can detect a wrong belief.
 *
 * Each incarnation is a separate member. Its record is kept after its disk is lost, because its promises were true when
 * others relied on them.
 */
import type { Message } from "../../lib/raft/core/message.ts";
import type { Configuration, HardState, Index, LogPosition, Member, Term } from "../../lib/raft/core/types.ts";
import type { Recovered, StorageBatch } from "../../lib/raft/ports/storage.ts";
import { ByMember } from "./by-member.ts";

interface Disk {
  hardState: HardState;
  base: LogPosition;
  /** terms[i] is the term of the entry at index base.index + 1 + i. */
  terms: Term[];
  /** The last position covered by the latest snapshot. */
  snapshot: LogPosition;
  /**
   * Entries from this index on may differ from the confirmed ones. A later write is pending or failed for lack of disk
   * space, and a crash may or may not preserve that write.
   */
  unsureFrom: Index;
}

const ALL_SURE = Number.POSITIVE_INFINITY;

const ORIGIN: LogPosition = { index: 0, term: 0 };

const NEW: HardState = { term: 0, votedFor: null };

export class DurableState {
  readonly #disks = new ByMember<Disk>();
  /** Every confirmed vote: the candidate, by member and term. */
  readonly #votes = new ByMember<Map<Term, Member>>();

  /** Records what a new instance recovered from its disk. Describes confirmed data that is missing, or returns null. */
  found(member: Member, { hardState, base, entries }: Recovered, snapshot: LogPosition): string | null {
    const before = this.#disks.get(member);
    const disk = { hardState, base, terms: entries.map(({ term }) => term), snapshot, unsureFrom: ALL_SURE };
    this.#disks.set(member, disk);
    this.#noteVote(member, hardState);
    return before === undefined ? null : missing(before, disk);
  }

  writing(member: Member, { entries, restartFrom }: StorageBatch): void {
    const disk = this.#of(member);
    const first = restartFrom === null ? (entries[0]?.index ?? ALL_SURE) : 0;
    disk.unsureFrom = Math.min(disk.unsureFrom, first);
  }

  /** Records a write that completed without an error. */
  written(member: Member, { hardState, entries, restartFrom }: StorageBatch): void {
    const disk = this.#of(member);
    disk.unsureFrom = ALL_SURE;
    if (hardState !== null) {
      disk.hardState = hardState;
      this.#noteVote(member, hardState);
    }
    if (restartFrom !== null) {
      disk.base = restartFrom;
      disk.terms = [];
    }
    const [first] = entries;
    if (first === undefined) return;
    const kept = Math.max(0, first.index - disk.base.index - 1);
    if (kept !== disk.terms.length) disk.terms.length = kept;
    for (const { term } of entries) disk.terms.push(term);
  }

  snapshot(member: Member, last: LogPosition): void {
    this.#of(member).snapshot = last;
  }

  /** Returns whether the disk holds the entry, or a snapshot that covers it. */
  holds(member: Member, index: Index, term: Term): boolean {
    const found = this.termAt(member, index);
    return found === "inSnapshot" || found === term;
  }

  /** Returns null if the disk has no entry at `index`. */
  termAt(member: Member, index: Index): Term | "inSnapshot" | null {
    const disk = this.#disks.get(member);
    if (disk === undefined) return null;
    return termIn(disk, index);
  }

  hardState(member: Member): HardState {
    return this.#disks.get(member)?.hardState ?? NEW;
  }

  /** Returns the candidate for which the member durably voted in `term`, or null. */
  voteOf(member: Member, term: Term): Member | null {
    return this.#votes.get(member)?.get(term) ?? null;
  }

  /**
   * If a vote and a later term reach the disk in one write, only the term remains there. The vote still counts as
   * durable, because the member can never vote again in the earlier term.
   */
  onSend({ from, to, term, body }: Message): void {
    if (body.type !== "voteResponse" || !body.granted || to === null || this.hardState(from).term <= term) return;
    const votedFor = { id: to, incarnation: body.candidate ?? "" };
    if (this.voteOf(from, term) === null) this.#noteVote(from, { term, votedFor });
  }

  #noteVote(member: Member, { term, votedFor }: HardState): void {
    if (votedFor === null) return;
    const votes = this.#votes.get(member) ?? new Map<Term, Member>();
    this.#votes.set(member, votes.set(term, votedFor));
  }

  #of(member: Member): Disk {
    const known = this.#disks.get(member);
    if (known !== undefined) return known;
    const disk = { hardState: NEW, base: ORIGIN, terms: [], snapshot: ORIGIN, unsureFrom: ALL_SURE };
    this.#disks.set(member, disk);
    return disk;
  }
}

/**
 * Returns whether the log has a conflicting entry at the snapshot's last index. The whole log is then discarded (§7).
 * Such a snapshot came from a leader, and a crash may preserve it before it is confirmed. `snapshots.ts` checks that
 * the snapshot matches the committed log.
 */
function isVoidBy(snapshot: LogPosition, { base, terms }: Disk): boolean {
  const term = terms[snapshot.index - base.index - 1];
  return term !== undefined && term !== snapshot.term;
}

function termIn({ base, terms, snapshot }: Disk, index: Index): Term | "inSnapshot" | null {
  if (index < base.index || index <= snapshot.index) return "inSnapshot";
  return index === base.index ? base.term : (terms[index - base.index - 1] ?? null);
}

function missing(before: Disk, now: Disk): string | null {
  const { hardState, unsureFrom, base, terms, snapshot } = before;
  if (now.snapshot.index < snapshot.index)
    return `a snapshot up to ${snapshot.index} was confirmed, and one up to ${now.snapshot.index} is found`;
  const lost = now.hardState.term < hardState.term;
  const voteLost =
    now.hardState.term === hardState.term &&
    hardState.votedFor !== null &&
    now.hardState.votedFor?.id !== hardState.votedFor.id;
  if (lost || voteLost)
    return `term ${hardState.term} and the vote for ${hardState.votedFor?.id ?? "nobody"} were confirmed, and term ${now.hardState.term} and the vote for ${now.hardState.votedFor?.id ?? "nobody"} are found`;
  if (isVoidBy(now.snapshot, before)) return null;
  for (let index = base.index + 1; index <= base.index + terms.length && index < unsureFrom; index++) {
    const found = termIn(now, index);
    const term = termIn(before, index);
    if (found !== "inSnapshot" && found !== term) return `the entry ${index}:t${term} was confirmed, and is not found`;
  }
  return null;
}

/** Returns the sets of voters that must each supply a majority (§6). */
const sidesOf = ({ voters, outgoing }: Configuration): readonly (readonly Member[])[] =>
  outgoing.length > 0 ? [voters, outgoing] : [voters];

/**
 * Returns whether a majority of the voters satisfies `isSuch`. A joint configuration also needs a majority of the old
 * voters.
 */
export const isMajority = (configuration: Configuration, isSuch: (voter: Member) => boolean): boolean =>
  sidesOf(configuration).every((side) => 2 * side.filter(isSuch).length > side.length);
