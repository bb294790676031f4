/**
 * Checks the log invariants that span all servers (Figure 3): Log Matching, Leader Completeness and State Machine
 * Safety. It also checks that committed entries are on the disks of a majority and stay there. Each method throws if
 * its invariant is broken, and names the server and the index.
 */
import type { RoleName } from "../../../../src/lib/raft/core/effect.ts";
import type { Entry } from "../../../../src/lib/raft/core/entry.ts";
import { configurationAt, entryAt, termAt } from "../../../../src/lib/raft/core/log.ts";
import { isQuorum } from "../../../../src/lib/raft/core/quorum.ts";
import type { ServerState } from "../../../../src/lib/raft/core/state.ts";
import {
  configurationOfVoters,
  type Index,
  type Member,
  type NodeId,
  type Term,
} from "../../../../src/lib/raft/core/types.ts";
import { entryText } from "./trace.ts";

interface Server {
  readonly id: NodeId;
  readonly member: Member;
  readonly entries: readonly Entry[];
  readonly applied: Entry[];
}

/** The part of a server's state from before a step that the checks need. */
export interface Before {
  readonly role: RoleName;
  readonly commitIndex: Index;
  readonly lastIndex: Index;
}

export class LogInvariants {
  /** Every entry that any server has committed. committed[i] has the index i + 1. */
  readonly committed: Entry[] = [];
  /** The number of reads served. */
  reads = 0;
  readonly #known = new Map<string, string>();
  readonly #disks = new Map<string, readonly Entry[]>();
  readonly #readFloors = new Map<number, Index>();

  /**
   * Log Matching: an index and a term identify one entry and its predecessor, and by induction the whole log up to it.
   */
  matches(id: NodeId, entries: readonly Entry[], termBefore: Term | null): void {
    let prevTerm = termBefore;
    for (const entry of entries) {
      const key = `${entry.index}:${entry.term}`;
      const text = `${entryText(entry)} after t${prevTerm}`;
      const known = this.#known.get(key) ?? text;
      if (known !== text) throw new Error(`log matching: ${id} holds ${text}, others ${known}`);
      this.#known.set(key, text);
      prevTerm = entry.term;
    }
  }

  /** Leader Completeness: checks that a new leader's log holds every committed entry. */
  newLeaderHoldsAll(id: NodeId, { log, term }: ServerState): void {
    for (const { index, term: ofEntry } of this.committed.slice(Math.max(0, log.base.index - 1)))
      if (termAt(log, index) !== ofEntry)
        throw new Error(`leader completeness: ${id} leads t${term} without the committed ${index}:t${ofEntry}`);
  }

  /**
   * Checks that the entries which a server has just committed equal those that others committed. An entry that a leader
   * commits first must be on the disks of a majority. An entry inside a snapshot only has to be committed already.
   */
  commits(id: NodeId, state: ServerState, before: Before): void {
    for (let index = before.commitIndex + 1; index <= state.commitIndex; index += 1) {
      const entry = entryAt(state.log, index);
      if (entry === undefined && index <= state.log.base.index && index <= this.committed.length) continue;
      if (entry === undefined) throw new Error(`${id} commits ${index}, which it does not hold`);
      const other = this.committed[index - 1];
      if (other === undefined) this.#commitsFirst(id, state, before, entry);
      else if (entryText(other) !== entryText(entry))
        throw new Error(`state machine safety: ${id} commits ${entryText(entry)}, others ${entryText(other)}`);
    }
  }

  #commitsFirst(id: NodeId, state: ServerState, before: Before, entry: Entry): void {
    const what = entryText(entry);
    // A leader that has been removed steps down in the step that commits its removal.
    if (before.role !== "leader") throw new Error(`${id} follows, and commits ${what} before any leader has`);
    const { voters, outgoing } = configurationAt(state.log, before.lastIndex);
    const side = (voters: readonly Member[]): boolean => {
      const holders = voters.filter((voter) => this.#holds(voter, entry)).map((voter) => voter.id);
      return isQuorum(configurationOfVoters(voters), new Set(holders));
    };
    if (!side(voters) || (outgoing.length > 0 && !side(outgoing)))
      throw new Error(`durable on a majority: ${id} commits ${what} too early`);
    this.committed.push(entry);
  }

  /** Whether the member's disk held the entry after its last write, even if the disk has been wiped since. */
  #holds({ incarnation }: Member, { index, term }: Entry): boolean {
    return this.#disks.get(incarnation)?.[index - 1]?.term === term;
  }

  /** Checks that a write removes no committed entry from the disk. */
  diskKeepsCommitted({ id, member, entries }: Server, after: readonly Entry[]): void {
    for (const { index, term } of this.committed)
      if (entries[index - 1]?.term === term && after[index - 1]?.term !== term)
        throw new Error(`the disk of ${id} drops ${index}:t${term}, which is committed`);
    this.#disks.set(member.incarnation, after);
  }

  /** State Machine Safety: each server applies a prefix of the committed entries, and each entry once. */
  applies({ id, applied }: Server, entries: readonly Entry[]): void {
    for (const entry of entries) {
      applied.push(entry);
      const due = this.committed[applied.length - 1];
      if (due === undefined || entryText(due) !== entryText(entry))
        throw new Error(`state machine safety: ${id} applies ${entryText(entry)} as its entry ${applied.length}`);
    }
  }

  readBegins(requestId: number): void {
    this.#readFloors.set(requestId, this.committed.length);
  }

  /** Checks that a read's index covers everything that was committed anywhere before the read began. */
  readIsServed(requestId: number, index: Index): void {
    const floor = this.#readFloors.get(requestId) ?? 0;
    this.reads += 1;
    if (index < floor)
      throw new Error(`a stale read: served at ${index}, though ${floor} was committed before it began`);
    if (index > this.committed.length)
      throw new Error(`a read at ${index} of ${this.committed.length} committed entries`);
  }
}
