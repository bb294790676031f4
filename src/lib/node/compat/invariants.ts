/** The invariants of protocol `graft`. The driver checks them after every step, and stops the node if one is broken. */
import type { NodeId, Term } from "../../raft/core/types.ts";
import { type ElectionState, quorumOf, votesOf } from "./state.ts";

/** The state before a step, to be compared with the state after it. */
export interface ElectionSnapshot {
  readonly term: Term;
  readonly votedFor: NodeId | null;
  readonly role: ElectionState["role"]["name"];
}

export const electionSnapshot = ({ term, votedFor, role }: ElectionState): ElectionSnapshot => ({
  term,
  votedFor,
  role: role.name,
});

/** Returns the name of the first broken invariant, or null. */
export function brokenInvariant(before: ElectionSnapshot, state: ElectionState): string | null {
  const { role, term, votedFor, self } = state;
  if (!Number.isSafeInteger(term) || term < 0) return "numbersAreSafe";
  if (term < before.term) return "termNeverGoesBack";
  if (term === before.term && before.votedFor !== null && votedFor !== before.votedFor) return "oneVotePerTerm";
  if (state.durableWriteId > state.writeId) return "writesAreConfirmedInOrder";
  if (role.name !== "candidate" && role.name !== "leader") return null;
  if (!state.connected) return "disconnectedFollows";
  if (votedFor !== self) return "campaignsForItself";
  if (role.name === "candidate")
    return role.named.has(self) && state.durableWriteId < role.ownVoteWriteId ? "ownVoteIsDurable" : null;
  if (before.role === "follower") return "leaderWasCandidate";
  return role.named.has(self) && votesOf(role) >= quorumOf(state.size) ? null : "leaderHasQuorum";
}
