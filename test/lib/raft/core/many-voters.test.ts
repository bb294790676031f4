/** In a large cluster, servers repeat their requests less often, so that the repeats do not flood the election. */
import { expect, test } from "vitest";
import { initialState } from "../../../../src/lib/raft/core/state.ts";
import { step } from "../../../../src/lib/raft/core/step.ts";
import { configurationOfVoters, DEFAULT_TIMING } from "../../../../src/lib/raft/core/types.ts";
import { memberOf } from "./lab.ts";
import { sentMessages } from "./unit.ts";

const { heartbeatMs, electionTimeoutMinMs, electionTimeoutMaxMs } = DEFAULT_TIMING;

test.each([
  [3, heartbeatMs, heartbeatMs],
  [9, heartbeatMs, heartbeatMs],
  [18, 4 * heartbeatMs, 4 * heartbeatMs],
  [51, electionTimeoutMinMs, electionTimeoutMaxMs],
])("in a cluster of %i voters, an unanswered PreVote is repeated after %i to %i ms", (voters, minMs, maxMs) => {
  const configuration = configurationOfVoters(Array.from({ length: voters }, (_, at) => memberOf(`n${at + 1}`)));
  const hardState = { term: 0, votedFor: null };
  const state = initialState({ self: memberOf("n1"), timing: DEFAULT_TIMING, seed: 1, configuration, hardState });
  step(state, { type: "connected", connection: "S/1" }, 0);
  const request = (atMs: number): number => {
    expect(sentMessages(step(state, { type: "wake" }, atMs))).toMatchObject([{ body: { type: "preVoteRequest" } }]);
    return atMs;
  };
  const firstMs = request(electionTimeoutMaxMs);
  const gapMs = request(state.wakeAtMs) - firstMs;
  expect(gapMs).toBeGreaterThanOrEqual(minMs);
  expect(gapMs).toBeLessThanOrEqual(maxMs);
});
