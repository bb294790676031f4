/**
 * Checks the entries and commit indexes that leaders send. An entry counts as committed when a leader that is known to
 * hold it sends a commitIndex that covers it.
 *
 * Frames reveal a leader's entry at an index only if the leader sent that entry or named it as `prev`. Other indexes
 * are not checked. Only recent indexes are kept, so older entries that are resent to a lagging follower are not checked
 * either.
 */
import { crc32 } from "node:zlib";
import type { Entry } from "../../../lib/raft/core/entry.ts";
import type { Message } from "../../../lib/raft/core/message.ts";
import type { Index, Term } from "../../../lib/raft/core/types.ts";
import type { ViolationLog } from "./invariants.ts";

const INDEXES_KEPT = 20_000;
/** Old indexes are dropped in batches of this size. */
const FORGET_EVERY = 5_000;
const LEADERS_KEPT = 8;

/** What the frames have revealed about the log of one term's leader. */
interface LeaderLog {
  readonly by: string;
  commitIndex: Index;
  /** The term of the leader's entry at each index. */
  readonly terms: Map<Index, Term>;
}

interface Committed {
  readonly term: Term;
  /** The leader that reported the commit. `inTerm` is that leader's term. */
  readonly by: string;
  readonly inTerm: Term;
}

export class Commitments {
  readonly #violations: ViolationLog;
  readonly #leaderLog = new Map<Term, LeaderLog>();
  readonly #committed = new Map<Index, Committed>();
  /** The content of each entry, by index and term. */
  readonly #contents = new Map<Index, Map<Term, string>>();
  #highestIndex: Index = 0;
  /** Indexes below this one have been dropped. */
  #oldestIndex: Index = 1;

  constructor(violations: ViolationLog) {
    this.#violations = violations;
  }

  /** The highest commitIndex that any leader has sent. */
  get committedIndex(): Index {
    return this.#highestIndex;
  }

  handle({ from, term, body }: Message): void {
    if (body.type !== "heartbeat" && body.type !== "appendEntries") return;
    const leaderLog = this.#of(term, from.id);
    if (leaderLog.by !== from.id) return; // With two leaders in one term, their logs cannot be distinguished.
    if (body.type === "appendEntries") {
      const { prev, entries } = body;
      if (prev.index >= this.#oldestIndex) this.#has(term, leaderLog, prev.index, prev.term);
      for (const entry of entries) if (entry.index >= this.#oldestIndex) this.#sends(term, leaderLog, entry);
    }
    this.#commits(term, leaderLog, body.commitIndex);
  }

  #of(term: Term, by: string): LeaderLog {
    const known = this.#leaderLog.get(term);
    if (known !== undefined) return known;
    const leaderLog = { by, commitIndex: 0, terms: new Map<Index, Term>() };
    this.#leaderLog.set(term, leaderLog);
    if (this.#leaderLog.size > LEADERS_KEPT) this.#leaderLog.delete(Math.min(...this.#leaderLog.keys()));
    return leaderLog;
  }

  #sends(term: Term, leaderLog: LeaderLog, entry: Entry): void {
    const { index } = entry;
    const ofIndex = this.#contents.get(index) ?? new Map<Term, string>();
    this.#contents.set(index, ofIndex);
    const content = contentOf(entry);
    const known = ofIndex.get(entry.term);
    ofIndex.set(entry.term, known ?? content);
    if (known !== undefined && known !== content)
      this.#violations.report(
        "logMatching",
        `${index} ${entry.term}`,
        `${leaderLog.by} sends ${content} as entry ${index}:t${entry.term}, which was ${known} before`,
      );
    this.#has(term, leaderLog, index, entry.term);
  }

  #has(inTerm: Term, leaderLog: LeaderLog, index: Index, term: Term): void {
    leaderLog.terms.set(index, term);
    const committed = this.#committed.get(index);
    if (committed !== undefined && inTerm >= committed.inTerm && committed.term !== term)
      this.#violations.report(
        "committedEntries",
        `${index} ${term}`,
        `${leaderLog.by} leads term ${inTerm} and has ${index}:t${term}, where ${committed.by} committed ${index}:t${committed.term} in term ${committed.inTerm}`,
      );
    else if (committed === undefined && index <= leaderLog.commitIndex) this.#commit(inTerm, leaderLog, index, term);
  }

  #commits(term: Term, leaderLog: LeaderLog, commitIndex: Index): void {
    if (commitIndex < leaderLog.commitIndex) {
      const what = `${leaderLog.by} goes back in term ${term} from commitIndex ${leaderLog.commitIndex} to ${commitIndex}`;
      return this.#violations.report("commitIndex", `${leaderLog.by} ${term}`, what);
    }
    const from = Math.max(leaderLog.commitIndex, commitIndex - INDEXES_KEPT) + 1;
    leaderLog.commitIndex = commitIndex;
    for (let index = from; index <= commitIndex; index += 1) {
      const ofEntry = leaderLog.terms.get(index);
      if (ofEntry !== undefined) this.#commit(term, leaderLog, index, ofEntry);
    }
    this.#moveOn(commitIndex);
  }

  #commit(inTerm: Term, { by }: LeaderLog, index: Index, term: Term): void {
    const known = this.#committed.get(index);
    if (known === undefined) this.#committed.set(index, { term, by, inTerm });
    else if (known.term !== term)
      this.#violations.report(
        "committedEntries",
        `${index} ${term}`,
        `${by} commits ${index}:t${term} in term ${inTerm}, and ${known.by} committed ${index}:t${known.term} in term ${known.inTerm}`,
      );
  }

  /**
   * Iterates over the stored indexes rather than the whole committed range, because most of an old log was never
   * observed.
   */
  #moveOn(commitIndex: Index): void {
    this.#highestIndex = Math.max(this.#highestIndex, commitIndex);
    const oldest = this.#highestIndex - INDEXES_KEPT + 1;
    if (oldest < this.#oldestIndex + FORGET_EVERY) return;
    this.#oldestIndex = oldest;
    const terms = [...this.#leaderLog.values()].map((leaderLog) => leaderLog.terms);
    for (const held of [this.#committed, this.#contents, ...terms])
      for (const index of held.keys()) if (index < oldest) held.delete(index);
  }
}

function contentOf(entry: Entry): string {
  if (entry.type === "command") return `command ${crc32(entry.command).toString(16)}/${entry.command.length}`;
  if (entry.type === "noOp") return "no-op";
  return `members ${crc32(JSON.stringify(entry.configuration)).toString(16)}`;
}
