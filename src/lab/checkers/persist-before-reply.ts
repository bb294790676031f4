/**
 * Checks that state is "updated on stable storage before responding to RPCs" (Figure 2; docs/internals/architecture.md,
 * rule 1). When a member sends a response, its disk must have confirmed the term, the granted vote and the acknowledged
 * entries.
 */
import type { Body, Message } from "../../lib/raft/core/message.ts";
import type { ServerState } from "../../lib/raft/core/state.ts";
import type { Index } from "../../lib/raft/core/types.ts";
import type { DurableState } from "./durable-state.ts";
import { findTerm, type ReportViolation, type ServerView } from "./server-view.ts";

const ANSWERS: ReadonlySet<Body["type"]> = new Set([
  "preVoteResponse",
  "voteResponse",
  "heartbeatAck",
  "appendAck",
  "appendRefusal",
  "snapshotAck",
]);

/** Returns the index up to which the sender claims that its disk matches the leader's log. */
function matchIndexOf(body: Body): Index {
  if (body.type === "appendAck" || body.type === "heartbeatAck") return body.matchIndex;
  return body.type === "snapshotAck" && body.installed ? body.lastIndex : 0;
}

export class PersistBeforeReply {
  readonly #report: ReportViolation;
  readonly #durable: DurableState;

  constructor(report: ReportViolation, durable: DurableState) {
    this.#report = report;
    this.#durable = durable;
  }

  /** Checks the server's `durableIndex`, on which its acknowledgements and its applying of entries rely. */
  check({ instance, id, incarnation, state: { log } }: ServerView): void {
    const { durableIndex } = log;
    const own = findTerm(log, durableIndex);
    if (own !== null && !this.#durable.holds({ id, incarnation }, durableIndex, own))
      this.#report(`${instance} treats ${durableIndex}:t${own} as durable, but its disk has not confirmed it`);
  }

  /** `state` is the sender's current state. */
  onSend(instance: string, { from, to, term, body }: Message, state: ServerState | null): void {
    if (!ANSWERS.has(body.type)) return;
    const { term: durableTerm, votedFor } = this.#durable.hardState(from);
    if (durableTerm < term)
      return this.#report(`${instance} sends ${body.type} in term ${term}, but its disk has ${durableTerm}`);
    if (body.type === "voteResponse" && body.granted && durableTerm === term && votedFor?.id !== to)
      this.#report(`${instance} grants ${to} its vote in term ${term}, but its disk has ${votedFor?.id ?? "none"}`);
    // If the sender has moved to a later term, the entries may have been overwritten while this response waited for the
    // disk.
    const index = matchIndexOf(body);
    if (state === null || state.term !== term || index === 0) return;
    const held = this.#durable.termAt(from, index);
    const own = findTerm(state.log, index);
    if (held === "inSnapshot" || (held !== null && (own === null || own === held))) return;
    this.#report(
      `${instance} sends ${body.type} up to ${index}:t${own}, but its disk has ${held === null ? "less" : `t${held}`}`,
    );
  }
}
