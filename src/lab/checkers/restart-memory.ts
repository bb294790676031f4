/**
 * Checks that a restarted member remembers its promises (Figure 2: "updated on stable storage before responding to
 * RPCs"): the term and vote of every response, and the entries that it acknowledged in that term, which the term's
 * leader never removes. Each incarnation is a separate member.
 */
import type { Message } from "../../lib/raft/core/message.ts";
import type { ServerState } from "../../lib/raft/core/state.ts";
import type { Index, Member, NodeId, Term } from "../../lib/raft/core/types.ts";
import { ByMember } from "./by-member.ts";
import { lastOf, type ReportViolation } from "./server-view.ts";

interface Promised {
  term: Term;
  /** The vote granted in `term`, or null. */
  votedFor: NodeId | null;
  /** The highest index acknowledged in `term`. */
  matchIndex: Index;
}

export class RestartMemory {
  readonly #report: ReportViolation;
  readonly #promised = new ByMember<Promised>();

  constructor(report: ReportViolation) {
    this.#report = report;
  }

  onSend({ from, to, term, body }: Message): void {
    if (body.type !== "voteResponse" && body.type !== "appendAck") return;
    const promised = this.#of(from, term);
    if (promised.term !== term) return;
    if (body.type === "appendAck") promised.matchIndex = Math.max(promised.matchIndex, body.matchIndex);
    else if (body.granted) promised.votedFor = to;
  }

  /** Checks the state with which a new instance starts. */
  starts(instance: string, { self, term, votedFor, log }: ServerState): void {
    const promised = this.#promised.get(self);
    if (promised === undefined || term > promised.term) return;
    if (term < promised.term)
      return this.#report(`${instance} starts in term ${term}, but has responded in term ${promised.term}`);
    if (promised.votedFor !== null && votedFor?.id !== promised.votedFor)
      this.#report(`${instance} starts in term ${term} without its vote for ${promised.votedFor}`);
    const { index } = lastOf(log);
    if (index < promised.matchIndex)
      this.#report(
        `${instance} starts with a log up to ${index}, but has acknowledged ${promised.matchIndex} in this term`,
      );
  }

  #of(member: Member, term: Term): Promised {
    const before = this.#promised.get(member);
    if (before !== undefined && before.term >= term) return before;
    const promised = { term, votedFor: null, matchIndex: 0 };
    this.#promised.set(member, promised);
    return promised;
  }
}
