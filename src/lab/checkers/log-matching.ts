/**
 * Checks Log Matching: "if two logs contain an entry with the same index and term, then the logs are identical in all
 * entries up through the given index" (Figure 3). The check is inductive: an index and a term must identify one entry
 * and one preceding term.
 */
import type { Entry } from "../../lib/raft/core/entry.ts";
import type { Index, LogPosition, Term } from "../../lib/raft/core/types.ts";
import {
  entryText,
  findEntry,
  findTerm,
  lastOf,
  type ReportViolation,
  type ServerView,
  sameEntry,
} from "./server-view.ts";

/** An entry and the term of its predecessor. */
interface Held {
  readonly entry: Entry;
  /** null if the predecessor has been compacted away. */
  readonly prevTerm: Term | null;
  readonly by: string;
}

const textOf = ({ entry, prevTerm }: Held): string => `${entryText(entry)} after t${prevTerm}`;

export class LogMatching {
  readonly #report: ReportViolation;
  /** entries[i] holds the entries seen at index i, one for each term. */
  readonly #entries: Held[][] = [];
  /**
   * How far each log has been checked, and its base at the time. After the base moves, the entry that follows the base
   * is checked again.
   */
  readonly #seen = new Map<string, LogPosition & { readonly baseIndex: Index }>();

  constructor(report: ReportViolation) {
    this.#report = report;
  }

  check({ instance, state: { log } }: ServerView): void {
    const seen = this.#seen.get(instance);
    const last = lastOf(log);
    if (seen !== undefined && seen.baseIndex !== log.base.index) this.#check(instance, log, log.base.index + 1);
    const isEndKept = seen !== undefined && seen.index === last.index && seen.term === last.term;
    if (isEndKept && seen.baseIndex === log.base.index) return;
    const isSame = seen !== undefined && seen.index >= log.base.index && findTerm(log, seen.index) === seen.term;
    for (let index = isSame ? seen.index + 1 : log.base.index + 1; index <= last.index; index++)
      this.#check(instance, log, index);
    this.#seen.set(instance, { index: last.index, term: last.term, baseIndex: log.base.index });
  }

  #check(instance: string, log: ServerView["state"]["log"], index: Index): void {
    const entry = findEntry(log, index);
    if (entry !== undefined) this.#match({ entry, prevTerm: findTerm(log, index - 1), by: instance });
  }

  #match(held: Held): void {
    const { entry, prevTerm, by } = held;
    const all = this.#entries[entry.index] ?? [];
    this.#entries[entry.index] = all;
    const known = all.find((one) => one.entry.term === entry.term);
    if (known === undefined) all.push(held);
    else if (known.prevTerm !== prevTerm || !sameEntry(known.entry, entry))
      this.#report(`${by} holds ${textOf(held)}, and ${known.by} held ${textOf(known)}`);
  }
}
