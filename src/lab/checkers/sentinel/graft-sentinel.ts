/**
 * The sentinel for protocol `graft`, in clusters of Go nodes, graft-ts nodes or both. Like `sentinel.ts`, it only
 * listens.
 *
 * Votes of Go nodes name no voter, so they cannot be attributed. A cluster in which Go nodes vote can really elect two
 * leaders in one term, and the sentinel then reports that.
 */

import type { ElectionMessage } from "../../../lib/node/compat/ports.ts";
import type { NodeId, Term } from "../../../lib/raft/core/types.ts";
import { forgetOldest } from "./elections.ts";
import { type OnViolation, ViolationLog } from "./invariants.ts";
import type { SentinelStats } from "./sentinel.ts";

const TERMS_KEPT = 1024;

interface InTerm {
  leader: NodeId | null;
  /** The candidate that each voter voted for. */
  readonly votes: Map<NodeId, NodeId>;
}

export class GraftSentinel {
  readonly #violations: ViolationLog;
  readonly #terms = new Map<Term, InTerm>();
  /**
   * The latest term, by node and message kind. Kinds are kept apart because a vote may be sent after a request of the
   * next term.
   */
  readonly #lastTerms = new Map<string, Term>();
  #messages = 0;
  #highestTerm = 0;
  #leaders = 0;

  constructor(onViolation: OnViolation) {
    this.#violations = new ViolationLog(onViolation);
  }

  handle(message: ElectionMessage): void {
    this.#messages += 1;
    this.#highestTerm = Math.max(this.#highestTerm, message.term);
    switch (message.type) {
      case "heartbeat":
        this.#inOrder(message.leader, message);
        return this.#leads(message.term, message.leader);
      case "voteRequest":
        return this.#inOrder(message.candidate, message);
      case "voteResponse":
        if (message.voter === null) return;
        this.#inOrder(message.voter, message);
        if (message.granted) this.#votes(message.term, message.voter, message.candidate);
    }
  }

  get sighted(): SentinelStats {
    const frames = this.#messages;
    const term = this.#highestTerm;
    const leaders = this.#leaders;
    return { frames, term, leaders, committedIndex: 0, comparisons: 0 };
  }

  #inOrder(node: NodeId, { type, term }: ElectionMessage): void {
    const key = `${node} ${type}`;
    const last = this.#lastTerms.get(key) ?? 0;
    this.#lastTerms.set(key, Math.max(last, term));
    if (term < last)
      this.#violations.report("term", `${key} ${last}`, `${node} goes back from term ${last} to ${term}`);
  }

  #leads(term: Term, leader: NodeId): void {
    const inTerm = this.#of(term);
    if (inTerm.leader === null) {
      inTerm.leader = leader;
      this.#leaders += 1;
      this.#votes(term, leader, leader);
    } else if (inTerm.leader !== leader)
      this.#violations.report(
        "oneLeader",
        `${term} ${leader}`,
        `${inTerm.leader} and ${leader} both lead term ${term}`,
      );
  }

  #votes(term: Term, voter: NodeId, candidate: NodeId): void {
    const { votes } = this.#of(term);
    const before = votes.get(voter);
    votes.set(voter, before ?? candidate);
    if (before !== undefined && before !== candidate)
      this.#violations.report(
        "oneVote",
        `${term} ${voter}`,
        `${voter} votes for ${before} and for ${candidate} in term ${term}`,
      );
  }

  #of(term: Term): InTerm {
    const known = this.#terms.get(term);
    if (known !== undefined) return known;
    const inTerm = { leader: null, votes: new Map<NodeId, NodeId>() };
    this.#terms.set(term, inTerm);
    forgetOldest(this.#terms, TERMS_KEPT);
    return inTerm;
  }
}
