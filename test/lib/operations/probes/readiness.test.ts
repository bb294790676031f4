/** The rule by which a node is ready. */
import { expect, test } from "vitest";
import { whyNotReady } from "../../../../src/lib/node/inspector.ts";
import { initialState, type ServerState } from "../../../../src/lib/raft/core/state.ts";
import { configurationOfVoters, DEFAULT_TIMING } from "../../../../src/lib/raft/core/types.ts";
import type { NodeReport } from "../../../../src/lib/raft/driver/report.ts";
import { membersOf } from "../operator/statuses.ts";

const self = { id: "n2", incarnation: "00" };
const other = membersOf("n1");
const lag = (isReplaying: boolean) => ({ targetIndex: 2, targetSetAtMs: 0, isReplaying });

/**
 * Returns why a node is not ready, or null if it is. By default the node is a follower in term 2 that has caught up.
 */
function reasonOf(
  changes: Partial<ServerState> = {},
  report: Partial<NodeReport> = {},
  configuration = configurationOfVoters([self, ...other]),
) {
  const entries = [1, 2].map((index) => ({ type: "noOp", index, term: index }) as const);
  const hardState = { term: 2, votedFor: null };
  const state = initialState({ self, configuration, hardState, entries, timing: DEFAULT_TIMING, seed: 1 });
  Object.assign(state, { connected: true, commitIndex: 2, appliedIndex: 2, applyLag: lag(false) }, changes);
  return whyNotReady(state, { role: "follower", leader: "n1", lastContactMs: 10, ...report });
}

test("a follower that has caught up is ready, and so is a leader", () => {
  expect(reasonOf()).toBeNull();
  expect(reasonOf({ applyLag: lag(true) }, { role: "leader", leader: "n2" })).toBeNull();
});

test("a node is not ready without NATS or without a leader", () => {
  expect(reasonOf({ connected: false })).toBe("disconnected");
  expect(reasonOf({}, { leader: null })).toBe("noLeader");
  expect(reasonOf({}, { lastContactMs: DEFAULT_TIMING.electionTimeoutMaxMs + 1 })).toBe("noLeader");
});

test("a node is not ready if it is a learner, or if the voter with its id is another incarnation", () => {
  expect(reasonOf({}, {}, configurationOfVoters([{ ...self, incarnation: "01" }, ...other]))).toBe("notMember");
  expect(reasonOf({}, {}, { ...configurationOfVoters(other), learners: [self] })).toBe("catchingUp");
});

test("a node is not ready while it replays its log", () => {
  expect(reasonOf({ applyLag: lag(true) })).toBe("catchingUp");
});

test("a node is not ready before it has applied an entry of the leader's term", () => {
  expect(reasonOf({ commitIndex: 1, appliedIndex: 1 })).toBe("catchingUp");
  expect(reasonOf({ appliedIndex: 1 }, { role: "leader", leader: "n2" })).toBe("catchingUp");
});
