/**
 * Finds when each new leader commits its first entry. No write can commit before that, and with slow disks it happens
 * long after the election.
 */
import type { TraceRecord } from "../../lib/operations/diagnostics/trace/views.ts";
import { OBSERVED_FOR_MS } from "./gaps.ts";
import { type FirstCommit, KEPT, setBounded } from "./protocol.ts";

/** The latest record of a node that has campaigned, and has not yet committed. */
interface Waiting {
  readonly term: number;
  readonly atMs: number;
  /** The index of the entry that the node appended when it won, or null while it is a candidate. */
  readonly index: number | null;
}

export class FirstCommits {
  readonly #waitingByNode = new Map<string, Waiting>();
  readonly #byTerm = new Map<number, FirstCommit>();

  /** Returns null if the election of that term was not recorded. */
  of(term: number): FirstCommit | null {
    return this.#byTerm.get(term) ?? null;
  }

  /** The records of each node must be added in the order of their times. */
  add({ node, atMs, view, isKey }: TraceRecord): void {
    if (view === undefined) return;
    const { role, term, last, commit } = view;
    const waiting = this.#waitingByNode.get(node);
    this.#waitingByNode.delete(node);
    if (role === "candidate" || role === "preCandidate") this.#waitingByNode.set(node, { term, atMs, index: null });
    if (role !== "leader" || waiting?.term !== term) return;
    // A key record is made at the change itself. Any other one may show what has happened in a break of the records.
    if (!isKey && atMs - waiting.atMs > OBSERVED_FOR_MS) return;
    const index = waiting.index ?? last;
    const isDone = commit >= index;
    if (!isDone) this.#waitingByNode.set(node, { term, atMs, index });
    setBounded(this.#byTerm, term, { atMs, isDone }, KEPT.leaderships);
  }
}
