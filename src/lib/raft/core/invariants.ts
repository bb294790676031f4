/**
 * Run-time checks of Raft's invariants, for one state (`checkState`) and across one step (`checkStep`). A server that
 * finds a violation stops with an error. It never tries to repair its state.
 */
import { lastPosition } from "./log.ts";
import { isQuorum } from "./quorum.ts";
import { candidacyOf, configurationIn, isElectable, type ServerState } from "./state.ts";
import { type Index, type Member, sameMember, type Term } from "./types.ts";

export type Invariant =
  | "electionSafety"
  | "oneVotePerTerm"
  | "termNeverGoesBack"
  | "ownVoteIsDurable"
  | "leaderHasQuorum"
  | "campaignsForItself"
  | "disconnectedFollows"
  | "onlyVotersSeekTheLead"
  | "writesAreConfirmedInOrder"
  | "numbersAreSafe"
  | "committedIsKept"
  | "appliedIsCommitted";

export class InvariantBroken extends Error {
  readonly invariant: Invariant;

  constructor(invariant: Invariant, detail: string) {
    super(`invariant ${invariant} is broken: ${detail}`);
    this.name = "InvariantBroken";
    this.invariant = invariant;
  }
}

export const broken = (invariant: Invariant, detail: string): InvariantBroken => new InvariantBroken(invariant, detail);

function must(holds: boolean, invariant: Invariant, state: ServerState): void {
  if (holds) return;
  throw broken(invariant, `${state.self.id} as ${state.role.name} in term ${state.term}`);
}

/** The values that `checkStep` compares, captured before the step. */
export interface StateBeforeStep {
  readonly term: Term;
  readonly votedFor: Member | null;
  readonly role: ServerState["role"]["name"];
  readonly countsVotes: boolean;
  readonly durableWriteId: number;
  readonly commitIndex: Index;
}

export const captureBeforeStep = (state: ServerState): StateBeforeStep => ({
  term: state.term,
  votedFor: state.votedFor,
  role: state.role.name,
  countsVotes: candidacyOf(state.role) !== null,
  durableWriteId: state.durableWriteId,
  commitIndex: state.commitIndex,
});

/**
 * Checks the invariants that hold in every state.
 * @throws InvariantBroken
 */
export function checkState(state: ServerState): void {
  const { role, self } = state;
  must(Number.isSafeInteger(state.term) && state.term >= 0, "numbersAreSafe", state);
  must(state.durableWriteId <= state.writeId, "writesAreConfirmedInOrder", state);
  checkLog(state);
  if (role.name === "follower" || role.name === "stopped") {
    const leads = role.name === "follower" && role.leader !== null;
    must(state.connected || !leads, "disconnectedFollows", state);
    return;
  }
  must(state.connected, "disconnectedFollows", state);
  must(role.name === "leader" || isElectable(state), "onlyVotersSeekTheLead", state);
  const votes = role.name === "leader" ? role : candidacyOf(role);
  if (votes === null) return;
  must(state.votedFor !== null && sameMember(state.votedFor, self), "campaignsForItself", state);
  const writeOfOwnVote = votes.name === "candidate" ? votes.ownVoteWriteId : 0;
  must(!votes.granted.has(self.id) || state.durableWriteId >= writeOfOwnVote, "ownVoteIsDurable", state);
  if (role.name === "leader") {
    must(role.granted.has(self.id), "ownVoteIsDurable", state);
  }
}

function checkLog(state: ServerState): void {
  const { log, commitIndex, applyingIndex, appliedIndex } = state;
  const lastIndex = lastPosition(log).index;
  must(log.durableIndex >= log.base.index && log.durableIndex <= lastIndex, "writesAreConfirmedInOrder", state);
  must(commitIndex >= log.base.index && commitIndex <= lastIndex, "committedIsKept", state);
  must(appliedIndex <= applyingIndex && applyingIndex <= commitIndex, "appliedIsCommitted", state);
}

/**
 * Checks the invariants that relate the state after a step to the state before it.
 * @throws InvariantBroken
 */
export function checkStep(before: StateBeforeStep, state: ServerState): void {
  must(state.term >= before.term, "termNeverGoesBack", state);
  must(state.durableWriteId >= before.durableWriteId, "writesAreConfirmedInOrder", state);
  must(state.commitIndex >= before.commitIndex, "committedIsKept", state);
  if (state.term !== before.term) return;
  const kept = before.votedFor === null || (state.votedFor !== null && sameMember(state.votedFor, before.votedFor));
  must(kept, "oneVotePerTerm", state);
  const newlyLeads = state.role.name === "leader" && before.role !== "leader";
  must(!newlyLeads || before.countsVotes, "leaderHasQuorum", state);
  if (newlyLeads && state.role.name === "leader")
    must(isQuorum(configurationIn(state), state.role.granted), "leaderHasQuorum", state);
}
