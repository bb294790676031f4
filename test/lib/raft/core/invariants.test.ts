/** Each invariant check must be able to fail, or the tests that rely on the checks prove nothing. */
import { describe, expect, test } from "vitest";
import { captureBeforeStep, checkState, checkStep } from "../../../../src/lib/raft/core/invariants.ts";
import { recoveredLog } from "../../../../src/lib/raft/core/log.ts";
import type { ServerState } from "../../../../src/lib/raft/core/state.ts";
import { configurationOfVoters } from "../../../../src/lib/raft/core/types.ts";
import { b, c, candidate, follower, followerOf, leader, member, NO_LOG, preCandidate } from "./unit.ts";

describe("checkState", () => {
  const cases: readonly (readonly [string, ServerState])[] = [
    ["numbersAreSafe", { ...follower(), term: 2 ** 53 }],
    ["numbersAreSafe", { ...follower(), term: -1 }],
    ["writesAreConfirmedInOrder", { ...follower(), durableWriteId: 1 }],
    ["disconnectedFollows", { ...followerOf(b, 1, 0), connected: false }],
    ["disconnectedFollows", { ...preCandidate().state, connected: false }],
    [
      "onlyVotersSeekTheLead",
      { ...preCandidate().state, log: recoveredLog(NO_LOG, configurationOfVoters([b, c]), []) },
    ],
    ["campaignsForItself", { ...leader().state, self: member("a", "a-disk-2") }],
    ["campaignsForItself", { ...candidate().state, votedFor: b }],
    ["campaignsForItself", { ...leader().state, votedFor: null }],
    ["campaignsForItself", { ...overdue(candidate().state), votedFor: b }],
    ["ownVoteIsDurable", overdue(withGrants(candidate().state, ["a"]))],
    ["ownVoteIsDurable", withGrants(candidate().state, ["a"])],
    ["ownVoteIsDurable", withGrants(leader().state, ["b", "c"])],
    ["writesAreConfirmedInOrder", { ...follower(), log: { ...follower().log, durableIndex: 1 } }],
    ["committedIsKept", { ...follower(), commitIndex: 1 }],
    ["appliedIsCommitted", { ...follower(), applyingIndex: 1 }],
    ["appliedIsCommitted", { ...follower(), appliedIndex: 1 }],
  ];

  test.each(cases)("throws for a server state that breaks %s, and names that invariant", (invariant, state) => {
    expect(() => checkState(state)).toThrow(`invariant ${invariant} is broken`);
  });

  test("accepts a valid state of each role", () => {
    for (const state of [
      follower(),
      preCandidate().state,
      candidate().state,
      overdue(candidate().state),
      leader().state,
    ])
      expect(() => checkState(state)).not.toThrow();
  });
});

function withGrants(state: ServerState, ids: readonly string[]): ServerState {
  const { role } = state;
  if (role.name !== "candidate" && role.name !== "leader") throw new Error("nobody votes for it");
  return { ...state, role: { ...role, granted: new Set(ids) } };
}

/**
 * Returns the state of a candidate after its election timeout: it asks for PreVotes, but still counts the votes of its
 * term.
 */
function overdue(state: ServerState): ServerState {
  const { role } = preCandidate().state;
  if (state.role.name !== "candidate" || role.name !== "preCandidate") throw new Error("it does not campaign");
  return { ...state, role: { ...role, candidacy: state.role } };
}

describe("checkStep", () => {
  test.each<readonly [string, ServerState, ServerState]>([
    ["termNeverGoesBack", followerOf(b, 5, 0), followerOf(b, 4, 0)],
    ["oneVotePerTerm", candidate().state, { ...candidate().state, votedFor: null }],
    ["oneVotePerTerm", candidate().state, { ...candidate().state, votedFor: b }],
    ["oneVotePerTerm", candidate().state, { ...candidate().state, votedFor: member("a", "a-disk-2") }],
    ["writesAreConfirmedInOrder", leader().state, { ...leader().state, durableWriteId: 0 }],
    ["leaderHasQuorum", { ...preCandidate().state, term: 1 }, leader().state],
    ["leaderHasQuorum", candidate().state, withGrants(leader().state, ["a"])],
    ["leaderHasQuorum", overdue(candidate().state), withGrants(leader().state, ["a"])],
    ["committedIsKept", { ...follower(), commitIndex: 1 }, follower()],
  ])("throws for a state transition that breaks %s, and names that invariant", (invariant, before, after) => {
    expect(() => checkStep(captureBeforeStep(before), after)).toThrow(`invariant ${invariant} is broken`);
  });

  test("accepts a first vote in a term, and a new term that clears the vote", () => {
    expect(() => checkStep(captureBeforeStep(follower()), { ...follower(), votedFor: b })).not.toThrow();
    expect(() =>
      checkStep(captureBeforeStep(candidate().state), { ...candidate().state, term: 2, votedFor: null }),
    ).not.toThrow();
  });
});
