/**
 * Checks that "each server will vote for at most one candidate in a given term" (§5.2), judging by the vote responses
 * that it sends, across crashes and restarts. Each incarnation is a separate member, as a voter and as a candidate. A
 * vote request does not count as the candidate's vote for itself, because that vote need not be durable yet.
 */
import type { Message } from "../../lib/raft/core/message.ts";
import type { ReportViolation } from "./server-view.ts";

export class OneVote {
  readonly #report: ReportViolation;
  readonly #votes = new Map<string, string>();

  constructor(report: ReportViolation) {
    this.#report = report;
  }

  onSend({ from, to, term, body }: Message): void {
    if (body.type === "voteResponse" && body.granted)
      this.#note(`${from.id}~${from.incarnation}`, term, `${to}~${body.candidate}`);
  }

  #note(voter: string, term: number, candidate: string): void {
    const key = `${voter} ${term}`;
    const before = this.#votes.get(key);
    if (before === undefined) this.#votes.set(key, candidate);
    else if (before !== candidate)
      this.#report(`${voter} votes for ${candidate} in term ${term}, in which it has voted for ${before}`);
  }
}
